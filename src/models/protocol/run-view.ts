/** Calls the author's functions that judge the whole run: invariants, `eventually` and goals. */
import { isCut } from '../kernel/network-state.ts';
import { inSendingOrder } from './channels.ts';
import { copyData, shorten } from './data.ts';
import { guard, synchronous } from './guard.ts';
import { View } from './identity.ts';
import { isRunning } from './state.ts';
import type { Context, Member, ProtocolState } from './state.ts';
import type { ProtocolCheckRun, ProtocolRun, ProtocolStatusRun } from './types.ts';
import { mustBe } from './validation.ts';

const noHistory = Object.freeze([]);

export class RunView implements ProtocolRun {
  readonly now: number;
  readonly history: ProtocolRun['history'];
  readonly settings: ProtocolRun['settings'];
  readonly #context: Context;

  constructor(context: Context) {
    this.#context = context;
    this.now = context.world.nowUs / 1000;
    this.history = context.state.history ?? noHistory;
    this.settings = context.state.config;
  }

  get messages(): ProtocolRun['messages'] {
    this.#context.state.observesMessages = true;
    const { inFlight, waiting } = this.#context.state.network;
    return inSendingOrder([...inFlight.values(), ...[...waiting.values()].flat()]).map(
      ({ message: { from, to, body } }) => ({ from, to, message: body }),
    );
  }
}

export function statusRunOf(context: Context): ProtocolStatusRun {
  const { members, network } = context.state;
  const runs = (id: string): boolean => members.has(id) && isRunning(members.get(id)!);

  // Reading `run.messages` leaves a mark in the state. It goes to a copy, because a status must not change the hash.
  return Object.assign(new RunView({ ...context, state: { ...context.state } }), {
    isRunning: runs,
    reaches: (from: string, to: string) => runs(from) && runs(to) && !isCut(network, from, to),
  });
}

class CheckView extends RunView implements ProtocolCheckRun {
  readonly #kept: object | undefined;
  /** Copied on first use, so that a check without a memory adds nothing to the state. */
  #memory: ProtocolCheckRun['memory'] | undefined;

  constructor(context: Context, name: string) {
    super(context);
    this.#kept = context.state.memories?.get(name);
  }

  get memory(): ProtocolCheckRun['memory'] {
    return (this.#memory ??= copyData(this.#kept ?? {}, 'memory', 'writable'));
  }

  static keep(view: CheckView, { state }: Context, name: string): void {
    if (view.#memory) state.memories = new Map(state.memories).set(name, copyData(view.#memory, 'memory', 'frozen'));
  }
}

const placeOf = (option: string, name: string): string => `${option}.${name}()`;

/** Whether a guarantee has passed only because its search gave up. */
export const isUndecided = ({ undecided, violations }: ProtocolState, name: string): boolean =>
  undecided !== undefined &&
  !violations.has(name) &&
  ['invariants', 'eventually'].some((option) => undecided.includes(placeOf(option, name)));

/** Returns undefined if the check is true or has thrown. Otherwise returns its explanation, which may be empty. */
export function objectionOf(
  context: Context,
  option: 'invariants' | 'eventually' | 'goals',
  name: string,
  members: readonly Member[],
): string | undefined {
  let objection: string | undefined;
  guard(context, placeOf(option, name), 'observer', () => {
    const views = members.map((member) => new View(context, member, true));
    const run = new CheckView(context, name);
    const result = synchronous(context.protocol.definition[option]![name]!(views as never, run));
    CheckView.keep(run, context, name);
    if (result === true) return;
    if (option === 'goals') mustBe(result === false, 'the result', 'true or false', result);
    mustBe(result === false || typeof result === 'string', 'the result', 'true, false or an explanation', result);
    objection = shorten(result || '', 280);
  });
  return objection;
}
