/** What the oracles of all built-in protocols share: a log of the traffic, and checks for the words that all have. */
import type { Action, ModelEvent } from '../../../../src/models/kernel/model.ts';
import { isCut } from '../../../../src/models/kernel/network-state.ts';
import { kebabCase } from '../../../../src/models/protocol/definition.ts';
import type { Packet, ProtocolState } from '../../../../src/models/protocol/state.ts';
import { part } from '../support/oracle.ts';
import type { Claim, Oracle, ReadoutCheck, Seen, Step } from '../support/oracle.ts';

export type ProtocolStep = Step<ProtocolState, Packet>;

/** Everything so far, oldest first. */
export interface Traffic {
  readonly nodes: Set<string>;
  readonly down: Set<string>;
  readonly sent: Packet[];
  readonly arrived: Packet[];
  readonly events: ModelEvent[];
  /** The protocol's own actions, each with the node that ran it. */
  readonly actions: (Action & { readonly node: string })[];
  /** The invariants that have been false. */
  readonly violated: Set<string>;
  last?: ProtocolStep;
}

export type Now<Own = object> = Seen<ProtocolState, Traffic & Own>;

interface OwnOracle<Own> extends Omit<Oracle<ProtocolState, Traffic & Own>, 'begin' | 'note'> {
  readonly begin?: (state: ProtocolState) => Own;
  /** The traffic already includes the step. */
  readonly note?: (ledger: Traffic & Own, step: ProtocolStep) => void;
  /** Whether each invariant holds after a step, by camelCase name. This checks its readout and its verdict. */
  readonly invariants?: Readonly<Record<string, (now: Now<Own>) => boolean>>;
}

export const equals =
  <Own>(expected: (now: Now<Own>, ...ids: string[]) => unknown): ReadoutCheck<ProtocolState, Traffic & Own> =>
  (value, now, ...ids) =>
    value === expected(now, ...ids) || `the log says ${expected(now, ...ids)}`;

export const sent = ({ ledger }: Now, type: string) => ledger.sent.filter(({ body }) => body.type === type);
export const arrived = ({ ledger }: Now, type: string) => ledger.arrived.filter(({ body }) => body.type === type);
export const isUp = ({ ledger }: Now, id: string) => !ledger.down.has(id);
export const runs = (now: Now, id: unknown) => isUp(now, String(id)) && !now.state.members.get(String(id))!.frozen;
export const getsThrough = (now: Now, from: unknown, to: unknown) =>
  runs(now, from) && runs(now, to) && !isCut(now.state.network, String(from), String(to));
export const areLinked = (now: Now, a: unknown, b: unknown) => getsThrough(now, a, b) && getsThrough(now, b, a);
export const areAllLinked = (now: Now) =>
  [...now.ledger.nodes].every((from, _, all) => all.every((to) => getsThrough(now, from, to)));

/** Nodes as a status lists them. */
export function inWords(ids: readonly string[]): string {
  if (ids.length > 3) return `${ids[0]}, ${ids[1]} and ${ids.length - 2} others`;
  return ids.join(', ').replace(/, (\w+)$/, ' and $1');
}

/** Claims for the ids that start with `prefix`, from conditions that need no placeholders. */
export const claimsOf = <Own>(prefix: string, conditions: Readonly<Record<string, (now: Now<Own>) => boolean>>) =>
  Object.fromEntries(
    Object.entries(conditions).map(([key, holds]) => [`${prefix}.${key}`, (_: unknown, now: Now<Own>) => holds(now)]),
  );

function noteTraffic(ledger: Traffic, step: ProtocolStep): void {
  ledger.last = step;
  ledger.sent.push(...step.sent);
  ledger.arrived.push(...step.arrived);
  ledger.events.push(...step.events);
  for (const { type, node = '' } of step.events) {
    if (type === 'fault.crash') ledger.down.add(node);
    if (type === 'fault.recover') ledger.down.delete(node);
    if (type === 'protocol.join') ledger.nodes.add(node);
    if (type === 'protocol.leave') ledger.nodes.delete(node);
    if (type === 'protocol.action') ledger.actions.push({ ...step.action!, node });
  }
}

type SharedClaim = Claim<ProtocolState, Traffic>;

const byRunningNode: SharedClaim = ({ node }, now) => isUp(now, String(node));
const isViolated: SharedClaim = (_, { ledger }) => ledger.violated.size > 0;
const parts = ['message', 'time', 'more', 'left', 'returned-false'];

const claims: Oracle<ProtocolState, Traffic>['claims'] = {
  ...Object.fromEntries(parts.map((key) => [`protocol.${key}`, part] as const)),
  // It counts the nodes in the picture, unless that is about a single one.
  'protocol.status'({ running, nodes }, { state, ledger, isShown }) {
    const shown = [...ledger.nodes].filter((id) => isShown!(id));
    const counted = shown.length > 1 ? shown : [...ledger.nodes];
    const up = counted.filter((id) => !state.members.get(id)!.frozen && !ledger.down.has(id));
    return nodes === counted.length && running === up.length;
  },
  'protocol.logged': ({ text }, { ledger }) =>
    text === ledger.events.filter(({ type }) => type === 'protocol.log').at(-1)?.data['text'],
  // Only a skew is said to be harmless, which holds if no handler reads the clock.
  'protocol.no-effect': (_, now) =>
    areAllLinked(now) &&
    now.state.network.slow.size === 0 &&
    [...now.state.members.values()].some(({ skewUs }) => skewUs),
  'protocol.violated': isViolated,
  'protocol.violated-at': isViolated,
  'protocol.violated-now': isViolated,
  'protocol.say.violation': isViolated,
  'protocol.say.message': ({ node, peer }, { ledger }, event) =>
    ledger.last!.arrived.some(({ from, to, label }) => to === node && from === peer && label === event!.data['label']),
  'protocol.say.duplicate': ({ node }, { ledger }, event) =>
    ledger.last!.sent.some(({ from, label }) => from === node && label === event!.data['label']),
  'protocol.say.action': (_, { ledger }, event) => ledger.last!.action?.action === event!.data['action'],
  'protocol.say.join': (_, { ledger }) => ledger.last!.action?.action === 'join',
  'protocol.say.timer': byRunningNode,
  'protocol.say.mark': byRunningNode,
  'protocol.say.begin': byRunningNode,
  'protocol.say.end': byRunningNode,
};

/** A claim for a `<slug>.text.*` template is checked whenever `status`, an event or a figure's picture has that text. */
export function protocolOracle<Own extends object = object>(own: OwnOracle<Own>): Oracle<ProtocolState, Traffic & Own> {
  const invariants = Object.entries(own.invariants ?? {});
  return {
    // The reader must act before a story's few events run out.
    events: 40,
    ...own,
    begin: (state) => ({
      ...{ nodes: new Set(state.members.keys()), down: new Set(), violated: new Set() },
      ...{ sent: [], arrived: [], events: [], actions: [] },
      ...(own.begin?.(state) as Own),
    }),
    note(ledger, step) {
      noteTraffic(ledger, step as ProtocolStep);
      own.note?.(ledger, step as ProtocolStep);
      const now = { state: step.state, nowUs: step.nowUs, ledger } as Now<Own>;
      for (const [name, holds] of invariants) if (!ledger.violated.has(name) && !holds(now)) ledger.violated.add(name);
    },
    claims: { ...claims, ...own.claims },
    ownSentence: ({ status }) => status,
    ids: { '<node>': ({ ledger }) => [...ledger.nodes], ...own.ids },
    verdicts: Object.fromEntries(
      invariants.map(([name]) => [kebabCase(name), ({ ledger }) => ledger.violated.has(name)]),
    ),
    readouts: {
      messagesInFlight: equals(({ state }) => state.network.inFlight.size),
      messagesSent: equals(({ ledger }) => ledger.sent.length),
      ...Object.fromEntries(
        invariants.map(([name]) => [name, equals<Own>(({ ledger }) => !ledger.violated.has(name))]),
      ),
      ...own.readouts,
    },
  };
}
