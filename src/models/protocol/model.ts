/** Runs an author's protocol on the kernel. Simplified: handlers are atomic and take no time, and so do durable writes. */
import { admit, dispatcher, networkHandlers } from '../kernel/dispatch.ts';
import type { NetworkTimers } from '../kernel/dispatch.ts';
import type { Model, Scheduled } from '../kernel/model.ts';
import { createNetwork } from '../kernel/network-state.ts';
import type { Envelope } from '../kernel/network-state.ts';
import { done } from '../kernel/refusal.ts';
import { actionTable } from './action-table.ts';
import { act } from './actions.ts';
import { keepOrder } from './channels.ts';
import { copyData } from './data.ts';
import type { Protocol } from './definition.ts';
import { guard } from './guard.ts';
import { observeLiveness, onSettle, startSettling, waitingFaults } from './liveness.ts';
import { populate } from './membership.ts';
import { fireTimer, runHandler } from './node.ts';
import { observe, observeStatus } from './observe.ts';
import { copyState, presentIn, roleOf } from './state.ts';
import type { Context, Detail, Packet, ProtocolConfig, ProtocolState } from './state.ts';

/** A frozen node's receive buffer. Without a limit, a long pause would end in what looks like a flood. */
const maxWaiting = 100;

function emptyState(config: ProtocolConfig): ProtocolState {
  return {
    config,
    members: new Map(),
    network: createNetwork(),
    types: [],
    links: new Set(),
    readouts: {},
    violations: new Map(),
    lastLog: null,
    failure: null,
    burst: 0,
    burstFromUs: 0,
  };
}

function observeLoss(context: Context): void {
  if (context.state.observesMessages) observe(context, null);
  else observeStatus(context);
}

function deliver(context: Context, envelope: Envelope<Packet>): void {
  const { protocol, state, world } = context;
  const { from, to, body, label } = envelope.message;
  const member = state.members.get(to)!;
  if (!admit(context, envelope, member, maxWaiting)) return observeLoss(context);
  world.emit('protocol.message', { node: to, peer: from, type: body.type, label });
  runHandler(
    context,
    member,
    `onMessage("${body.type}" from ${from})`,
    (node) => roleOf(protocol, member).behavior.onMessage!(node, copyData(body, 'message', 'writable'), from),
    envelope.message,
  );
  observe(context, member);
}

const onNetworkEvent = dispatcher<Context, NetworkTimers>(networkHandlers(deliver, observeLoss));

/** Timer events carry no data, and are identified by their sequence number. */
function onTimer(context: Context, { seq }: Scheduled): void {
  for (const member of context.state.members.values())
    for (const [name, timer] of member.timers) {
      if (timer.seq !== seq || member.frozen) continue;
      fireTimer(context, member, name);
      return observe(context, member);
    }
}

export const protocolModel = (
  protocol: Protocol,
  detail: Detail = 'everything',
): Model<ProtocolConfig, ProtocolState> => ({
  slug: 'protocol',
  actionTable,
  revision: protocol.definition.revision ?? 1,
  create(config, world) {
    const context = { protocol, detail, state: emptyState(config), world };
    populate(context);
    startSettling(context);
    observe(context);
    const cells = Math.max(0, ...presentIn(context.state).map(({ label }) => label.cells?.length ?? 0));
    if (cells > 0) context.state.initialCells = cells;
    return context.state;
  },
  handle(state, event, world) {
    if (state.failure) return;
    const context = { protocol, detail, state, world };
    const waiting = waitingFaults(state);
    (event.kind === 'timer' ? onTimer : event.kind === 'settle' ? onSettle : onNetworkEvent)(context, event);
    if (waitingFaults(state) === waiting) return;
    startSettling(context);
    observeLiveness(context);
  },
  act(state, action, world) {
    const context = { protocol, detail, state, world };
    // Rejecting the rest of the story, or leaving its arguments unread, would bury the failure under a warning for each action.
    const result = state.failure ? done : act(context, action);
    if (state.failure) Object.values(action.args ?? {});
    else if (result.ok) {
      guard(context, 'fifo()', 'observer', () => keepOrder(context));
      startSettling(context);
      observe(context);
    }
    return result;
  },
  configure(state, config, _, world) {
    state.config = config;
    const context = { protocol, detail, state, world };
    startSettling(context);
    observe(context);
  },
  copy: copyState,
  hashed: (state) => ({
    ...state,
    warnings: undefined,
    undecided: undefined,
    observedUs: undefined,
    table: undefined,
    status: undefined,
    steps: undefined,
  }),
  // A violated invariant is often the lesson, so `observe` records it and the run continues.
  check() {},
});
