/**
 * A stack of discs, for a replica or a broker. Meant for miniatures and extra stacks; nodes get theirs from their role.
 */
import type { Floor, PictureBuilder, Role } from '../picture.ts';
import { TOKEN } from '../shapes.ts';

export interface DiscStackSpec extends Floor {
  readonly id: string;
  /** `primary`, `replica`, `broker` … */
  readonly role: Role;
  /** Scales the default radius and height. Defaults to 1. */
  readonly scale?: number;
  /** The number of discs. Defaults to 3. */
  readonly discs?: number;
  /** The node that clicking it selects. */
  readonly node?: string;
}

/** Draws the discs bottom up, with dark seams between them. */
export function discStack(
  picture: PictureBuilder,
  { id, x, z, role, scale = 1, discs = 3, node }: DiscStackSpec,
): void {
  const height = 0.21 * scale;
  for (let i = 0; i < discs; i++) {
    picture.solid({
      id: `${id}/disc-${i}`,
      shape: 'round',
      x,
      z,
      y: i * (height + 0.02 * scale),
      width: 2 * TOKEN.radius * scale,
      height,
      role,
      ...(node === undefined ? {} : { node }),
    });
  }
}

/**
 * A small red dot on the shoulder of a stack whose lag exceeds the limit. It floats in front, so that the stack does
 * not hide it.
 */
export function lagDot(
  picture: PictureBuilder,
  spec: Floor & { readonly id: string; readonly scale?: number; /** Height of the stack. */ readonly top?: number },
): void {
  const { scale = 1, top = 0.67 * scale } = spec;
  picture.solid({
    id: `${spec.id}/lag`,
    shape: 'orb',
    x: spec.x + 0.42 * scale,
    z: spec.z + 0.02 * scale,
    y: top + 0.23 * scale,
    width: 0.22 * scale,
    height: 0.22 * scale,
    role: 'fail',
  });
}
