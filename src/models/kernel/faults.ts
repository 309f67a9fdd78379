/**
 * The faults common to all nodes: crash, recover, freeze, thaw and slow. Each model supplies hooks that define what a
 * crash discards, what a node does on restart, and what it means to be slow.
 */
import { readArgument } from './action-table.ts';
import type { ActionResult, Quantity } from './model.ts';
import type { NetworkCall } from './network-actions.ts';
import type { Addressed } from './network-state.ts';
import { networkTable } from './network-table.ts';
import { forget, release } from './network.ts';
import { done, refuse, refused } from './refusal.ts';

/** A frozen node keeps its state but does not run. Messages are held until it resumes. */
export type Condition = 'up' | 'frozen' | 'down';

/** Accessors for a node's id and condition. */
export interface Process<Node, Call> {
  id(node: Node): string;
  condition(node: Node, call: Call): Condition;
  /** Records the new condition, with no other effects. */
  mark(node: Node, condition: Condition, call: Call): void;
}

/** Accessors for nodes with `up` and `frozen` flags. */
export const flags = {
  condition: ({ up, frozen }: { readonly up: boolean; readonly frozen: boolean }): Condition =>
    frozen ? 'frozen' : up ? 'up' : 'down',
  mark(node: { up: boolean; frozen: boolean }, condition: Condition): void {
    node.up = condition !== 'down';
    node.frozen = condition === 'frozen';
  },
};

/** Accessors for nodes with `id`, `up` and `frozen` fields. */
export const ownFlags = { ...flags, id: ({ id }: { readonly id: string }): string => id };

/** The valid and default factors of the `slow` action. */
export interface Factors {
  readonly usual: number;
  readonly allows: (factor: number) => boolean;
  /** The rejection reason for an invalid factor. */
  readonly reason: string;
}

/** What faults do to one kind of node. All hooks run after the node's condition has been marked. */
export interface FaultHooks<Node, Call> extends Process<Node, Call> {
  /** Discards volatile state. */
  crash?(node: Node, call: Call): void;
  /** Runs when a crashed node restarts. */
  recover?(node: Node, call: Call): void;
  /** Other faults that `recover` clears, such as injected errors. */
  readonly ailments?: { has(node: Node): boolean; end(node: Node): void };
  /** Runs overdue timers, before held messages are delivered. */
  thaw?(node: Node, call: Call): void;
  /** Runs after held messages have been released. */
  thawed?(node: Node, call: Call): void;
  /** Replaces the default of slowing the node's messages. It can reject the action. */
  slow?(node: Node, factor: number, call: Call): ActionResult;
  readonly factors?: Partial<Factors>;
}

/** The factors that a model's table declares. */
export function factorsOf(factor: Quantity & { readonly fallback: number }): Factors {
  const { refusal } = factor;
  return {
    usual: factor.fallback,
    allows: (value) => !readArgument('factor', factor, value).refusal,
    reason: (refusal?.ok === false && refusal.id) || 'refusal.invalid-factor',
  };
}

const anyFactor = factorsOf(networkTable.slow.factor);

/** Returns the `factor` argument of `slow`, or null if it is invalid. */
export function factorOf({ args }: Pick<NetworkCall<Addressed>, 'args'>, { usual, allows } = anyFactor): number | null {
  const { value } = readArgument('factor', { kind: 'number', fallback: usual }, args['factor']);
  return typeof value === 'number' && allows(value) ? value : null;
}

/** Records a slowdown factor. 1 is normal speed. */
export function setFactor(factors: Map<string, number>, id: string, factor: number): void {
  if (factor === 1) factors.delete(id);
  else factors.set(id, factor);
}

export type Fault = 'crash' | 'recover' | 'freeze' | 'thaw' | 'slow';

/** What each fault does to a node. */
export type Faults<Node, Call> = Readonly<Record<Fault, (node: Node, call: Call) => ActionResult>>;

/** Builds the five faults for one kind of node. Each emits `fault.<name> {node}`, and `slow` adds its factor. */
export function faultsOf<Node, Call extends NetworkCall<Addressed>>(hooks: FaultHooks<Node, Call>): Faults<Node, Call> {
  const { ailments } = hooks;
  const factors = { ...anyFactor, ...hooks.factors };
  return {
    crash(node, call) {
      const id = hooks.id(node);
      if (hooks.condition(node, call) === 'down') return refused('refusal.already-down', { id });
      hooks.mark(node, 'down', call);
      hooks.crash?.(node, call);
      forget(call.state.network, id, call.world);
      call.world.emit('fault.crash', { node: id });
      return done;
    },
    recover(node, call) {
      const id = hooks.id(node);
      const condition = hooks.condition(node, call);
      const isDown = condition === 'down';
      if (!isDown && ailments?.has(node) !== true) {
        if (condition === 'frozen') return refused('refusal.needs-thaw', { id });
        return ailments ? refused('refusal.healthy', { id }) : refused('refusal.not-down', { id });
      }
      if (isDown) {
        hooks.mark(node, 'up', call);
        hooks.recover?.(node, call);
      }
      ailments?.end(node);
      call.world.emit('fault.recover', { node: id });
      return done;
    },
    freeze(node, call) {
      const id = hooks.id(node);
      const condition = hooks.condition(node, call);
      if (condition === 'down') return refused('refusal.down', { id });
      if (condition === 'frozen') return refused('refusal.already-frozen', { id });
      hooks.mark(node, 'frozen', call);
      call.world.emit('fault.freeze', { node: id });
      return done;
    },
    thaw(node, call) {
      const id = hooks.id(node);
      if (hooks.condition(node, call) !== 'frozen') return refused('refusal.not-frozen', { id });
      hooks.mark(node, 'up', call);
      hooks.thaw?.(node, call);
      release(call.state.network, id, call.world);
      hooks.thawed?.(node, call);
      call.world.emit('fault.thaw', { node: id });
      return done;
    },
    slow(node, call) {
      const id = hooks.id(node);
      const factor = factorOf(call, factors);
      if (factor === null) return refuse(factors.reason);
      const refusal = hooks.slow?.(node, factor, call) ?? done;
      if (!refusal.ok) return refusal;
      if (!hooks.slow) setFactor(call.state.network.slow, id, factor);
      call.world.emit('fault.slow', { node: id, factor });
      return done;
    },
  };
}

/** What `faultActions` needs from a model. */
export interface FaultActions<Call> {
  /** Returns the action that resolves its target and applies this fault. */
  each(fault: Fault): (call: Call) => ActionResult;
  /** Returns all node ids, in the order that `recover` uses when it has no target. */
  ids(call: Call): readonly string[];
  /** The result of `recover` when no node needs it. */
  readonly nobody: ActionResult;
}

/** Returns the fault entries for a model's action table. */
export function faultActions<Call extends { readonly target: string | undefined }>({
  each,
  ids,
  nobody,
}: FaultActions<Call>): readonly (readonly [Fault, (call: Call) => ActionResult])[] {
  const recover = each('recover');
  return [
    ['crash', each('crash')],
    [
      'recover',
      (call) => {
        if (call.target !== undefined) return recover(call);
        const results = ids(call).map((target) => recover({ ...call, target }));
        if (results.some(({ ok }) => ok)) return done;
        return results.find((result) => !result.ok && result.id === 'refusal.invalid-flag') ?? nobody;
      },
    ],
    ['freeze', each('freeze')],
    ['thaw', each('thaw')],
    ['slow', each('slow')],
  ];
}
