/** The things that show where a transaction stands. */
import { defineBody } from '../../../scene/bodies/body.ts';
import { tick } from '../../../scene/bodies/cargo.ts';
import { arc, at, disc, layers, leaning, plate, posed, rect, text, tube } from '../../../scene/bodies/parts.ts';
import type { Material, Parts } from '../../../scene/bodies/parts.ts';

const round = (name: string, face: (ink: Material) => Parts, ink: Material = 'paper') =>
  defineBody(name, () =>
    leaning(
      at(0, 0.38, 0, [
        disc('tone', 0.38, 0.1),
        at(0, 0, 0.05, layers(ink === 'dark' && disc('paper', 0.32), face(ink))),
      ]),
    ),
  );

const hourglass = (ink: Material): Parts =>
  [0, 180].map((roll) =>
    posed(
      { roll },
      plate(ink, [
        [0, -0.04],
        [0.17, 0.22],
        [-0.17, 0.22],
      ]),
    ),
  );

const question = (ink: Material): Parts => [
  tube(ink, 0.04, [...arc(0.12, 170, -60, 8).map(([x, y]) => [x, y + 0.1] as const), [0, -0.03], [0, -0.08]]),
  at(0, -0.2, 0, disc(ink, 0.05)),
];

/** An arrow that turns back. A cross would look like a crash. */
const undo = (ink: Material): Parts => [
  tube(ink, 0.04, [
    [-0.1, 0.11],
    ...arc(0.14, 90, -90, 8).map(([x, y]) => [x + 0.06, y - 0.03] as const),
    [-0.1, -0.17],
  ]),
  plate(ink, [
    [-0.26, 0.11],
    [-0.07, -0.03],
    [-0.07, 0.25],
  ]),
];

/** A floppy disk, with the mark's text on its label. */
export const disk = defineBody('floppy', () =>
  leaning(
    plate(
      'tone',
      [
        [-0.5, 0],
        [0.5, 0],
        [0.5, 0.72],
        [0.36, 0.86],
        [-0.5, 0.86],
      ],
      0.08,
    ),
    at(0, 0.7, 0.04, layers(rect('paper', 0.5, 0.3), at(0.12, 0, 0, rect('dark', 0.11, 0.2)))),
    at(0, 0.26, 0.04, layers(rect('paper', 0.92, 0.42), text(0.94))),
  ),
);

/** A ring with a bar, over a change that was not made. */
export const ruledOut = defineBody('ruled-out', () =>
  leaning(at(0, 0.42, 0, [tube('tone', 0.035, arc(0.38, 0, 360, 20)), tube('tone', 0.035, arc(0.38, 45, 225, 1))])),
);

export const signs = {
  waiting: { body: round('waiting-sign', hourglass, 'dark'), role: 'replica' },
  'in-doubt': { body: round('doubt-sign', question, 'dark'), role: 'fail' },
  commit: { body: round('commit-sign', tick), role: 'ok' },
  abort: { body: round('abort-sign', undo), role: 'fail' },
} as const;
