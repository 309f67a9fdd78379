/** Runs the stories of demo/outages.html from its markup, as written and with the cure that each control offers. */
import { checkStory } from '../../../src/document/check/story.ts';
import { readPage } from '../../../src/document/source/page.ts';
import { select, selectorOf } from '../../../src/document/source/readouts.ts';
import { FakeMachine } from '../../../src/cli/testing.ts';
import { findParameter, parseValue, parseValues, withValue } from '../../../src/story/run/parameters.ts';
import { startRun } from '../../../src/story/story.ts';
import type { Story } from '../../../src/story/story.ts';
import { measures } from '../../../src/elements/system/system.measures.ts';
import { targets } from '../../../src/elements/system/system.targets.ts';
import { advance } from '../../../src/document/source/advance.ts';
import type { Diagram } from '../../../src/document/source/diagram.ts';
import { momentOf } from '../../../src/story/moment.ts';

interface Outcome {
  /** Bounds for the mean of the readout over the last quarter of the story. */
  readonly within: readonly [min: number, max: number];
  /** The status sentence must match this at some point in that quarter. */
  readonly says: RegExp;
}

export interface Lesson {
  readonly readout: string;
  readonly broken: Outcome;
  readonly cured: Outcome;
}

export const outcome = (min: number, max: number, says: RegExp): Outcome => ({ within: [min, max], says });
export const healthy = outcome(0.99, 1, /^Every request is answered/);

/** Keyed by diagram id, in page order. `cure` is the slider value that prevents the outage. */
export const lessons: Readonly<Record<string, Lesson & { readonly cure: string }>> = {
  cascade: { cure: 'never', readout: 'success', broken: outcome(0, 0.6, /after failed health checks/), cured: healthy },
  autoscaler: {
    cure: 'both',
    readout: 'success',
    broken: outcome(0, 0.3, /CPU, the autoscaler resized web/),
    cured: outcome(0.95, 1, /of workers busy, the autoscaler resized web/),
  },
  herd: { cure: '10s', readout: 'success', broken: outcome(0, 0.6, /until a call to spanner/), cured: healthy },
  contention: { cure: '16', readout: 'success', broken: outcome(0, 0.85, /Contention/), cured: healthy },
  tail: {
    cure: '20ms',
    readout: 'p50',
    broken: outcome(700, 1200, /3% of the calls to index are slow\. search makes 40/),
    cured: outcome(0, 100, /search hedges/),
  },
  neighbour: {
    cure: '30',
    readout: 'success.customers',
    broken: outcome(0, 0.6, /^api has rejected requests/),
    cured: outcome(0.99, 1, /from script.*rate limit of 30/),
  },
  charges: {
    cure: 'true',
    readout: 'duplicates',
    broken: outcome(10, Infinity, /duplicate writes/),
    cured: outcome(0, 0, /keys have prevented/),
  },
  'dual-write': {
    cure: 'true',
    readout: 'lostWrites',
    broken: outcome(80, Infinity, /never reached kafka/),
    cured: outcome(0, 0, /^Every request is answered/),
  },
};

export async function readOutages(): Promise<string> {
  const { machine } = (await import(new URL('../../../bin/machine.mjs', import.meta.url).href)) as {
    machine: FakeMachine;
  };
  return new TextDecoder().decode(await machine.read('demo/outages.html'));
}

export const sectionsOf = (html: string): readonly string[] =>
  html.match(/<section\s+class="outage".*?<\/section>/gs) ?? [];

export const attributeIn = (html: string, tag: string, name: string): string =>
  new RegExp(`<${tag}(?:\\s+[\\w-]+(?:="[^"]*")?)*?\\s+${name}="([^"]*)"`).exec(html)?.[1]?.replace('&gt;', '>') ?? '';

export async function diagramOf(markup: string, seed?: number): Promise<Diagram> {
  const html = seed === undefined ? markup : markup.replace('<ds-system', `$& seed="${seed}"`);
  const [diagram] = (await readPage('story.html', new FakeMachine({ 'story.html': html }))).diagrams.values();
  return diagram!;
}

/** Lists how the last quarter of a story differs from the expected outcome. */
export function mismatches(story: Story, endMs: number, lesson: Lesson, kind: 'broken' | 'cured'): string[] {
  const { within, says } = lesson[kind];
  const shown = selectorOf(lesson.readout, measures);
  const run = startRun(story);
  const samples = Array.from({ length: 10 }, (_, at) => {
    advance(run, Math.round((endMs * (31 + at)) / 40));
    const moment = momentOf(story, run);
    const { strong, rest } = story.concept.sentence(moment);
    const value = select(story.concept.readouts(moment), shown!, moment.name)[0]?.[1];
    return { value: Number(value ?? NaN), sentence: `${strong} ${rest}` };
  });
  const mean = samples.reduce((sum, { value }) => sum + value, 0) / samples.length;
  return [
    ...(mean >= within[0] && mean <= within[1] ? [] : [`${kind}: ${lesson.readout} is ${mean}`]),
    ...(samples.some(({ sentence }) => says.test(sentence)) ? [] : [`${kind}: it says "${samples.at(-1)!.sentence}"`]),
  ];
}

/** Lists the problems with a story's captions, outage or cure. The seed defaults to the page's. */
export async function problemsOf(id: string, seed?: number): Promise<readonly string[]> {
  const lesson = lessons[id]!;
  const section = sectionsOf(await readOutages()).find((each) => attributeIn(each, 'ds-system', 'id') === id)!;
  const diagram = await diagramOf(section, seed);
  const { story, endMs } = diagram;
  const [name = '', target = '', values] = ['name', 'target', 'values'].map((each) =>
    attributeIn(section, 'ds-slider', each),
  );
  const parameter = findParameter(story, targets, { attribute: 'name', name, target });
  const cure = parseValue(parameter, 'value', lesson.cure);
  const offered = values ? parseValues(parameter, values) : [false, true];
  const problems = offered.includes(cure) ? [] : [`the control lacks ${lesson.cure}`];
  // Captions do not change with the control, so they must hold for every value that it offers.
  // The page as written passes `ds-elements check` in a test of its own.
  const written = seed === undefined ? parameter.read(story.recipe.settings) : undefined;
  for (const value of offered.filter((each) => each !== written))
    for (const { text } of await checkStory({ ...diagram, story: withValue(story, parameter, value) }))
      problems.push(`${name}=${value}: ${text}`);
  return [
    ...problems,
    ...mismatches(story, endMs, lesson, 'broken'),
    ...mismatches(withValue(story, parameter, cure), endMs, lesson, 'cured'),
  ];
}
