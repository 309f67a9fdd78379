/** Two nodes and their clients in one row, behind a table with a column for each side. */
import { crackAt } from '../../../scene/kits/crack.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { adds, includes, shows } from '../../../story/picture/layers.ts';
import type { PartitionMoment } from '../network-partition.types.ts';
import { drawCracks } from './cracks.ts';
import { clockOf } from './dials.ts';
import { sidesLayout } from './layout.ts';
import type { Layout } from './layout.ts';
import { drawClientLinks, drawLinks } from './links.ts';
import { clientMarks, nodeMark } from './nodes.ts';
import { unusualRole } from './wording.ts';

/** Half of the table's width, and the x of its right column. */
export const TABLE = { half: 5.4, column: 3.2 } as const;

export interface TableLayout extends Layout {
  /** The clients of the left and the right column. */
  readonly clients: readonly string[];
  /** The z of a row's middle. Row 0 has the cards. */
  readonly zOf: (row: number) => number;
  /** The z of the table's back and front edges. */
  readonly edges: readonly [back: number, front: number];
}

/** Text for which the table has room. */
export const onTable = { role: 'text', priority: 'fact', side: 'centre', ground: 'plain', sure: true } as const;

const isSquat = ({ room }: PartitionMoment): boolean =>
  !room || room.height === Infinity || room.width > 1.6 * room.height;

export const isPair = ({ state }: PartitionMoment): boolean => state.nodes.size === 2 && state.clients.size === 2;

/** A client, and the node that stands over its column. */
type Column = Readonly<{ client: string; node: string }>;

/** @param rows - The rows of text under the cards. */
export function tableLayout(
  moment: PartitionMoment,
  rows: number,
  columns: readonly Column[] = [...moment.state.clients.values()].map(({ id, home }) => ({ client: id, node: home })),
): TableLayout {
  const { tall } = moment;
  // Text shrinks less than the picture, so it takes more units on a phone.
  const [node, client, forNames, pitch] = tall
    ? [2, 4.8, 3.3, 1.3]
    : isSquat(moment)
      ? [2.9, 6.3, 2.8, 1]
      : [2.2, 5, 2.7, 1.2];
  const tableDepth = 2 + (rows + 0.1) * pitch;
  // A callout may stand in front of the table.
  const depth = 0.6 + forNames + tableDepth + 1.2 * pitch;
  const z = 0.6 - depth / 2;
  const back = z + forNames;
  // A node that accepted both writes stands between the columns.
  const isShared = columns[0]!.node === columns[1]!.node;
  const places = columns.flatMap((column, side) => [
    [column.client, { x: (2 * side - 1) * client, z }] as const,
    [column.node, { x: isShared ? 0 : (2 * side - 1) * node, z }] as const,
  ]);
  const usual = sidesLayout(moment);
  const size = { width: 2 * client + 1.7, depth, headroom: 2.1, elevation: 32, labelsFitAt: tall ? 29 : 36 };
  return {
    ...usual,
    plate: { ...usual.plate, ...size, spreads: false, level: true, crop: { x: 0, z: 0 } },
    places: new Map(places),
    namedAbove: [],
    cracks: isShared ? [] : [crackAt(0, z - 2.2, z + 2)],
    scale: tall ? 1.2 : 1.1,
    isLevel: true,
    labelSide: 'above',
    clients: columns.map((column) => column.client),
    zOf: (row) => back + (row === 0 ? 1 : 2 + (row - 0.5) * pitch),
    edges: [back, back + tableDepth],
  };
}

export function drawPair(moment: PartitionMoment, layout: TableLayout, picture: PictureBuilder): void {
  drawCracks(moment, layout, picture);
  drawLinks(moment, layout, picture);
  drawClientLinks(moment, layout, picture);
  for (const node of moment.state.nodes.values()) {
    if (!layout.places.has(node.id)) continue;
    const mark = nodeMark(moment, layout, node);
    const { carries, time } = (!adds(moment, 'version-tables') && clockOf(moment, node)) || {};
    // A running time would compete with those in a finished table.
    const caption = unusualRole(moment, mark) || (!layout.isOutcome && time) || '';
    picture.node({ ...mark, carries, caption, needsCaption: true });
  }
  // A client is less deep than a node, so it stands a little forward to line up with its front.
  for (const mark of clientMarks(moment, layout))
    if (layout.places.has(mark.id)) picture.node({ ...mark, z: mark.z + 0.3 });
}

export const drawPanel = ({ edges }: TableLayout, picture: PictureBuilder): void =>
  picture.panel({ id: 'table', around: edges.map((z, at) => ({ x: (2 * at - 1) * TABLE.half, z })) });

/** What two writes are compared by: a count for each node, or their times. */
export function criteriaOf(moment: PartitionMoment): readonly string[] {
  const { state, text, name } = moment;
  if (!shows(moment, 'stamps')) return [];
  if (state.config.resolve === 'lww') return [text('network-partition.really'), text('network-partition.stamped')];
  return shows(moment, 'clocks') ? [...state.nodes.keys()].map((id) => name(id)) : [];
}

export const comparesWrites = (moment: PartitionMoment): boolean => isPair(moment) && includes(moment, 'stamps');

/** The last row is for what becomes of the writes. Axes and tables of versions need one more. */
export function comparisonLayout(moment: PartitionMoment, hasAxes: boolean, columns?: readonly Column[]): TableLayout {
  const { config, nodes } = moment.state;
  const rows = hasAxes || adds(moment, 'version-tables') ? 4 : config.resolve === 'lww' ? 3 : nodes.size + 1;
  return tableLayout(moment, rows, columns);
}

/** The headings stand between the columns. */
export function drawHeadings(moment: PartitionMoment, { zOf }: TableLayout, picture: PictureBuilder): void {
  [moment.text('network-partition.message.client-request'), ...criteriaOf(moment)].forEach((text, row) => {
    picture.label({ ...onTable, id: `table/heading-${row}`, at: { x: 0, y: 0, z: zOf(row) }, text, role: 'muted' });
    const z = zOf(row + 1) - (zOf(2) - zOf(1)) / 2;
    const points = [-1, 1].map((sign) => ({ x: sign * (TABLE.half - 0.3), z }));
    picture.paint({ form: 'line', id: `table/rule-${row}`, tone: 'grid', width: 0, points });
  });
}
