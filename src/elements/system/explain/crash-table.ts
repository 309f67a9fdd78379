/** Describes the effect of each part's crash in the reader's language. */
import { assumedNumbers } from '../../../models/system/configuration/assumed.ts';
import { strings } from '../../../story/languages/en/what-if.ts';
import { addDefaults } from '../../../story/text/strings.ts';
import type { Translate } from '../../../story/text/strings.ts';
import { crashMs, runCrashes } from './crashes.ts';
import type { ClientEffect, Effects } from './crashes.ts';
import type { Subject } from './subject.ts';
import type { TrialOptions } from './trial.ts';
import type { KeyIn } from '../../../story/languages/words.ts';
import type { Id } from '../system.types.ts';

addDefaults('en', strings);

export interface Crash extends Effects {
  /** The id of the part that crashes, with all its replicas. */
  readonly part: string;
  readonly name: string;
  /** When it crashes, in simulated ms. */
  readonly time: number;
  /** Every request of some group of clients fails, and the author gave the part no second replica. */
  readonly isSinglePoint: boolean;
  readonly sentences: readonly string[];
}

export interface CrashTable {
  /** How the crashes were measured. */
  readonly method: string;
  /** The period that the counts cover, in simulated ms. */
  readonly period: { readonly from: number; readonly until: number };
  readonly crashes: readonly Crash[];
}

const mostNames = 4;
const noEffects: Effects = {
  clients: [],
  backlogs: [],
  undelivered: [],
  starved: [],
  overloaded: [],
  substitutes: [],
  isRare: false,
};

export function listOf(names: readonly string[], text: Translate<Id>): string {
  const cut = names.length > mostNames + 1;
  const shown = cut
    ? [...names.slice(0, mostNames), text('what-if.others', { count: names.length - mostNames })]
    : names;
  return new Intl.ListFormat(text.words === 'en' ? 'en-GB' : text.tag).format(shown);
}

/** Never rounds to 0% or 100%. */
const percentOf = (share: number): number =>
  share >= 0.01 && share <= 0.99 ? Math.round(100 * share) : Math.min(999, Math.max(1, Math.round(1000 * share))) / 10;

function sentencesOf(effects: Effects, { config, text, nameOf }: Subject): readonly string[] {
  const { clients, backlogs, undelivered, starved, overloaded, substitutes } = effects;
  const say = (key: KeyIn<Id, 'what-if.'>, ids: readonly string[]): readonly string[] =>
    ids.length === 0 ? [] : [text(`what-if.${key}`, { names: listOf(ids.map(nameOf), text), count: ids.length })];
  const groups = (matches: (each: ClientEffect) => boolean): readonly string[] =>
    clients.filter(matches).map(({ id }) => id);
  const unaffected = groups(
    ({ outcome, failed, requests }) => outcome === 'unaffected' && failed === 0 && requests > 0,
  );
  const isTotal = clients.every(({ outcome }) => outcome === 'all-fail');
  const receivers = config.links.flatMap(({ id, to }) => (undelivered.includes(id) ? config.nodes[to]!.id : []));
  return [
    ...say(
      'all-fail',
      groups(({ outcome }) => outcome === 'all-fail'),
    ),
    ...clients
      .filter(({ outcome }) => outcome === 'some-fail')
      .map(({ id, failed, requests }) =>
        text('what-if.some-fail', { name: nameOf(id), percent: percentOf(failed / requests) }),
      ),
    ...clients
      .filter(({ outcome }) => outcome === 'few')
      .map(({ id, failed, requests }) => text('what-if.few', { name: nameOf(id), failed, requests })),
    ...say(
      'interrupted',
      groups(({ outcome }) => outcome === 'interrupted'),
    ),
    ...(unaffected.length === clients.length ? [text('what-if.all-succeed')] : say('succeed', unaffected)),
    ...say(
      'as-usual',
      groups(({ outcome, failed, requests }) => outcome === 'unaffected' && failed > 0 && failed < requests),
    ),
    ...say(
      'anyway',
      groups(({ outcome, failed, requests }) => outcome === 'unaffected' && failed > 0 && failed === requests),
    ),
    ...say(
      'unknown',
      groups(({ requests }) => requests === 0),
    ),
    ...say('substitutes', substitutes),
    ...say('overloaded', overloaded),
    ...say(
      'backlog',
      backlogs.map(({ id }) => id),
    ),
    ...say('undelivered', [...new Set(receivers)]),
    // After a total outage, starvation is obvious, so only mention it for queues.
    ...say(
      'starved',
      isTotal ? starved.filter((id) => config.nodes.some((each) => each.id === id && each.kind === 'queue')) : starved,
    ),
  ];
}

export async function crashTable(subject: Subject, options: TrialOptions): Promise<CrashTable> {
  const { config, seed, text, nameOf } = subject;
  const parts = config.nodes.flatMap(({ kind }, at) => (kind === 'clients' ? [] : at));
  const { fromMs, untilMs, effects } = await runCrashes(config, seed, parts, options);
  const crashes = [...effects].map(([at, found]): Crash => {
    const node = config.nodes[at]!;
    const isRedundant = node.replicas > 1 && !assumedNumbers(subject, node).includes('replicas');
    const isOutage = found?.clients.some(({ outcome }) => outcome === 'all-fail') === true;
    return {
      part: node.id,
      name: nameOf(node.id),
      time: crashMs,
      isSinglePoint: isOutage && !isRedundant,
      sentences: [
        ...(found ? sentencesOf(found, subject) : [text('what-if.unused')]),
        ...(found?.isRare && found.clients.every(({ outcome }) => outcome === 'unaffected')
          ? [text('what-if.rare')]
          : []),
        ...(isOutage && isRedundant ? [text('what-if.replicas', { count: node.replicas })] : []),
      ],
      ...(found ?? noEffects),
    };
  });
  const [from, until] = [(fromMs - crashMs) / 1000, (untilMs - crashMs) / 1000];
  return { method: text('what-if.method', { from, until }), period: { from: fromMs, until: untilMs }, crashes };
}
