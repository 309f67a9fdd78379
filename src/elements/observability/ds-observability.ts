import type { ActionsOf } from '../../models/kernel/action-table.ts';
import type { actionTable } from '../../models/observability/action-table.ts';
import type { ObservabilityConfig, ObservabilityState } from '../../models/observability/state.ts';
import type { ReadoutsOf } from '../../story/concept.ts';
import { define } from '../base/page/define.ts';
import { DsDiagram } from '../base/diagram.ts';
import { setting } from '../../story/settings/settings.ts';
import type { SettingProperties } from '../../story/settings/settings.ts';
import { concept } from './observability.concept.ts';
import { settings as own } from '../../models/observability/settings.ts';
import type { readouts } from './observability.words.ts';

/**
 * A tree of services that send logs, metrics and traces to a collector. It follows one request through all three signals.
 *
 * To draw a client beside the first service, give it a body, as in `bodies="c1=person" names="c1=Paris"`. With
 * `cargo="mug"`, the histogram of `picture="metrics"` piles up a mug for each request.
 *
 * `src` also accepts JSON traces from OTLP (one object, or one per line), Tempo, Jaeger and Zipkin, including JSON inside
 * Markdown. A file must be UTF-8, and can have up to 2,000 spans and 8 MB. If it has more than 12 services, the least
 * busy are merged into one. [Publish a trace](../command-line.md#publish-a-trace) explains what the diagram keeps of a
 * file, and how to keep the rest private.
 *
 * Real traces are read by these rules:
 *
 * - An arrow leads from one service to another if a span of the first is the parent of a span of the second. A service
 *   can have several callers or none, and calls can form a cycle.
 * - The root span decides whether a request failed, and how long it took. Successful retries and background work are
 *   not blamed. Background work is a span with a `FOLLOWS_FROM` reference, the consumer of a producer's message, or a
 *   span that ends well after a caller that succeeded.
 * - A span failed if its status is Error or it has the `error` tag, and did not fail if its status is Ok. Otherwise,
 *   `error.type`, `http.response.status_code` and `rpc.status_code` decide. A server span does not fail with a code that
 *   is its caller's fault, such as a 4xx or `NOT_FOUND`.
 * - Services that have the same name in different namespaces get their `service.namespace` as a prefix, as in `shop/api`.
 * - A service without spans of its own is shown if its callers name it. They can do so in `remoteEndpoint`,
 *   `server.service.name`, `db.system.name`, `messaging.system.name`, or older attributes such as `peer.service`.
 * - Partial Zipkin v2 spans are merged. A span without a timestamp is placed by its annotations, children or parent.
 *   One with a skewed clock is moved into its caller's span.
 * - A span that ends before it starts has no duration of its own. If it made calls, it ends with the last one.
 * - A long recording is sped up to play in 20 seconds, and pauses between traces shrink to one simulated minute.
 *
 * `export()` supports `otlp-json` (one line each for traces, metrics and logs), `prometheus` (text format 0.0.4),
 * `openmetrics` (with exemplars), `jaeger-json` and `ndjson`.
 *
 * Sources: W3C Trace Context; OpenTelemetry for sampling, batching and the collector; Prometheus for histograms,
 * quantiles and alerts.
 *
 * @summary Finding a root cause with logs, metrics and traces.
 * @tag ds-observability
 * @cssprop [--ds-client=#4E8CFF] - Colour of services and calls.
 * @cssprop [--ds-leader=#F6B93B] - Colour of the collector.
 * @cssprop [--ds-follower=#38CDEB] - Colour of logs.
 * @cssprop [--ds-replica=#9A78FF] - Colour of metrics.
 * @cssprop [--ds-owner-4=#E66096] - Colour of spans and the highlighted trace.
 * @cssprop [--ds-fail=#FF5A68] - Colour of errors.
 */
export class DsObservability
  extends DsDiagram<ObservabilityConfig, ObservabilityState, ObservabilityReadouts, ObservabilityActions>
  implements SettingProperties<typeof own>
{
  protected override readonly concept = concept;
  /**
   * At least two services, and who calls whom, as in `web > api > cache, db; web > auth`. An arrow is a call, commas
   * separate the services that one caller calls in parallel, and a semicolon starts another chain. Requests enter at one
   * service, and each of the others has one caller. A list without arrows gets a fixed tree by position: 1 calls 2 and 3,
   * 2 calls 4 and 8, 3 calls 6 and 9, 4 calls 5 and 10, 6 calls 7 and 11, and 8 calls 12. A built-in story makes the last
   * service slow.
   */
  @setting(own) services!: string;
  /** Requests per simulated second, arriving at random. */
  @setting(own) requestRate!: number;
  /** Fraction of requests that fail in one of the services. */
  @setting(own) errorRate!: number;
  /** Head sampling rate: the fraction of traces that the root service chooses to record. */
  @setting(own) sampling!: number;
  /** Makes the collector keep traces that have errors, are slow (over 300 ms) or either, plus 5% of the rest. `none` keeps all. */
  @setting(own) tailSampling!: string;
  /** Labels on the request counter and their cardinalities, up to 10,000 combinations. Changing them resets the counters. */
  @setting(own) labels!: string;
  /** `json` log lines include the trace and span ids; `text` lines do not. */
  @setting(own) logFormat!: string;
  /** Which signals to show. The property is named `signals`, because `focus()` is a built-in method. */
  @setting(own) signals!: string;
  /** What the picture calls a request. With `Checkout`, the second one is “Checkout 2”. */
  @setting(own) requestName!: string;
  /** Omits exemplars, which link histogram buckets to traces. */
  @setting(own) noExemplars!: boolean;
  /** One-way latency of each message. */
  @setting(own) latency!: number;
  /** Maximum random delay added to the latency, uniformly distributed. */
  @setting(own) jitter!: number;
  /** Fraction of messages that are lost. */
  @setting(own) loss!: number;
}

export type ObservabilityReadouts = ReadoutsOf<typeof readouts>;
/** The actions by name, with the arguments that `act()` takes for each. */
export type ObservabilityActions = ActionsOf<typeof actionTable>;

declare global {
  interface HTMLElementTagNameMap {
    'ds-observability': DsObservability;
  }
}

define('ds-observability', DsObservability);
