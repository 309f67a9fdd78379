/** Draws a trail over a picture, in place of its messages, links and remarks. */
import { inTwoLines } from '../../scene/layout/names.ts';
import type { Spot } from '../../scene/marks/point.ts';
import type { LabelMark, LinePaint, NodeMark, PaintMark, Picture, Role } from '../../scene/picture.ts';
import type { Frame } from '../../scene/view.ts';
import type { Moment } from '../concept.ts';
import { layoutAt } from '../picture/breakpoints.ts';
import { Router } from './routes.ts';
import type { Placed } from './routes.ts';
import { oneExchange } from './steps.ts';
import type { Step, Trail } from './steps.ts';

/** The share of its arc that a lost message travels. */
const LOST_AT = 0.5;

/** Faults and missing messages are red. */
export const isFault = ({ kind }: Step): boolean => kind !== 'arrived' && kind !== 'event';

export const nodesOf = ({ steps, result }: Trail): ReadonlySet<string> =>
  new Set([result.node, ...steps.flatMap(({ node, arcs }) => node ?? arcs.flatMap(({ from, to }) => [from, to]))]);

/** A trail that passes through a hidden node cannot be drawn. */
export const fits = (trail: Trail, { nodes }: Picture): boolean =>
  [...nodesOf(trail)].every((id) => nodes.some((node) => node.id === id));

/** The steps that a stage of this width has room for. */
export const stepsAt = ({ steps }: Trail, width: number): readonly Step[] =>
  layoutAt(width) === 'phone' ? oneExchange(steps.filter(({ isDetail }) => !isDetail)) : steps;

/** A step for readers who cannot see its arcs: `Asia to Europe`. Empty for a step at a node. */
export function endsOf({ arcs }: Step, { text, name }: Pick<Moment<unknown>, 'text' | 'name'>): string {
  const [from = '', to = ''] = (['from', 'to'] as const).map((end) =>
    [...new Set(arcs.map((arc) => name(arc[end])))].join(text.comma),
  );
  return arcs.length > 0 ? text('trail.between', { from, to }) : '';
}

function linesOf(id: string, step: Step, spots: readonly Spot[], router: Router): LinePaint[] {
  const { unit } = router;
  const tone = isFault(step) ? 'fail' : 'text';
  /** @param weight - The width, in the router's units. */
  const line = (part: string, along: readonly Spot[], weight: number, look: Partial<LinePaint> = {}): LinePaint => {
    const points = along.map((spot) => router.pointAt(spot));
    const width = router.lengthOf(weight * unit);
    return { id: `${id}/${part}`, form: 'line', points, width, tone, over: true, moves: true, ...look };
  };
  if (step.kind === 'arrived') return [line('way', spots, 0.125, { arrow: true })];
  if (step.kind === 'unsent')
    return [line('way', spots, 0.15, { dash: 'dots' }), line('head', spots.slice(-2), 0.125, { arrow: true })];
  const at = Math.round((spots.length - 1) * LOST_AT);
  const { x, y } = spots[at]!;
  const strokes = [1, -1].map((slope) =>
    [-0.26 * unit, 0.26 * unit].map((offset) => ({ x: x + offset, y: y + slope * offset })),
  );
  return [
    line('way', spots.slice(0, at + 1), 0.125),
    line('rest', spots.slice(at), 0.15, { dash: 'dots' }),
    // The cross often lies over a crack, which is red too.
    ...strokes.map((stroke, index) => line(`rim-${index}`, stroke, 0.36, { tone: 'pill' })),
    ...strokes.map((stroke, index) => line(`cross-${index}`, stroke, 0.17)),
  ];
}

export interface TrailMarks {
  readonly paints: readonly LinePaint[];
  readonly labels: readonly LabelMark[];
}

/** The arcs, numbered discs, words and result of a trail, in a picture that fits it. */
export function marksOf(trail: Trail, picture: Picture, frame: Frame, isInFigure = false): TrailMarks {
  const isListed = !isInFigure && layoutAt(frame.width) !== 'phone';
  const { result } = trail;
  const steps = stepsAt(trail, frame.width);
  const nodeOf = (id: string): NodeMark => picture.nodes.find((node) => node.id === id)!;
  const router = new Router(withTrail(picture, { paints: [], labels: [] }), frame);
  const paints: LinePaint[] = [];
  const labels: LabelMark[] = [];
  const say = (
    id: string,
    { text, spot }: Pick<Placed, 'text' | 'spot'>,
    role: Role,
    ground: 'plain' | 'disc' = 'plain',
  ): void => {
    const at = router.pointAt(spot);
    labels.push({ id, text, role, at, ground, side: 'centre', strong: true, sure: true, priority: 'fact' });
  };
  // The missing message gets the straightest way, and the best place for its words.
  const routed = steps
    .map((step, at) => ({ step, number: at + 1 }))
    .sort((a, b) => Number(isFault(b.step)) - Number(isFault(a.step)))
    .map(({ step, number }) => {
      const reach = step.kind === 'lost' ? LOST_AT : 1;
      return {
        step,
        number,
        reach,
        ways: step.arcs.map(({ from, to }) => router.route(nodeOf(from), nodeOf(to), reach)),
      };
    });
  const formsOf = (words: string): string[] => [words, inTwoLines(words)];
  for (const { step, number, ways } of routed)
    for (const [index, spots] of ways.entries())
      paints.push(...linesOf(`trail/${number}/${index}`, step, spots, router));
  const roleOf = (step: Step): Role => (isFault(step) ? 'fail' : 'text');
  // An arc has fewer good places than a node, so it chooses first. Beside the list, only a missing message has words.
  const discs = routed.flatMap(({ step, number, reach, ways }) =>
    ways.map((spots, index) => ({ step, index, ...router.on(spots, reach, `${number}`) })),
  );
  for (const { step, index, ...disc } of discs) {
    say(`trail/${disc.text}/${index}/number`, disc, roleOf(step), 'disc');
    if (index === 0 && (!isListed || isFault(step)))
      say(`trail/${disc.text}`, router.near(disc, discs, formsOf(step.text)), roleOf(step));
  }
  for (const { step, number } of routed) {
    if (!step.node) continue;
    const words = router.beside(step.node, isListed ? [''] : formsOf(step.text), false, router.unit + 5);
    const spot = { x: words.box.left + router.unit / 2, y: words.spot.y };
    say(`trail/${number}/number`, { text: `${number}`, spot }, roleOf(step), 'disc');
    if (!isListed) say(`trail/${number}`, words, roleOf(step));
  }
  // Not a callout, whose line would pass for one more arc.
  say('trail/result', router.beside(result.node, formsOf(result.text), true), 'warn', 'disc');
  return { paints, labels };
}

/** Other lines would pass for arcs. */
const faint = (paint: PaintMark): PaintMark =>
  paint.form === 'line' ? { ...paint, opacity: 0.25 * (paint.opacity ?? 1) } : paint;

export function withTrail(picture: Picture, { paints, labels }: TrailMarks): Picture {
  const links = new Set(picture.links.map(({ id }) => id));
  // A thing would mean nothing without the label that shares its id.
  const things = new Set(picture.solids.map(({ id }) => id));
  const isTraffic = (paint: PaintMark): boolean =>
    paint.over || links.has(paint.id.split('/')[0]!) || (paint.form === 'line' && paint.arrow === true);
  return {
    ...picture,
    // A caption stays in the name of the node's button.
    nodes: picture.nodes.map(({ badge: _, ...node }) =>
      node.inlay && node.caption ? { ...node, caption: '', word: node.caption } : node,
    ),
    links: [],
    packets: [],
    paints: [...picture.paints.filter((paint) => !isTraffic(paint)).map(faint), ...paints],
    labels: [...picture.labels.filter(({ id, block }) => block || id.endsWith('/name') || things.has(id)), ...labels],
  };
}
