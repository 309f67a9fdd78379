/** Points out why a record in view was skipped or repeated: where its consumer's bookmark went, or failed to go. */
import type { ModelEvent } from '../../../models/kernel/model.ts';
import type { Point } from '../../../scene/picture.ts';
import { includes, shows } from '../../../story/picture/layers.ts';
import type { Key, QueueMoment } from '../message-queue.types.ts';
import { bookmarkTop } from './bookmarks.ts';
import { isStuck, membersOf } from './groups.ts';
import type { Lane } from './lane.ts';
import { tileX, workPlace } from './layout.ts';
import type { Scene } from './layout.ts';
import { eventsAbout } from './results.ts';

interface Cause {
  readonly kind: Key<'cause.'>;
  readonly member: string;
  /** The record that the sentence names. */
  readonly offset: number;
  /** Where the bookmark stood, and where it went. */
  readonly from: number;
  readonly to?: number;
  readonly seq: number;
}

const offsetOf = ({ data }: ModelEvent): number => Number(data['offset']);

/** What went wrong for a group. Events are listed from the latest to the earliest. */
function causesFor(moment: QueueMoment, group: string, { tiles, losses }: Lane): Cause[] {
  const [member] = membersOf(moment.state, group);
  if (!member) return [];
  const own = (type: string) => eventsAbout(moment, type, tiles).filter(({ data }) => data['group'] === group);
  const [commits, processed] = [own('mq.committed'), own('mq.processed')];
  // Looking for events that never happened would scan the whole log in every frame.
  if (losses.length === 0 && new Set(processed.map(offsetOf)).size === processed.length) return [];
  const crashes = eventsAbout(moment, 'fault.crash', tiles).filter(({ node }) => node === member);
  const lost = eventsAbout(moment, 'mq.lost', tiles);
  return tiles.flatMap(({ id, offset }): Cause[] => {
    const about = { member, offset, from: offset };
    if (losses.some((loss) => loss.group === group && loss.offset === offset)) {
      const loss = lost.find(({ data }) => data['id'] === id && data['reason'] === 'committed-before-processing');
      // A crash reports its losses before itself.
      const crash = loss && crashes.find(({ timeUs, seq }) => timeUs === loss.timeUs && seq > loss.seq);
      return crash ? [{ ...about, kind: 'skipped', to: offset + 1, seq: loss.seq }] : [];
    }
    const [again, before] = processed.filter((event) => offsetOf(event) === offset);
    if (!again || !before) return [];
    const back = commits.findIndex(
      (event, at) => event.seq < again.seq && at + 1 < commits.length && offsetOf(event) < offsetOf(commits[at + 1]!),
    );
    const rewind = commits[back];
    if (rewind && rewind.seq > before.seq) {
      const to = offsetOf(rewind);
      return [{ member, kind: 'rewound', offset: to, from: offsetOf(commits[back + 1]!), to, seq: rewind.seq }];
    }
    const crash = crashes.find(({ seq }) => seq > before.seq && seq < again.seq);
    const hasMoved = commits.some((event) => event.seq < again.seq && offsetOf(event) > offset);
    const from = commits.find(({ seq }) => seq < again.seq);
    return crash && !hasMoved
      ? [{ ...about, kind: 'repeated', from: from ? offsetOf(from) : offset, seq: crash.seq }]
      : [];
  });
}

/** Draws the latest cause, and any record that keeps failing. Returns whether there is a cause, even if it is hidden. */
export function drawCauses(scene: Scene, lane: Lane): boolean {
  // Causes are told in terms of bookmarks.
  if (!includes(scene, 'cause') || !includes(scene, 'cursors') || !lane.isRead) return false;
  const causes = [...scene.state.groups.keys()].flatMap((group) => causesFor(scene, group, lane));
  const [cause] = causes.sort((a, b) => b.seq - a.seq);
  if (shows(scene, 'cause')) {
    if (cause) drawCause(scene, lane, cause);
    drawFailures(scene);
  }
  return cause !== undefined;
}

/** A dashed post where the bookmark stood, its jump, and the callout. */
function drawCause({ text, name, layout, picture }: Scene, lane: Lane, cause: Cause): void {
  const topAt = (offset: number): Point =>
    bookmarkTop(layout, lane, tileX(layout, Math.max(0, lane.placeOf(offset)) - 0.5));
  const [from, to] = [topAt(cause.from), topAt(cause.to ?? cause.from)];
  const line = { form: 'line', tone: 'text', width: 0.09, over: true } as const;
  const isThere = lane.cursors.some(({ offset }) => offset === cause.from);
  if (cause.kind !== 'rewound' && !isThere)
    picture.paint({ ...line, id: 'cause/post', width: 0.07, dash: 'dash', points: [{ ...from, y: 0 }, from] });
  const along = (share: number): Point => ({
    x: from.x + (to.x - from.x) * share,
    y: from.y + (from.x === to.x ? 0 : 0.15 + 1.9 * share * (1 - share)),
    z: from.z,
  });
  const points = Array.from({ length: 13 }, (_, at) => along(at / 12));
  if (from.x !== to.x) picture.paint({ ...line, id: 'cause/jump', dash: 'dots', arrow: true, points });
  picture.label({
    id: 'cause',
    at: { ...along(0.5), y: along(0.5).y + 0.15 },
    text: text(`message-queue.cause.${cause.kind}`, { name: name(cause.member), offset: cause.offset }),
    role: 'text',
    priority: 'cause',
    side: 'above',
    ground: 'pill',
    strong: true,
  });
}

/** Draws a loop over the record that a consumer keeps failing on, and counts the group's attempts at it. */
function drawFailures(scene: Scene): void {
  const { text, state, layout, picture } = scene;
  for (const member of state.members.values()) {
    if (!isStuck(member)) continue;
    const { id, group, working } = member;
    const { id: record, createdUs } = working!.record;
    const { length: count } = eventsAbout(scene, 'mq.delivered', [{ createdUs }]).filter(
      ({ data }) => data['id'] === record && data['group'] === group,
    );
    const { x, z, size } = workPlace(layout, id);
    const points = Array.from({ length: 21 }, (_, at) => {
      const angle = 4.2 - 0.255 * at;
      return { x: x + 0.3 * Math.cos(angle), y: 0.72 * size + 0.45 + 0.42 * Math.sin(angle), z };
    });
    picture.paint({ form: 'line', id: `${id}/retry`, tone: 'fail', width: 0.08, arrow: true, over: true, points });
    picture.label({
      id: `${id}/attempts`,
      at: { x: x - 0.6, y: 0, z: z + 1.2 },
      text: text('message-queue.tried', { count }),
      role: 'fail',
      priority: 'fact',
      side: 'below',
      ground: 'plain',
      strong: true,
    });
  }
}
