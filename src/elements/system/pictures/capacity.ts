/** A caller and its callee side by side: how many requests arrive, and how many workers they keep busy. */
import { captions, compact } from '../drawing/design.ts';
import type { Look } from '../drawing/design.ts';
import { drawIdle } from '../drawing/idle.ts';
import { isPair, pairLayout } from '../drawing/layout.ts';
import type { SystemPicture } from '../drawing/system-picture.ts';

/** The depth that retries take behind the link, and that responses, a bin and the callers who have left take in front. */
const REACH = { back: 1.6, front: 4.1 } as const;

const look: Look = {
  ...compact.across,
  ...captions,
  lanes: { size: 0.66, apart: 1.2, aside: 0.27, edge: 0.4, sign: { size: 1.4, gap: 0.85 }, hasArrow: true },
  retries: { role: 'replica', isNamed: true, swarm: 3 },
};

export const pairWith =
  (more: Partial<Look>): SystemPicture['draw'] =>
  (moment, picture, live) => {
    const layout = pairLayout(moment);
    const [one, other] = layout.places.map(({ x }) => x) as [number, number];
    const { z } = layout.routes[0]![0]!;
    const { back, front } = REACH;
    const width = Math.abs(other - one) + 2.3;
    picture.room({ id: 'stage', x: (one + other) / 2, z: z + (front - back) / 2, width, depth: back + front });
    // The picture is cropped to that room, so the plate only has to reach far enough.
    const plate = { ...layout.plate, width: 2 * width, depth: 20, headroom: 1.5, elevation: 32 };
    return (live?.drawPair ?? drawIdle)(moment, { ...layout, plate, ...look, ...more }, picture);
  };

export const capacity: SystemPicture = {
  omits: ['traced', 'tickets'],
  isCropped: true,
  limit: { fits: isPair, text: 'system.limit.pair', otherwise: 'calls' },
  draw: pairWith({}),
};
