/** The callout on the crack, which says what a partition does. */
import { copiesOf } from '../../../models/cap-theorem/readouts.ts';
import { keyShown } from '../../../models/cap-theorem/service.ts';
import { isCut } from '../../../models/kernel/network-state.ts';
import { causeLook } from '../../../scene/marks/label.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { includes, shows, showsNode } from '../../../story/picture/layers.ts';
import type { CapMoment } from '../cap-theorem.types.ts';
import type { Layout } from './layout.ts';

/** Undefined without a partition, and until the messages that were past the cut have arrived. */
export function causeOf(moment: CapMoment): string | undefined {
  const { state, text, name } = moment;
  const { network } = state;
  if (network.groups === null || !includes(moment, 'cause')) return undefined;
  for (const { reason, message } of network.inFlight.values())
    if (reason === null && isCut(network, message.from, message.to)) return undefined;
  const key = keyShown(state);
  const copies = copiesOf(state).filter((copy) => copy.key === key);
  const isApart = (node: string): boolean =>
    copies.some(({ old }) => !old) && copies.every((other) => other.old || isCut(network, other.node, node));
  const behind = copies.find(({ node, old }) => old && isApart(node) && showsNode(moment, node));
  return behind ? text('cap-theorem.cause.behind', { name: name(behind.node) }) : text('cap-theorem.cause.cut');
}

export function drawCause(moment: CapMoment, { cause, crack }: Layout, picture: PictureBuilder): void {
  if (!cause || !shows(moment, 'cause')) return;
  const look = { role: 'text', ...causeLook } as const;
  picture.label({ id: 'cut/cause', at: { ...crack[0]!, y: 0 }, text: cause, ...look });
}
