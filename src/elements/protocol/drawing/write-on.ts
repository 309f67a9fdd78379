import type { Floor, PictureBuilder, Role } from '../../../scene/picture.ts';
import { fontOf } from './layout.ts';
import type { Layout } from './layout.ts';

/** Writes text on the floor, where the layout has made room for it. It is centred on `at`, unless it `starts` there. */
export function writeOn(
  picture: PictureBuilder,
  layout: Layout,
  id: string,
  at: Floor,
  text: string,
  role: Role,
  weight: number,
  starts = false,
): void {
  const block = { size: Math.floor(fontOf(layout) * layout.zoom), weight, starts };
  if (text)
    picture.label({ id, at: { ...at, y: 0 }, text, role, priority: 'fact', side: 'centre', ground: 'plain', block });
}
