/** A caller and its callee side by side: how many requests arrive, and how many workers they keep busy. */
import { captions, compact } from '../drawing/design.ts';
import type { Look } from '../drawing/design.ts';
import { drawIdle } from '../drawing/idle.ts';
import { isPair, pairLayout } from '../drawing/layout.ts';
import type { SystemPicture } from '../drawing/system-picture.ts';

const FRONT = 3;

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
    const [from, to] = layout.routes[0]!;
    // Responses, and the callers who have left, stand in front of the link.
    picture.room({ id: 'front', x: (from!.x + to!.x) / 2, z: from!.z + FRONT / 2, width: 1, depth: FRONT });
    const plate = { ...layout.plate, depth: 2 * (from!.z + FRONT + 1), headroom: 2.6, elevation: 32 };
    return (live?.drawPair ?? drawIdle)(moment, { ...layout, plate, ...look, ...more }, picture);
  };

export const capacity: SystemPicture = {
  omits: ['traced', 'tickets'],
  isCropped: true,
  limit: { fits: isPair, text: 'system.limit.pair', otherwise: 'calls' },
  draw: pairWith({}),
};
