/** Findings about messages that no client waits for: queue backlogs, and messages that their sender gave up on. */
import { backlogOf, laggingConsumer, oldestOf, queuesOf } from '../measures/backlog.ts';
import { linksOf } from '../measures/demand.ts';
import type { TimeWindow } from '../measures/window.ts';
import { highest } from '../measures/window.ts';
import { rounded } from './causes.ts';
import type { Finding } from './finding.ts';

/** The lagging queue with the largest backlog, and the link to the consumer that it is waiting for. */
export function worstBacklog({ state }: TimeWindow): { readonly at: number; readonly link: number } | undefined {
  const at = highest(queuesOf(state), (each) =>
    laggingConsumer(state, each) === undefined ? 0 : backlogOf(state, each),
  );
  return at === undefined ? undefined : { at, link: laggingConsumer(state, at)! };
}

export const backlogFinding = ({ state, nowUs }: TimeWindow, at: number): Finding => ({
  key: 'absorbs',
  parts: { name: at },
  values: { count: backlogOf(state, at), seconds: rounded(oldestOf(state, at, nowUs) / 1000) },
});

/** Finds a database downstream of a consumer that has stopped receiving requests. */
export function starvedStore(recent: TimeWindow, link: number): Finding | undefined {
  const { config, nodes } = recent.state;
  const behind = new Set([config.links[link]!.to]);
  for (const at of behind) for (const each of linksOf(config.nodes[at]!)) behind.add(config.links[each]!.to);
  const at = [...behind]
    .slice(1)
    .find(
      (each) =>
        config.nodes[each]!.kind === 'database' &&
        nodes[each]!.meter.arrived > 0 &&
        recent.meter(each, 'arrived') === 0,
    );
  return at === undefined ? undefined : { key: 'starved', parts: { name: at } };
}

/** The link with the most recently undelivered messages, with its total. Lost telemetry is ignored. */
export function undelivered(recent: TimeWindow): Finding | undefined {
  const { config, monitor } = recent.state;
  const link = highest(config.links.keys(), (each) =>
    config.links[each]!.kind === 'telemetry' ? 0 : recent.link(each, 'undelivered'),
  );
  if (link === undefined) return undefined;
  const { from, to } = config.links[link]!;
  return { key: 'undelivered', parts: { from, name: to }, values: { count: monitor.links[link]!.undelivered } };
}
