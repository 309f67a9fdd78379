/** The values that a node keeps stand in front of it as cards, beside one that is struck out if a merge has discarded it. */
import type { PartitionNode } from '../../../models/network-partition/state.ts';
import { versionsOf } from '../../../models/network-partition/stored.ts';
import { bodyOf } from '../../../scene/bodies/body.ts';
import { cardFor, struckCard } from '../../../scene/kits/value-card.ts';
import type { Floor, PictureBuilder } from '../../../scene/picture.ts';
import { latest } from '../../../story/picture/answers.ts';
import { keyName, valueName } from '../../../story/text/node-names.ts';
import { CELL } from './layout.ts';
import type { PartitionMoment } from '../network-partition.types.ts';
import type { Version } from './tiles.ts';

/** The size of a card that has enough room. */
const SIZE = 0.92;

/** How far in front of its node a card covers nothing of it. */
const AHEAD = 1.6;

type Card = Pick<Version, 'text'> & Partial<Version> & { readonly isLost?: boolean };

/** Siblings stand side by side, or in a pile if their values would otherwise be too small to read. */
export function drawCards(
  picture: PictureBuilder,
  node: string,
  { x, z }: Floor,
  versions: readonly Card[],
  scale: number,
): void {
  const texts = versions.map(({ text }) => text);
  // A card that stands alone has room for a margin.
  const body = cardFor(texts.length > 1 ? texts : [`${texts[0]} `]);
  const { width } = bodyOf(body);
  const beside = Math.min(SIZE, (CELL.width * scale) / 1.25 / (versions.length * width));
  const isPiled = beside * width < 0.26 * Math.max(...texts.map(({ length }) => length));
  const size = isPiled ? Math.min(SIZE, CELL.width / width) : beside;
  const abreast = isPiled ? Math.max(1, Math.floor(CELL.width / (width * size))) : versions.length;
  // Several cards are smaller, and the name under them must not follow.
  picture.room({ id: `${node}/room`, x, z: z + AHEAD * scale, width: 1, depth: 0.3, height: 0.65 * SIZE });
  for (const [i, { id, text, by, isLost }] of versions.entries()) {
    const row = Math.floor(i / abreast);
    const inRow = Math.min(abreast, versions.length - row * abreast);
    picture.prop({
      id: `${node}/${isLost ? 'discarded' : `version/${id ?? 'none'}`}`,
      body: isLost ? struckCard(texts) : body,
      role: isLost ? 'fail' : !by ? 'idle' : by === 'ancestor' ? by : `version-${by}`,
      ...(id && { entry: `${node}:${id}` }),
      size,
      x: x + ((i % abreast) - (inRow - 1) / 2) * width * size,
      y: row * 0.7 * size,
      z: z + AHEAD * scale,
      text,
      node,
    });
  }
}

interface Loss {
  /** The node that shows it. */
  readonly node: string;
  readonly key: string;
  readonly value: string;
}

/**
 * What the last merge of a node discarded, unless that node has taken a write or a new partition has begun since. It is
 * shown where it was written, once it is gone from there.
 */
export function lossOf(moment: PartitionMoment): Loss | undefined {
  const { state, name, last } = moment;
  const types = ['partition.merge', 'partition.write', 'partition.cut'];
  for (const merger of state.nodes.values()) {
    const event = latest(moment, types, (each) => each.node === merger.id || each.type === 'partition.cut');
    const { key, lost } = event?.data ?? {};
    if (!Array.isArray(lost) || lost.length === 0) continue;
    const write = last!('partition.write', ({ data }) => data['key'] === key && lost.includes(data['value']));
    const writer = state.nodes.get(write?.node ?? '');
    const holds = ({ durable }: PartitionNode): boolean =>
      versionsOf(durable.store.keys.get(String(key))).some(({ value }) => lost.includes(value));
    // A writer that is down cannot learn of it.
    const node = writer && (writer.up || !holds(writer)) ? writer : merger;
    const value = lost.map((each) => valueName(name, String(each))).join(', ');
    if (!holds(node)) return { node: node.id, key: keyName(name, String(key)), value };
  }
  return undefined;
}
