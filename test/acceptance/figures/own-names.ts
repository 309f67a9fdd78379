/** Gives every node of a figure or a bare tag a name, and visits its story. */
import type { Diagram } from '../../../src/document/source/diagram.ts';
import { scenarioFor } from '../../../src/models/kernel/scenario.ts';
import { freeSize } from '../../../src/scene/chart-view.ts';
import type { Moment } from '../../../src/story/concept.ts';
import { momentOf } from '../../../src/story/moment.ts';
import { pictureOf } from '../../../src/story/picture/picture-of.ts';
import { startRun } from '../../../src/story/story.ts';
import { defectsOf } from '../legibility/label-defects.ts';
import { grownStage, seenAt, stageAt } from '../legibility/moments.ts';
import { figureNames, open, sharedFigure } from './support.ts';

/** The attributes of the bare tag, of its whole picture, and of each figure. */
export const variantsOf = async (slug: string): Promise<string[]> => [
  '',
  'picture="whole"',
  ...(await figureNames(slug)).map((name) => `scenario="${name}"`),
];

/** The end of each caption. */
export async function* visit({ concept, story, settings, rehearsal }: Diagram) {
  const { notes = [], openMs = 0, stillMs = openMs } = scenarioFor(concept, story.recipe) ?? {};
  const times = rehearsal?.beats.map(({ lastMs }) => lastMs) ?? [openMs, stillMs, ...notes.map(({ fromMs }) => fromMs)];
  const run = startRun(story);
  for (const ms of new Set(times.sort((a, b) => a - b))) {
    run.seek(ms);
    const moment = momentOf(story, run, { settings, tall: true });
    await concept.growth?.load(moment);
    yield { moment, run };
  }
}

async function idsIn(diagram: Diagram): Promise<string[]> {
  const ids: string[] = [];
  for await (const { moment } of visit(diagram))
    ids.push(...pictureOf(diagram.concept, moment).nodes.map(({ id }) => id), ...diagram.concept.nodes(moment.state));
  return [...new Set(ids)].filter((id) => /^[a-z][a-z\d_-]*$/.test(id)).slice(0, 64);
}

export const openNamed = (slug: string, attributes: string, names = ''): Promise<Diagram> =>
  open(`<ds-${slug} ${attributes} ${names && `names="${names}"`}></ds-${slug}>`);

const knownIds = new Map<string, string[]>();

/** The ids of all nodes that a variant ever has or draws. */
export async function idsOf(slug: string, variant: string): Promise<string[]> {
  const key = `${slug} ${variant}`;
  if (!knownIds.has(key)) {
    const name = /^scenario="(.+)"$/.exec(variant)?.[1];
    knownIds.set(key, await idsIn(await (name ? sharedFigure(slug, name) : openNamed(slug, variant))));
  }
  return knownIds.get(key)!;
}

const hosts = ['WAREHOUSE', 'SALES', 'FINANCE', 'HQ', 'BILLING', 'SUPPORT'];

/** Host names, plain words and pod names take turns. */
export function realName(at: number): string {
  const round = Math.floor(at / 3);
  return [`${hosts[round] ?? `EU${round}`}.ACME.COM`, `Read Replica ${round || ''}`.trim(), `orders-db-${round + 2}`][
    at % 3
  ]!;
}

/** The defects of a picture's labels on a phone. */
export function misfits({ concept }: Diagram, moment: Moment<unknown>, width: number): string[] {
  const stage = grownStage(concept, moment, width);
  const picture = pictureOf(concept, stage ? { ...moment, room: freeSize(stage) } : moment);
  const shown = picture.nodes.filter(
    ({ id, inlay }) => inlay && inlay !== moment.name(id) && moment.name(id).includes(inlay),
  );
  const alike = shown.filter(({ id, inlay }) => shown.some((other) => other.id !== id && other.inlay === inlay));
  return [
    ...defectsOf(seenAt(picture, width, '', stage ?? { ...stageAt(width), height: 0.9 * width })).map(
      ({ kind, what }) => `${kind}: ${what}`,
    ),
    ...alike.map(({ id, inlay }) => `alike: ${inlay} (${id})`),
  ];
}
