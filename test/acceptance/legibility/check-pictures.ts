/** Checks every named picture of a concept, as a reader sees it. */
import { freeSize } from '../../../src/scene/chart-view.ts';
import { isSame } from '../../../src/scene/is-same.ts';
import { PictureBuilder } from '../../../src/scene/picture.ts';
import type { Picture } from '../../../src/scene/picture.ts';
import type { Frame } from '../../../src/scene/view.ts';
import type { Moment } from '../../../src/story/concept.ts';
import { layoutAt } from '../../../src/story/picture/breakpoints.ts';
import { drawMarks, pictureOf } from '../../../src/story/picture/picture-of.ts';
import { conceptOf } from '../../golden.ts';
import { faultsOf } from './label-defects.ts';
import { seenAt, stageAt, widths } from './moments.ts';
import type { AnyConcept } from './moments.ts';
import { picturesFor, systemsShown, viewed } from './systems-shown.ts';
import type { Shown } from './systems-shown.ts';

/** Markup that names no picture, and gets one from its other attributes. */
const implied: readonly Moment<unknown>['settings'][] = [{ follow: true }, { hide: 'faults' }];

/** The stage of a diagram that grows to fit this moment. */
export function grownStage({ growth }: AnyConcept, moment: Moment<unknown>, width: number): Frame | undefined {
  const stage = stageAt(width);
  const size = growth?.size(moment, freeSize(stage).width);
  return size && { ...stage, height: Math.max(stage.height, stage.inset.top + size.height) };
}

/**
 * Lists the label defects of every picture of a moment, with and without `follow`.
 *
 * @param stageFor - For a diagram that chooses the height of its stage.
 */
export function defectsAt(
  concept: AnyConcept,
  { where, moment }: Shown,
  stageFor?: (moment: Moment<unknown>, width: number) => Frame,
): readonly string[] {
  const named = picturesFor(concept, moment).flatMap((picture): typeof implied =>
    concept.pictures[picture]!.follows ? [{ picture }] : [{ picture }, { picture, follow: true }],
  );
  const found: string[] = [];
  for (const width of widths) {
    const checked: Picture[] = [];
    for (const view of [...named, ...implied]) {
      const at = { ...viewed(moment, view), tall: layoutAt(width) === 'phone' };
      const stage = stageFor?.(at, width) ?? grownStage(concept, at, width);
      const picture = pictureOf(concept, stage ? { ...at, room: freeSize(stage) } : at);
      if (checked.some((other) => isSame(other, picture))) continue;
      checked.push(picture);
      const seen = seenAt(picture, width, `${where}, ${Object.entries(view).map((each) => each.join('='))}`, stage);
      for (const { kind, what } of faultsOf(seen)) found.push(`${seen.where}: ${kind}: ${what}`);
    }
  }
  return found;
}

/** Lists the label defects of an element's pictures, and the pictures that too few systems fit. */
export async function illegible(slug: string, count = 3, isCrossed = false): Promise<readonly string[]> {
  const concept = await conceptOf(slug);
  const found: string[] = [];
  const tested = new Map(Object.keys(concept.pictures).map((name) => [name, 0]));
  for await (const shown of systemsShown(concept, count, isCrossed)) {
    for (const picture of picturesFor(concept, shown.moment)) tested.set(picture, tested.get(picture)! + 1);
    await concept.growth?.load(shown.moment);
    found.push(...defectsAt(concept, shown));
  }
  const rare = [...tested].filter(([, times]) => times < 2 * count);
  return [...found, ...rare.map(([name]) => `${slug} needs more variants that ${name} can show`)];
}

function marksOf(concept: AnyConcept, moment: Moment<unknown>): Picture {
  const builder = new PictureBuilder();
  drawMarks(concept, moment, builder);
  return builder.picture();
}

const geometry = ['x', 'y', 'z', 'scale', 'width', 'depth', 'at', 'from', 'to', 'outline', 'points', 'path'];

/** The plate, and the place and size of every mark. */
function placesIn({ plate, ...marks }: Picture): ReadonlyMap<string, string> {
  const places = Object.entries(marks).flatMap(([kind, list]) =>
    list.map((mark) => [`${kind} ${mark.id}`, JSON.stringify(geometry.map((key) => Reflect.get(mark, key)))] as const),
  );
  return new Map([['plate', JSON.stringify(plate)], ...places]);
}

/** Lists what `hide` adds to a named picture or moves in it, and what `follow` changes besides the labels. */
export function sideEffectsAt(concept: AnyConcept, { where, moment: given }: Shown, turn: number): readonly string[] {
  const found: string[] = [];
  for (const [at, picture] of picturesFor(concept, given).entries()) {
    // Each picture alternates between a phone and a wide page.
    const moment = { ...viewed(given, { picture }), tall: (turn + at) % 2 === 0 };
    const plain = marksOf(concept, moment);
    const places = placesIn(plain);
    if (!isSame(plain, marksOf(concept, viewed(moment, { follow: true }))))
      found.push(`${where}, picture=${picture}: follow changes its marks`);
    const nodes = [plain.nodes[0], plain.nodes.at(-1)].flatMap((node) => node?.id ?? []);
    for (const hide of [...(concept.layers ?? []), 'faults', ...nodes])
      for (const [mark, place] of placesIn(
        marksOf(concept, viewed(moment, { hide: `${moment.settings['hide']} ${hide}` })),
      ))
        if (places.get(mark) !== place)
          found.push(`${where}, picture=${picture}: hide=${hide} ${places.has(mark) ? 'moves' : 'adds'} ${mark}`);
  }
  return found;
}

export async function sideEffects(slug: string, count = 1): Promise<readonly string[]> {
  const concept = await conceptOf(slug);
  const found: string[] = [];
  let turn = 0;
  for await (const shown of systemsShown(concept, count)) found.push(...sideEffectsAt(concept, shown, (turn += 1)));
  return found;
}
