/** Draws messages in flight, with their trails. */
import { packetDepth } from '../packet-path.ts';
import { packetSolids, packetTrail } from '../packet-styles.ts';
import { drawBody } from './bodies.ts';
import type { FlatMarks } from './marks.ts';
import { drawPaint } from './paint.ts';

export const packetMarks: FlatMarks = {
  kinds: ['packets'],
  standing: (pen, { packets }) =>
    packets.map((packet) => ({
      z: packetDepth(packet) + 0.15,
      draw() {
        for (const trail of packetTrail(packet, pen.camera)) drawPaint(pen, trail);
        for (const solid of packetSolids(packet, pen.camera)) drawBody(pen, `packet/${solid.id}`, solid);
      },
    })),
};
