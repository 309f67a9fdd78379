/** The mesh's ledger: the outcome of every request, the attempts of every call, and what each proxy has been told. */
import type { Message } from '../../../../src/models/service-mesh/messages.ts';
import type { Call, ServiceMeshState } from '../../../../src/models/service-mesh/state.ts';
import type { Seen, Step } from '../support/oracle.ts';
import { RequestLog } from '../support/request-log.ts';
import { Tally } from '../support/tally.ts';

interface Attempt {
  readonly second: number;
  readonly isFirst: boolean;
  /** False if it ended unsent, and the log does not show whether its connection or a limit was the reason. */
  readonly isCertain: boolean;
}

export interface Ledger {
  config: ServiceMeshState['config'];
  failed: number;
  readonly requests: RequestLog;
  /** The same, without those in `foreign`. */
  readonly inside: RequestLog;
  /** The requests that the client without a certificate sent. */
  readonly foreign: Set<string>;
  /** How many of them reached a strict proxy. */
  refused: number;
  /** When a retry budget last blocked a retry. */
  deniedUs: number;
  /**
   * Events by type. A failed handshake counts as `mesh.handshake-failed`, and an injected fault also by its kind.
   * `passed-on` counts the errors that others than the split service have returned.
   */
  readonly events: Tally;
  /** Every ejection, oldest first. */
  readonly ejections: { readonly host: string; readonly atUs: number; readonly untilUs: number }[];
  /** Services that a client without a certificate has called. */
  readonly intruded: Set<string>;
  readonly attempts: Attempt[];
  /** The calls of the previous step. */
  calls: ReadonlyMap<string, Call>;
  /** Calls routed by weight, by version. `''` counts those that may have ended before their version could be seen. */
  readonly routed: Tally;
  /**
   * The finished calls to the split service: as `ended`, by version, and as `failed` or `slow`. `unsure` counts those
   * whose end the log may not show.
   */
  readonly outcomes: Tally;
  /** The finished calls to any service. `isFailed` is undefined, and `from` may be, if the log may not show the end. */
  readonly finished: {
    readonly from?: string;
    readonly startUs: number;
    readonly retries: number;
    readonly isFailed?: boolean;
  }[];
  /** The calls that a host has answered with a success, which may still be on its way. */
  readonly served: Set<string>;
  configVersion: number;
  /** What each running proxy knows. A proxy that is not listed has no configuration. */
  readonly proxies: Map<string, { version: number; readonly ejected: Set<string>; readonly open: Set<string> }>;
  /** When each certificate was signed, by serial number. */
  readonly signedUs: Map<number, number>;
  /** The serial number of each workload's certificate. */
  readonly serials: Map<string, number>;
  /** The workload that received a newer certificate in the last step. */
  renewed: string | null;
}

export type Sight = Seen<ServiceMeshState, Ledger>;

const configured = (version: number) => ({ version, ejected: new Set<string>(), open: new Set<string>() });

export function begin({ config, proxies, identities }: ServiceMeshState): Ledger {
  const all = [...identities.values()];
  return {
    config,
    failed: 0,
    requests: new RequestLog(),
    inside: new RequestLog(),
    foreign: new Set(),
    refused: 0,
    deniedUs: -Infinity,
    events: new Tally(),
    ejections: [],
    intruded: new Set(),
    attempts: [],
    calls: new Map(),
    routed: new Tally(),
    outcomes: new Tally(),
    finished: [],
    served: new Set(),
    configVersion: 1,
    proxies: new Map([...proxies.keys()].map((id) => [id, configured(1)])),
    signedUs: new Map(all.map(({ certificate }) => [certificate!.serial, certificate!.notBeforeUs])),
    serials: new Map(all.map(({ id, certificate }) => [id, certificate!.serial])),
    renewed: null,
  };
}

function noteRequests(ledger: Ledger, { state, nowUs, events, sent }: Step<ServiceMeshState>): void {
  for (const message of sent as readonly Message[])
    if (message.kind === 'attempt' && message.from === 'o1') ledger.foreign.add(message.request);
  const logsOf = (id: string) => (ledger.foreign.has(id) ? [ledger.requests] : [ledger.requests, ledger.inside]);
  for (const { type, node, data } of events) {
    if (type === 'mesh.handshake' && node === 'o1') ledger.refused += 1;
    if (type !== 'mesh.request') continue;
    const isOk = Number(data['status']) < 500;
    const id = String(data['id']);
    for (const log of logsOf(id)) {
      log.start(id, nowUs);
      log.end(id, nowUs, isOk);
    }
    if (!isOk) ledger.failed += 1;
  }
  for (const id of state.requests.keys()) for (const log of logsOf(id)) log.start(id, nowUs);
  for (const { from, to } of sent as readonly Message[])
    if (from === 'o1') ledger.intruded.add(state.services.get(state.hosts.get(to)!.service)!.name);
}

function noteOutcomes(ledger: Ledger, { state, nowUs, events, arrived, sent, action }: Step<ServiceMeshState>): void {
  const { outcomes, finished, served } = ledger;
  const successesIn = (messages: readonly unknown[]) =>
    (messages as readonly Message[]).flatMap((each) => (each.kind === 'answer' && each.status === 200 ? each : []));
  for (const { call } of successesIn(sent)) served.add(call);

  // The proxy ends these calls itself, perhaps in the step that began them.
  const cutShort = events.filter(({ type, data }) => type === 'mesh.overflow' || data['kind'] === 'abort');
  for (const _ of cutShort) {
    outcomes.add('unsure');
    finished.push({ startUs: nowUs, retries: 1 });
  }

  for (const { id, from, version, attempt, startUs } of ledger.calls.values()) {
    if (state.calls.has(id)) continue;

    const isOk = successesIn(arrived).some((each) => each.call === id && each.attempt === attempt);
    // A crashed proxy forgets its calls, and a thawed one reads responses that arrived earlier.
    const isUnsure = action !== null || cutShort.length > 0 || (served.has(id) && !isOk);
    finished.push({ from, startUs, retries: Math.max(0, attempt - 1), ...(!isUnsure && { isFailed: !isOk }) });
    if (version === '') continue;
    if (isUnsure) {
      outcomes.add('unsure');
      continue;
    }
    outcomes.add('ended');
    outcomes.add(`to ${version}`);
    if (!isOk) outcomes.add('failed');
    else if (nowUs - startUs >= (state.config.policy.faultDelay?.us ?? Infinity)) outcomes.add('slow');
  }
}

function noteCalls(ledger: Ledger, { state, nowUs, events, sent, action }: Step<ServiceMeshState>): void {
  const second = Math.floor(nowUs / 1e6);
  for (const message of sent as readonly Message[])
    if (message.kind === 'attempt' && message.from !== 'o1')
      ledger.attempts.push({ second, isFirst: message.attempt === 1, isCertain: true });
  for (const { id, state: phase, attempt, proxy, host } of ledger.calls.values()) {
    const now = state.calls.get(id)?.state;
    if (phase !== 'pending' || now === 'pending' || now === 'active' || action !== null) continue;
    // If the connection is still opening, the call timed out. If it has opened, a limit may have rejected the call.
    const connection = state.connections.get(`${proxy}>${host}`);
    if (connection?.open !== false)
      ledger.attempts.push({ second, isFirst: attempt === 1, isCertain: now === 'backoff' || !connection });
  }
  for (const { id, version, request, proxy } of state.calls.values()) {
    if (version === '' || ledger.calls.get(id)?.version === version) continue;
    const { match } = state.proxies.get(proxy)!.policy!;
    if (!match || state.requests.get(request)?.header !== `${match.header}=${match.value}`) ledger.routed.add(version);
  }
  for (const { type, data } of events)
    if (type === 'mesh.overflow' || (type === 'mesh.fault' && data['kind'] === 'abort')) ledger.routed.add('');
  ledger.calls = new Map(state.calls);
}

function noteProxies(ledger: Ledger, { state, nowUs, events, arrived, sent }: Step<ServiceMeshState>): void {
  const { proxies, serials } = ledger;
  ledger.renewed = null;
  for (const message of sent as readonly Message[])
    if (message.kind === 'cert') ledger.signedUs.set(message.certificate.serial, nowUs);
  for (const message of arrived as readonly Message[]) {
    const { to } = message;
    if (
      message.kind === 'cert' &&
      state.hosts.get(to)?.up !== false &&
      message.certificate.serial > (serials.get(to) ?? 0)
    ) {
      serials.set(to, message.certificate.serial);
      ledger.renewed = to;
    }
    if (message.kind !== 'push' || !message.valid || message.version < (proxies.get(to)?.version ?? 0)) continue;
    proxies.set(to, { ...(proxies.get(to) ?? configured(0)), version: message.version });
    if (message.policy.breaker !== 'classic') proxies.get(to)!.open.clear();
  }
  for (const { type, data, node = '' } of events) {
    const host = String(data['host']);
    if (type === 'mesh.eject') {
      ledger.ejections.push({ host, atUs: nowUs, untilUs: Math.round(Number(data['until']) * 1000) });
      proxies.get(node)!.ejected.add(host);
    }
    if (type === 'mesh.retry-denied') ledger.deniedUs = nowUs;
    if (type === 'mesh.return') proxies.get(node)!.ejected.delete(host);
    if (type === 'mesh.circuit')
      proxies
        .get(node)!
        .open[data['state'] === 'open' ? 'add' : 'delete'](`${String(data['service'])} ${String(data['version'])}`);
  }
  // A proxy keeps its configuration and its workloads' keys in memory.
  for (const { id, up } of state.proxies.values()) {
    if (up) continue;
    proxies.delete(id);
    serials.delete(id);
    for (const host of state.hosts.values()) if (host.tunnel === id) serials.delete(host.id);
  }
}

/** The settings of the traffic, the network and the certificate authority, which proxies are not told about. */
const unpublished = ['requestRate', 'latency', 'jitter', 'loss', 'certTtl'];

export function note(ledger: Ledger, step: Step<ServiceMeshState>): void {
  const { state, events, action } = step;
  for (const { type, data } of events)
    ledger.events.add(type === 'mesh.handshake' && data['ok'] === false ? 'mesh.handshake-failed' : type);
  for (const { type, data } of events) if (type === 'mesh.fault') ledger.events.add(String(data['kind']));
  for (const message of step.sent as readonly Message[])
    if ('status' in message && message.status >= 400 && !state.hosts.get(message.from)?.version)
      ledger.events.add('passed-on');
  const setting = state.config === ledger.config ? null : String(action?.args?.['name']);
  ledger.config = state.config;
  if (action?.action === 'push-config' || (setting !== null && !unpublished.includes(setting)))
    ledger.configVersion += 1;
  if (setting === 'split') ledger.routed.clear();
  noteRequests(ledger, step);
  noteOutcomes(ledger, step);
  noteCalls(ledger, step);
  noteProxies(ledger, step);
}

export const overdue = ({ state, ledger, nowUs }: Sight, log = ledger.requests): readonly number[] =>
  log.waits(nowUs, Math.min(5e6, state.plane.policy.timeoutUs));
