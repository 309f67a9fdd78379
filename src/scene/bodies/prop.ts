/** Bodies as marks. A prop is a solid, so it is tweened, hit-tested and avoided by labels like any other. */
import type { SolidMark } from '../marks/solid.ts';
import { bodyOf, stepOf } from './body.ts';
import type { Body, BodyName } from './body.ts';

export interface Prop extends Omit<SolidMark, 'shape' | 'width' | 'depth' | 'height'> {
  readonly body: BodyName;
  /** Scales the body. Defaults to 1. */
  readonly size?: number;
}

export function solidOf(prop: Prop): SolidMark {
  const { body, size = 1 } = prop;
  const { width, depth } = bodyOf(body);
  // Otherwise a countdown would count as changed, and be repainted, in every frame.
  const amount = prop.amount && stepOf(prop.amount);
  const { height } = bodyOf(body, { amount });
  // The outline of a missing thing casts no shadow.
  const shadow = body === 'missing' && { shadow: false };
  return { ...prop, ...shadow, shape: 'body', amount, width: width * size, depth: depth * size, height: height * size };
}

/** The body of a solid whose shape is `body`, and the size at which it is drawn. */
export const drawnAs = (solid: SolidMark): { readonly body: Body; readonly size: number } => ({
  body: bodyOf(solid.body!, solid),
  size: solid.width / bodyOf(solid.body!).width,
});
