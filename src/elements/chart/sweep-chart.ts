/** A chart of readouts against the values of one setting. */
import type { SettingValue } from '../../models/kernel/settings.ts';
import type { Scene, Size } from '../attached/time-view.ts';
import { findParameter, parseValues, settingText, unitOf, withValue } from '../../story/run/parameters.ts';
import { exactText } from '../../story/plot/quantity.ts';
import type { Parameter } from '../../story/parameter.ts';
import type { Translate } from '../../story/text/strings.ts';
import type { ChartSettings } from './chart.settings.ts';
import { cellText, isSameSize, problem } from './chart.ts';
import type { Chart, ChartPoint, ChartView, Subject } from './chart.ts';
import { defaultSweepName } from './defaults.ts';
import { allLines, omissionNote, panelsOf, titled, unitsOf } from './panels.ts';
import type { Line } from './panels.ts';
import { parseNames } from './readout-names.ts';
import type { ReadoutName } from './readout-names.ts';
import { drawSweep } from './sweep-drawing.ts';
import { Sweep } from './sweep.ts';

interface Track {
  readonly subject: Subject;
  readonly names: readonly ReadoutName[];
  readonly sweep: Sweep;
  /** Cache key: equal for sweeps with the same results, regardless of the setting's current value. */
  readonly key: string;
}

/** The values to run: the author's, plus the current one if it is within their range. */
function valuesFor(
  { story }: Subject,
  parameter: Parameter,
  written: string,
  present: SettingValue | undefined,
): readonly SettingValue[] {
  if (parameter.spec.change === 'view' || /^(seed|scenario)$/.test(parameter.name))
    throw problem('vary', 'chart.error.invalid-vary', {
      value: parameter.name,
    });
  const values = parseValues(parameter, written);
  for (const value of values) {
    const used = parameter.read(withValue(story, parameter, value).recipe.settings);
    if (used !== value)
      throw problem('values', 'chart.error.conflicting-value', { value: String(value), used: String(used) });
  }
  if (!unitOf(parameter)) return values;
  const numbers = values.map(Number);
  const isBetween = Number(present) > Math.min(...numbers) && Number(present) < Math.max(...numbers);
  return [...new Set(isBetween ? [...numbers, Number(present)] : numbers)].sort((a, b) => a - b);
}

export class SweepChart implements Chart {
  readonly #tracks: readonly Track[];
  readonly #settings: ChartSettings;
  readonly #text: Translate;
  /** The setting's current value. Undefined if the compared diagrams disagree. */
  readonly #present: SettingValue | undefined;

  constructor(subjects: readonly Subject[], settings: ChartSettings, text: Translate, previous?: SweepChart) {
    const { vary, target, seeds, time: timeMs } = settings;
    const parameters = subjects.map(({ story, targets }) =>
      findParameter(story, targets, { attribute: 'vary', name: vary, target }),
    );
    const [present, other] = new Set(subjects.map(({ story }, at) => parameters[at]!.read(story.recipe.settings)));
    this.#present = other === undefined ? present : undefined;
    this.#settings = settings;
    this.#text = text;
    this.#tracks = subjects.map((subject, at): Track => {
      const { story, measures } = subject;
      const parameter = parameters[at]!;
      const names = parseNames(settings.name, measures);
      if (names.length === 0) names.push(defaultSweepName(subject));
      const entries = [...names.map(({ entry }) => entry), ...(parameter.isLoad ? ['capacity'] : [])];
      const values = valuesFor(subject, parameter, settings.values, this.#present);
      const fresh = new Sweep({ story, parameter, entries, measures, seeds, timeMs }, values);
      const { settings: all, ...recipe } = withValue(fresh.story, parameter, values[0]!).recipe;
      const own = ['names', ...Object.keys(story.concept.settings)].map((name) => all[name]);
      const key = JSON.stringify([recipe, own, vary, target, entries, seeds, fresh.timeMs, text.tag]);
      const before = previous && previous.#tracks[at];
      const sweep = before?.key === key ? before.sweep : fresh;
      sweep.values = values;
      return { subject, names, sweep, key };
    });
  }

  get progress(): readonly [number, number] {
    const sum = (of: 'finishedRuns' | 'totalRuns'): number =>
      this.#tracks.reduce((all, { sweep }) => all + sweep[of], 0);
    return [sum('finishedRuns'), sum('totalRuns')];
  }

  naturalHeight(width: number, isStrip: boolean): number {
    const more = unitsOf(this.#tracks.map(({ names }) => names)).length - 1;
    return (isStrip ? 232 : width < 500 ? 262 : 282) + more * 120;
  }

  work(hasTime: () => boolean): boolean {
    return this.#tracks.every(({ sweep }) => sweep.work(hasTime));
  }

  /** The capacity, if it does not depend on the load. */
  #capacity(): number | undefined {
    const [{ sweep }, other] = this.#tracks as [Track, Track?];
    const found = sweep.values.flatMap((value) => sweep.resultOf(value, 'capacity')?.median ?? []);
    const isSteady = Math.max(...found) <= Math.min(...found) * 1.02;
    return sweep.plan.parameter.isLoad && !other && isSteady ? found[0] : undefined;
  }

  view(): ChartView {
    const text = this.#text;
    const { sweep, subject } = this.#tracks[0]!;
    const { parameter, seeds } = sweep.plan;
    const [done, total] = this.progress;
    // A load axis shows the measured load, including any surge. Other axes show the setting's initial value.
    const [factor, otherFactor] = new Set(this.#tracks.map((track) => track.sweep.factor));
    const isLoad = parameter.isLoad === true && Boolean(factor) && otherFactor === undefined;
    const isChanged = !isLoad && (factor !== 1 || otherFactor !== undefined);
    const shown = (value: SettingValue): SettingValue => (isLoad ? Number(value) * factor! : value);
    const measured = this.#tracks.map((track) => ({
      ...track,
      columns: track.sweep.columns,
      isComplete: done === total,
      pointsOf: (path: string) =>
        track.sweep.values.map((value): ChartPoint => {
          const x = shown(value);
          const result = track.sweep.resultOf(value, path);
          return result ? { x, y: result.median, low: result.low, high: result.high } : { x, y: null };
        }),
    }));
    const setting = isLoad ? text('chart.load') : parameter.name;
    const panels = panelsOf(measured, text).map((panel, at) =>
      at > 0
        ? panel
        : {
            ...panel,
            title: this.#settings.label
              ? titled(this.#settings.label, panel.qualifier, text)
              : text('chart.against', { title: panel.title, setting }),
          },
    );
    const drawn = panels.flatMap((panel) => panel.lines);
    const isSteady =
      this.#settings.time === Infinity && sweep.story.recipe.actions.length < subject.story.recipe.actions.length;
    if (done === total && drawn.length === 0 && isSteady) throw problem('time', 'chart.error.missing-time');
    const lines = allLines(panels);
    const named = isLoad ? text('chart.load.axis') : [this.#settings.target, setting].filter(Boolean).join(': ');
    const axisTitle = isChanged ? text('chart.initial', { setting: named }) : named;
    const values = sweep.values.map(shown);
    const present = this.#present;
    const data = {
      panels,
      parameter,
      values,
      present: present === undefined ? undefined : shown(present),
      presentText: present === undefined ? '' : settingText(parameter, present, text),
      capacity: isLoad ? this.#capacity() : undefined,
      axisTitle,
      text,
    };
    const title = panels.map((panel) => panel.title).join('; ');
    const at = (value: SettingValue): string => settingText(parameter, value, text);
    const sentence = ({ fullLabel, points, unit }: Line): string =>
      `${fullLabel}: ${points.map(({ x, y }) => text('chart.at', { value: cellText(y, unit, text), at: at(x) })).join(text.comma)}.`;
    let last: { readonly size: Size; readonly scene: Scene } | undefined;
    return {
      series: lines,
      title,
      summary: drawn.map(sentence).join(' '),
      note: [
        text(seeds > 1 ? 'chart.note.sweep' : 'chart.note.single', {
          seeds,
          time: exactText(sweep.timeMs, 'ms', text.tag),
        }),
        isSteady && text('chart.note.steady'),
        omissionNote(panels, text),
      ]
        .filter(Boolean)
        .join(' '),
      table: () => ({
        caption: title,
        columns: [
          axisTitle,
          ...lines.flatMap(({ fullLabel: name }) =>
            (['median', 'low', 'high'] as const).map((key) => text(`chart.${key}`, { name })),
          ),
        ],
        rows: values.map((value) => [
          at(value),
          ...lines.flatMap(({ points, unit }) => {
            const point = points.find(({ x }) => x === value);
            return [point?.y, point?.low, point?.high].map((each) => cellText(each, unit, text));
          }),
        ]),
      }),
      draw: (size) => {
        if (!last || !isSameSize(last.size, size)) last = { size, scene: drawSweep(data, size) };
        return last.scene;
      },
    };
  }
}
