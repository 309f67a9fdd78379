/** Read-outs of the element with their units. The reference takes names and meanings from here, `<ds-value>` how to write them. */
import type { Measures } from '../base/text/index.ts';

export const measures = {
  /** Proxies beside services (`sidecar`) or on machines (`ambient`). */
  mode: 'word',
  /** Requests of the last 60 s that were answered with a status below 500. Overdue requests count against it. */
  successShare: 'share',
  /** Open requests that have waited longer than `timeout`, or 5 s. */
  overdue: 'count',
  /** Median of the latest good answers and overdue requests. After 5 s without a good answer, only overdue requests count. */
  latencyP50: 'ms',
  /** 99th percentile of the same requests. */
  latencyP99: 'ms',
  /** Attempts for each call between services, over the last 60 s. */
  attemptsPerRequest: 'ratio',
  /** Hosts of all services. */
  hosts: 'count',
  /** Hosts that a proxy has ejected. */
  ejectedHosts: 'name',
  /** Open circuit breakers. */
  openCircuits: 'count',
  /** Age of a workload’s certificate. */
  'certificateAge.<workload>': 'ms',
  /** Calls that a version got. */
  'measuredSplit.<version>': 'share',
  /** Calls that a version should get. */
  'configuredSplit.<version>': 'share',
  /** Newest configuration. */
  configVersion: 'count',
  /** Configuration that a proxy uses. */
  'proxyVersions.<proxy>': 'count',
  /** Requests so far. */
  requests: 'count',
  /** Those of them that failed. */
  failed: 'count',
  /** Attempts after the first. */
  retries: 'count',
  /** Retries that the budget did not allow. */
  retriesDenied: 'count',
  /** Calls that a limit or an open circuit rejected, or that found no host. */
  overflows: 'count',
  /** TLS handshakes. */
  handshakes: 'count',
  /** Those of them that failed. */
  handshakesFailed: 'count',
} as const satisfies Measures;
