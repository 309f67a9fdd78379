/** Draws coordinators at the back, participants with their locks in front, and the messages between them. */
import { isCut } from '../../models/kernel/network-state.ts';
import type { Coordinator, Message, Participant } from '../../models/two-phase-commit/state.ts';
import { leaderOf } from '../../models/two-phase-commit/state.ts';
import { pillar, terrace } from '../../scene/ground/outlines.ts';
import type { PictureBuilder } from '../../scene/picture.ts';
import { trimmedLine } from '../../scene/shapes.ts';
import { drawPackets } from '../../story/picture/packets.ts';
import type { Packet, PacketLook } from '../../story/picture/packets.ts';
import { follows, isSparse } from '../../story/picture/layers.ts';
import { besideOf, layoutAt, pillarRadius, placeOf } from './layout.ts';
import type { Layout } from './layout.ts';
import { signs } from './signs.ts';
import { howItKnows, statusOf } from './status.ts';
import { drawDecision, drawHoldings } from './things.picture.ts';
import type { CommitMoment, Key } from './two-phase-commit.types.ts';

export function drawCommit(moment: CommitMoment, picture: PictureBuilder): void {
  const { state } = moment;
  const layout = layoutAt(moment);
  // A row of coordinators, or a large disk, leaves no room at the side for the callout of a decision.
  const sky = follows(moment) && state.coordinators.size > 1 ? 1.6 : layout.spread > 0 ? 0.45 : 0;
  picture.plate({ ...layout.plate, headroom: 1.5 * layout.scale - 0.3 + sky });
  drawLinks(moment, layout, picture);
  for (const coordinator of state.coordinators.values()) drawCoordinator(moment, layout, coordinator, picture);
  for (const participant of state.participants.values()) drawParticipant(moment, layout, participant, picture);
  // The leader keeps writing to a crashed coordinator, whose disk these losses would cover.
  const isLeftOut = ({ kind }: Message, isLost: boolean): boolean => isLost && kind === 'store' && layout.spread > 0;
  drawPackets(moment, picture, {
    packetOf: ({ message }, isLost) => (isLeftOut(message, isLost) ? null : packetOf(moment, layout, message)),
    maxLost: 3,
  });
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
      // Long bridges from one side would run through the names.
      road: (participants.size <= 4 ? 0.4 : coordinators.size > 1 ? 0 : 0.35) * layout.scale,
      weight: participants.size <= 4 ? 1.4 : 1,
      trim: 0.6 * layout.scale,
    });
  }
}

/** What every machine has: a pillar, a name under it, and a snail if it is slow. */
function standing({ state, name, selected }: CommitMoment, layout: Layout, id: string, picture: PictureBuilder) {
  const { spread } = layout;
  const scale = (state.coordinators.has(id) ? layout.coordinatorScale : undefined) ?? layout.scale;
  const at = placeOf(layout, id);
  const radius = pillarRadius * scale;
  // The close form widens a pillar under the things beside its machine.
  const ends = state.coordinators.has(id)
    ? [besideOf(layout, id, 'decision').x + 0.42, at.x - 0.1]
    : [at.x - spread + 0.4, at.x + spread - 0.4];
  const outline =
    spread > 0
      ? terrace(
          ends.map((x) => ({ x, z: at.z })),
          radius,
          24,
        )
      : pillar(at, radius);
  picture.island({ id: `${id}/pillar`, outline, drop: 0.2 });
  return {
    id,
    ...at,
    scale,
    inlay: name(id),
    nameOffset: { z: radius, y: -0.25 },
    ...((state.network.slow.get(id) ?? 1) > 1 && { strain: 'slow' as const }),
    ...(selected === id && { selected: true }),
  };
}

function drawCoordinator(
  moment: CommitMoment,
  layout: Layout,
  coordinator: Coordinator,
  picture: PictureBuilder,
): void {
  const { state, text } = moment;
  const { id, up, frozen, role, voting } = coordinator;
  const word =
    up && !frozen
      ? text(`two-phase-commit.${role === 'leader' ? 'coordinator' : 'standby'}`)
      : text(up ? 'role.frozen' : 'role.crashed');
  const isBack = up && !frozen && follows(moment) && howItKnows(moment, coordinator) === 'restarted';
  const node = standing(moment, layout, id, picture);
  picture.node({
    ...node,
    role: !up ? 'crashed' : frozen ? 'frozen' : role === 'leader' ? 'acting-primary' : 'server',
    body: 'rack',
    kinds: ['coordinator'],
    // Its bridges leave from the front.
    ...(state.coordinators.size === 1
      ? { nameSide: 'right' }
      : layout.spread > 0 && { nameOffset: { z: 0, y: moment.tall ? 2.5 : 1.7 } }),
    word,
    // In a close row, the crown says it, and a caption would lie on the bridges.
    caption:
      layout.spread > 0 && state.coordinators.size > 1 && up && !frozen
        ? ''
        : isBack
          ? text('two-phase-commit.restarted')
          : word,
    needsCaption: state.coordinators.size === 1,
    spoken: text('two-phase-commit.spoken-coordinator', { count: voting.size }),
  });
  drawDecision(moment, layout, coordinator, picture);
}

function drawParticipant(
  moment: CommitMoment,
  layout: Layout,
  participant: Participant,
  picture: PictureBuilder,
): void {
  const { state, text } = moment;
  const { id, up, frozen, locks } = participant;
  const { status: last, transaction } = statusOf(state, participant);
  const isRunning = up && !frozen;
  const isTight = moment.tall || isSparse(moment) || state.participants.size > 4;
  // Without the name of its transaction, an earlier outcome would seem to contradict the other participants.
  const isEarlier = (last === 'commit' || last === 'abort') && transaction !== [...state.transactions.keys()].at(-1);
  const status = isTight && isEarlier ? 'ready' : last;
  const isBrief = isTight && status !== 'ready';
  const node = standing(moment, layout, id, picture);
  picture.node({
    ...node,
    role: !up ? 'crashed' : frozen ? 'frozen' : status === 'in-doubt' ? 'warn' : 'replica',
    body: 'drums',
    kinds: ['participant'],
    caption: isRunning
      ? text(isBrief ? `two-phase-commit.short.${status}` : `two-phase-commit.${status}`, { transaction })
      : text(up ? 'role.frozen' : 'role.crashed'),
    // Two participants leave room for it beside the name.
    needsCaption: state.participants.size > 2 || !isTight,
    ...(isRunning && status !== 'ready' && status !== 'prepared' && { carries: signs[status] }),
    spoken: text('two-phase-commit.spoken-participant', { locks: locks.size }),
  });
  drawHoldings(moment, layout, participant, { status, transaction }, picture);
}

/** The shape shows the kind of message. The colour shows whether it is for or against the transaction. */
function looksOf(message: Message): PacketLook {
  switch (message.kind) {
    case 'prepare':
      return { shape: 'octahedron', role: 'primary' };
    case 'vote':
      return { shape: 'ball', role: message.yes ? 'ok' : 'fail', scale: 1.5 };
    case 'decision':
      return { shape: 'cube', role: message.decision === 'commit' ? 'ok' : 'fail' };
    case 'inquiry':
      return { shape: 'octahedron', role: 'warn' };
    case 'ack':
      return { shape: 'ball', role: 'replica' };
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
  const {
    text,
    name,
    state: { coordinators },
  } = moment;
  const [from, to] = [placeOf(layout, message.from), placeOf(layout, message.to)];
  // Messages stay apart and in sight at the coordinator, where their paths meet.
  const clear =
    coordinators.has(message.from) !== coordinators.has(message.to) && trimmedLine(from, to, 1.5 * layout.scale);
  return {
    ...looksOf(message),
    // Outside the bridges, which would strike through it.
    labelSide: from.x + to.x < 0 ? 'left' : 'right',
    from: clear && coordinators.has(message.from) ? clear.from : from,
    to: clear && coordinators.has(message.to) ? clear.to : to,
    spoken: text('two-phase-commit.message-spoken', {
      kind: kindOf(message, moment),
      from: name(message.from),
      to: name(message.to),
    }),
  };
}
