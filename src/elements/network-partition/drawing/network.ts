/** What every picture of the network has. */
import type { PictureBuilder } from '../../../scene/picture.ts';
import type { PartitionMoment } from '../network-partition.types.ts';
import { drawCracks } from './cracks.ts';
import type { Layout } from './layout.ts';
import { drawClientLinks, drawLinks, drawOpenDirections } from './links.ts';
import { drawNodes } from './nodes.ts';
import { drawServices } from './services.ts';
import { drawSiblingClocks } from './sibling-clocks.ts';
import type { Wording } from './wording.contract.ts';

export function drawNetwork(moment: PartitionMoment, layout: Layout, wording: Wording, picture: PictureBuilder): void {
  drawCracks(moment, layout, picture);
  drawLinks(moment, layout, picture);
  drawOpenDirections(moment, layout, picture);
  drawClientLinks(moment, layout, picture);
  drawNodes(moment, layout, wording, picture);
  drawSiblingClocks(moment, layout, picture);
  drawServices(moment, layout, picture);
}
