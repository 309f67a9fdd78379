/** Draws coordinators at the back, participants with their locks in front, and the messages between them. */
import { outcomeAt } from '../../models/two-phase-commit/outcomes.ts';
import { isCut } from '../../models/kernel/network-state.ts';
import type { Coordinator, Message, Participant, TwoPhaseCommitState } from '../../models/two-phase-commit/state.ts';
import { leaderOf } from '../../models/two-phase-commit/state.ts';
import { padlock } from '../../scene/kits/mesh-link.ts';
import type { Floor, PictureBuilder, Plate, Role } from '../../scene/picture.ts';
import { drawPackets } from '../../story/picture/packets.ts';
import type { Packet, PacketLook } from '../../story/picture/packets.ts';
import { isSparse, isTerse } from '../../story/picture/layers.ts';
import type { CommitMoment, Key } from './two-phase-commit.types.ts';

interface Layout {
  readonly plate: Plate;
  readonly places: ReadonlyMap<string, Floor>;
  /** Scale of the participants. */
  readonly scale: number;
}

/** Places participants in centred rows of at most four, or three on phones. */
export function layoutOf({ coordinators, participants }: TwoPhaseCommitState, tall: boolean, sparse = false): Layout {
  const [width, depth] = tall ? [8.6, 9.3] : [11.6, 7.7];
  const places = new Map<string, Floor>();
  const row = (ids: readonly string[], z: number, gap: number): void => {
    ids.forEach((id, at) => places.set(id, { x: (at - (ids.length - 1) / 2) * gap, z }));
  };
  const ids = [...participants.keys()];
  const rows = Math.ceil(ids.length / (tall ? 3 : 4));
  const most = Math.ceil(ids.length / rows);
  if (sparse && ids.length <= 2) {
    row([...coordinators.keys()], -1.7, 2.9);
    row(ids, 1.5, 4);
    return { plate: { shape: 'rectangle', width, depth, radius: 1.3, dots: true }, places, scale: 1 };
  }
  row([...coordinators.keys()], tall ? -3.1 : -2.3, tall ? 2.7 : 3.6);
  for (let at = 0; at < rows; at += 1)
    row(ids.slice(at * most, (at + 1) * most), (rows === 1 ? 1.7 : tall ? 0.2 : 0.5) + at * 1.9, tall ? 2.7 : 2.75);
  return {
    plate: { shape: 'rectangle', width, depth, radius: 1.3, dots: true },
    places,
    scale: rows > 1 ? 0.8 : 0.95,
  };
}

type Status = 'ready' | 'waiting' | 'prepared' | 'in-doubt' | 'commit' | 'abort';

/** A participant's status and its transaction. One that holds a lock takes precedence over the last outcome. */
export function statusOf(
  state: TwoPhaseCommitState,
  participant: Participant,
): { readonly status: Status; readonly transaction: string } {
  const { inDoubt, log, waiting } = participant;
  const [doubtful] = inDoubt;
  if (doubtful !== undefined) return { status: 'in-doubt', transaction: doubtful };
  const prepared = [...log].find(([, { byOperator }]) => !byOperator);
  if (prepared) return { status: 'prepared', transaction: prepared[0] };
  if (waiting[0]) return { status: 'waiting', transaction: waiting[0].transaction };
  for (const transaction of [...state.transactions.keys()].reverse()) {
    const status = outcomeAt(state, participant, transaction);
    if (status !== null) return { status, transaction };
  }
  return { status: 'ready', transaction: '' };
}

const placeOf = ({ places }: Layout, id: string): Floor => places.get(id) ?? { x: 0, z: 0 };

export function drawCommit(moment: CommitMoment, picture: PictureBuilder): void {
  const { state, tall } = moment;
  const layout = layoutOf(state, tall, isSparse(moment));
  picture.plate(layout.plate);
  drawLinks(moment, layout, picture);
  for (const coordinator of state.coordinators.values()) drawCoordinator(moment, layout, coordinator, picture);
  for (const participant of state.participants.values()) drawParticipant(moment, layout, participant, picture);
  drawPackets(moment, picture, { packetOf: ({ message }) => packetOf(moment, layout, message) });
}

/** Draws links from the current coordinator to every other node. */
function drawLinks({ state }: CommitMoment, layout: Layout, picture: PictureBuilder): void {
  const { network, coordinators, participants } = state;
  const leader = leaderOf(state);
  const from = leader?.id ?? 'c1';
  const isBusy = leader !== undefined && leader.voting.size + leader.log.decisions.size > 0;
  for (const { id, up } of [...coordinators.values(), ...participants.values()]) {
    if (id === from) continue;
    const isOpen = leader !== undefined && up && !isCut(network, from, id) && !isCut(network, id, from);
    picture.link({
      id: `${from}-${id}`,
      from: placeOf(layout, from),
      to: placeOf(layout, id),
      state: !isOpen ? 'blocked' : isBusy && participants.has(id) ? 'live' : 'idle',
      role: isOpen && isBusy ? 'primary' : 'link',
      trim: 0.75,
    });
  }
}

function drawCoordinator(
  { state, text, name, selected }: CommitMoment,
  layout: Layout,
  coordinator: Coordinator,
  picture: PictureBuilder,
): void {
  const { id, up, frozen, role, voting } = coordinator;
  const standing = !up ? 'crashed' : frozen ? 'frozen' : role === 'leader' ? 'acting-primary' : 'primary';
  picture.node({
    id,
    role: standing,
    ...placeOf(layout, id),
    inlay: name(id),
    body: 'rack',
    caption:
      up && !frozen
        ? text(`two-phase-commit.${role === 'leader' ? 'coordinator' : 'standby'}`)
        : text(up ? 'role.frozen' : 'role.crashed'),
    spoken: text('two-phase-commit.spoken-coordinator', { count: voting.size }),
    ...(leaderOf(state) === coordinator ? { pool: true } : {}),
    ...(selected === id ? { selected: true } : {}),
  });
}

function drawParticipant(
  moment: CommitMoment,
  layout: Layout,
  participant: Participant,
  picture: PictureBuilder,
): void {
  const { state, text, name, selected } = moment;
  const { id, up, frozen, locks } = participant;
  const at = placeOf(layout, id);
  const { status, transaction } = statusOf(state, participant);
  const role: Role = !up ? 'crashed' : frozen ? 'frozen' : status === 'in-doubt' ? 'warn' : 'replica';
  const isRunning = up && !frozen;
  picture.node({
    id,
    role,
    ...at,
    inlay: name(id),
    body: 'drums',
    scale: layout.scale,
    caption: isRunning
      ? text(
          isSparse(moment) && status !== 'ready' ? `two-phase-commit.short.${status}` : `two-phase-commit.${status}`,
          { transaction },
        )
      : text(up ? 'role.frozen' : 'role.crashed'),
    ...(isTerse(moment) && isRunning && status !== 'ready' ? { badge: text(`two-phase-commit.short.${status}`) } : {}),
    spoken: text('two-phase-commit.spoken-participant', { locks: locks.size }),
    ...(selected === id ? { selected: true } : {}),
  });
  if (locks.size > 0) padlock(picture, `${id}/lock`, { x: at.x + 0.72 * layout.scale, z: at.z + 0.3 });
}

/** The shape shows the kind of message. The colour shows whether it is for or against the transaction. */
function looksOf(message: Message): PacketLook {
  switch (message.kind) {
    case 'prepare':
      return { shape: 'octahedron', role: 'primary' };
    case 'vote':
      return { shape: 'ball', role: message.yes ? 'ok' : 'fail' };
    case 'decision':
      return { shape: 'cube', role: message.decision === 'commit' ? 'ok' : 'fail' };
    case 'inquiry':
      return { shape: 'octahedron', role: 'warn' };
    case 'ack':
      return { shape: 'ball', role: 'replica', scale: 0.7 };
    default:
      return { shape: 'card', role: 'primary', scale: 0.7 };
  }
}

/** Describes a message, such as `Commit t1`. */
export function kindOf(message: Message, { text }: Pick<CommitMoment, 'text'>): string {
  const key: Key<'kind.'> =
    message.kind === 'vote'
      ? `vote-${message.yes ? 'yes' : 'no'}`
      : message.kind === 'decision'
        ? message.decision
        : message.kind;
  return text(`two-phase-commit.kind.${key}`, 'transaction' in message ? { transaction: message.transaction } : {});
}

function packetOf(moment: CommitMoment, layout: Layout, message: Message): Packet {
  const { text, name } = moment;
  return {
    ...looksOf(message),
    from: placeOf(layout, message.from),
    to: placeOf(layout, message.to),
    spoken: text('two-phase-commit.message-spoken', {
      kind: kindOf(message, moment),
      from: name(message.from),
      to: name(message.to),
    }),
  };
}
