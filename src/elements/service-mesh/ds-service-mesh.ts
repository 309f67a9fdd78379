import type { ActionsOf } from '../../models/kernel/action-table.ts';
import type { actionTable } from '../../models/service-mesh/action-table.ts';
import type { ServiceMeshState } from '../../models/service-mesh/state.ts';
import type { ServiceMeshConfig } from '../../models/service-mesh/config.ts';
import type { ReadoutsOf } from '../../story/concept.ts';
import { define } from '../base/page/define.ts';
import { DsDiagram } from '../base/diagram.ts';
import { setting } from '../../story/settings/settings.ts';
import type { SettingProperties } from '../../story/settings/settings.ts';
import { concept } from './service-mesh.concept.ts';
import { settings as own } from '../../models/service-mesh/settings.ts';
import type { readouts } from './service-mesh.words.ts';

/**
 * Services that communicate through sidecar or ambient proxies, with mutual TLS, retry budgets, circuit breakers, traffic
 * splitting and configuration pushes.
 *
 * The first service receives external requests. In a plain list, it calls the second, which calls one of the others.
 * Arrows describe any other tree of calls. Versions and injected faults apply to the first service that calls no other,
 * which is the third of a plain list, or the second of two. Its first version has two hosts, and other versions have one
 * each. Host names come from `services`, not `names`.
 *
 * Sources: Envoy for limits, outlier detection, retries and fault injection; Istio for certificates and modes; Nygard for
 * the classic circuit breaker.
 *
 * @summary Proxies between services: encryption, retries, circuit breakers and traffic splitting.
 * @tag ds-service-mesh
 * @cssprop [--ds-client=#4E8CFF] - Colour of services.
 * @cssprop [--ds-leader=#F6B93B] - Colour of proxies, calls and control plane.
 * @cssprop [--ds-fail=#FF5A68] - Colour of errors.
 * @cssprop [--ds-idle=#8D97AE] - Colour of ejected hosts.
 */
export class DsServiceMesh
  extends DsDiagram<ServiceMeshConfig, ServiceMeshState, ServiceMeshReadouts, ServiceMeshActions>
  implements SettingProperties<typeof own>
{
  protected override readonly concept = concept;
  /**
   * At least two service names. In a plain list, the first calls the second, which calls all others. Arrows say who
   * calls whom, as in `web > api > db, cache; web > auth`. Each service can have one caller.
   */
  @setting(own) services!: string;
  /** `sidecar` runs a proxy next to each host. `ambient` runs a ztunnel on each machine and one waypoint. */
  @setting(own) mode!: string;
  /**
   * Whether mutual TLS is required (`strict`), optional (`permissive`) or `off`. Only `strict` rejects a caller without
   * a certificate. Istio's default is `permissive`.
   */
  @setting(own) mtls!: string;
  /** Lifetime of a workload certificate, which is renewed halfway through. Istio's default is 24 h. */
  @setting(own) certTtl!: number;
  /** `envoy` uses concurrency limits and outlier detection. `classic` has closed, open and half-open states. */
  @setting(own) breaker!: string;
  /** Maximum retries after a 5xx response, reset or connection failure. */
  @setting(own) retries!: number;
  /** Base backoff interval. Retry k waits a random time below 2^k − 1 intervals, capped at 10 intervals. */
  @setting(own) retryBackoff!: number;
  /** Maximum fraction of in-flight requests that can be retries, or `none`. Three concurrent retries are always allowed. */
  @setting(own) retryBudget!: string;
  /** Timeout for a call, including all its retries. Unlike an Istio route's timeout, it includes an injected delay. */
  @setting(own) timeout!: number;
  /** Maximum in-flight requests from a proxy to a version. Others fail immediately. Envoy's default is 1,024. */
  @setting(own) maxRequests!: number;
  /** Maximum requests waiting for a connection. Others fail immediately. Envoy's default is 1,024. */
  @setting(own) maxPending!: number;
  /** Consecutive errors that eject a host or open a classic circuit breaker. */
  @setting(own) outlierErrors!: number;
  /** Time between the sweeps that return ejected hosts. Envoy's default is 10 s. */
  @setting(own) outlierInterval!: number;
  /**
   * Base ejection time, multiplied by the host's ejection count, up to 10. For a classic breaker, the time until it
   * becomes half-open. Envoy's default is 30 s.
   */
  @setting(own) ejectionTime!: number;
  /** Maximum fraction of a version's hosts that can be ejected. A single host needs 100%. Envoy's default is 10%. */
  @setting(own) maxEjection!: number;
  /**
   * Traffic weights for up to four versions of the first service that calls no other. If all are 0, traffic is split
   * evenly. Naming a new version deploys it.
   */
  @setting(own) split!: string;
  /** Routes requests with a header to a version, written as `header=value:version`. A quarter of requests carry the header. */
  @setting(own) match!: string;
  /** Injects a delay into a fraction of calls, such as `400ms@10%`. */
  @setting(own) faultDelay!: string;
  /** Injects an error into a fraction of calls, such as `503@10%`. */
  @setting(own) faultAbort!: string;
  /** Requests per simulated second, arriving at random. */
  @setting(own) requestRate!: number;
  /** One-way latency of each message. */
  @setting(own) latency!: number;
  /** Maximum random delay added to the latency, uniformly distributed. */
  @setting(own) jitter!: number;
  /** Fraction of messages that are lost. */
  @setting(own) loss!: number;
}

export type ServiceMeshReadouts = ReadoutsOf<typeof readouts>;
/** The actions by name, with the arguments that `act()` takes for each. */
export type ServiceMeshActions = ActionsOf<typeof actionTable>;

declare global {
  interface HTMLElementTagNameMap {
    'ds-service-mesh': DsServiceMesh;
  }
}

define('ds-service-mesh', DsServiceMesh);
