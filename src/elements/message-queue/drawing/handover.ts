/** Points at a consumer that is down, and then at the one that has taken over its work. */
import type { LabelMark } from '../../../scene/picture.ts';
import { shows } from '../../../story/picture/layers.ts';
import { partitionOf, redeliveryAfter } from '../handover.ts';
import { laneName } from '../lane-names.ts';
import { placeOf, rowOf } from './layout.ts';
import type { Scene } from './layout.ts';

/** Returns whether there is such a consumer, even if the callout is hidden. */
export function drawHandover(scene: Scene): boolean {
  const { state, text, name, layout, picture } = scene;
  const member = [...state.members.values()].find(({ up }) => !up);
  if (!member || !shows(scene, 'cause')) return member !== undefined;
  const callout = (at: LabelMark['at'], role: 'ok' | 'fail', words: string): void =>
    picture.label({
      id: 'cause',
      at,
      text: words,
      role,
      priority: 'cause',
      side: 'above',
      ground: 'pill',
      strong: true,
    });
  const [owned, again] = [partitionOf(scene, member), redeliveryAfter(scene, member)];
  const row = owned && rowOf(layout, state, owned.partition);
  if (owned?.heir && row) {
    const values = { name: name(owned.heir), lane: laneName(name, owned.partition) };
    callout({ x: layout.endX, y: 0, z: row.z }, 'ok', text('message-queue.handover.reads', values));
  } else if (again && state.members.has(again.heir)) {
    const values = { name: name(again.heir), number: again.message.slice(1) };
    const { x, z } = placeOf(layout, again.heir);
    // The front corner of the message that it holds.
    callout(
      { x: x - 1.35 * layout.memberScale, y: 0, z: z + 0.6 },
      'ok',
      text('message-queue.handover.redelivered', values),
    );
  } else
    callout(
      { ...placeOf(layout, member.id), y: layout.memberScale },
      'fail',
      text('message-queue.handover.crashed', { name: name(member.id) }),
    );
  return true;
}
