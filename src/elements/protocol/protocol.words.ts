/** Readouts, facts and sentences of a protocol. */
import type { Plain } from '../../models/kernel/model.ts';
import { kebabCase } from '../../models/protocol/definition.ts';
import type { Protocol, Readout } from '../../models/protocol/definition.ts';
import { violationsAt } from '../../models/protocol/observe.ts';
import { isRunning, presentIn } from '../../models/protocol/state.ts';
import type { ProtocolState, TimedText, Violation } from '../../models/protocol/state.ts';
import type { Breach, EventSpec, Fact, Sentence } from '../../story/concept.ts';
import { shows, showsNode } from '../../story/picture/layers.ts';
import { eventSentences } from '../../story/text/event-sentence.ts';
import { faultEvents } from '../../story/text/faults.ts';
import { commonFaults } from '../../story/text/faults-in-force.ts';
import { formatTime } from '../../story/text/format.ts';
import { strings } from '../../languages/en/protocol.ts';
import { defineMessages } from '../../story/text/message.ts';
import { statusSentence } from '../../story/text/status.ts';
import type { StatusParts } from '../../story/text/status.ts';
import { valueText } from '../../story/text/value-text.ts';
import type { Measures, Unit } from '../../story/text/measures.ts';
import { titleOf } from './appearance.ts';
import type { ProtocolMoment } from './appearance.ts';
import { withNames } from '../../story/text/node-names.ts';
import type { IdsOf } from '../../languages/words.ts';
import type * as english from '../../languages/en/protocol.ts';
import { isUndecided } from '../../models/protocol/run-view.ts';
import { isSettling } from '../../models/protocol/liveness.ts';

const unitOf: Readonly<Record<Readout['unit'], Unit>> = {
  count: 'count',
  number: 'ratio',
  share: 'share',
  ms: 'ms',
  text: 'word',
  node: 'name',
  boolean: 'yes-no',
};

export const measuresOf = ({ readouts, guarantees }: Protocol): Measures =>
  Object.fromEntries<Unit>([
    ...[...readouts].map(([name, { unit, perNode }]) => [perNode ? `${name}.<node>` : name, unitOf[unit]] as const),
    ['messagesInFlight', 'count'],
    ['messagesSent', 'count'],
    ...guarantees.map((name) => [name, 'yes-no'] as const),
  ]);

/** All null after a failure, so that a chart does not continue with values that were never computed. */
export function readoutsOf(
  protocol: Protocol,
  { state, nowUs }: Pick<ProtocolMoment, 'state' | 'nowUs'>,
): Record<string, Plain> {
  const { readouts, guarantees } = protocol;
  const violations = violationsAt(protocol, state, nowUs);
  const entries: (readonly [string, Plain])[] = [
    ...[...readouts.keys()].map((name) => [name, state.readouts[name] ?? null] as const),
    ['messagesInFlight', state.network.inFlight.size],
    ['messagesSent', state.network.nextId - 1],
    ...guarantees.map((name) => [name, !violations.has(name) && (isUndecided(state, name) ? null : true)] as const),
  ];
  return Object.fromEntries(entries.map(([name, value]) => [name, state.failure ? null : value]));
}

/** Violations come first, because narrow diagrams show only four facts. */
export function factsOf(protocol: Protocol, { state, nowUs, text, name }: ProtocolMoment): Fact[] {
  if (state.failure) return [];
  const violations = violationsAt(protocol, state, nowUs);
  const verdictOf = (guarantee: string): Pick<Fact, 'value' | 'role'> => {
    if (violations.has(guarantee)) return { value: text('protocol.violated'), role: 'fail' };
    if (isUndecided(state, guarantee)) return { value: text('protocol.undecided'), role: 'warn' };
    if (protocol.invariants.includes(guarantee)) return { value: text('protocol.holds'), role: 'ok' };
    if (!state.settling) return { value: text('protocol.not-judged'), role: 'idle' };
    if (state.settling.unmet.includes(guarantee)) return { value: text('protocol.not-yet'), role: 'warn' };
    return { value: text('protocol.holds'), role: 'ok' };
  };
  const verdicts = (isViolated: boolean): Fact[] =>
    protocol.guarantees
      .filter((guarantee) => violations.has(guarantee) === isViolated)
      .map((guarantee) => ({ label: withNames(titleOf(guarantee), name), ...verdictOf(guarantee) }));
  const format = (value: Plain | undefined, unit: Unit): string =>
    typeof value === 'boolean' ? text(`protocol.${value}`) : (valueText(value, unit, text, name) ?? '–');
  return [
    ...verdicts(true),
    ...verdicts(false),
    ...[...protocol.readouts]
      .filter(([, { perNode }]) => !perNode)
      .map(([key, { unit }]) => ({
        label: withNames(titleOf(key), name),
        value: format(state.readouts[key], unitOf[unit]),
      })),
    { label: text('protocol.sent'), value: format(state.network.nextId - 1, 'count') },
  ];
}

function explanationOf({ text, name }: ProtocolMoment, violation: Violation): string {
  const own = withNames(violation.text, name);
  if (violation.settledUs === undefined) return own;
  return `${text('protocol.still-false', { time: formatTime(violation.settledUs / 1000, text.tag) })} ${own}`.trim();
}

const timeOf = ({ text }: ProtocolMoment, { timeUs }: TimedText): string => formatTime(timeUs / 1000, text.tag);

/** A stopped run or a violated invariant. */
function alarm(protocol: Protocol, moment: ProtocolMoment): Sentence | undefined {
  const { state, text, name } = moment;
  if (state.failure) return { strong: text('refused.stopped'), rest: state.failure.text, news: 'stopped' };

  const [first] = violationsAt(protocol, state, moment.nowUs);
  if (!first) return undefined;

  const [invariant, violation] = first;
  // Between events, the moment at which it became false is not known.
  const id = state.violations.has(invariant) ? 'protocol.violated-at' : 'protocol.violated-now';
  const strong = text(id, { invariant: withNames(titleOf(invariant), name), time: timeOf(moment, violation) });
  const rest = explanationOf(moment, violation);
  const kept = { text: `${strong} ${rest}`.trim(), untilMs: Infinity };
  return { strong, rest, kept, news: `violated ${invariant}` };
}

function headcount(moment: ProtocolMoment): string {
  const { state, text } = moment;
  const shown = presentIn(state).filter(({ id }) => showsNode(moment, id));
  // The reader counts the nodes in the picture, unless it is about a single one.
  const members = shown.length > 1 ? shown : presentIn(state);

  return text('protocol.status', {
    running: members.filter(isRunning).length,
    nodes: members.length,
  });
}

/** The protocol's own words are the `strong` part, which is never dropped for length. */
function effectOf(moment: ProtocolMoment, faults: readonly string[]): Sentence {
  const { state, text, name } = moment;
  const { status, lastLog } = state;
  // After the faults have been named, a count of the running nodes would only repeat them.
  const rest = faults.length > 0 ? '' : headcount(moment);

  if (status) return { strong: withNames(status, name), rest };
  if (!lastLog || !shows(moment, 'log')) return { strong: headcount(moment), rest: '' };

  // Including the time keeps the sentence true after the state changes.
  const strong = text('protocol.logged', { time: timeOf(moment, lastLog), text: withNames(lastLog.text, name) });
  return { strong, rest, kept: { text: strong, untilMs: lastLog.timeUs / 1000 } };
}

/** What is known only about a built-in protocol. */
export interface Insight extends Pick<StatusParts<ProtocolMoment>, 'takeover'> {
  /** True if no handler reads `node.clock`, which is the default for a built-in protocol. */
  readonly ignoresClocks?: boolean;
}

export function sentence(protocol: Protocol, moment: ProtocolMoment, insight: Insight = {}): Sentence {
  const status = statusSentence<ProtocolMoment>({
    ...insight,
    faults: (at) => commonFaults(at, presentIn(at.state)),
    effect(at, faults) {
      const effect = effectOf(at, faults);
      const isHarmless = insight.ignoresClocks && faults.join() === 'skew';
      return isHarmless ? { ...effect, strong: at.text('protocol.no-effect'), rest: effect.strong } : effect;
    },
  });

  return alarm(protocol, moment) ?? status(moment);
}

const message = defineMessages(strings);

export function problemsIn({ warnings, failure }: ProtocolState, seed: string) {
  const all = [...(warnings ?? []), ...(failure ? [[failure.text, failure] as const] : [])];
  return all.map(([topic, problem]) => {
    const isFatal = problem === failure;
    const values = { why: problem.text, time: problem.timeUs / 1000, seed };
    return { topic, isFatal, phrase: message(isFatal ? 'protocol.error.stopped' : 'protocol.error.warning', values) };
  });
}

export const verdicts = (protocol: Protocol, moment: ProtocolMoment): Breach[] =>
  [...violationsAt(protocol, moment.state, moment.nowUs)].map(([guarantee, violation]) => ({
    verdict: kebabCase(guarantee),
    message: explanationOf(moment, violation).replace(/[.。]$/, '') || moment.text('protocol.returned-false'),
  }));

/** The `eventually` properties that need more time, or a repair. */
function unjudged({ eventually }: Protocol, state: ProtocolState): readonly string[] {
  if (!state.settling) return eventually;
  return isSettling(state) ? state.settling.unmet : [];
}

/** A search that gave up is not listed, because it is among the problems. */
export const undecided = (protocol: Protocol, { state, text }: ProtocolMoment, isEnd: boolean): Breach[] =>
  (isEnd ? unjudged(protocol, state) : [])
    .map(kebabCase)
    .map((verdict) => ({ verdict, message: text('protocol.error.undecided', { verdict }) }));

const say = eventSentences<IdsOf<typeof english>>('protocol', {
  word: (field, value, { name }) =>
    /^(type|color|join)$/.test(field)
      ? value
      : withNames(/^(action|invariant)$/.test(field) ? titleOf(value) : value, name),
});

export const events = new Map<string, EventSpec>([
  ['protocol.message', { say: say('message') }],
  ['protocol.timer', { say: say('timer') }],
  ['protocol.action', { say: say('action') }],
  ['protocol.mark', { say: say('mark') }],
  ['protocol.begin', { say: say('begin') }],
  ['protocol.end', { say: say('end') }],
  ['protocol.duplicate', { say: say('duplicate') }],
  ['protocol.join', { milestone: true, tick: 'ok', say: say('join') }],
  ['protocol.leave', { milestone: true, tick: 'idle', say: say('leave') }],
  ['protocol.log', { milestone: true, say: ({ data }, _, name) => withNames(String(data['text']), name) }],
  [
    'protocol.violation',
    {
      milestone: true,
      tick: 'fail',
      say: say('violation'),
      violates: ({ data }) => titleOf(String(data['invariant'])),
    },
  ],
  ...faultEvents(say),
]);
