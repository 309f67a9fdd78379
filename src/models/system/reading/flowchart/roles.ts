/** What a node of a flowchart does, whatever its kind: it routes, checks, monitors, stores files or stands by. */
import { isMessenger } from '../kinds.ts';
import type { Arrow, Box } from './graph.ts';
import { arrowSays, nodeIs, wordsIn } from './vocabulary.ts';

/** The heading without remarks: `Billing (Go + MySQL)` and `Billing: /pay, /metrics` are about billing. */
export const subjectOf = ({ heading }: Pick<Box, 'heading'>): string =>
  heading.replace(/(?<=\S)(?:\s*[([]| [-–—|·] |:? \/\w|: (?=[^]*,))[^]*/, '');

const ownZoneOf = ({ zone = '', isGuest }: Box): string => (isGuest ? '' : zone);

/** A "Metrics API" or a "Logs DB" is part of the product, unless its subgraph says otherwise. */
export const isMonitor = (box: Box): boolean =>
  (nodeIs.monitor(subjectOf(box)) && !/\b(?:api|db|database|middleware)$/i.test(subjectOf(box))) ||
  /^\P{L}*(?:monitoring|observability|telemetry|监控)/iu.test(ownZoneOf(box));

/** Builds, deploys or provisions other nodes. */
export const isTooling = (box: Box): boolean =>
  nodeIs.delivery(subjectOf(box)) || /\b(?:circle)?ci\b|\bcicd\b|github actions/i.test(ownZoneOf(box));

/**
 * Whether an arrow shows where a node runs, as in `Kubernetes -.->|runs| api`. From a caller, "runs a query" is a
 * request.
 */
export const isHosting = ({ from, label, isDotted }: Arrow, arrows: readonly Arrow[]): boolean =>
  (isDotted || /kubernetes|k8s|docker|nomad/i.test(from.heading)) &&
  arrowSays.hosting(label) &&
  !nodeIs.person(subjectOf(from)) &&
  !arrows.some(({ to }) => to === from);

/** Instances of one thing share a stem: `Worker 1` and `Worker 2`, but not `Service A` and `Service B`. */
export function stemOf(box: Box): string {
  const words = wordsIn(subjectOf(box).split('\n')[0]!);
  const stem = words
    .filter((word) => !/^(?:\d+|[a-dn]|blue|green|east|west|active|passive|primary|standby)$/.test(word))
    .join(' ');
  return /^(?:(?:micro)?service|svc|step|stage|[a-z]?)$/.test(stem) ? `#${box.name}` : stem;
}

export const isRouter = (box: Box): boolean =>
  box.shape === 'diamond' || [subjectOf(box), box.name].some((text) => nodeIs.balancer(text) || nodeIs.router(text));

export const isBackend = (box: Box): boolean =>
  /\b(?:service|api|server|gateway|backend)\b/i.test(subjectOf(box)) || nodeIs.balancer(subjectOf(box));

/** `Primary / standby` is both in one box. A `Failover Manager` or a `Cluster with failover` is no standby. */
export function isStandbyNode(box: Box): boolean {
  const label = box.label.replace(/(?:primary|active)[^]*/i, '');
  if (/\b(?:standby|passive|(?:hot|warm|cold) spare)\b/i.test(label)) return true;
  if (nodeIs.replica(label) && nodeIs.failover(box.name)) return true;
  const name =
    nodeIs.replica(label) || /\(fail-?over\)/i.test(label) ? label : subjectOf({ heading: label.split('\n')[0]! });
  return (
    nodeIs.failover(name.replace(/(?:\bwith\b|\bauto|[+&])[^]*/i, '')) && !nodeIs.code(subjectOf(box)) && !isRouter(box)
  );
}

/** Holds files. Hosted storage is an external service, but its arrows are those of a data store. */
export const isStorage = (box: Box): boolean =>
  nodeIs.files(subjectOf(box)) && !nodeIs.code(subjectOf(box)) && !isBackend(box);

export const isWorker = (box: Box): boolean =>
  nodeIs.worker(box.heading) ||
  (!isBackend(box) && !nodeIs.client(box.heading) && nodeIs.worker(`${box.detail} ${box.zone ?? ''}`));

/** Supplies configuration, credentials, schemas or addresses. */
export const isSetup = (box: Box): boolean => nodeIs.setup(subjectOf(box)) || nodeIs.directory(subjectOf(box));

/** A broker that only lists a dead-letter queue among its contents, as in `3 topics + DLQ`, is not one. */
export function isDeadLetters(box: Box, arrows: readonly Arrow[]): boolean {
  const firstItem = (text: string): string => text.split(/[+&,·•]|\sw?\/\s|\b(?:with|and|incl)\b/i)[0]!;
  if (nodeIs.deadLetters(firstItem(subjectOf(box)))) return true;
  if (!nodeIs.deadLetters(firstItem(box.label))) return false;
  const incoming = arrows.filter(({ to }) => to === box);
  return (
    incoming.every(({ label, isDotted }) => isDotted || arrowSays.failure(label)) ||
    !arrows.some(({ from, to, label }) => from === box || (to === box && arrowSays.consume(label)))
  );
}

/** Whether a gateway consults the target before it routes a request. `Auth` or `Auth Service` is usually a route. */
export function isCheck({ from, to, label }: Arrow): boolean {
  // The labels on a decision's arrows are its outcomes.
  if (from.shape === 'diamond' && label !== '' && !arrowSays.check(label)) return false;
  const subject = subjectOf(to);
  const isNamed = nodeIs.check(subject) && wordsIn(subject).join(' ') !== 'auth';
  return (
    !/health/i.test(`${label} ${subject}`) &&
    (arrowSays.check(label) || isNamed || nodeIs.guard(subject) || /middleware/i.test(to.zone ?? ''))
  );
}

/** Sends mail, text messages or push notifications. */
export const isNotifier = (box: Box): boolean => nodeIs.notifier(box.label) || isMessenger(subjectOf(box));
