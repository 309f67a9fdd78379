import type { CapMoment } from '../cap-theorem.types.ts';
import type { CapPicture } from '../drawing/layout.ts';
import { triangleLayout } from '../drawing/layout.ts';
import { reachCount } from '../drawing/reach.ts';
import { drawInTriangle } from '../drawing/triangle.ts';

export function quorumLayout(moment: CapMoment) {
  const quorum = Math.max(moment.state.readQuorum, moment.state.writeQuorum);
  return { ...triangleLayout(moment), noteOf: (id: string) => reachCount(moment, id, quorum) };
}

/** Why lamp A goes out: a replica without a quorum says how few it reaches. */
export const availability: CapPicture = {
  omits: ['cause', 'answers'],
  isCropped: true,
  draw: (moment, picture) => drawInTriangle(moment, quorumLayout(moment), picture),
};
