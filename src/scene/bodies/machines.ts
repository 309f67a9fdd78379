/** The bodies of nodes. Each has its own silhouette, so that it is recognised without its colour or name. */
import { envelope } from './cargo.ts';
import {
  at,
  ball,
  box,
  disc,
  drum,
  fine,
  layers,
  leaning,
  lying,
  plate,
  polygon,
  posed,
  prism,
  rect,
  text,
  times,
  tube,
  turned,
} from './parts.ts';
import type { Parts, Placing } from './parts.ts';
import type { Describe } from './variant.ts';

/** In a crashed stack, each layer slips further than the one below. */
const slip = (down: number, i: number): Placing => ({
  turn: down * [0, 20, -16][i % 3]!,
  roll: down * -4 * Math.min(i, 2),
});

export const rack = (down: number, units: number): Parts =>
  turned(
    times(units, (i) =>
      at(
        down * i * 0.05,
        i * 0.39,
        0,
        [
          i > 0 && fine(at(0, -0.05, 0, box('dark', 0.86, 0.06, 0.72))),
          box('tone', 0.96, 0.35, 0.84),
          at(
            0,
            0.16,
            0.42,
            layers(
              rect('dark', 0.76, 0.16),
              fine(at(0.28, 0, 0, disc('lamp', 0.045)), at(-0.11, 0, 0, rect('tone', 0.42, 0.035))),
            ),
          ),
        ],
        slip(down, i),
      ),
    ),
  );

const stack = (down: number, count: number, radius: number, pitch: number, detail: Parts = false): Parts =>
  times(count, (i) =>
    at(
      down * [0, -0.08, 0.13][i % 3]!,
      i * pitch,
      0,
      [i > 0 && at(0, -0.06, 0, drum('dark', radius - 0.05, 0.07)), drum('tone', radius, pitch - 0.05), detail],
      slip(down, i),
    ),
  );

const drums: Describe = ({ down, amount = 0.6 }) =>
  stack(down, 3, 0.6, 0.29 + 0.12 * amount, fine(posed({ turn: -28 }, at(0, 0.14, 0.61, disc('lamp', 0.045)))));

/** An arrow that points up, centred on the origin. */
const arrow = (material: 'paper' | 'tone', depth = 0): Parts => [
  at(0, -0.16, 0, rect(material, 0.2, 0.5, depth)),
  plate(
    material,
    [
      [-0.3, 0.06],
      [0.3, 0.06],
      [0, 0.5],
    ],
    depth,
  ),
];

/** A machine with a mail tray on top. The arrow shows whether mail comes in or goes out. */
const mailbox = (roll: number, emblem: Parts): Parts =>
  turned(
    box('tone', 0.96, 0.5, 0.8),
    at(0, 0.26, 0.4, layers(emblem)),
    at(0, 0.5, 0, box('tone', 0.96, 0.16, 0.8, 1.14)),
    lying(0.67, rect('dark', 0.9, 0.72)),
    at(0, roll ? 1.16 : 1.02, 0, arrow('paper', 0.1), { roll, size: 0.85 }),
  );

const inbox = (sides: number) => (): Parts =>
  mailbox(180, [
    at(-0.14, -0.18, 0.06, envelope('dark'), { size: 0.66, tip: 16 }),
    at(0.29, 0, 0, plate('dark', polygon(0.13, sides, 90))),
  ]);

export const machines = {
  rack: ({ down }) => rack(down, 3),
  'short-rack': ({ down }) => rack(down, 2),
  /** `amount`: how much it stores. */
  drums,
  /** Drums with the sign for a copy. */
  'copy-drums': (variant) => [
    drums(variant),
    !variant.down &&
      [-0.05, 0.06].map((x, i) =>
        at(x, 0.68 - 0.1 * i, 0.62 + 0.04 * i, layers(rect('dark', 0.28, 0.33), rect('paper', 0.22, 0.27))),
      ),
  ],
  /** `amount`: how much it stores. */
  discs: ({ down, amount = 0.5 }) => [
    stack(down, 4 + Math.round(2 * amount), 0.56, 0.19),
    at(0, 0.14, 0.66, envelope(), { size: 0.85, tip: 16 }),
  ],
  phone: ({ down }) =>
    turned(
      leaning(
        at(0, 0.6, 0, [
          rect('tone', 0.7, 1.2, 0.14),
          at(
            0,
            0.02,
            0.07,
            layers(
              rect(down ? 'dark' : 'paper', 0.56, 0.94),
              fine(
                at(0, 0.18, 0, rect('tone', 0.38, 0.36)),
                at(0, -0.12, 0, rect('grey', 0.38, 0.06)),
                at(0, -0.3, 0, rect('dark', 0.38, 0.12)),
              ),
            ),
          ),
        ]),
      ),
    ),
  orb: () =>
    at(0, 0.5, 0, [
      ball('tone', 0.5),
      posed(
        { tip: -24, turn: -14 },
        at(
          0,
          0,
          0.5,
          layers(
            [times(4, (i) => posed({ roll: i * 45 }, rect('paper', 0.56, 0.12))), disc('paper', 0.21)],
            disc('dark', 0.09),
          ),
        ),
      ),
    ]),
  /** `amount`: where its arrow points, in turns clockwise from the back. */
  turntable: ({ amount = 0.19 }) => [
    prism('tone', polygon(0.78, 8, 22.5), 0.3),
    at(0, 0.3, 0, drum('dark', 0.54, 0.07)),
    at(0, 0.36, 0, drum('tone', 0.66, 0.2)),
    lying(0.57, disc('dark', 0.57)),
    lying(0.61, posed({ size: 1.05 }, arrow('paper', 0.04)), -360 * amount),
  ],
  /** A shelf of ready answers. `amount`: how full it is. */
  shelf: ({ down, amount = 1 }) =>
    turned(
      at(0, 0, -0.24, box('tone', 1.1, 0.76, 0.08)),
      box('tone', 1.1, 0.12, 0.56),
      at(-0.51, 0, 0, box('tone', 0.1, 0.76, 0.56)),
      times(down ? 0 : Math.ceil(4 * amount), (i) => at(-0.32 + i * 0.21, 0.12, 0.06, box('paper', 0.15, 0.4, 0.36))),
      at(0.51, 0, 0, box('tone', 0.1, 0.76, 0.56)),
      at(0, 0.74, -0.03, box('tone', 1.16, 0.1, 0.52)),
      at(
        0,
        1.2,
        0,
        [0, 180].map((roll) =>
          posed(
            { roll },
            plate(
              'gold',
              [
                [-0.26, -0.07],
                [0.07, -0.07],
                [0.12, 0.4],
              ],
              0.1,
            ),
          ),
        ),
      ),
    ),
  /** `amount`: how full it is. */
  conveyor: ({ down, amount = 0.5 }) =>
    posed(
      { turn: -14 },
      [-0.45, 0.45].map((x) => at(x, 0, 0, box('dark', 0.12, 0.24, 0.4))),
      at(0, 0.22, 0, box('tone', 1.36, 0.26, 0.62)),
      lying(0.49, rect('dark', 1.28, 0.48)),
      times(5, (i) => at(-0.52 + i * 0.26, 0.35, 0.32, disc('paper', 0.07))),
      times(down ? 0 : Math.ceil(4 * amount), (i) =>
        at(0.42 - i * 0.28, 0.49, 0, envelope(), { size: 0.85, turn: -38 }),
      ).reverse(),
    ),
  tower: () => [
    turned(box('tone', 0.9, 0.2, 0.8)),
    at(0, 0.2, 0, drum('tone', 0.26, 0.6, 0.19)),
    at(0, 0.78, 0, drum('tone', 0.3, 0.12, 0.44)),
    at(0, 0.9, 0, prism('dark', polygon(0.4, 8, 22.5), 0.28, 1.2)),
    fine([-45, 0, 45].map((turn) => posed({ turn }, at(0, 1.02, 0.42, rect('ice', 0.24, 0.17), { tip: 15 })))),
    at(0, 1.18, 0, drum('tone', 0.52, 0.08)),
    tube('grey', 0.025, [
      [0, 1.26],
      [0, 1.56],
    ]),
    at(0, 1.58, 0, ball('tone', 0.07)),
  ],
  funnel: () => [
    turned(
      box('tone', 0.84, 0.42, 0.74),
      at(0, 0.2, 0.37, layers(rect('dark', 0.64, 0.16), fine(at(0.22, 0, 0, disc('lamp', 0.045))))),
    ),
    at(0, 0.42, 0, drum('tone', 0.12, 0.3)),
    at(0, 0.7, 0, drum('tone', 0.13, 0.6, 0.6)),
    lying(1.31, disc('dark', 0.52)),
  ],
  cloud: ({ down }) => [
    [
      [0.02, 0.72, -0.08, 0.4],
      [-0.42, 0.42, 0, 0.3],
      [0.44, 0.44, 0, 0.32],
      [0, 0.4, 0.1, 0.34],
    ].map(([x, y, z, radius]) => at(x!, y!, z!, ball(down ? 'tone' : 'paper', radius!))),
    at(0, 0.62, 0.46, [disc('dark', 0.25), layers(posed({ roll: -45, size: 0.42 }, arrow('paper')))], { tip: -24 }),
  ],
  gate: () =>
    turned(
      at(-0.4, 0, 0, box('tone', 0.24, 0.88, 0.4)),
      times(5, (i) => at(-0.22 + i * 0.11, 0.4, 0.08, rect(i % 2 ? 'dark' : 'paper', 0.11, 0.11, 0.05))),
      at(0.4, 0, 0, box('tone', 0.24, 0.88, 0.4)),
      at(
        0,
        0.86,
        0,
        plate(
          'tone',
          [
            [-0.62, 0],
            [0.62, 0],
            [0.62, 0.11],
            [0, 0.38],
            [-0.62, 0.11],
          ],
          0.5,
        ),
      ),
    ),
  outbox: () => mailbox(0, at(0, -0.18, 0.06, envelope('dark'), { size: 0.66, tip: 16 })),
  inbox: inbox(12),
  'diamond-inbox': inbox(4),
  'triangle-inbox': inbox(3),
  bulb: () => [
    drum('dark', 0.3, 0.1),
    at(0, 0.1, 0, drum('grey', 0.17, 0.22)),
    at(0, 0.32, 0, drum('tone', 0.17, 0.22, 0.3)),
    at(0, 0.78, 0, [ball('tone', 0.38), text(0.7)]),
  ],
} satisfies Record<string, Describe>;
