/**
 * With `show="version-tables"`, each of two nodes has a table of its versions and their vector clocks or timestamps.
 * The layout is the same before, during and after a conflict, so that a count is seen to rise.
 */
import type { PartitionNode } from '../../../models/network-partition/state.ts';
import { defineBody } from '../../../scene/bodies/body.ts';
import type { BodyName } from '../../../scene/bodies/body.ts';
import { at, layers, leaning, rect, text as textOn } from '../../../scene/bodies/parts.ts';
import { crackAt } from '../../../scene/kits/banks.ts';
import { timeOfDay } from '../../../scene/kits/dial.ts';
import { briefAmong } from '../../../scene/layout/names.ts';
import type { Floor, PictureBuilder, Point } from '../../../scene/picture.ts';
import { adds, shows } from '../../../story/picture/layers.ts';
import type { PartitionMoment } from '../network-partition.types.ts';
import { canCompare } from '../pictures/comparable.ts';
import { lossAt } from './cards.ts';
import { countOf } from './clock-text.ts';
import { drawGround } from './ground.ts';
import { placeOf, sidesNow, storyLayout } from './layout.ts';
import type { Layout } from './layout.ts';
import { drawClientLinks, drawLinks } from './links.ts';
import { clientMarks, nodeMark } from './nodes.ts';
import { keyShown, stripOf, writerOf } from './tiles.ts';
import type { Version } from './tiles.ts';

/** Half of the ground's width and of its depth. */
const HALF = { x: 6.3, z: 4.4 } as const;
/** The x of a table's middle, the z of its first row, and the distance between rows. */
const TABLE = { x: 3.35, first: 2.2, pitch: 1.55 } as const;
const CELL = { width: 1.6, height: 0.8 } as const;

const written = { role: 'text', priority: 'fact', side: 'centre', ground: 'plain', sure: true } as const;

function cellOf(paint: 'paper' | 'window', columns = 1): BodyName {
  const width = columns * CELL.width - 0.06;
  return defineBody(`cell-${paint}-${columns}`, () => {
    const face = layers(rect(paint, width - 0.14, CELL.height - 0.14), textOn(0.7 * width));
    return leaning(at(0, CELL.height / 2, 0, [rect('tone', width, CELL.height, 0.08), at(0, 0, 0.04, face)]));
  });
}

export const hasTables = (moment: PartitionMoment): boolean =>
  adds(moment, 'version-tables') && (canCompare(moment, 'siblings') || canCompare(moment, 'lww'));

/** The clients stand beside their nodes, which leaves the front to the tables. */
function tableLayout(moment: PartitionMoment): Layout {
  const { state } = moment;
  const usual = storyLayout(moment);
  const signOf = (node: string): number => (sidesNow(state)[0]!.includes(node) ? -1 : 1);
  const places = new Map<string, Floor>([
    ...[...state.nodes.keys()].map((id) => [id, { x: 2.2 * signOf(id), z: -2.9 }] as const),
    ...[...state.clients.values()].map(({ id, home }) => [id, { x: 5.2 * signOf(home), z: -2.5 }] as const),
  ]);
  const { seam: _, ...unnamed } = usual;
  return {
    ...unnamed,
    cracks: [crackAt(0, 0.65 - HALF.z, HALF.z - 0.65)],
    plate: { ...usual.plate, width: 2 * HALF.x, depth: 2 * HALF.z, headroom: 1.8, level: true },
    places,
    nameSides: new Map(),
    front: HALF.z,
    isOutcome: true,
  };
}

/** A node's own write comes first, so that it keeps its row when a sibling arrives. */
function versionsAt({ state, name }: PartitionMoment, node: PartitionNode): readonly Version[] {
  const key = keyShown(state);
  const isOwn = (version: Version): number => Number(writerOf(version) === node.id);
  return key === null ? [] : [...stripOf(state, node, key, '', name).versions].sort((a, b) => isOwn(b) - isOwn(a));
}

function drawTable(moment: PartitionMoment, layout: Layout, node: PartitionNode, picture: PictureBuilder): void {
  const { state, name, text } = moment;
  const ids = [...state.nodes.keys()];
  const hasCounts = state.config.resolve === 'siblings';
  const middle = Math.sign(placeOf(layout, node.id).x) * TABLE.x;
  const place = (column: number, z: number): Point => ({ x: middle + (column - 1) * CELL.width, y: 0, z });

  const names = ids.map((id) => name(id));
  const headings = hasCounts ? names.map((each) => briefAmong(each, names, 7)) : [text('network-partition.stamped')];
  // Text shrinks less than the picture, so it needs more room on a phone.
  const headingsZ = TABLE.first - (moment.tall ? 2.3 : 1.7);
  headings.forEach((heading, column) => {
    const where = place(hasCounts ? column + 1 : 1.5, headingsZ);
    picture.label({
      ...written,
      id: `table/${node.id}/heading-${column}`,
      at: where,
      text: heading,
      small: moment.tall,
    });
  });

  // Before the first write, an empty row shows the counts at zero.
  const [first, second] = versionsAt(moment, node);
  for (const [row, version] of (second ? [first, second] : [first]).entries()) {
    const role = !version ? 'idle' : version.by === 'ancestor' ? 'ancestor' : (`version-${version.by}` as const);
    const cell = (column: number, body: BodyName, words: string): void => {
      const where = place(column, TABLE.first + row * TABLE.pitch);
      picture.prop({ id: `table/${node.id}/${row}/${column}`, body, role, text: words, shadow: false, ...where });
    };
    cell(0, cellOf('paper'), version?.text ?? '–');
    if (!hasCounts) cell(1.5, cellOf('paper', 2), version ? timeOfDay(version.timestamp!) : '–');
    else
      ids.forEach((id, column) => {
        const hasRisen = version && writerOf(version) === id;
        cell(column + 1, cellOf(hasRisen ? 'window' : 'paper'), String(version ? countOf(version, id) : 0));
      });
  }
}

/** What became of two writes that met. */
function outcomeOf(moment: PartitionMoment, nodes: readonly PartitionNode[]): string | undefined {
  const loss = nodes.map(({ id }) => lossAt(moment, id)).find(Boolean);
  if (loss) return moment.text('network-partition.follow.discarded', { entry: loss.values.join(', ') });

  const hasSiblings = nodes.every((node) => node.up && versionsAt(moment, node).length > 1);
  return hasSiblings ? moment.text('network-partition.cause.concurrent') : undefined;
}

export function drawVersionTables(moment: PartitionMoment, picture: PictureBuilder): Layout {
  const layout = tableLayout(moment);
  const nodes = [...moment.state.nodes.values()];
  drawGround(moment, layout, picture);
  drawLinks(moment, layout, picture);
  drawClientLinks(moment, layout, picture);
  for (const mark of [...nodes.map((node) => nodeMark(moment, layout, node)), ...clientMarks(moment, layout)])
    picture.node(mark);
  if (!shows(moment, 'values')) return layout;

  for (const node of nodes) if (node.up) drawTable(moment, layout, node, picture);
  const text = outcomeOf(moment, nodes);
  const onCliff = { x: 0, y: -0.6, z: HALF.z };
  if (text) picture.label({ ...written, id: 'outcome', at: onCliff, text, ground: 'pill', strong: true });
  return layout;
}
