/** The callout that says what a partition does. It points at a replica that is left behind, or else at the crack. */
import { copiesOf } from '../../../models/cap-theorem/readouts.ts';
import { keyShown } from '../../../models/cap-theorem/service.ts';
import { isCut } from '../../../models/kernel/network-state.ts';
import { causeLook } from '../../../scene/marks/label.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { includes, includesNode, shows, showsNode } from '../../../story/picture/layers.ts';
import type { CapMoment } from '../cap-theorem.types.ts';
import { placeOf } from './layout.ts';
import type { Layout } from './layout.ts';

/** Undefined without a partition, and until the messages that were past the cut have arrived. */
export function causeOf(moment: CapMoment): Layout['cause'] {
  const { state, text, name } = moment;
  const { network } = state;
  if (network.groups === null || !includes(moment, 'cause')) return undefined;
  for (const { reason, message } of network.inFlight.values())
    if (reason === null && isCut(network, message.from, message.to)) return undefined;
  const key = keyShown(state);
  const copies = copiesOf(state).filter((copy) => copy.key === key);
  const isApart = (node: string): boolean =>
    copies.some(({ old }) => !old) && copies.every((other) => other.old || isCut(network, other.node, node));
  const behind = copies.find(({ node, old }) => old && isApart(node) && includesNode(moment, node));
  if (!behind) return { text: text('cap-theorem.cause.cut') };
  return { text: text('cap-theorem.cause.behind', { name: name(behind.node) }), node: behind.node };
}

export function drawCause(moment: CapMoment, layout: Layout, picture: PictureBuilder): void {
  const { cause, crack } = layout;
  if (!cause || !shows(moment, 'cause') || (cause.node && !showsNode(moment, cause.node))) return;
  // Beside a second row of replicas, a phone has room for it only above the whole picture.
  const node = moment.tall && layout.namedAbove?.length ? undefined : cause.node;
  const anchor = node ? { node, at: { ...placeOf(layout, node), y: 0 } } : { at: { ...crack[0]!, y: 0 } };
  picture.label({ id: 'cut/cause', ...anchor, text: cause.text, role: 'text', ...causeLook });
}
