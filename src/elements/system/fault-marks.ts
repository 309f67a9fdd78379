/** Helpers shared by the fault and replica pictures. */
import type { PictureBuilder, Point } from '../../scene/picture.ts';
import type { Key } from './system.types.ts';

/** Its label is the string `system.mark.<key>`. */
export interface Fault {
  readonly key: Key<'mark.'>;
  readonly role: 'fail' | 'warn' | 'muted';
  readonly values?: Readonly<Record<string, number>>;
}

export function drawCross(id: string, { x, y, z }: Point, reach: number, tone: string, picture: PictureBuilder): void {
  for (const slope of [-1, 1])
    picture.paint({
      form: 'line',
      id: `${id}/cross${slope}`,
      tone,
      width: reach / 2.5,
      over: true,
      points: [-reach, reach].map((offset) => ({ x: x + offset, y, z: z + slope * offset })),
    });
}
