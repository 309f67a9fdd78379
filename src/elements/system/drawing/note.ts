import type { LabelMark, Point } from '../../../scene/picture.ts';

const usual = { role: 'text', priority: 'note', ground: 'rim' } as const;

/** A label that explains a mark. It stands over a point in the air, and under a point on the ground. */
export function note(id: string, at: Point, text: string, more?: Partial<LabelMark>): LabelMark {
  return { ...usual, id, at, text, side: at.y > 0 ? 'above' : 'below', ...more };
}
