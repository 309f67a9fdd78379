/** Converts real OTLP, Tempo, Jaeger and Zipkin JSON traces from `src` into runs. Lazy-loaded on first use. */
import { hasArrows } from '../../models/kernel/call-tree.ts';
import type { Plain } from '../../models/kernel/model.ts';
import { decisionWaitUs, itemUs } from '../../models/observability/collector.ts';
import type { ReadSpan, Recording } from '../../models/observability/reader.ts';
import { readLimits, readTraces, UnreadableTrace } from '../../models/observability/reader.ts';
import { callsIn } from '../../models/observability/span-tree.ts';
import { depthOf } from '../../models/observability/topology.ts';
import { exportUs } from '../../models/observability/start.ts';
import { nestingDepth } from '../../story/run/recorded-run.ts';
import { firstPicture } from './observability.first-picture.ts';

/** In `services`, a comma or an arrow would split a recorded name. */
const listable = (name: string): string => name.replace(hasArrows(name) ? /[^\p{L}\d._/-]+/gu : /,/g, ' ');

/** Puts each service after all of its callers, except in a cycle. The first stays first, because the metrics are its own. */
function inCallOrder({ services, spans }: Recording): Recording {
  const ordered = services.slice(0, 1);
  const waitsFor = (service: string) =>
    callsIn(spans).filter(([from, to]) => to === service && !ordered.includes(from));
  while (ordered.length < services.length) {
    const rest = services.filter((service) => !ordered.includes(service));
    ordered.push(rest.find((service) => waitsFor(service).length === 0) ?? rest[0]!);
  }
  return { services: ordered, spans };
}

/** Places each service behind the deepest of its earlier callers, so that most calls run from left to right. */
function callersIn({ services, spans }: Recording): readonly number[] {
  const callers: number[] = [];
  for (const service of services) {
    const earlier = callsIn(spans)
      .flatMap(([from, to]) => (to === service ? services.indexOf(from) + 1 : []))
      .filter((number) => number <= callers.length);
    callers.push(earlier.sort((a, b) => depthOf(b, callers) - depthOf(a, callers))[0] ?? 0);
  }
  return callers;
}

const rowOf = (
  { services }: Recording,
  { traceId, spanId, parentSpanId, service, name, startUs, endUs, error, isBackground }: ReadSpan,
): Plain => [
  traceId,
  spanId,
  parentSpanId,
  services.indexOf(service) + 1,
  name,
  startUs,
  endUs,
  error ? 1 : 0,
  ...(isBackground ? [1] : []),
];

/** Playback duration for a long recording, in seconds. */
const viewingSeconds = 20;

/** Speeds up a long recording, then restores the usual pace while the last spans travel to the collector. */
function pacesOf({ spans }: Recording, usual: number): readonly Plain[] {
  const endMs = Math.max(...spans.map(({ endUs }) => endUs)) / 1000;
  const pace = Math.min(1e6, Math.ceil(endMs / viewingSeconds));
  return pace <= usual
    ? []
    : [
        { time: 0, action: 'pace', target: String(pace) },
        { time: endMs, action: 'pace', target: String(usual) },
      ];
}

/** When the collector has all spans, even if they come in one batch and wait for a sampling decision. */
const arrivalMs = ({ spans }: Recording): number =>
  Math.ceil(
    (Math.max(...spans.map(({ endUs }) => endUs)) + 2 * exportUs + spans.length * itemUs + decisionWaitUs) / 1000,
  );

/**
 * A snapshot that replays a file's traces without generating any requests.
 * @throws {UnreadableTrace}
 */
export function snapshotOf(text: string): unknown {
  if (nestingDepth(text) > readLimits.depth)
    throw new UnreadableTrace(`the data is nested more than ${readLimits.depth} levels deep`);
  const recording = inCallOrder(readTraces(text));
  const names = recording.services.map((name) => listable(name).slice(0, 64));
  return {
    format: 'ds-snapshot',
    tag: 'ds-observability',
    config: { services: names.join(','), requestRate: 0, errorRate: 0 },
    seed: '1',
    scenario: '',
    time: 0,
    still: arrivalMs(recording),
    hash: '',
    actions: [
      {
        time: 0,
        action: 'replay',
        by: 'scenario',
        args: { callers: callersIn(recording), spans: recording.spans.map((span) => rowOf(recording, span)) },
      },
      ...pacesOf(recording, firstPicture.pace),
    ],
  };
}
