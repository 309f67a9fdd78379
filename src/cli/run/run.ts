/** `ds-elements run` */
import { roundStep } from '../../story/plot/axis.ts';
import { findParameter, parseValue, parseValues, settingText, withValue } from '../../story/run/parameters.ts';
import { conditionsOf } from '../../story/figure/conditions.ts';
import { momentOf } from '../../story/moment.ts';
import { startRun, storyLength } from '../../story/story.ts';
import { readoutNames } from '../../story/text/measures.ts';
import type { Story } from '../../story/story.ts';
import { defaultNames } from '../../elements/chart/defaults.ts';
import type { Diagram } from '../../document/source/diagram.ts';
import { UsageError } from '../arguments.ts';
import { noDiagrams } from '../../document/source/custom-diagrams.ts';
import type { Arguments } from '../arguments.ts';
import { formats } from './formats.ts';
import type { Result } from './formats.ts';
import { inContext, reasonOf } from '../../document/errors.ts';
import type { Machine } from '../machine.ts';
import { oneLine, readPage } from '../../document/source/page.ts';
import { chooseFigure, preflight } from '../pages.ts';
import { parseShown, sample } from './sample.ts';
import { introductionCaptions } from '../../document/source/introduction-captions.ts';
import { withWaits } from '../../document/source/diagram.ts';

const maxSamples = 100_000;
const maxRuns = 256;

interface Variant extends Pick<Result, 'settings' | 'heading'> {
  readonly story: Story;
}

async function vary(variants: readonly Variant[], written: string): Promise<Variant[]> {
  const [, key = '', list = ''] = /^([^=]*)=?(.*)$/s.exec(written)!;
  const dot = key.lastIndexOf('.');
  const first = variants[0]!.story;
  const parameter = findParameter(first, await first.concept.forSystem?.targets?.(), {
    attribute: 'name',
    name: key.slice(dot + 1),
    target: key.slice(0, Math.max(0, dot)),
  });
  if (parameter.name === 'scenario') throw new Error('a scenario is a different story. Write one diagram for each');
  const values = /[,;]|^$/.test(list) ? parseValues(parameter, list, maxRuns) : [parseValue(parameter, 'value', list)];
  if (variants.length * values.length > maxRuns) throw new Error(`too many combinations. The limit is ${maxRuns}`);
  return variants.flatMap(({ story, settings, heading }) =>
    values.map((value) => {
      const varied = withValue(story, parameter, value);
      // Another setting may limit this one, and the results must not be labelled with a value that was not used.
      const [name, asked] = parameter.write(story.recipe.settings, value);
      const used = varied.recipe.settings[name];
      if (used !== asked) throw new Error(`${value} conflicts with the other settings, which allow ${used}`);
      return {
        story: varied,
        settings: { ...settings, [key]: value },
        heading: `${heading} ${key}=${settingText(parameter, value, story.text)}`,
      };
    }),
  );
}

/** Multiples of the interval, plus the end time. */
function sampleTimes(endMs: number, everyMs: number): number[] {
  const count = Math.max(1, Math.ceil(endMs / everyMs - 1e-9));
  if (!(count <= maxSamples))
    throw new UsageError(
      `--every ${everyMs}ms gives more than ${maxSamples} samples. Use a longer interval, such as 2s`,
    );
  return Array.from({ length: count }, (_, at) => Math.min(endMs, Math.round((at + 1) * everyMs * 1000) / 1000));
}

/** A script with state is read once in each step, when its changes apply. */
function restTimes({ concept: { scripted }, recipe: { settings, actions } }: Story, endMs: number): number[] | null {
  if (!scripted?.hasState(settings)) return null;
  // A figure passes some steps without a stop, but each still gets its row.
  return [...scripted.restsOf({ ...settings, autoPace: false }, actions).filter((ms) => ms < endMs), endMs];
}

/** Rejects if `--show` or `--vary` does not apply to the diagram. */
async function planRuns(diagram: Diagram, heading: string, args: Arguments) {
  const { story } = diagram;
  const measured = conditionsOf(story.concept).measure(momentOf(story, startRun(story)));
  const { measures } = measured;
  const names = args.all('show').flatMap((list) => list.split(/[,;]/).flatMap((name) => name.trim() || []));
  const holdsValues = readoutNames(measures, measured.readouts, measured.nameOf).some((name) => !(name in measures));
  const usual = holdsValues ? ['step', '*.*'] : defaultNames({ story, measures }).split(' ');
  const shown = parseShown(names.length > 0 ? names : usual, measured);
  let variants: Variant[] = [{ story, settings: {}, heading }];
  for (const written of args.all('vary'))
    variants = await inContext(`--vary ${written}`, () => vary(variants, written));

  // The captions are those of the tag as it is written, and not of its variants.
  const hasCaptions =
    diagram.settings.introduction !== undefined && !diagram.settings.get('fault') && args.all('vary').length === 0;
  const captions = hasCaptions ? await introductionCaptions(diagram) : [];
  return Promise.all(
    variants.map(async (variant) => ({
      ...(await withWaits(diagram, variant.story)),
      settings: variant.settings,
      heading: variant.heading,
      shown,
      captions,
    })),
  );
}

export async function execute(args: Arguments, machine: Machine): Promise<boolean> {
  const format = args.choice('format', ['table', 'csv', 'json']);
  const id = args.text('id');
  const everyMs = args.duration('every');
  const untilMs = args.duration('until');
  const page = await readPage(args.onlyPage, machine, { only: id });
  const figures = id === null ? page.figures : [chooseFigure(page, page.figures, id)];
  if (!(await preflight(page, figures, machine))) return false;
  if (figures.length === 0) throw new Error(noDiagrams(page));

  const runs = [];
  for (const figure of figures) {
    const heading = `${page.path}:${figure.line}: ${figure.label}`;
    try {
      runs.push(...(await planRuns(page.diagrams.get(figure)!, heading, args)));
    } catch (error) {
      machine.complain(oneLine(`${heading} ${figures.length > 1 ? 'skipped: ' : ''}${reasonOf(error)}`));
    }
  }
  if (runs.length === 0) return false;

  const results: Result[] = [];
  for (const [at, { figure, story, shown, settings, heading, stillMs, captions }] of runs.entries()) {
    const endMs = untilMs ?? Math.max(storyLength(story), stillMs);
    const times =
      (everyMs === null && restTimes(story, endMs)) ||
      sampleTimes(endMs, everyMs ?? roundStep(Math.max(1, endMs / 12)));
    const onProgress = (share: number): void =>
      machine.progress(`Run ${at + 1} of ${runs.length}: ${Math.floor(share * 100)}%`);
    const samples = await inContext(heading, () => sample(story, shown, times, onProgress));
    results.push({ ...samples, settings, heading, captions, diagram: figure.id || `${figure.slug}:${figure.line}` });
  }
  machine.progress('');
  for (const { heading, rejected } of results)
    for (const action of rejected) machine.complain(oneLine(`${heading}: note: "${action}" was rejected in this run`));
  machine.print(formats[format](results));
  return true;
}
