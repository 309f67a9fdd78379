/** Points at a consumer that is down, and then at the one that has taken over its work. */
import type { LabelMark } from '../../../scene/picture.ts';
import { shows } from '../../../story/picture/layers.ts';
import { hasJustCrashed, lostWith, partitionOf, redeliveriesAfter, redeliveryAfter } from '../handover.ts';
import { laneName } from '../lane-names.ts';
import { placeOf, rowOf } from './layout.ts';
import type { Row, Scene } from './layout.ts';
import { callout, fact } from './notes.ts';
import { heldPlace, letterOf } from './queue.ts';

/** What a crashed consumer held, in a row beside it. Returns where the first one stands. */
function drawLeft(scene: Scene, member: string, ids: readonly string[], role: 'fail' | 'idle') {
  const { layout, picture } = scene;
  const { size, ...place } = heldPlace(layout, member);
  ids.slice(0, 3).forEach((id, nth) => {
    const look = letterOf(scene, layout, { id, value: '' }, { ...place, x: place.x - 0.8 * size * nth }, size);
    picture.prop({ ...look, id: `${member}/left/${id}`, role });
  });
  return { ...place, y: 0.7 * size };
}

/** The way from the consumer that never acknowledged a message to those that got it. Several have no `message`. */
function drawMove(scene: Scene, member: string, heirs: Iterable<string>, message = '') {
  const { state, text, layout, picture } = scene;
  const from = drawLeft(scene, member, [message], 'idle');

  for (const heir of new Set(heirs)) {
    const hand = state.members.get(heir)?.hand;
    if (!hand) continue;

    const to = heldPlace(layout, heir);
    // The consumer may have gone on to another message, at which the arrow must not point.
    if (message && layout.isColumn && hand[0]?.payload.id !== message) {
      const look = letterOf(scene, layout, { id: message, value: '' }, { x: to.x - 0.85, z: to.z + 0.3 }, to.size);
      picture.prop({ ...look, id: 'cause/message', role: 'ok' });
    }

    // From the foot of the one behind to the top of the one in front, or the other way round.
    const ends = from.z < to.z ? [0.3, -1.3] : [-1.3, 0.3];
    const points = [from, to].map(({ z }, at) => ({ x: from.x, z: z + ends[at]! }));
    const id = message ? 'cause/jump' : `cause/jump/${heir}`;
    picture.paint({ form: 'line', id, tone: 'ok', arrow: true, over: true, points });
  }

  picture.label({
    ...fact('fail', 'left'),
    id: `${member}/left`,
    at: { ...from, x: from.x - 0.3, y: 0.5 },
    text: text('message-queue.handover.unacked'),
  });
  return from;
}

/** The place of a callout about who reads a lane. It points at the start of the reader's line. */
function overLane({ layout }: Scene, { z }: Row) {
  const x = layout.endX;
  return { at: { x, y: 1.25 * layout.size, z: layout.rows[0]!.z }, pointsAt: { x, y: 0, z } };
}

/** Returns whether there is such a consumer, even if the callout is hidden. */
export function drawHandover(scene: Scene): boolean {
  const { state, text, name, layout, picture } = scene;
  const member = [...state.members.values()].find((each) => hasJustCrashed(scene, each));
  if (!member || !shows(scene, 'cause')) return member !== undefined;
  const point = (at: LabelMark['at'], role: 'ok' | 'fail', words: string): void =>
    picture.label({ ...callout(role), at, text: words });
  const owned = partitionOf(scene, member);
  const again = redeliveryAfter(scene, member);
  const all = layout.isColumn && again?.wasHeld && redeliveriesAfter(scene, member);
  const lost = lostWith(scene, member);
  const row = owned && rowOf(layout, state, owned.partition);
  if (owned?.heir && row) {
    const values = { name: name(owned.heir), lane: laneName(name, owned.partition) };
    const words =
      owned.inherited > 1
        ? text('message-queue.handover.reads-several', { name: values.name, count: owned.inherited })
        : text('message-queue.handover.reads', values);
    picture.label({ ...callout('ok'), text: words, ...overLane(scene, row) });
  } else if (all && all.size > 1) {
    const at = drawMove(scene, member.id, all.values());
    point({ ...at, y: 1.4 }, 'ok', text('message-queue.handover.several', { count: all.size }));
  } else if (again && state.members.has(again.heir)) {
    const values = { name: name(again.heir), number: again.message.slice(1) };
    if (again.wasHeld) drawMove(scene, member.id, [again.heir], again.message);
    const { x, z, size } = heldPlace(layout, again.heir);
    const at = { x, y: 0.7 * size, z };
    // Beside a consumer in front, the callout would touch the name of the queue.
    const lower = layout.isColumn &&
      z > layout.middle + 1 && { at: { x: x - 3, y: -2.2, z }, pointsAt: { x: x - 0.3 * size, y: 0.1, z } };
    picture.label({ ...callout('ok'), at, text: text('message-queue.handover.redelivered', values), ...lower });
  } else if (lost.length > 0) {
    const values = { name: name(member.id), count: lost.length };
    point(drawLeft(scene, member.id, lost, 'fail'), 'fail', text('message-queue.handover.lost', values));
  } else
    point(
      { ...placeOf(layout, member.id), y: layout.memberScale },
      'fail',
      text('message-queue.handover.crashed', { name: name(member.id) }),
    );
  return true;
}
