/** The attributes of `<ds-sequence>`, and the checks that need a recorded run. */
import { excerpt, plain } from '../../models/kernel/grammar.ts';
import type { SettingTable } from '../../models/kernel/settings.ts';
import { toMs, toUs } from '../base/events.ts';
import type { Phrase, PhraseValues } from '../base/text/index.ts';
import type { SequenceAdvice } from '../languages/en/sequence.ts';
import { lifelinesOf } from './excerpt.ts';
import type { ExcerptOptions } from './excerpt.ts';
import { maxLifelines } from './frame.ts';
import { overlaps } from './recording.ts';
import type { Replay } from './replay.ts';

export const own = {
  for: { kind: 'string', fallback: '', length: 256, change: 'view' },
  label: { kind: 'string', fallback: '', length: 256, change: 'view' },
  theme: { kind: 'enum', fallback: 'auto', words: ['auto', 'light', 'dark'], change: 'view' },
  from: { kind: 'duration', fallback: Infinity, never: true, change: 'view' },
  until: { kind: 'duration', fallback: Infinity, never: true, change: 'view' },
  nodes: { kind: 'string', fallback: '', length: 2048, change: 'view' },
  direction: { kind: 'enum', fallback: 'auto', words: ['auto', 'right', 'down'], change: 'view' },
} as const satisfies SettingTable;

/** What the author wrote. Times are in ms, and Infinity if absent. */
export interface Overrides {
  readonly from: number;
  readonly until: number;
  readonly nodes: string;
}

/** The attributes after checking. */
export interface Choices extends Pick<ExcerptOptions, 'bounds' | 'nodes'> {
  /** How many lifelines to make room for. */
  readonly rows: number;
}

export interface Mistake {
  readonly attribute: 'for' | keyof Overrides;
  readonly phrase: Phrase;
}

const maxNodes = 24;
const maxMessages = 2000;
/** In seconds of viewing. The run has to be simulated up to the window. */
const maxLookAhead = 3600;

const mistake = (attribute: Mistake['attribute'], template: SequenceAdvice, values: PhraseValues): Mistake => ({
  attribute,
  phrase: { template, values },
});

export const sendsNoMessages = (slug: string): Mistake =>
  mistake('for', '{tag} sends no messages, so it has no sequence diagram. Use <ds-chart> instead', {
    tag: `<ds-${slug}>`,
  });

export const cannotDraw = (error: unknown): Mistake =>
  mistake('for', 'The sequence diagram could not be drawn: {why}', {
    why: error instanceof Error ? error.message : String(error),
  });

/** The time that a recording must cover: the author's window, or else the playhead. */
export const focusOf = ({ from, until }: Overrides, nowMs: number): number =>
  toUs([from, until].find(Number.isFinite) ?? nowMs);

/**
 * Where the recording ends. A run without a fixed duration is extended to include the author's window.
 *
 * @param endMs - Where the diagram's time axis ends for now.
 */
export function endOf({ from, until }: Overrides, endMs: number, durationMs: number, pace: number): number | Mistake {
  const limit = Number.isFinite(durationMs) ? durationMs : maxLookAhead * pace;
  const start = Number.isFinite(from) ? from : 0;
  if (until <= start)
    return mistake('until', 'until ({until} ms) must be later than from ({from} ms)', { from: start, until });
  const tooLate = '{attribute} ({time} ms) is too late for this run. Use a time before {limit} ms';
  if (start >= limit) return mistake('from', tooLate, { attribute: 'from', time: from, limit });
  if (until > limit && until < Infinity) return mistake('until', tooLate, { attribute: 'until', time: until, limit });
  return toUs(Math.min(durationMs, Math.max(endMs, Number.isFinite(until) ? until : start + 20 * pace)));
}

/** Reads ids or display names, separated by commas or spaces. Names may contain spaces too, so the longest match wins. */
function readNodes(written: string, replay: Replay): readonly string[] | Mistake {
  const wordsOf = (text: string): string[] =>
    plain(text)
      .split(/[\s,;，、]+/)
      .filter(Boolean);
  const keyOf = (words: readonly string[]): string => words.join(' ').toLowerCase();
  const ids = [...replay.recording.lifelines.keys()];
  const known = new Map(
    [...ids.map((id) => [id, id] as const), ...ids.map((id) => [replay.nameOf(id), id] as const)].map(([name, id]) => [
      keyOf(wordsOf(name)),
      id,
    ]),
  );
  const nodes = new Set<string>();
  for (const words = wordsOf(written); words.length > 0;) {
    let count = Math.min(words.length, 12);
    while (count > 0 && !known.has(keyOf(words.slice(0, count)))) count -= 1;
    if (count === 0) {
      const choices =
        ids
          .slice(0, maxNodes)
          .map((id) => replay.nameOf(id))
          .join(', ') + (ids.length > maxNodes ? ', …' : '');
      return mistake('nodes', 'nodes="{value}": there is no node "{name}". Choose from: {choices}', {
        value: excerpt(written),
        name: excerpt(words[0]!),
        choices,
      });
    }
    nodes.add(known.get(keyOf(words.splice(0, count)))!);
  }
  return nodes.size > maxNodes
    ? mistake('nodes', 'nodes has {count} entries. The limit is {limit}', { count: nodes.size, limit: maxNodes })
    : [...nodes];
}

export function readOverrides({ from, until, nodes: written }: Overrides, replay: Replay): Choices | Mistake {
  const nodes = readNodes(written, replay);
  if ('phrase' in nodes) return nodes;
  const [fromUs, untilUs] = [from, until].map((ms) => (Number.isFinite(ms) ? toUs(ms) : undefined));
  if (fromUs !== undefined && untilUs !== undefined) {
    const excess = replay.recording.messages.filter((message) => overlaps(message, { fromUs, untilUs }))[maxMessages];
    if (excess)
      return mistake(
        'until',
        'There are more than {limit} messages between from and until. Set until to less than {time} ms',
        { limit: maxMessages, time: Math.floor(toMs(excess.fromUs)) },
      );
  }
  return {
    bounds: { fromUs, untilUs },
    nodes,
    rows: nodes.length || Math.min(maxLifelines, lifelinesOf(replay, []).length),
  };
}
