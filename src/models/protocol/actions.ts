/** Resolves the target of an action, and applies the faults that every protocol has. */
import { taking } from '../kernel/action-table.ts';
import type { ActionCall } from '../kernel/context.ts';
import { faultActions, faultsOf, ownFlags } from '../kernel/faults.ts';
import type { Action, ActionResult } from '../kernel/model.ts';
import { cutter, healCut, messageActions } from '../kernel/network-actions.ts';
import { directions } from '../kernel/network.ts';
import { done } from '../kernel/refusal.ts';
import { actionTable as table } from './action-table.ts';
import { transmit } from './channels.ts';
import { idsIn } from './identity.ts';
import { join, leave } from './membership.ts';
import { fireTimer, initialize, start } from './node.ts';
import { canRunNow, runAction } from './own-actions.ts';
import { isRunning, nextTimer, ownNameOf, presentIn, roleOf } from './state.ts';
import type { Context, Member } from './state.ts';
import { toleranceOf } from './tolerance.ts';
import { refused } from './reasons.ts';

export { availableActions } from './own-actions.ts';

type Call = ActionCall<Context>;

type Verb = (call: Call) => ActionResult;

const idsOf = ({ state }: Call): string[] => idsIn(state);
const isDown = ({ up }: Member): boolean => !up;

/** @param fits - Which nodes `random` or the name of a role may pick. */
function memberFor({ protocol, state, world, target = '' }: Call, fits = isRunning): Member | undefined {
  if (target === 'crashed') return presentIn(state).find(isDown);
  if (target !== 'random' && !protocol.roles.has(target)) return state.members.get(target);
  const candidates = presentIn(state).filter(
    (member) => fits(member) && (target === 'random' || roleOf(protocol, member).name === target),
  );
  return candidates[Math.floor(world.random('target').next() * candidates.length)];
}

const onMember =
  (verb: (member: Member, call: Call) => ActionResult, fits?: (member: Member) => boolean): Verb =>
  (call) => {
    if (call.target === undefined) return refused('refusal.node-required');
    const member = memberFor(call, fits);
    if (member?.left) return refused('protocol.error.has-left', { id: member.id });
    return member ? verb(member, call) : refused('refusal.no-such-node', { target: call.target.slice(0, 40) });
  };

const faults = faultsOf<Member, Call>({
  ...ownFlags,
  crash(member, call) {
    member.timers.clear();
    initialize(call, member);
  },
  thaw({ timers }, { world }) {
    const overdue = [...timers].filter(([, { dueUs }]) => dueUs <= world.nowUs);
    for (const [name, timer] of overdue.sort(([, a], [, b]) => a.dueUs - b.dueUs || a.seq - b.seq))
      timers.set(name, { ...timer, seq: world.schedule(0, 'timer', null) });
  },
});

/** Starts the node after the recovery has been reported, so that events are listed in causal order. */
function recover(member: Member, call: Call): ActionResult {
  const result = faults.recover(member, call);
  if (result.ok) start(call, member);
  return result;
}

/** Moves `node.clock`. Timers measure elapsed time, so they are not affected. */
const skew = taking(table.skew, (args, member: Member, { state, world }: Call) => {
  const { by = 10 * state.config.latency } = args;
  member.skewUs = (member.skewUs ?? 0) + Math.round(by * 1000);
  world.emit('fault.skew', { node: member.id, by });
  return done;
});

/** Fires a timer now: the one that `name` gives, or else the node's next. */
const timeout = taking(table.timeout, (args, member: Member, call: Call) => {
  const { id } = member;
  if (!isRunning(member)) return member.up ? refused('refusal.frozen', { id }) : refused('refusal.down', { id });
  const name = args.name ?? nextTimer(member);
  if (name === undefined) return refused('protocol.error.no-timer', { id });
  if (!member.timers.has(name)) {
    const names = [...member.timers.keys()].join(', ') || '–';
    return refused('protocol.error.no-such-timer', { id, name: name.slice(0, 40), names });
  }
  fireTimer(call, member, name);
  return done;
});

/**
 * Resends a message in flight. The target is a message id, or a link, which selects its oldest message (of `type`, if
 * given).
 */
const duplicate = taking(table.duplicate, (args, call: Call) => {
  const { state, target = args.message ?? '', world } = call;
  const links = directions(target);
  const { type } = args;
  const original = [...state.network.inFlight.values()].find(
    ({ id, lostUs, message: { from, to, body } }) =>
      lostUs === null &&
      (id === target || links.includes(`${from}>${to}`)) &&
      (type === undefined || type.toLowerCase() === body.type.toLowerCase()),
  );
  if (!original) return refused('protocol.error.nothing-to-duplicate', { target: target.slice(0, 40) });
  transmit(call, original.message, 1.25);
  world.emit('protocol.duplicate', { node: original.message.from, label: original.message.label });
  return done;
});

export const builtInActions: ReadonlyMap<string, Verb> = new Map<string, Verb>([
  ...faultActions<Call>({
    each: (fault) => onMember(fault === 'recover' ? recover : faults[fault]),
    ids: idsOf,
    nobody: refused('refusal.no-node-down'),
  }),
  ['cut', cutter<Call>({ nodes: idsOf, named: (call) => memberFor(call)?.id })],
  ['heal', healCut],
  ...messageActions<Call>(
    ({ state }) => state.config.latency,
    (id, { state }) => state.members.has(id),
  ),
]);

/** A protocol that lists its faults without `join` or `leave`, and handles neither, is written for a fixed set of nodes. */
const ifOpen =
  (verb: Verb): Verb =>
  (call) => {
    const { protocol, state } = call;
    const isOpen =
      !protocol.definition.tolerates ||
      [...protocol.roles.values()].some(({ behavior }) => behavior.onJoin ?? behavior.onLeave) ||
      toleranceOf(protocol, state.config).faults.some((fault) => fault === 'join' || fault === 'leave');
    return isOpen ? verb(call) : refused('protocol.error.fixed-membership');
  };

/** A protocol's own actions with these names take precedence. */
const replaceableActions: ReadonlyMap<string, Verb> = new Map<string, Verb>([
  ['skew', onMember(skew)],
  ['timeout', onMember(timeout)],
  ['duplicate', duplicate],
  ['join', ifOpen((call) => join(call, call.target, call.args))],
  ['leave', ifOpen(onMember((member, call) => leave(call, member)))],
]);

/** The page resolves only the names that exist at time 0. This also resolves roles, and nodes that joined later. */
function resolve({ protocol, state }: Context, action: string, target: string | undefined): string | undefined {
  if (target === undefined || !(protocol.definition.roles ?? protocol.definition.names)) return target;
  const members = [...state.members.values()];
  const role = Object.keys(protocol.definition.roles ?? {}).find(
    (name) => name.toLowerCase() === target.replace(/-/g, '').toLowerCase(),
  );
  if (role === undefined)
    return target.replace(/[\p{L}\d]+/gu, (word) =>
      state.members.has(word)
        ? word
        : (members.find((member) =>
            [ownNameOf(protocol, member), member.name ?? member.id].some(
              (name) => name?.toLowerCase() === word.toLowerCase(),
            ),
          )?.id ?? word),
    );
  // These two need a node that is not running.
  const stopped = members.find(
    (member) => member.role === role && !member.left && (action === 'thaw' ? member.frozen : !member.up),
  );
  return action === 'thaw' || action === 'recover' ? (stopped?.id ?? role) : role;
}

export function act(context: Context, { action, target: written, args = {} }: Action): ActionResult {
  const { protocol, state } = context;
  const target = resolve(context, action, written);
  // A rule that waits for a message keeps its link as it was written, which is how a story's check finds it again.
  const links = action === 'drop' || action === 'delay' ? directions(target ?? '') : [];
  const aim = links.length > 0 ? { target: written, links } : { target };
  if (!protocol.commands.has(action))
    return (
      (builtInActions.get(action) ?? replaceableActions.get(action))?.({ ...context, ...aim, args }) ??
      refused('protocol.error.unknown-action', { action: action.slice(0, 40) })
    );
  const fits = (member: Member): boolean => canRunNow(context, member, action);
  const result = onMember(
    (member) => runAction(context, member, action, args),
    fits,
  )({ ...context, target: target ?? 'random', args });
  const isOpen = target === undefined || target === 'random' || protocol.roles.has(target);
  const hasNobody = !result.ok && result.id === 'refusal.no-such-node' && isOpen && presentIn(state).some(isRunning);
  return hasNobody ? refused('protocol.error.nobody-can', { command: action }) : result;
}
