/** Checks every named picture of a concept, as a reader sees it. */
import { freeSize } from '../../../src/scene/chart-view.ts';
import { isSame } from '../../../src/scene/is-same.ts';
import { PictureBuilder } from '../../../src/scene/picture.ts';
import type { Picture } from '../../../src/scene/picture.ts';
import type { Frame } from '../../../src/scene/view.ts';
import type { Moment } from '../../../src/story/concept.ts';
import { namesIn } from '../../../src/story/picture/layers.ts';
import { layoutAt } from '../../../src/story/picture/breakpoints.ts';
import { drawMarks, pictureOf } from '../../../src/story/picture/picture-of.ts';
import { conceptOf } from '../../golden.ts';
import { pairs, sample } from '../../sample.ts';
import { defectsOf } from './label-defects.ts';
import { grownStage, seenAt, stageAt, widths } from './moments.ts';
import type { AnyConcept } from './moments.ts';
import { picturesFor, systemsShown, variantsOf, viewed } from './systems-shown.ts';
import type { Shown } from './systems-shown.ts';

type View = Moment<unknown>['settings'];

/** Markup that names no picture, and gets one from its other attributes. */
const implied: readonly View[] = [{ follow: true }, { hide: 'faults' }];

const viewsOf = ({ pictures }: AnyConcept, picture: string): View[] =>
  pictures[picture]!.follows ? [{ picture }] : [{ picture }, { picture, follow: true }];

const textOf = (view: View): string => String(Object.entries(view).map((each) => each.join('=')));

/** In a protocol, these end in an ellipsis on purpose: the sign for earlier items or cells, and an operation that has not ended. */
const ellipsis = /cut: “(?:…” \(label\/n\d+\/earlier|.+ …” \(label\/n\d+\/answer)/;

interface System {
  readonly moments: readonly (() => Shown)[];
  readonly where: string;
  /** Each moment that a view can show, at each width. */
  readonly casesOf: (view: View) => { view: View; show: () => Shown; width: number }[];
}

type StageFor = (moment: Moment<unknown>, width: number) => Frame;

function defectsInViews(
  concept: AnyConcept,
  { where, moment }: Shown,
  views: readonly View[],
  width: number,
  stageFor?: StageFor,
): string[] {
  const checked: Picture[] = [];
  return views.flatMap((view) => {
    const at = { ...viewed(moment, view), tall: layoutAt(width) === 'phone' };
    const stage = stageFor?.(at, width) ?? grownStage(concept, at, width);
    const picture = pictureOf(concept, { ...at, room: freeSize(stage ?? stageAt(width)) });
    if (checked.some((other) => isSame(other, picture))) return [];
    checked.push(picture);
    const seen = seenAt(picture, width, `${where}, ${textOf(view)}`, stage);
    return defectsOf(seen)
      .map(({ kind, what }) => `${seen.where}: ${kind}: ${what}`)
      .filter((defect) => concept.model.slug !== 'protocol' || !ellipsis.test(defect));
  });
}

/**
 * Lists the label defects of every picture of a moment, with and without `follow`.
 *
 * @param stageFor - For a diagram that chooses the height of its stage.
 */
export function defectsAt(concept: AnyConcept, shown: Shown, stageFor?: StageFor): readonly string[] {
  const named = picturesFor(concept, shown.moment).flatMap((picture) => viewsOf(concept, picture));
  return widths.flatMap((width) => defectsInViews(concept, shown, [...named, ...implied], width, stageFor));
}

/**
 * Lists the label defects of an element's pictures, and the pictures that too few systems fit. A system's own picture
 * is checked at each moment and each width. The other views are spread over the systems that they fit, at one moment
 * and width of each.
 */
export async function illegible(slug: string, count = 3): Promise<readonly string[]> {
  const concept = await conceptOf(slug);
  const found: string[] = [];
  const tested = new Map(Object.keys(concept.pictures).map((name) => [name, 0]));
  const systems: System[] = [];
  for await (const moments of systemsShown(concept, count)) {
    const { where } = moments[0]!();
    const fitting = moments.map((show) => picturesFor(concept, show().moment));
    for (const picture of fitting.flat()) tested.set(picture, tested.get(picture)! + 1);
    const casesOf = (view: View) =>
      moments
        .filter((_, at) => !view['picture'] || fitting[at]!.includes(String(view['picture'])))
        .flatMap((show) => widths.map((width) => ({ view, show, width })));
    systems.push({ moments, where, casesOf });
  }
  const others = [...Object.keys(concept.pictures).flatMap((picture) => viewsOf(concept, picture)), ...implied];
  const spread = others.flatMap((view) => {
    const fitted = systems.filter(({ casesOf }) => casesOf(view).length > 0);
    return pairs(others, fitted, slug).filter(([each]) => each === view);
  });
  for (const system of systems) {
    const { moments, where, casesOf } = system;
    const given = spread.filter(([, each]) => each === system);
    const cases = [
      ...pairs(moments, widths, where).map(([show, width]) => ({ view: {}, show, width })),
      ...given.flatMap(([view]) => sample(casesOf(view), 1, `${where} ${textOf(view)}`)),
    ];
    // The run is already at the last moment.
    for (const show of [...moments].reverse()) {
      const shown = show();
      await concept.growth?.load(shown.moment);
      for (const width of widths) {
        const views = cases.filter((each) => each.show === show && each.width === width).map(({ view }) => view);
        found.push(...defectsInViews(concept, shown, views, width));
      }
    }
  }
  const { neverFits = [] } = await variantsOf(concept);
  for (const [name, times] of tested) {
    const isExempt = neverFits.includes(name);
    if (isExempt && times > 0) found.push(`${slug} fits ${name}, so remove it from neverFits`);
    if (!isExempt && times < 2 * count) found.push(`${slug} needs more variants that ${name} can show`);
  }
  return found;
}

function marksOf(concept: AnyConcept, moment: Moment<unknown>): Picture {
  const builder = new PictureBuilder();
  drawMarks(concept, moment, builder);
  return builder.picture();
}

const geometry = ['x', 'y', 'z', 'scale', 'width', 'depth', 'at', 'from', 'to', 'outline', 'points', 'path'];

const placeOf = (mark: object): unknown[] => geometry.map((key) => Reflect.get(mark, key));

/** The plate, and the place and size of every mark. */
function placesIn({ plate, ...marks }: Picture): ReadonlyMap<string, unknown> {
  const places = new Map<string, unknown>([['plate', plate]]);
  for (const [kind, list] of Object.entries(marks))
    for (const mark of list) places.set(`${kind} ${mark.id}`, placeOf(mark));
  return places;
}

/** Lists what `hide` adds to a named picture or moves in it, and what `follow` changes besides the labels. */
export function sideEffectsAt(
  concept: AnyConcept,
  { where, moment: given }: Shown,
  turn: number,
  hidden = (words: string[], _picture: string) => words,
  pictures = picturesFor(concept, given),
): readonly string[] {
  const found: string[] = [];
  for (const [at, picture] of pictures.entries()) {
    // Each picture alternates between a phone and a wide page.
    const moment = { ...viewed(given, { picture }), tall: (turn + at) % 2 === 0 };
    const plain = marksOf(concept, moment);
    const places = placesIn(plain);
    if (!isSame(plain, marksOf(concept, viewed(moment, { follow: true }))))
      found.push(`${where}, picture=${picture}: follow changes its marks`);
    const nodes = [plain.nodes[0], plain.nodes.at(-1)].flatMap((node) => node?.id ?? []);
    for (const hide of hidden([...(concept.layers ?? []), 'faults', ...nodes], picture))
      for (const [mark, place] of placesIn(
        marksOf(concept, viewed(moment, { hide: [...namesIn(String(moment.settings['hide'])), hide].join() })),
      ))
        if (!isSame(places.get(mark), place))
          found.push(`${where}, picture=${picture}: hide=${hide} ${places.has(mark) ? 'moves' : 'adds'} ${mark}`);
  }
  return found;
}

export async function sideEffects(slug: string, count = 1): Promise<readonly string[]> {
  const concept = await conceptOf(slug);
  const found: string[] = [];
  let turn = 0;
  const met = new Set<string>();
  // A picture is tested without each layer in the first system that fits it, and without two of them in the others.
  const hidden = (words: string[], picture: string): string[] => {
    if (met.has(picture)) return sample(words, 2, `${picture} ${turn}`);
    met.add(picture);
    return words;
  };
  for await (const moments of systemsShown(concept, count))
    for (const show of moments) {
      const shown = show();
      const fitting = picturesFor(concept, shown.moment);
      // Each system gets the pictures that no earlier one has fitted, and one more.
      const chosen = sample(fitting, 1, shown.where);
      const pictures = fitting.filter((picture) => !met.has(picture) || chosen.includes(picture));
      found.push(...sideEffectsAt(concept, shown, (turn += 1), hidden, pictures));
    }
  return found;
}
