/** Draws a system's zones, roads and parts. */
import { partLoad } from '../../models/system/measures/rates.ts';
import type { PictureBuilder } from '../../scene/picture.ts';
import { layoutOf } from './layout.ts';
import type { Part } from './moment.ts';
import { drawPart } from './parts.picture.ts';
import type { Requests } from './requests.picture.ts';
import { drawRoads } from './roads.picture.ts';
import type { SystemMoment } from './system.types.ts';

export function drawSystem(moment: SystemMoment, picture: PictureBuilder, requests?: Requests): void {
  const { state, nowUs } = moment;
  const layout = layoutOf(moment);
  picture.plate(layout.plate);
  layout.islands.forEach((island) => picture.island(island));
  layout.cards?.terraces.forEach((terrace) => picture.paint(terrace));
  layout.cards?.labels.forEach((label) => picture.label(label));
  const parts = state.config.nodes.map((config, at): Part => ({
    at,
    config,
    place: layout.places[at]!,
    read: partLoad(state, at, nowUs),
    node: state.nodes[at]!,
    held: requests?.held[at] ?? [],
  }));
  drawRoads(moment, layout, requests?.isSingly ?? true, picture);
  for (const part of parts) drawPart(moment, layout, part, picture);
}
