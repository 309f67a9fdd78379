/**
 * With `show="version-tables"`, each of two nodes has a table of its versions and their vector clocks or timestamps.
 * The layout is the same before, during and after a conflict, so that a count is seen to rise.
 */
import type { PartitionNode } from '../../../models/network-partition/state.ts';
import { defineBody } from '../../../scene/bodies/body.ts';
import type { BodyName } from '../../../scene/bodies/body.ts';
import { at, layers, leaning, rect, text as textOn } from '../../../scene/bodies/parts.ts';
import { timeOfDay } from '../../../scene/kits/dial.ts';
import { briefAmong } from '../../../scene/layout/names.ts';
import type { PictureBuilder, Point } from '../../../scene/picture.ts';
import { shows } from '../../../story/picture/layers.ts';
import type { PartitionMoment } from '../network-partition.types.ts';
import { lossOf } from './cards.ts';
import { countOf } from './clock-text.ts';
import { placeOf } from './layout.ts';
import { onTable } from './table.ts';
import type { TableLayout } from './table.ts';
import { keyShown, stripOf, writerOf } from './tiles.ts';
import type { Version } from './tiles.ts';

/** The x of a table's middle. */
const MIDDLE = 2.75;
const CELL = { width: 1.55, height: 0.8 } as const;

function cellOf(paint: 'paper' | 'window', columns = 1): BodyName {
  const width = columns * CELL.width - 0.06;
  return defineBody(`cell-${paint}-${columns}`, () => {
    const face = layers(rect(paint, width - 0.14, CELL.height - 0.14), textOn(0.7 * width));
    return leaning(at(0, CELL.height / 2, 0, [rect('tone', width, CELL.height, 0.08), at(0, 0, 0.04, face)]));
  });
}

/** A node's own write comes first, so that it keeps its row when a sibling arrives. */
function versionsAt({ state, name }: PartitionMoment, node: PartitionNode): readonly Version[] {
  const key = keyShown(state);
  const isOwn = (version: Version): number => Number(writerOf(version) === node.id);
  return key === null ? [] : [...stripOf(state, node, key, '', name).versions].sort((a, b) => isOwn(b) - isOwn(a));
}

function drawTable(moment: PartitionMoment, layout: TableLayout, node: PartitionNode, picture: PictureBuilder): void {
  const { state, name, text } = moment;
  const ids = [...state.nodes.keys()];
  const hasCounts = state.config.resolve === 'siblings';
  const middle = Math.sign(placeOf(layout, node.id).x) * MIDDLE;
  const place = (column: number, z: number): Point => ({ x: middle + (column - 1) * CELL.width, y: 0, z });

  const names = ids.map((id) => name(id));
  const headings = hasCounts ? names.map((each) => briefAmong(each, names, 7)) : [text('network-partition.stamped')];
  headings.forEach((heading, column) => {
    const where = place(hasCounts ? column + 1 : 1.5, layout.edges[0] + 0.7);
    picture.label({
      ...onTable,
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
      const where = place(column, layout.edges[0] + 2.7 + 1.55 * row);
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
  const loss = lossOf(moment);
  if (loss) return moment.text('network-partition.follow.discarded', { entry: loss.value });

  const hasSiblings = nodes.every((node) => node.up && versionsAt(moment, node).length > 1);
  return hasSiblings ? moment.text('network-partition.cause.concurrent') : undefined;
}

export function drawVersionTables(moment: PartitionMoment, layout: TableLayout, picture: PictureBuilder): void {
  if (!shows(moment, 'values')) return;
  const nodes = [...moment.state.nodes.values()];
  for (const node of nodes) if (node.up) drawTable(moment, layout, node, picture);
  const text = outcomeOf(moment, nodes);
  const at = { x: 0, y: 0, z: layout.edges[1] - 0.9 };
  if (text) picture.label({ ...onTable, id: 'outcome', at, text, ground: 'pill', strong: true });
}
