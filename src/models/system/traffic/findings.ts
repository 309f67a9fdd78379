/** Diagnosis findings and readouts for call policies, admission control and effects. */
import { failuresIn, percent, rounded } from '../diagnosis/causes.ts';
import type { SystemState } from '../state.ts';
import type { TimeWindow } from '../measures/window.ts';
import { sumOf } from '../measures/window.ts';
import type { Finding, TrafficKey } from '../diagnosis/finding.ts';

export const outboxSize = ({ traffic }: SystemState, link: number): number =>
  traffic?.outboxes.get(link)?.rows.size ?? 0;

/** Most important first. */
const order = ['lost', 'duplicates', 'outbox', 'displaced', 'expired', 'lifo', 'deduplicated', 'hedged'];

const isTotal = ({ key }: Finding): boolean => /\.(?:lost|duplicates|deduplicated)$/.test(key);

/** Each has the key `traffic.<name>`, and a positive `count`. */
const findingsOf = (parts: Record<string, number>, counts: Partial<Record<TrafficKey, number>>): Finding[] =>
  Object.entries(counts).flatMap(([name, count]) =>
    count > 0 ? { key: `traffic.${name as TrafficKey}` as const, parts, values: { count } } : [],
  );

export function partFindings(window: TimeWindow, at: number): readonly Finding[] {
  const { monitor, config, nodes } = window.state;
  const { lostWrites, duplicates, deduplicated } = monitor.parts[at]!;
  const { waiting, isOver } = nodes[at]!;
  return findingsOf(
    { name: at },
    {
      lost: lostWrites,
      duplicates,
      displaced: rounded(window.perSecond(window.part(at, 'displaced')) ?? 0),
      expired: rounded(window.perSecond(window.part(at, 'cancelled')) ?? 0),
      lifo: config.nodes[at]!.order === 'lifo' && isOver ? waiting : 0,
      deduplicated,
    },
  );
}

export function linkFindings(window: TimeWindow, link: number): readonly Finding[] {
  const { state } = window;
  const { from, to } = state.config.links[link]!;
  const hedged = window.link(link, 'hedged');
  const size = outboxSize(state, link);
  return findingsOf(
    { from, name: to },
    {
      outbox: state.traffic?.outboxes.get(link)?.isFailing || size > window.traffic(link, 'answers') + 1 ? size : 0,
      hedged: hedged && percent(hedged / (window.traffic(link, 'calls') - hedged)),
    },
  );
}

export function withTrafficCauses(window: TimeWindow, found: readonly Finding[]): readonly Finding[] {
  const { traffic, nodes, links } = window.state;
  if (!traffic || found[0]!.key === 'limit') return found;
  const rank = ({ key }: Finding): number => order.indexOf(key.replace('traffic.', ''));
  const all = [
    ...nodes.flatMap((_, at) => partFindings(window, at)),
    ...links.flatMap((_, link) => linkFindings(window, link)),
  ].sort((a, b) => rank(a) - rank(b));
  // A part that sheds load can still have a backlog or a full queue, which then takes the headline.
  const pile = ['over', 'rejects'].includes(found[0]!.key) ? found[0]!.parts!['name'] : undefined;
  const shed = failuresIn(window).find(
    ({ at, finding }) => at === pile && finding.key === 'shed' && window.part(at, 'shed') > 0,
  )?.finding;
  // A total never goes away, so it must not hide what is happening now.
  const added = [shed ?? all.find((each) => !isTotal(each)), all.find(isTotal)].filter((each) => each !== undefined);
  return added.length === 0 ? found : [...found.filter(({ key }) => !key.startsWith('steady-')), ...added];
}

export function trafficReadouts(window: TimeWindow) {
  const { state } = window;
  const { nodes, links } = state.config;
  const rates = (items: readonly { id: string }[], count: (at: number) => number) =>
    Object.fromEntries(items.map(({ id }, at) => [id, window.perSecond(count(at))]));
  return {
    duplicates: sumOf(state.monitor.parts, (part) => part.duplicates),
    lostWrites: sumOf(state.monitor.parts, (part) => part.lostWrites),
    outbox: sumOf([...links.keys()], (link) => outboxSize(state, link)),
    shed: rates(nodes, (at) => window.part(at, 'shed') + window.part(at, 'displaced')),
    cancelled: rates(nodes, (at) => window.part(at, 'cancelled')),
    hedged: rates(links, (at) => window.link(at, 'hedged')),
    throttled: rates(links, (at) => window.link(at, 'throttled')),
  };
}
