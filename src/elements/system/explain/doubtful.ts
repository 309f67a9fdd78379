/**
 * Finds the guesses that are both weak and influential. Each alternative is applied to the description, and its crash
 * table is forecast. The few that are reported are then simulated, so that what they say has been measured.
 */
import { sumOf } from '../../../models/system/measures/window.ts';
import { readCorrections } from '../../../models/system/reading/flowchart/corrections.ts';
import { keyOf } from '../../../models/system/reading/names.ts';
import { nextTask } from '../../../story/run/slices.ts';
import type { Story } from '../../../story/story.ts';
import { partsIn } from '../children.ts';
import { alternativesOf } from './alternatives.ts';
import type { Alternative } from './alternatives.ts';
import { crashOf } from './crash-table.ts';
import { runCrashes } from './crashes.ts';
import { downstreamOf, sendersOf } from './dependence.ts';
import { changesBetween, forecastOf } from './forecast.ts';
import type { Correction } from './guesses.ts';
import { subjectOf } from './subject.ts';
import type { Subject } from './subject.ts';
import { summaryOf } from './summary.ts';
import type { TrialOptions } from './trial.ts';

const most = { doubts: 5, similar: 3, alternatives: 80, simulations: 10, events: 750_000 };
/** The odds of an alternative times its influence. Below this, a doubt is not worth the reader's time. */
const leastScore = 0.09;

export interface Suspect {
  /** The id of the part or link. */
  readonly id: string;
  readonly subject: string;
  readonly correction: Correction;
  /** The parts whose rows the correction is expected to change. */
  readonly parts: readonly string[];
}

export interface DoubtfulGuess extends Suspect {
  readonly about: Alternative['about'];
  /** What was guessed. */
  readonly text: string;
  /** What the correction does to one row of the crash table, as a sentence and as data. */
  readonly change: string;
  readonly example: { readonly part: string; readonly summary: string | null };
  /** The sum of the expected changes. A row counts 1 if it goes from no failures to all. */
  readonly impact: number;
  /** Other parts or links about which the same was guessed. */
  readonly similar: readonly Suspect[];
}

interface Candidate extends Alternative {
  readonly corrected: Subject;
  readonly changes: ReadonlyMap<string, number>;
}

/** The story with one more correction. A part can have only one `<ds-node>` child, so that one is extended. */
function withCorrection(story: Story, { line }: Correction): Story {
  const { settings } = story.recipe;
  const children = [...partsIn(String(settings['parts'] ?? ''))];
  for (const { localName, attributes } of readCorrections(line.replace(/^(?:%% )?/, '%% ')).corrections) {
    const fields = Object.fromEntries([...attributes].map(({ name, value }) => [name, value]));
    const at = children.findIndex(
      (child) => child[0] === 'node' && 'name' in fields && keyOf(child[1]['name'] ?? '') === keyOf(fields['name']!),
    );
    if (at < 0) children.push([localName === 'ds-node' ? 'node' : 'link', fields]);
    else children[at] = ['node', { ...(children[at]![1] as object), ...fields }];
  }
  const parts = JSON.stringify(children);
  return { ...story, recipe: { ...story.recipe, settings: { ...settings, parts } } };
}

/** A reading that cuts the clients off from parts is rarely the intended one, unless it only removes false traffic. */
function strands({ about }: Alternative, { config }: Subject, { config: corrected }: Subject): boolean {
  const senders = sendersOf(config);
  const same = sendersOf(corrected).filter((at) =>
    senders.some((each) => config.nodes[each]!.id === corrected.nodes[at]!.id),
  );
  const lost = downstreamOf(config, senders).size - downstreamOf(corrected, same).size;
  const addsClients = corrected.nodes.length > config.nodes.length;
  return addsClients || (about !== 'clients' && about !== 'subgraph' && lost > 1);
}

async function candidatesOf(story: Story, subject: Subject, signal: AbortSignal | undefined): Promise<Candidate[]> {
  const forecast = forecastOf(subject.config);
  const faultsOf = ({ slips, problems }: Subject): number =>
    slips.filter(({ fault }) => fault !== 'undescribed').length + problems.length;
  const candidates: Candidate[] = [];
  for (const alternative of alternativesOf(subject).slice(0, most.alternatives)) {
    await nextTask();
    signal?.throwIfAborted();
    const corrected = subjectOf(withCorrection(story, alternative.correction));
    if (faultsOf(corrected) > faultsOf(subject) || !corrected.source.chart !== !subject.source.chart) continue;
    if (strands(alternative, subject, corrected)) continue;
    candidates.push({ ...alternative, corrected, changes: changesBetween(forecast, forecastOf(corrected.config)) });
  }
  return candidates;
}

const impactOf = ({ changes }: Candidate): number => sumOf([...changes.values()], (change) => change);

/**
 * A row that another doubt already points at counts less, so that five doubts cover more of the table. The root keeps an
 * unlikely reading of the entry point, which changes every row, from outweighing a likely one of a single part.
 */
const scoreOf = ({ odds, changes }: Candidate, covered: ReadonlySet<string>): number =>
  odds * Math.sqrt(sumOf([...changes], ([id, change]) => (covered.has(id) ? change / 4 : change)));

const suspectOf = ({ id, subject, correction, changes }: Candidate): Suspect => ({
  id,
  subject,
  correction,
  parts: [...changes.keys()],
});

/** The same guess about other parts or links, once for each. */
function similarTo(best: Candidate, others: readonly Candidate[]): readonly Candidate[] {
  const alike = others.filter(
    (each) => each.about === best.about && each.id !== best.id && scoreOf(each, new Set()) >= leastScore,
  );
  return alike.filter((each) => alike.find(({ id }) => id === each.id) === each).slice(0, most.similar);
}

/** The row to show as an example: the part that the guess is about, if its row changes most. */
function exampleOf({ id, changes }: Candidate): string {
  const own = id.split('>').reverse();
  return own.find((part) => changes.get(part) === Math.max(...changes.values())) ?? [...changes.keys()][0]!;
}

/** @param summaries - The rows of the measured table, by the id of the part. */
export async function doubtfulGuesses(
  story: Story,
  summaries: ReadonlyMap<string, string>,
  { signal, onProgress }: TrialOptions,
): Promise<readonly DoubtfulGuess[]> {
  const subject = subjectOf(story);
  const { text, seed } = subject;
  let candidates = await candidatesOf(story, subject, signal);
  const covered = new Set<string>();
  const doubts: DoubtfulGuess[] = [];
  for (
    let tries = 0, cost = 0;
    doubts.length < most.doubts && tries < most.simulations && cost < most.events;
    tries += 1
  ) {
    onProgress?.(doubts.length / most.doubts);
    const [best, ...others] = candidates.sort((a, b) => scoreOf(b, covered) - scoreOf(a, covered));
    if (!best || scoreOf(best, covered) < leastScore) break;
    candidates = others;
    const { about, corrected } = best;
    const part = exampleOf(best);
    const at = corrected.config.nodes.findIndex(({ id, kind }) => id === part && kind !== 'clients');
    const runs = at < 0 ? null : await runCrashes(corrected.config, seed, [at], { ...(signal && { signal }) });
    cost += runs?.cost ?? 0;
    const summary = runs && summaryOf(crashOf(corrected, at, runs), corrected);
    if (summary === summaries.get(part)) continue;
    const similar = similarTo(best, others);
    candidates = others.filter((each) => !similar.includes(each) && (each.id !== best.id || each.about !== about));
    for (const { changes } of [best, ...similar]) for (const id of changes.keys()) covered.add(id);
    const name = (runs ? corrected : subject).nameOf(part);
    doubts.push({
      about,
      ...suspectOf(best),
      text: text(`explain.doubtful.${about}`, { name: best.subject }),
      change:
        summary === null ? text('explain.change.clients', { name }) : text('explain.change.row', { name, summary }),
      example: { part, summary },
      impact: Math.round(10 * impactOf(best)) / 10,
      similar: similar.map(suspectOf),
    });
  }
  onProgress?.(1);
  return doubts.sort((a, b) => b.impact - a.impact);
}
