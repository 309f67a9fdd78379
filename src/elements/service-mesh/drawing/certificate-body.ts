/** A certificate: a sheet with a seal and a ribbon. */
import { defineBody } from '../../../scene/bodies/body.ts';
import { at, disc, layers, leaning, rect } from '../../../scene/bodies/parts.ts';

export const certificateBody = defineBody('certificate', () =>
  leaning(
    at(0, 0.3, 0, [
      rect('tone', 0.8, 0.6, 0.05),
      at(
        0,
        0,
        0.025,
        layers(
          rect('paper', 0.7, 0.5),
          [at(0, 0.14, 0, rect('dark', 0.5, 0.05)), at(-0.14, 0, 0, rect('dark', 0.22, 0.05))],
          [at(0.17, -0.27, 0, rect('tone', 0.14, 0.3))],
          at(0.17, -0.1, 0, disc('gold', 0.14)),
        ),
      ),
    ]),
  ),
);
