/** Helpers shared by the marks of faults and of policies. */
import type { Floor, PictureBuilder, Role } from '../../../scene/picture.ts';
import type { Key } from '../system.types.ts';

/** Its label is the string `system.mark.<key>`. */
export interface FaultLabel {
  readonly key: Key<'mark.'>;
  readonly role: 'fail' | 'warn' | 'muted' | 'ok';
  readonly values?: Readonly<Record<string, number>>;
}

/** A round sign that appears centred on a point of the floor. */
export function drawSign(
  id: string,
  body: 'cross' | 'no-entry',
  role: Role,
  { x, z }: Floor,
  picture: PictureBuilder,
): void {
  picture.prop({ id, body, role, x, z: z + 0.35, size: 0.9, shadow: false });
}
