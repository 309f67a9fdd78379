/** Evaluates labels, readouts and invariants after a change. Between events, only the invariants run again. */
import type { Plain } from '../kernel/model.ts';
import { Stream } from '../kernel/random.ts';
import { print } from './data.ts';
import type { Protocol, Readout } from './definition.ts';
import { guard, synchronous, warn } from './guard.ts';
import { View } from './identity.ts';
import { arrowsOf, labelOf, placeOf, rowsOf } from './labels.ts';
import { observeLiveness } from './liveness.ts';
import { objectionOf, RunView, statusRunOf } from './run-view.ts';
import { presentIn, roleOf, violate } from './state.ts';
import type { Context, Member, ProtocolState, Violation } from './state.ts';
import { units } from './types.ts';
import type { ReadoutValue } from './types.ts';
import { textOf } from './validation.ts';

function readoutValue({ state }: Context, name: string, { unit }: Readout, value: unknown): ReadoutValue {
  // The mean or minimum of an empty list is NaN or Infinity.
  if (value === undefined || value === null || (typeof value === 'number' && !Number.isFinite(value))) return null;
  if (unit === 'text') return textOf(value, 'the result', 64);
  const fits =
    unit === 'node'
      ? state.members.has(value as string)
      : unit === 'count'
        ? Number.isInteger(value)
        : typeof value === (unit === 'boolean' ? unit : 'number');
  if (fits) return value as ReadoutValue;
  warn(`${print(value)} does not fit the unit "${unit}". Write { unit, value } with one of: ${units.join(', ')}`, name);
  return null;
}

function observeMember(context: Context, member: Member): void {
  const { protocol, state, detail } = context;
  const { behavior, actions } = roleOf(protocol, member);
  const { layout } = protocol.definition;
  const run = (name: string, work: (view: View) => void): void =>
    guard(context, `${name}() on ${member.id}`, 'observer', () => work(new View(context, member)));
  for (const [command, { name, when }] of actions)
    if (when)
      run(`actions.${name}.when`, (view) => {
        const others = (member.unavailable ?? []).filter((other) => other !== command);
        member.unavailable = synchronous(when(view)) ? others : [...others, command];
      });
  if (detail !== 'everything') return;
  if (behavior.label) run('label', (view) => (member.label = labelOf(synchronous(behavior.label!(view)))));
  if (behavior.links)
    run('links', (view) => (member.arrows = arrowsOf(synchronous(behavior.links!(view)), member.id, state)));
  if (typeof layout === 'function')
    run('layout', (view) => (member.place = placeOf(synchronous(layout(view as never)))));
}

function observeReadouts(context: Context, members: readonly Member[]): void {
  const readouts: Record<string, Plain> = {};
  for (const [name, readout] of context.protocol.readouts)
    guard(context, `readouts.${name}()`, 'observer', () => {
      const views = members.map((member) => new View(context, member));
      const checked = (value: unknown): Plain => readoutValue(context, name, readout, synchronous(value));
      readouts[name] = readout.value
        ? checked(readout.value(views, new RunView(context)))
        : Object.freeze(Object.fromEntries(views.map((view) => [view.id, checked(readout.perNode!(view))])));
    });
  context.state.readouts = readouts;
}

function observeTable(context: Context, members: readonly Member[]): void {
  const { definition } = context.protocol;
  if (definition.table)
    guard(context, 'table()', 'observer', () => {
      const views = members.map((member) => new View(context, member));
      context.state.table = rowsOf(synchronous(definition.table!(views, new RunView(context))));
    });
}

export function observeStatus(context: Context): void {
  const { definition } = context.protocol;
  if (definition.status && context.detail === 'everything')
    guard(context, 'status()', 'observer', () => {
      const views = presentIn(context.state).map((member) => new View(context, member));
      const run = statusRunOf(context);
      context.state.status = textOf(synchronous(definition.status!(views, run)) ?? '', 'the result', 280);
    });
}

/** @param changed - The only node whose state has changed, or null if none has. */
export function observe(context: Context, changed?: Member | null): void {
  const { protocol, state, world } = context;
  const members = presentIn(state);
  for (const member of changed === undefined ? members : changed ? [changed] : []) observeMember(context, member);
  if (context.detail === 'everything') {
    observeReadouts(context, members);
    observeTable(context, members);
  }
  observeStatus(context);
  state.observedUs = world.nowUs;
  for (const name of protocol.invariants) {
    const objection = state.violations.has(name) ? undefined : objectionOf(context, 'invariants', name, members);
    if (objection !== undefined) violate(context, name, objection);
  }
  observeLiveness(context);
  for (const name of protocol.goals)
    if (!state.reached?.includes(name) && objectionOf(context, 'goals', name, members) === undefined)
      state.reached = [...(state.reached ?? []), name];
}

/**
 * The violations so far, and the invariants that have become false since the last event because time has passed.
 * Those are judged on a copy, because looking at a run must not change it.
 */
export function violationsAt(protocol: Protocol, state: ProtocolState, nowUs: number): ReadonlyMap<string, Violation> {
  if (state.failure || nowUs <= state.observedUs!) return state.violations;
  const world = { nowUs, schedule: () => 0, emit() {}, random: (name: string) => Stream.named(0, name) };
  const context: Context = { protocol, detail: 'invariants', state: { ...state }, world };
  const violations = new Map(state.violations);
  for (const name of protocol.invariants) {
    const text = violations.has(name) ? undefined : objectionOf(context, 'invariants', name, presentIn(state));
    if (text !== undefined) violations.set(name, { timeUs: nowUs, text });
  }
  return violations;
}
