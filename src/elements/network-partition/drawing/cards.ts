/** Values as cards: those that a node keeps stand in front of it, and one that a merge discarded is in a bin. */
import { bodyOf, defineBody } from '../../../scene/bodies/body.ts';
import { disc, drum, fine, lying, posed, tube } from '../../../scene/bodies/parts.ts';
import { cardFor, cardText } from '../../../scene/kits/value-card.ts';
import type { Floor, PictureBuilder, Point } from '../../../scene/picture.ts';
import { latest } from '../../../story/picture/answers.ts';
import { keyName, valueName } from '../../../story/text/node-names.ts';
import { CELL, sidesNow } from './layout.ts';
import type { Layout } from './layout.ts';
import type { PartitionMoment } from '../network-partition.types.ts';
import type { Strip } from './tiles.ts';
import type { Wording } from './wording.contract.ts';

export const bin = defineBody('bin', () => [
  drum('tone', 0.34, 0.62, 0.46),
  lying(0.63, disc('dark', 0.4)),
  fine(
    [-50, -17, 17, 50].map((turn) =>
      posed(
        { turn },
        tube('dark', 0.02, [
          [0, 0.1, 0.37],
          [0, 0.5, 0.445],
        ]),
      ),
    ),
  ),
]);

/** Siblings stand side by side, or in a pile if their values would otherwise be too small to read. */
export function drawCards(
  picture: PictureBuilder,
  node: string,
  { x, z }: Floor,
  { versions }: Strip,
  scale: number,
): void {
  const body = cardFor(versions.map(({ text }) => text));
  const { width } = bodyOf(body);
  const beside = Math.min(1.05, (CELL.width * scale) / 1.25 / (versions.length * width));
  const isPiled = beside * width < 0.26 * Math.max(...versions.map(({ text }) => text.length));
  const size = isPiled ? Math.min(1.15, CELL.width / width) : beside;
  const abreast = isPiled ? Math.max(1, Math.floor(CELL.width / (width * size))) : versions.length;
  for (const [i, { id, text, by }] of versions.entries()) {
    const row = Math.floor(i / abreast);
    const inRow = Math.min(abreast, versions.length - row * abreast);
    picture.prop({
      id: `${node}/version/${id}`,
      body,
      size,
      x: x + ((i % abreast) - (inRow - 1) / 2) * width * size,
      y: row * 0.7 * size,
      z: z + 1.35 * scale,
      role: by === 'ancestor' ? by : `version-${by}`,
      text,
      node,
      entry: `${node}:${id}`,
    });
  }
}

interface Loss {
  readonly key: string;
  readonly values: readonly string[];
  readonly kept: string;
}

export const entryOf = ({ key, values }: Loss): string => `${key}=${values.join(', ')}`;

/** The values that a node's last merge discarded, unless it has taken a write or a new partition has begun since. */
export function lossAt(moment: PartitionMoment, node: string): Loss | null {
  const types = ['partition.merge', 'partition.write', 'partition.cut'];
  const { key, lost, result } =
    latest(moment, types, (each) => each.node === node || each.type === 'partition.cut')?.data ?? {};
  return Array.isArray(lost) && lost.length > 0
    ? {
        key: keyName(moment.name, String(key)),
        values: lost.map((value) => valueName(moment.name, String(value))),
        kept: valueName(moment.name, String(result)),
      }
    : null;
}

/** The value in the bin, and the top of its card. The bin stands on the seam, or beside the crack while that is open. */
export function binOf(
  moment: PartitionMoment,
  { yards, cracks, clearing }: Layout,
): { loss: Loss; top: Point } | undefined {
  const { state } = moment;
  for (const [side, ids] of sidesNow(state).entries()) {
    const loss = ids.map((id) => lossAt(moment, id)).find(Boolean);
    // A side between two cracks has no room for it.
    if (!loss || (state.wall && yards.length > 2)) continue;
    const { x, z } = yards[side]!;
    return { loss, top: { x: state.wall ? x : cracks[0]!.at(-1)!.x, y: 1.25, z: (state.wall ? z : clearing) - 0.4 } };
  }
  return undefined;
}

export function drawBin(moment: PartitionMoment, layout: Layout, { onCards }: Wording, picture: PictureBuilder): void {
  const { loss, top } = binOf(moment, layout) ?? {};
  if (!loss || !top) return;
  const { x, z } = top;
  const text = cardText(loss.values.join(', '), onCards(loss.key, moment));
  picture.prop({ id: 'discarded/bin', body: bin, x, z, size: 1.2, role: 'idle' });
  picture.prop({ id: 'discarded/card', body: cardFor([text]), x, y: 0.68, z: z + 0.05, role: 'fail', text });
  picture.label({
    id: 'discarded',
    at: { x, y: 0, z: z + 0.5 },
    text: moment.text('network-partition.dropped'),
    role: 'fail',
    priority: 'fact',
    side: 'below',
    ground: 'rim',
    strong: true,
  });
}
