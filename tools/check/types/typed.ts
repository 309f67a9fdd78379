/** Compiled against the installed package by `npm run check:install`. It is never run. */
import type {
  DiagramEventMap,
  DsDiagram,
  DsRaftCluster,
  ErrorDetail,
  ModelEventDetail,
  Plain,
  RaftClusterReadouts,
  Readouts,
  Snapshot,
} from 'ds-elements';
import { defineProtocol } from 'ds-elements/protocol.js';

type Same<A, B> = (<T>() => T extends A ? 1 : 2) extends <T>() => T extends B ? 1 : 2 ? true : false;

/** `typeOf(value).is<T>(true)` compiles only if the value has exactly that type, and not `any`. */
declare function typeOf<Actual>(value: Actual): { is<Expected>(same: Same<Actual, Expected>): void };
declare function element<Tag extends keyof HTMLElementTagNameMap>(tag: Tag): HTMLElementTagNameMap[Tag];

const raft = element('ds-raft-cluster');

typeOf(raft.readouts).is<RaftClusterReadouts>(true);
typeOf(raft.readouts.leader).is<string | null>(true);
typeOf(raft.readouts['anything']).is<Plain>(true);
typeOf((raft as DsDiagram).readouts).is<Readouts>(true);
typeOf(element('ds-cap-theorem').readouts.consistent).is<boolean | null>(true);
typeOf(element('ds-hash-ring').readouts.lastMove?.share).is<number | undefined>(true);
typeOf(element('ds-load-balancer').readouts.latencyP99).is<number | null>(true);
typeOf(element('ds-message-queue').readouts.produced).is<number>(true);
typeOf(element('ds-network-partition').readouts.primaries).is<string[]>(true);
typeOf(element('ds-observability').readouts.activeSeries).is<number>(true);
typeOf(element('ds-overview').readouts.nodesUp).is<number>(true);
typeOf(element('ds-service-mesh').readouts.latencyP99).is<number | null>(true);
typeOf(element('ds-system').readouts.utilisation['api']).is<number | null>(true);
typeOf(element('ds-two-phase-commit').readouts.committed).is<number>(true);

const { readouts } = element('ds-replication');
typeOf(readouts.staleReads).is<number>(true);
if (readouts.mode === 'leaderless') typeOf(readouts.siblings).is<number>(true);
if (readouts.mode === 'async') typeOf(readouts.atRisk).is<number>(true);
// @ts-expect-error -- Readouts are frozen.
raft.readouts.term = 1;

raft.addEventListener('ds-event', ({ detail }) => typeOf(detail).is<ModelEventDetail>(true));
raft.addEventListener('ds-error', ({ detail }) => typeOf(detail).is<ErrorDetail>(true));
raft.addEventListener('ds-seek', (event) => typeOf(event).is<DiagramEventMap['ds-seek']>(true));
declare global {
  // eslint-disable-next-line @typescript-eslint/no-empty-object-type -- The documented way to type events that bubble.
  interface WindowEventMap extends DiagramEventMap {}
}
window.addEventListener('ds-event', ({ detail }) => typeOf(detail).is<ModelEventDetail>(true));

typeOf(raft.snapshot()).is<Snapshot>(true);

const commit = element('ds-two-phase-commit');
commit.coordinatorReplicas = 3;
commit.timeout = '2s';
commit.loss = '10%';
commit.seed = 7;
commit.names = ['orders', 'stock'];
commit.latency = null;
element('ds-value').time = '2s';
typeOf(commit.coordinatorReplicas).is<string>(true);
typeOf(commit.timeout).is<number>(true);
// @ts-expect-error -- A duration is not a list.
commit.timeout = [1, 2];
// @ts-expect-error -- No setting takes an object.
commit.seed = {};

export const assign = (diagram: DsRaftCluster): void => void (diagram.until = '5s');

const Counter = defineProtocol('my-counter', { settings: { fanout: 2 }, init: () => ({}) });
typeOf(new Counter().fanout).is<number>(true);
