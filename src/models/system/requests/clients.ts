/**
 * Clients: either open-loop Poisson arrivals, or closed-loop users who wait for a response and think before the next
 * request.
 */
import { nextArrival, think } from './arrivals.ts';
import { sawEnd } from '../diagnosis/expectations.ts';
import type { Context } from '../context.ts';
import { count } from '../context.ts';
import { gaveUp, reported } from './requests.ts';
import { dropped, pacingUs } from '../limits.ts';
import type { Job, Status } from '../state.ts';
import { conclude, follow } from '../measures/traces.ts';
import { beginOperation } from '../traffic/effects.ts';

export function onArrival(context: Context, [at, timer]: readonly [number, number]): void {
  if (context.state.nodes[at]!.arrivals !== timer) return;
  nextArrival(context, at);
  ask(context, at);
}

/** A user's think time has ended. They send a request, or leave if there are too many users. */
export function onThought(context: Context, at: number): void {
  const node = context.state.nodes[at]!;
  if (node.people > Math.round(context.state.config.nodes[at]!.users * node.surge)) node.people -= 1;
  else ask(context, at);
}

export function ask(context: Context, at: number, isTraced = false): void {
  const { state, world } = context;
  const node = state.nodes[at]!;
  count(node, world.nowUs);
  node.inside += 1;
  node.meter.arrived += 1;
  state.outcomes.asked += 1;
  state.open += 1;
  const id = state.nextId;
  const job: Job = {
    id,
    node: at,
    replica: 0,
    call: null,
    internal: undefined,
    phase: 'calling',
    rank: world.random('keys').next(),
    writes: false,
    arrivedUs: world.nowUs,
    startedUs: world.nowUs,
    endsUs: world.nowUs,
    step: 0,
    pending: 0,
    status: 200,
    hit: false,
    missed: undefined,
    early: false,
    traced: follow(state.traces, id, at, world.nowUs, isTraced),
  };
  state.nextId += 1;
  state.monitor.open.add(id);
  state.jobs.set(id, job);
  if (state.traffic) beginOperation(state, job);
  context.stages.sendOneWay(context, job);
  context.stages.callOthers(context, job);
}

/** Records the outcome of a client request. */
export function endRequest(context: Context, { id, node: at, traced, arrivedUs }: Job, status: Status): void {
  const { state, world } = context;
  if (traced > 0) {
    conclude(state.traces, id, reported(status), world.nowUs);
    const ms = (world.nowUs - arrivedUs) / 1000;
    if (status !== dropped)
      world.emit('system.request', { node: state.config.nodes[at]!.id, request: id, status: reported(status), ms });
  }
  if (status !== 200 && status !== dropped) sawEnd(state, at, world.nowUs);
  const { outcomes, config, monitor } = state;
  state.open -= 1;
  monitor.open.delete(id);
  if (reported(status) === 504) monitor.parts[at]!.timedOut += 1;
  if (status === 200) outcomes.answered += 1;
  else if (status === dropped) monitor.dropped += 1;
  else if (status === 429 || status === 503) outcomes.refused += 1;
  else if (status === gaveUp) outcomes.timedOut += 1;
  else outcomes.failed += 1;
  if (config.nodes[at]!.users === 0) return;
  const pauseUs = pacingUs(state, at, world.nowUs - arrivedUs);
  if (pauseUs > 0) monitor.parts[at]!.paceLimit += 1;
  think(context, at, pauseUs);
}
