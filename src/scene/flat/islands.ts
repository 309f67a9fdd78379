/** Draws the islands of scenery, and the cards of scripts and flowcharts. */
import { landLayers } from '../ground/land.ts';
import { drawLayers } from './ground.ts';
import { floorLayer, type FlatMarks } from './marks.ts';

export const islandMarks: FlatMarks = {
  kinds: ['islands'],
  floor: [
    {
      layer: floorLayer.islands,
      draw: (pen, picture) => drawLayers(pen, picture, landLayers(picture, pen.colours, pen.camera)),
    },
  ],
};
