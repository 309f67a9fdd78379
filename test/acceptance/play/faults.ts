/** Breaks one node of a healthy system, as its author or as its reader, and reads the status sentences that follow. */
import type { Sentence } from '../../../src/story/concept.ts';
import { translator } from '../../../src/story/text/strings.ts';
import { opened, play, press } from './experiments.ts';
import type { Played } from './experiments.ts';

export interface System {
  readonly slug: string;
  readonly attributes: string;
  /** One node of each kind. */
  readonly targets: readonly string[];
}

export const systems: readonly System[] = [
  { slug: 'raft-cluster', attributes: '', targets: ['n1', 'n3'] },
  { slug: 'replication', attributes: 'mode="async" replicas="2"', targets: ['p1', 'r1'] },
  { slug: 'replication', attributes: 'mode="semi-sync" replicas="2" failover="auto"', targets: ['p1', 'r1'] },
  { slug: 'replication', attributes: 'mode="leaderless"', targets: ['r1'] },
  { slug: 'load-balancer', attributes: 'balancers="2"', targets: ['m1', 'b1'] },
  { slug: 'hash-ring', attributes: '', targets: ['s1'] },
  { slug: 'hash-ring', attributes: 'algorithm="modulo"', targets: ['s1'] },
  { slug: 'message-queue', attributes: 'groups="A:3"', targets: ['p1', 'b1', 'g1-1'] },
  { slug: 'message-queue', attributes: 'mode="queue"', targets: ['p1', 'b1', 'g1-1'] },
  { slug: 'cap-theorem', attributes: 'choose="cp" partition-at="never"', targets: ['n1'] },
  { slug: 'cap-theorem', attributes: 'choose="ap" partition-at="never"', targets: ['n1'] },
  { slug: 'cap-theorem', attributes: 'choose="ca" partition-at="never"', targets: ['n1'] },
  { slug: 'network-partition', attributes: 'policy="quorum" nodes="3" partition-at="never"', targets: ['n1', 'n3'] },
  { slug: 'network-partition', attributes: 'policy="stonith" partition-at="never"', targets: ['n1', 'f1'] },
  { slug: 'network-partition', attributes: 'policy="fencing-token" partition-at="never"', targets: ['n1', 'l1', 's1'] },
  { slug: 'service-mesh', attributes: '', targets: ['h1', 'h2', 'h3', 'p1'] },
  { slug: 'service-mesh', attributes: 'mode="ambient"', targets: ['z1', 'w1'] },
  { slug: 'observability', attributes: '', targets: ['s1', 's3', 'o1'] },
  { slug: 'two-phase-commit', attributes: 'coordinator-replicas="3"', targets: ['c1', 'p1'] },
];

const nodeFaults = [
  'crash',
  'freeze',
  'slow',
  'cut',
  'wipe',
  'skew',
  'fail',
  'fail-probe',
  'strip-context',
  'expire-cert',
];

/** Without these, the partition's clock would shift by nothing, and a backend would fail only a few probes. */
export const argumentsOf = (action: string) => ({ skew: { by: 300 }, 'fail-probe': { count: -1 } })[action] ?? {};

export const faultsOffered = ({ concept }: Played): string[] =>
  nodeFaults.filter((fault) => concept.actions.some(({ action }) => action === fault));

const warmSeconds = 8;

export async function healthy({ slug, attributes }: System, children = ''): Promise<Played> {
  const session = await opened(slug, `scenario="none" ${attributes}`, children);
  play(session, warmSeconds);
  return session;
}

/** Undefined if the node cannot have this fault. */
export async function broken(system: System, action: string, target: string, by: 'author' | 'reader') {
  const args = argumentsOf(action);
  const session = await healthy(system);
  if (!press(session, { action, target, args }).ok) return undefined;
  if (by === 'reader') return session;

  const written = Object.entries(args).map(([name, value]) => `${name}=${value}`);
  return healthy(system, `<ds-at time="${session.nowMs}ms" do="${[action, target, ...written].join(' ')}"></ds-at>`);
}

export const sentenceOf = ({ concept, moment }: Played, language = 'en'): Sentence =>
  concept.sentence(language === 'en' ? moment : { ...moment, text: translator(language) });

/** Yields now, and after each of the next seconds of playback. */
export function* secondsOf(session: Played, seconds = 10): Generator<Played> {
  for (let second = 0; second <= seconds; second += 1) {
    yield session;
    play(session, 1);
  }
}
