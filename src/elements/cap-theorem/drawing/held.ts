/** What a client holds: what it will send, or the answer that it got. */
import { hasUnknownOutcome, isRunning, neededFor, reachOf } from '../../../models/cap-theorem/service.ts';
import type { ModelEvent } from '../../../models/kernel/model.ts';
import { defineBody } from '../../../scene/bodies/body.ts';
import { at, disc, layers, leaning } from '../../../scene/bodies/parts.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { latest } from '../../../story/picture/answers.ts';
import { bodyOf, cargoOf } from '../../../story/picture/bodies.ts';
import { includes, shows } from '../../../story/picture/layers.ts';
import { placeOf } from './layout.ts';
import type { Layout } from './layout.ts';
import { entry, stockOf } from './stock.ts';
import type { CapMoment } from '../cap-theorem.types.ts';

/** What stands in front of it was only heard of. */
const bubble = defineBody('bubble', () => leaning(at(0, 0.4, 0, layers(disc('tone', 0.68), disc('paper', 0.6)))));

/** Whether the cause of a failure is gone. Lost or slow messages leave no trace in the state, so it takes a repair. */
export function isOutdated(moment: CapMoment, { node, data }: ModelEvent): boolean {
  const { state, last } = moment;
  const replica = state.replicas.get(node!)!;
  if (data['reason'] === 'down') return replica.up;
  const needed = state.corner === 'cp' ? neededFor(state)[data['op'] as 'read' | 'write'] : 1;
  if (!isRunning(replica) || reachOf(state, replica.id) < needed) return false;
  // A node that needs no other cannot lack a quorum.
  if (needed === 1 && data['reason'] !== 'timed-out') return true;
  const asked = last?.('cap.request', (event) => event.data['request'] === data['request']);
  return (latest(moment, ['fault.heal', 'fault.recover', 'fault.thaw'])?.seq ?? -1) > (asked?.seq ?? -1);
}

/** The client's last answer. Undefined while it waits for the next, and once a failure would not happen again. */
export function lastAnswer(moment: CapMoment, id: string): ModelEvent | undefined {
  const event = latest(moment, ['cap.request', 'cap.response', 'cap.refused'], ({ data }) => data['client'] === id);
  return event?.type === 'cap.request' || (event?.type === 'cap.refused' && isOutdated(moment, event))
    ? undefined
    : event;
}

/** The client's answer in this reading step, in a word or two. */
export function shortAnswer(moment: CapMoment, id: string): string {
  const { text, stepUs = 0 } = moment;
  const answer = lastAnswer(moment, id);
  if (!answer || answer.timeUs < stepUs) return '';
  const { op, key, value, stale, reason } = answer.data;
  // Only a running replica can reject a request, and only its rejection counts against availability.
  if (reason === 'timed-out' || reason === 'down') return text('follow.no-answer');
  if (hasUnknownOutcome(op, reason)) return text('cap-theorem.kind.timeout');
  if (answer.type === 'cap.refused') return text('follow.refused-short');
  return stale ? text('cap-theorem.old') : op === 'write' ? text('follow.ok') : entry(moment, key, value);
}

type Prop = Parameters<PictureBuilder['prop']>[0];

/** The client's last answer as objects in its hand. `way` is the side of that hand. */
function answerIn(moment: CapMoment, id: string, hand: Pick<Prop, 'x' | 'z'>, way: number): Prop[] {
  const item = cargoOf(moment, 'item');
  const answer = item && includes(moment, 'answers') && lastAnswer(moment, id);
  if (!answer) return [];
  const { op, value, stale, reason } = answer.data;
  // A confirmed write of zero has taken the last item, which stays with its owner in later steps.
  if (answer.type === 'cap.response' && op === 'write' && value === '0')
    return [{ ...hand, id: `${id}/taken`, role: 'client', ...stockOf(item, false) }];
  if (answer.timeUs < (moment.stepUs ?? 0)) return [];
  if (hasUnknownOutcome(op, reason))
    return [{ ...hand, id: `${id}/unknown`, body: 'ellipsis', role: 'warn', size: 1.45 }];
  if (answer.type === 'cap.refused')
    return [{ ...hand, id: `${id}/refused`, body: 'no-entry', role: 'fail', size: 1.45 }];
  if (op !== 'read' || (value !== '0' && value !== '1')) return [];
  const { body, role = 'client' } = stockOf(item, value === '0');
  const x = hand.x + 0.2 * way;
  return [
    { ...hand, id: `${id}/bubble`, body: bubble, role: stale ? 'fail' : 'ok', x },
    { ...hand, id: `${id}/heard`, body, role, x: x - 0.08, y: 0.66, z: hand.z + 0.1 },
  ];
}

export function drawHeld(moment: CapMoment, layout: Layout, picture: PictureBuilder): void {
  const { clients, outstanding, replicas } = moment.state;
  const request = cargoOf(moment, 'request');
  for (const { id } of clients) {
    const isWaiting = [...outstanding.values()].some(({ call }) => call.client === id);
    if (isWaiting || bodyOf(moment, id, 'client') !== 'person') continue;
    const foot = placeOf(layout, id);
    // Towards the middle, unless a crack could be there.
    const way = Math.sign(foot.x) * (Math.abs(foot.x) < 3 && replicas.size > 2 ? 1 : -1);
    const hand = { node: id, x: foot.x + 0.85 * way, y: 0.5, z: foot.z + 0.2, shadow: false };
    const answer = answerIn(moment, id, hand, way);
    if (shows(moment, 'answers')) for (const prop of answer) picture.prop(prop);
    if (request && answer.length === 0)
      picture.prop({ ...hand, id: `${id}/held`, body: request, role: 'client', x: hand.x - 0.25 * way, size: 0.95 });
  }
}
