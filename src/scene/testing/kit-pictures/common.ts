/** Helpers shared by the kit pictures. */
import type { Floor, LinkMark, PacketMark, Picture, Role } from '../../picture.ts';
import { PictureBuilder } from '../../picture.ts';

const PLATE = { shape: 'rectangle', width: 11.6, depth: 7.7, radius: 1.3 } as const;

export function newPicture(): PictureBuilder {
  const picture = new PictureBuilder();
  picture.plate(PLATE);
  return picture;
}

export function node(
  picture: PictureBuilder,
  id: string,
  role: Role,
  at: Floor,
  more: Partial<Picture['nodes'][number]> = {},
): void {
  picture.node({ id, role, x: at.x, z: at.z, inlay: id, caption: '', spoken: '', ...more });
}

export function link(
  picture: PictureBuilder,
  id: string,
  from: Floor,
  to: Floor,
  role: Role,
  state: LinkMark['state'] = 'live',
  trim = 0.86,
): void {
  picture.link({ id, from, to, state, role, trim });
}

export function packet(
  picture: PictureBuilder,
  id: string,
  shape: PacketMark['shape'],
  role: Role,
  from: Floor,
  to: Floor,
  share: number,
  more: Partial<PacketMark> = {},
): void {
  picture.packet({ id, shape, role, path: { kind: 'line', from, to }, share, spoken: '', ...more });
}
