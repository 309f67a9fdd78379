/** Text with a fixed position on its mark: names on arcs and columns, values on solids. */
import type { Camera } from '../camera.ts';
import type { Picture } from '../picture.ts';
import { ROLES } from '../roles.ts';
import { boxAround } from './boxes.ts';
import { ringTexts } from './ring-text.ts';
import { nodeSolids } from '../node-body.ts';
import { solidTexts } from './solid-text.ts';
import { LINE_HEIGHT, type LaidText } from './text.ts';
import { textWidth } from './widths.ts';

function blockTexts(camera: Camera, { labels, plate }: Picture): LaidText[] {
  const zoom = camera.scale / (plate.scale ?? camera.scale);
  return labels.flatMap(({ id, at, text, role, block }): LaidText[] => {
    if (!block) return [];
    const { x: anchor, y } = camera.project(at);
    const size = Math.round(block.size * zoom * 10) / 10;
    const lines = text.split('\n');
    const width = Math.max(...lines.map((line) => textWidth(line, size, block.weight)));
    const x = anchor + (block.starts ? width / 2 : 0);
    const pad = block.isPadded ? size : 0;
    const box = boxAround(
      x,
      y,
      width + (pad && 0.06 * width + 1.3 * pad),
      (lines.length * LINE_HEIGHT - 0.1) * size + 0.6 * pad,
    );
    return [
      {
        ...box,
        ...block,
        key: `label/${id}`,
        id,
        kind: 'block',
        x,
        y,
        text,
        role,
        size,
        tone: block.tone ?? ROLES[role].text,
      },
    ];
  });
}

/** All fixed texts of a picture. */
export function fixedTexts(picture: Picture, camera: Camera): LaidText[] {
  const { rings, solids } = picture;
  const texts = [...blockTexts(camera, picture), ...rings.flatMap((ring) => ringTexts(camera, ring))];
  return [
    ...texts,
    ...solidTexts(
      camera,
      [...picture.nodes.filter(({ carries }) => carries?.text).flatMap(nodeSolids), ...solids],
      texts,
    ),
  ];
}
