/** Who calls whom in any system: how many calls each link has, how many of them fail, and which workers are busy. */
import { captions, compact, designOf } from '../drawing/design.ts';
import type { Looks } from '../drawing/design.ts';
import { drawIdle } from '../drawing/idle.ts';
import { flowLayoutOf } from '../drawing/layout.ts';
import type { SystemPicture } from '../drawing/system-picture.ts';

const counts = { ...captions, countsWorkers: true, hasFlows: true } as const;

const looks: Looks = {
  across: {
    ...compact.across,
    ...counts,
    lanes: { size: 0.58, apart: 1, aside: 0.25, edge: 0.4, sign: { size: 1.4, gap: 1.5 } },
    wayBack: 0.5,
    arc: { from: 1.1, to: 1.2, rise: 0.55 },
    retries: { role: 'client', isNamed: true },
  },
  down: {
    ...compact.down,
    ...counts,
    lanes: { size: 0.68, apart: 1.7, aside: 0, edge: 0.25, sign: { size: 1.25, gap: 1.5 } },
    wayBack: 0.5,
    arc: { from: 1.1, to: 1.3, rise: 1 },
    retries: { role: 'client', isNamed: true },
    // As a tag above its part, it would stand under the name of the part before.
    errorRate: 'caption',
  },
  chart: { ...compact.chart, ...captions, countsWorkers: true },
};

export const calls: SystemPicture = {
  omits: ['traced', 'tickets', 'patience', 'relief'],
  isCropped: true,
  draw: (moment, picture, live) =>
    (live?.drawSystem ?? drawIdle)(moment, designOf(flowLayoutOf(moment), looks), picture),
};
