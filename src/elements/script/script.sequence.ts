/** Draws a script for `<ds-sequence>`, with the steps played so far in full colour. */
import type { Delays } from '../../models/script/holdings.ts';
import { stepMs } from '../../models/script/model.ts';
import type { ScriptState } from '../../models/script/model.ts';
import { excludes } from '../../models/script/path.ts';
import { opening } from '../../models/script/script.ts';
import type { Branch, Message, Script } from '../../models/script/script.ts';
import { arrivalMs } from '../../models/script/steps.ts';
import { LINE_HEIGHT } from '../../scene/layout/text.ts';
import { colour, group, label, shape } from '../../story/plot/shapes.ts';
import type { Shape, ShapeAttributes } from '../../story/plot/shapes.ts';
import type { ScriptSheet, SheetLayout } from '../../story/scripted.ts';
import { arrowheads } from './drawing/arrowheads.ts';
import type { Spot } from '../../scene/marks/point.ts';
import type { ScriptMoment } from './script.types.ts';
import { onBranch } from './drawing/sheet-branch.ts';
import type { Chip, Piece } from './drawing/sheet-chips.ts';
import { insetAt, lead, planSheet } from './drawing/sheet-layout.ts';
import type { Band, SheetPlan } from './drawing/sheet-layout.ts';
import { arrowPoints, delaysByRow, waitingX } from './drawing/sheet-arrows.ts';
import { plainTone } from './drawing/tones.ts';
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

function drawHeader({ names, lanes, boxes, isStaggered, titleHeight, headerHeight }: SheetPlan): Shape[] {
  const stems = names.map(({ y, height }, at) => `M${lanes[at]},${y + height + 2}V${headerHeight}`);
  return [
    ...boxes.flatMap(({ left, right, title, colour: fill }) => [
      rectangle(left, 0, right, isStaggered ? titleHeight + 2 : headerHeight - 2, {
        rx: 5,
        ...tint(fill),
        stroke: colour('link'),
        'stroke-opacity': 0.5,
      }),
      ...write(title, (left + right) / 2, 3, 'muted'),
    ]),
    ...names.flatMap((name) => write(name, name.x, name.y, 'text')),
    ...(isStaggered ? [stroke(stems.join(''), 'link', 1, { opacity: 0.6 })] : []),
  ];
}

/** Vertical lines stop at a row's text, because the page's background colour is unknown. */
function downward(band: Band, x: number, top = 0, bottom = band.height): string {
  const isCovered = band.textHeight > 0 && x > band.left - 7 && x < band.right + 7;
  const [from, to] =
    band.row?.kind === 'note' ? [lead - 3, band.headHeight - 5] : [lead - 1, lead + band.textHeight + 1];
  const parts = isCovered
    ? [
        [top, Math.min(bottom, from)],
        [Math.max(top, to), bottom],
      ]
    : [[top, bottom]];
  return parts.map(([start, end]) => (end! > start! ? `M${x},${start}V${end}` : '')).join('');
}

const arrowYOf = ({ row, headHeight }: Band): number => (row?.kind === 'message' ? headHeight - 8 : headHeight / 2);

function drawLanes({ participants, activations, rows }: Script, { lanes }: SheetPlan, band: Band): Shape[] {
  const { at } = band;
  const arrowY = arrowYOf(band);
  const between = (x: number, first: number, last: number): string =>
    at < first || at > last
      ? ''
      : downward(band, x, at === first ? arrowY - 2 : 0, at === last ? arrowY + 2 : band.height);
  const played = rows.map((row) => (row.kind === 'message' && !excludes(rows, row, band.row ?? row) ? row : undefined));
  const lifelines = lanes.map((x, lane) => {
    const last = played.map((row) => row?.from === lane || row?.to === lane).lastIndexOf(true);
    const isDestroyed = played[last]?.destroys.includes(lane);
    return between(x, participants[lane]!.createdBy ?? -Infinity, isDestroyed ? last : Infinity);
  });
  const bars = activations.map(({ participant, depth, first, last }) =>
    between(lanes[participant]! + 3 * depth, first, last),
  );
  return [stroke(lifelines.join(''), 'link', 1, { opacity: 0.6 }), stroke(bars.join(''), 'ok', 5, { opacity: 0.75 })];
}

function drawFrames({ rows }: Script, { width }: SheetPlan, { row, height }: Band): Shape[] {
  if (!row) return [];
  const isEdge = row.kind === 'branch' || row.kind === 'end';
  const blocks = [...row.within.map((branch) => (rows[branch] as Branch).block), ...(isEdge ? [row.block] : [])];
  return blocks.flatMap(({ kind, branches }, depth) => {
    const left = insetAt(depth);
    const right = width - insetAt(depth);
    const isOwn = isEdge && depth === blocks.length - 1;
    const isStart = isOwn && rows[branches[0]!] === row;
    const top = isStart ? 3 : 0;
    const bottom = isOwn && row.kind === 'end' ? 4 : height;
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

const crossAt = ({ x, y }: Spot, half: number): Shape =>
  stroke(`M${x - half},${y - half}l${2 * half},${2 * half}m0,${-2 * half}l${-2 * half},${2 * half}`, 'fail', 2);

function drawArrow(
  { lanes }: SheetPlan,
  message: Message,
  points: readonly Spot[],
  token: string,
  thickness: number,
): Shape[] {
  const { y } = points.at(-1)!;
  return [
    stroke(pathOf(points), token, thickness, { 'stroke-dasharray': message.isDashed ? '5 3' : undefined }),
    ...(message.fate ? [] : arrowheads(points, message, 8)).map((head) =>
      stroke(pathOf(head.points), token, thickness, head.isFilled ? { fill: colour(token), 'stroke-width': 1 } : {}),
    ),
    ...(message.fate === 'lost' ? [crossAt(points.at(-1)!, 4.5)] : []),
    ...message.circles.map((end) => shape('circle', { cx: lanes[end], cy: y, r: 4, fill: colour(token) })),
    ...message.destroys.map((end) => crossAt({ x: lanes[end]!, y }, 6)),
  ];
}

/** A dotted line joins the ring at which a delayed message stops to the one from which it goes on. */
function drawDelays(script: Script, plan: SheetPlan, band: Band, delays: Delays, points: readonly Spot[]): Shape[] {
  const stop = band.row?.kind === 'message' && band.row.fate === 'delayed' ? points.at(-1) : undefined;
  const start = delays.resumed === undefined ? undefined : points[0];
  const lines = [
    ...delays.waiting.map((each) => downward(band, waitingX(script, plan, each))),
    ...(stop ? [downward(band, stop.x, stop.y)] : []),
    ...(start ? [downward(band, start.x, 0, start.y)] : []),
  ];
  if (lines.length === 0) return [];
  const ring = { r: 3.5, fill: colour('pill'), stroke: colour('warn'), 'stroke-width': 2 };
  return [
    stroke(lines.join(''), 'warn', 2, { 'stroke-dasharray': '2 3' }),
    ...[stop, start].flatMap((end) => (end ? shape('circle', { cx: end.x, cy: end.y, ...ring }) : [])),
  ];
}

/** The text keeps its contrast, because the colour is only a tint on an opaque ground. */
function drawChip(chip: Chip, isHeld: boolean): Shape {
  const box = ({ x, y, width, height }: Chip | Piece, tone: string, rx: number): Shape[] => {
    const isHue = tone.startsWith('term-');
    const line = { stroke: colour(isHue ? `${tone}-line` : tone), 'stroke-opacity': isHeld ? 1 : 0.45 };
    const opacity = (isHue ? 0.42 : tone === plainTone ? 0.08 : 0.16) * (isHeld ? 1 : 0.35);
    return [
      rectangle(x, y, x + width, y + height, { rx, fill: colour('pill') }),
      rectangle(x, y, x + width, y + height, { rx, fill: colour(tone), 'fill-opacity': opacity, ...line }),
    ];
  };
  const pieces = chip.pieces.flatMap((piece) => [
    ...(piece.tone ? box(piece, piece.tone, 3) : []),
    ...write(piece.text, piece.x + piece.width / 2, piece.y + 0.5, isHeld ? 'text' : 'muted'),
  ]);
  return group([...box({ ...chip, x: 0, y: 0 }, chip.tone, 6), ...pieces], {
    transform: `translate(${chip.x.toFixed(1)} ${chip.y.toFixed(1)})`,
  });
}

interface Look {
  readonly isCurrent: boolean;
  readonly isPlayed: boolean;
  /** Its state has been set. A message sets it only on arrival. */
  readonly isApplied: boolean;
}

function drawHead(script: Script, plan: SheetPlan, band: Band, delays: Delays | undefined, look: Look): Shape[] {
  const { row, at, texts, left, right, headHeight } = band;
  const token = look.isPlayed ? 'text' : 'muted';
  const points = row?.kind === 'message' ? arrowPoints(script, plan, at, delays?.resumed, arrowYOf(band)) : [];
  const paper = { rx: 3, fill: colour('leader-body'), 'fill-opacity': 0.16, stroke: colour('leader') };
  const marks = [
    ...(row?.kind === 'message' ? drawArrow(plan, row, points, token, look.isCurrent ? 2 : 1.3) : []),
    ...(row?.kind === 'note' && texts.length > 0
      ? [rectangle(left - 5, lead - 3, right + 5, headHeight - 5, paper)]
      : []),
    ...(delays ? drawDelays(script, plan, band, delays, points) : []),
  ];
  const words =
    row?.kind === 'branch'
      ? write(texts[0]!, left, lead, 'replica-text', 'start')
      : texts.flatMap((text, line) =>
          write(text, (left + right) / 2, lead + line * texts[0]!.height, line === 0 ? 'muted' : token),
        );
  return [...(marks.length > 0 ? [group(marks, { opacity: look.isPlayed ? undefined : 0.6 })] : []), ...words];
}

const drawBand = (script: Script, plan: SheetPlan, band: Band, delays: Delays | undefined, look: Look): Shape[] => [
  ...(look.isCurrent
    ? [rectangle(0, 2, plan.width, band.height, { rx: 6, fill: colour('client'), 'fill-opacity': 0.16 })]
    : []),
  ...drawFrames(script, plan, band),
  ...drawLanes(script, plan, band),
  ...drawHead(script, plan, band, delays, look),
  ...band.chips.map((chip) => drawChip(chip, look.isApplied)),
];

/** As many whole rows as fit around the current one. A choice shows what follows it, and a message what led to it. */
function windowOf({ bands }: SheetPlan, current: number, room: number): readonly [first: number, last: number] {
  let first = current;
  let last = current;
  let used = bands[current]?.height ?? 0;
  const takes = (at: number, most: number): boolean => {
    const fits = at in bands && used + bands[at]!.height <= most + 0.5;
    if (fits) used += bands[at]!.height;
    return fits;
  };
  while (takes(first - 1, room * (bands[current]?.row?.kind === 'branch' ? 0.4 : 0.7))) first--;
  while (takes(last + 1, room)) last++;
  while (takes(first - 1, room)) first--;
  return [first, last];
}

/** On a low stage, one step may set more than fits. Its last chips are left out, so that they do not cover the page. */
function cutTo(band: Band, room: number): Band {
  if (band.height <= room || band.chips.length === 0) return band;
  const chips = band.chips.filter(({ y, height }) => y + height <= room);
  return { ...band, chips, height: Math.max(room, band.headHeight) };
}

/** @param shown - `whole` draws every row as played, and none as the current one. */
function drawSheet(state: ScriptState, plan: SheetPlan, height: number, shown: 'whole' | 'all' | 'past'): ScriptSheet {
  const { script, path, picks, step } = state;
  const [played, applied] = [step, state.applied].map((steps) => [opening, ...path.slice(0, steps)]);
  const current = plan.bands.findIndex(({ at }) => at === played!.at(-1));
  const room = height - plan.headerHeight;
  const [first, last] = windowOf(plan, Math.max(0, current), room);
  const delays = delaysByRow(script, picks);
  const shapes = drawHeader(plan);
  const bottoms: number[] = [];
  let y = plan.headerHeight;
  for (let index = first; index <= Math.min(last, shown === 'past' ? current : plan.bands.length - 1); index++) {
    const band = cutTo(plan.bands[index]!, room);
    const look = {
      isCurrent: shown !== 'whole' && index === current,
      isPlayed: shown === 'whole' || played!.includes(band.at),
      isApplied: shown === 'whole' || applied!.includes(band.at),
    };
    const drawn = shown === 'past' && !look.isApplied && look.isCurrent ? { ...band, chips: [] } : band;
    shapes.push(group(drawBand(script, plan, drawn, delays[band.at], look), { transform: `translate(0 ${y})` }));
    bottoms.push((y += band.height));
  }
  const timeAt = (top: number): number | undefined => {
    const index = top < plan.headerHeight ? -1 : bottoms.findIndex((bottom) => top < bottom);
    if (index < 0) return undefined;
    const { at } = plan.bands[first + index]!;
    if (at === opening) return 0;
    // With state, the picture should show what the row has set.
    const delay = script.keepsState ? arrivalMs : 0;
    return path.includes(at) ? (path.indexOf(at) + 1) * stepMs + delay : undefined;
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
    header: { width, height: plan.headerHeight, shapes: drawHeader(plan) },
    stripHeight: Math.min(height, Math.ceil(Math.max(stripHeight, plan.headerHeight + Math.max(190, ...heights)))),
    draw(now, room, hidesFuture, hidesOtherBranches) {
      const { state } = now;
      const key = JSON.stringify([state.step, state.applied, state.picks, room, hidesFuture, hidesOtherBranches]);
      if (last?.key !== key) {
        const shown = hidesOtherBranches ? onBranch(plan, now) : plan;
        last = { key, drawn: drawSheet(state, shown, room, hidesFuture ? 'past' : 'all') };
      }
      return last.drawn;
    },
    drawWhole: () => drawSheet(moment.state, plan, height, 'whole'),
  };
}
