/** Describes each part's crash in the one reading that the simulation runs. */
import type { Kind } from '../../../models/system/config.ts';
import { assumedNumbers } from '../../../models/system/configuration/assumed.ts';
import { isDecision, sendersOf } from '../../../models/system/verdicts/traffic.ts';
import { strings } from '../../../languages/en/what-if.ts';
import { allOf } from '../../../story/text/lists.ts';
import { addDefaults } from '../../../story/text/strings.ts';
import type { Translate } from '../../../story/text/strings.ts';
import { crashMs, runCrashes } from './crashes.ts';
import type { CrashRuns, Measurement } from './crashes.ts';
import { dependenceOn } from './dependence.ts';
import type { Pool } from './effects.ts';
import type { Period } from './observation.ts';
import { percentageOf, shareOf } from './shares.ts';
import type { Subject } from './subject.ts';
import type { TrialOptions } from './trial.ts';
import type { KeyIn } from '../../../languages/words.ts';
import type { Id } from '../system.types.ts';

addDefaults('en', strings);

export interface Crash extends Measurement {
  /** The id of the part that crashes, with all its replicas. */
  readonly part: string;
  readonly name: string;
  readonly kind: Kind;
  /** When it crashes, in simulated ms. */
  readonly time: number;
  /** Every request of some group of clients fails, and the author gave the part no second replica. */
  readonly isSinglePoint: boolean;
  /** It would be a single point of failure if the `caches` had no hits. */
  readonly isHiddenByCache: boolean;
  /** Its links make it a single point of failure, but the run had too few requests that would otherwise succeed. */
  readonly isUndecided: boolean;
  readonly sentences: readonly string[];
}

export interface CrashTable {
  /** How the crashes were measured. */
  readonly method: string;
  /** The period that the counts cover, in simulated ms, unless a part restarts before it ends. */
  readonly period: Period;
  readonly crashes: readonly Crash[];
}

const noEffects: Omit<Measurement, 'period'> = {
  clients: [],
  pools: [],
  caches: [],
  backlogs: [],
  undelivered: [],
  starved: [],
  overloaded: [],
  substitutes: [],
  isRare: false,
  restart: null,
};

export function listOf(names: readonly string[], text: Translate<Id>, most = 4): string {
  const cut = names.length > most + 1;
  const shown = cut ? [...names.slice(0, most), text('what-if.others', { count: names.length - most })] : names;
  return allOf(shown, { tag: text.words === 'en' ? 'en' : text.tag });
}

/** For example, "about 30%". */
export function shareText(count: number, total: number, text: Translate<Id>): string {
  const { bound, percent } = percentageOf(count, total);
  return text(`what-if.share.${bound}`, { percent });
}

/** A pool's outcome, with the ways of being unaffected told apart. */
export function stateOf({ outcome, failed, requests, usual }: Pool) {
  if (outcome !== 'unaffected') return outcome;
  if (requests === 0) return 'unknown';
  return failed === 0 ? 'succeed' : failed === requests && shareOf(usual) === 1 ? 'anyway' : 'as-usual';
}

export const isFailing = ({ outcome, failed }: Pool): boolean =>
  failed > 0 && outcome !== 'unaffected' && outcome !== 'interrupted';

/** Whether enough of its requests fail without the crash to distort its share. */
export const failsAnyway = ({ outcome, usual }: Pool): boolean =>
  outcome === 'some-fail' && shareOf(usual) >= 0.01 && percentageOf(usual.failed, usual.requests).bound !== 'under';

export const receiversOf = ({ undelivered }: Measurement, { config }: Subject): readonly string[] => [
  ...new Set(config.links.flatMap(({ id, to }) => (undelivered.includes(id) ? config.nodes[to]!.id : []))),
];

const someFail = { about: 'what-if.some-fail', under: 'what-if.hardly-any-fail', over: 'what-if.most-fail' } as const;

export function shareSentences(pool: Pool, { text, nameOf }: Subject): readonly string[] {
  const { outcome, failed, requests, usual } = pool;
  const name = listOf(pool.clients.map(nameOf), text);
  if (outcome === 'few') return [text('what-if.few', { name, failed, requests })];
  if (outcome !== 'some-fail') return [];
  const { bound, percent } = percentageOf(pool.share * requests, requests);
  return [
    text(someFail[bound], { name, percent }),
    ...(failsAnyway(pool) ? [text('what-if.usual', { share: shareText(usual.failed, usual.requests, text) })] : []),
  ];
}

export function restartSentences({ restart, pools }: Measurement, text: Translate<Id>): readonly string[] {
  if (!restart) return [];
  const seconds = restart.after / 1000;
  if (restart.recovers === false) return [text('what-if.restart.no-recovery', { seconds })];
  if (!pools.some(isFailing)) return restart.recovers ? [text('what-if.restart.unnoticed', { seconds })] : [];
  return [text(restart.recovers ? 'what-if.restart.outage' : 'what-if.restart.late', { seconds })];
}

export const say = ({ text, nameOf }: Subject, key: KeyIn<Id, 'what-if.'>, ids: readonly string[]): readonly string[] =>
  ids.length === 0 ? [] : [text(`what-if.${key}`, { names: listOf(ids.map(nameOf), text), count: ids.length })];

function sentencesOf(effects: Measurement, subject: Subject): readonly string[] {
  const { config, text, nameOf } = subject;
  const { pools, caches, backlogs, starved, overloaded, substitutes, isRare } = effects;
  const clientsIn = (state: string) => pools.flatMap((pool) => (stateOf(pool) === state ? pool.clients : []));
  const about = (state: Exclude<ReturnType<typeof stateOf>, 'few' | 'some-fail'>): readonly string[] =>
    say(subject, state, clientsIn(state));
  const queues = backlogs.map(({ id }) => id);
  const isQueue = (id: string): boolean => config.nodes.some((each) => each.id === id && each.kind === 'queue');
  return [
    ...about('all-fail'),
    ...pools.flatMap((pool) => shareSentences(pool, subject)),
    ...about('interrupted'),
    ...(pools.every((pool) => stateOf(pool) === 'succeed') ? [text('what-if.all-succeed')] : about('succeed')),
    ...about('as-usual'),
    ...about('anyway'),
    ...about('unknown'),
    ...caches.map(({ id, hits, lookups }) =>
      text('what-if.hit-rate', { name: nameOf(id), share: shareText(hits, lookups, text) }),
    ),
    ...restartSentences(effects, text),
    ...say(subject, 'substitutes', substitutes),
    ...say(subject, 'overloaded', overloaded),
    ...say(subject, 'backlog', queues),
    ...say(subject, 'undelivered', receiversOf(effects, subject)),
    // After a total outage, starvation is obvious, so only mention it for queues.
    ...say(
      subject,
      'starved',
      pools.every(({ outcome }) => outcome === 'all-fail') ? starved.filter(isQueue) : starved,
    ),
    ...(isRare && pools.some(({ outcome }) => outcome === 'unaffected') ? [text('what-if.rare')] : []),
  ];
}

/** The row of the table for one part. */
function crashOf(subject: Subject, at: number, { effects, period }: CrashRuns): Crash {
  const { config, text, nameOf } = subject;
  const node = config.nodes[at]!;
  const found = effects.get(at);
  const measured = found ?? { ...noEffects, period };
  const isRedundant = node.replicas > 1 && !assumedNumbers(subject, node).includes('replicas');
  const isOutage = measured.pools.some(({ outcome }) => outcome === 'all-fail');
  const ofPart = dependenceOn(config, at, () => 0);
  const dependents = sendersOf(config).flatMap((each) => (ofPart(each) === 1 ? config.nodes[each]!.id : []));
  const spared =
    isOutage || isRedundant ? [] : measured.pools.filter(({ clients }) => dependents.includes(clients[0]!));
  const isHiddenByCache = spared.length > 0 && measured.caches.length > 0;
  return {
    part: node.id,
    name: nameOf(node.id),
    kind: node.kind,
    time: crashMs,
    isSinglePoint: isOutage && !isRedundant,
    isHiddenByCache,
    // Retries can outlast a restart, and then no request fails.
    isUndecided: !isHiddenByCache && spared.some((pool) => stateOf(pool) !== 'succeed' || !measured.restart),
    sentences: [
      ...(found ? sentencesOf(found, subject) : [text('what-if.unused')]),
      ...(isOutage && isRedundant ? [text('what-if.replicas', { count: node.replicas })] : []),
    ],
    ...measured,
  };
}

export async function crashTable(subject: Subject, options: TrialOptions): Promise<CrashTable> {
  const { config, seed, text } = subject;
  const parts = config.nodes.flatMap(({ id, kind, replicas }, at) =>
    kind === 'clients' || replicas === 0 || isDecision(subject, id) ? [] : at,
  );
  const runs = await runCrashes(config, seed, parts, options);
  const { period } = runs;
  const from = (period.from - crashMs) / 1000;
  const until = (period.until - crashMs) / 1000;
  return {
    method: text('what-if.method', { from, until }),
    period,
    crashes: parts.map((at) => crashOf(subject, at, runs)),
  };
}
