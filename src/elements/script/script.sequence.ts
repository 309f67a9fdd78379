/** Draws a script for `<ds-sequence>`: all its branches, with the steps played so far in full colour. */
import { stepMs } from '../../models/script/model.ts';
import type { ScriptState } from '../../models/script/model.ts';
import type { Branch, Message, Script } from '../../models/script/script.ts';
import { LINE_HEIGHT } from '../../scene/layout/text.ts';
import { colour, group, label, shape } from '../../story/plot/shapes.ts';
import type { Shape, ShapeAttributes } from '../../story/plot/shapes.ts';
import type { ScriptSheet, SheetLayout } from '../../story/scripted.ts';
import { arrowheads } from './drawing/arrowheads.ts';
import type { ScriptMoment, Spot } from './script.types.ts';
import { insetAt, lead, planSheet } from './drawing/sheet-layout.ts';
import type { Band, SheetPlan } from './drawing/sheet-layout.ts';
import type { Lines } from './drawing/typeset.ts';

const stripHeight = 250;

const pathOf = (points: readonly Spot[]): string =>
  `M${points.map(({ x, y }) => `${x.toFixed(1)},${y.toFixed(1)}`).join(' ')}`;
const stroke = (d: string, token: string, width: number, more?: ShapeAttributes): Shape =>
  shape('path', { d, fill: 'none', stroke: colour(token), 'stroke-width': width, ...more });
const rectangle = (left: number, top: number, right: number, bottom: number, more: ShapeAttributes): Shape =>
  shape('rect', { x: left, y: top, width: right - left, height: bottom - top, ...more });
const write = (
  { lines, size, weight }: Lines,
  x: number,
  top: number,
  token: string,
  anchor: 'start' | 'middle' = 'middle',
): Shape[] =>
  lines.map((line, at) => label(x, top + (at * LINE_HEIGHT + 0.95) * size, line, { size, weight, token, anchor }));

/** Mermaid's colours are chosen for a white page, so they only tint this one. */
const tint = (written: string): ShapeAttributes => ({ fill: written || colour('link'), 'fill-opacity': 0.13 });

function drawHeader({ names, lanes, boxes, hasTiers, titleHeight, headerHeight }: SheetPlan): Shape[] {
  return [
    ...boxes.flatMap(({ left, right, title, colour: fill }) => [
      rectangle(left, 0, right, hasTiers ? titleHeight + 2 : headerHeight - 2, {
        rx: 5,
        ...tint(fill),
        stroke: colour('link'),
        'stroke-opacity': 0.5,
      }),
      ...write(title, (left + right) / 2, 3, 'muted'),
    ]),
    ...names.flatMap((name) => write(name, name.x, name.y, 'text')),
    ...(hasTiers
      ? [
          stroke(
            names.map(({ y, height }, at) => `M${lanes[at]},${y + height + 2}V${headerHeight}`).join(''),
            'link',
            1,
            { opacity: 0.6 },
          ),
        ]
      : []),
  ];
}

/** Lifelines and activations stop at a row's text, because the page's background colour is unknown. */
function drawLanes(
  { participants, activations, rows }: Script,
  { lanes }: SheetPlan,
  band: Band,
  at: number,
  arrowY: number,
): Shape[] {
  const spans = (x: number, top: number, bottom: number): string => {
    const isCovered = band.textHeight > 0 && x > band.left - 7 && x < band.right + 7;
    const [from, to] = band.row.kind === 'note' ? [lead - 3, band.height - 5] : [lead - 1, lead + band.textHeight + 1];
    const parts = isCovered
      ? [
          [top, Math.min(bottom, from)],
          [Math.max(top, to), bottom],
        ]
      : [[top, bottom]];
    return parts.map(([start, end]) => (end! > start! ? `M${x},${start}V${end}` : '')).join('');
  };
  const between = (x: number, first: number, last: number): string =>
    at < first || at > last ? '' : spans(x, at === first ? arrowY - 2 : 0, at === last ? arrowY + 2 : band.height);
  const lifelines = lanes.map((x, lane) => {
    const last = rows.map((row) => row.kind === 'message' && (row.from === lane || row.to === lane)).lastIndexOf(true);
    const isDestroyed = (rows[last] as Message | undefined)?.destroys.includes(lane);
    return between(x, participants[lane]!.createdBy ?? -1, isDestroyed ? last : Infinity);
  });
  const bars = activations.map(({ participant, depth, first, last }) =>
    between(lanes[participant]! + 3 * depth, first, last),
  );
  return [stroke(lifelines.join(''), 'link', 1, { opacity: 0.6 }), stroke(bars.join(''), 'ok', 5, { opacity: 0.75 })];
}

function drawFrames({ rows }: Script, { width }: SheetPlan, { row, height }: Band): Shape[] {
  const isEdge = row.kind === 'branch' || row.kind === 'end';
  const blocks = [...row.within.map((branch) => (rows[branch] as Branch).block), ...(isEdge ? [row.block] : [])];
  return blocks.flatMap(({ kind, branches }, depth) => {
    const [left, right] = [insetAt(depth), width - insetAt(depth)];
    const isOwn = isEdge && depth === blocks.length - 1;
    const isStart = isOwn && rows[branches[0]!] === row;
    const [top, bottom] = [isStart ? 3 : 0, isOwn && row.kind === 'end' ? 4 : height];
    if (kind === 'rect')
      return rectangle(left, top, right, bottom, {
        ...tint(rows[branches[0]!]!.text),
        'shape-rendering': 'crispEdges',
      });
    const across = `M${left},${row.kind === 'end' ? bottom : 3}H${right}`;
    const dashes = row.kind === 'branch' && !isStart ? '4 3' : undefined;
    return [
      stroke(`M${left},${top}V${bottom}M${right},${top}V${bottom}`, 'replica', 1),
      ...(isOwn ? [stroke(across, 'replica', 1, { 'stroke-dasharray': dashes })] : []),
    ];
  });
}

function drawArrow(
  { lanes, gap, width }: SheetPlan,
  message: Message,
  y: number,
  token: string,
  thickness: number,
): Shape[] {
  const [from, to] = [lanes[message.from]!, lanes[message.to]!];
  const sign = from === to ? (from + 34 > width ? -1 : 1) : Math.sign(to - from);
  const reach = Math.max(14, Math.min(24, gap - 8));
  const way =
    from === to
      ? [
          [3, -12],
          [reach, -12],
          [reach, 0],
          [3, 0],
        ].map(([dx, dy]) => ({ x: from + sign * dx!, y: y + dy! }))
      : [
          { x: from + 2 * sign, y },
          { x: to - 3 * sign, y },
        ];
  return [
    stroke(pathOf(way), token, thickness, { 'stroke-dasharray': message.isDashed ? '5 3' : undefined }),
    ...arrowheads(way, message, 8).map(({ points, isFilled }) =>
      stroke(pathOf(points), token, thickness, isFilled ? { fill: colour(token), 'stroke-width': 1 } : {}),
    ),
    ...message.circles.map((end) => shape('circle', { cx: lanes[end], cy: y, r: 4, fill: colour(token) })),
    ...message.destroys.map((end) => stroke(`M${lanes[end]! - 6},${y - 6}l12,12m0,-12l-12,12`, 'fail', 2)),
  ];
}

/** @param played - The rows so far, with the current one last. Null draws every row as played. */
function drawBand(script: Script, played: readonly number[] | null, plan: SheetPlan, at: number): Shape[] {
  const band = plan.bands[at]!;
  const { row, texts, left, right, height } = band;
  const [isCurrent, isPlayed] = [played?.at(-1) === at, played?.includes(at) ?? true];
  const arrowY = row.kind === 'message' ? height - 8 : height / 2;
  const shapes = [
    ...(isCurrent
      ? [rectangle(0, 2, plan.width, height, { rx: 6, fill: colour('client'), 'fill-opacity': 0.16 })]
      : []),
    ...drawFrames(script, plan, band),
    ...drawLanes(script, plan, band, at, arrowY),
  ];
  if (row.kind === 'end') return shapes;
  if (row.kind === 'branch') return [...shapes, ...write(texts[0]!, left, lead, 'replica-text', 'start')];
  const token = isPlayed ? 'text' : 'muted';
  const paper = { rx: 3, fill: colour('leader-body'), 'fill-opacity': 0.16, stroke: colour('leader') };
  const mark =
    row.kind === 'note'
      ? [rectangle(left - 5, lead - 3, right + 5, height - 5, paper)]
      : drawArrow(plan, row, arrowY, token, isCurrent ? 2 : 1.3);
  return [
    ...shapes,
    group(mark, { opacity: isPlayed ? undefined : 0.6 }),
    ...write(texts[0]!, (left + right) / 2, lead, 'muted'),
    ...write(texts[1]!, (left + right) / 2, lead + texts[0]!.height, token),
  ];
}

/** As many whole rows as fit around the current one. A choice shows what follows it, and a message what led to it. */
function windowOf({ bands }: SheetPlan, current: number, room: number): readonly [first: number, last: number] {
  let [first, last, used] = [current, current, bands[current]?.height ?? 0];
  const takes = (at: number, most: number): boolean => {
    const fits = at in bands && used + bands[at]!.height <= most + 0.5;
    if (fits) used += bands[at]!.height;
    return fits;
  };
  while (takes(first - 1, room * (bands[current]?.row.kind === 'branch' ? 0.4 : 0.7))) first--;
  while (takes(last + 1, room)) last++;
  while (takes(first - 1, room)) first--;
  return [first, last];
}

function drawSheet(
  { script, path }: ScriptState,
  played: readonly number[] | null,
  plan: SheetPlan,
  height: number,
  hidesFuture: boolean,
): ScriptSheet {
  const current = played?.at(-1) ?? -1;
  const [first, last] = windowOf(plan, Math.max(0, current), height - plan.headerHeight);
  const shapes = drawHeader(plan);
  const bottoms: number[] = [];
  let y = plan.headerHeight;
  for (let at = first; at <= Math.min(last, hidesFuture ? current : plan.bands.length - 1); at++) {
    shapes.push(group(drawBand(script, played, plan, at), { transform: `translate(0 ${y})` }));
    bottoms.push((y += plan.bands[at]!.height));
  }
  const timeAt = (at: number): number | undefined => {
    const index = at < plan.headerHeight ? -1 : bottoms.findIndex((bottom) => at < bottom);
    const step = index < 0 ? 0 : path.indexOf(first + index) + 1;
    return step === 0 ? undefined : step * stepMs;
  };
  return { width: plan.width, height, shapes, timeAt };
}

export function sheet(moment: ScriptMoment, width: number): SheetLayout<ScriptMoment> {
  const plan = planSheet(moment, width);
  const heights = plan.bands.map(({ height }) => height);
  const height = Math.ceil(heights.reduce((sum, each) => sum + each, plan.headerHeight));
  let last: { readonly key: string; readonly drawn: ScriptSheet } | undefined;
  return {
    height,
    stripHeight: Math.min(height, Math.ceil(Math.max(stripHeight, plan.headerHeight + Math.max(190, ...heights)))),
    draw({ state }, room, hidesFuture) {
      const key = [state.step, JSON.stringify(state.picks), room, hidesFuture].join();
      if (last?.key !== key)
        last = { key, drawn: drawSheet(state, state.path.slice(0, state.step), plan, room, hidesFuture) };
      return last.drawn;
    },
    drawWhole: () => drawSheet(moment.state, null, plan, height, false),
  };
}
