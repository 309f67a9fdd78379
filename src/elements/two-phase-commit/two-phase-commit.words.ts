/** The main text for two-phase commit: facts, status sentence, readouts and verdicts. */
import { resultOf, totalsOf } from '../../models/two-phase-commit/outcomes.ts';
import { readoutsOf } from '../../models/two-phase-commit/readouts.ts';
import { leaderOf } from '../../models/two-phase-commit/state.ts';
import type { Breach, Fact, Sentence } from '../../story/concept.ts';
import { storyFacts, withDamage } from '../../story/story-facts.ts';
import { twoPhaseCommitScenarios } from './stories/scenarios.ts';
import type { PhraseValues } from '../../story/text/strings.ts';
import type { CommitMoment, Key } from './two-phase-commit.types.ts';
import { commonFaults } from '../../story/text/faults-in-force.ts';
import { statusSentence, succession } from '../../story/text/status.ts';

function usualFacts({ state, nowUs, text }: CommitMoment): readonly Fact[] {
  const { committed, aborted, awaitingDecision, inDoubt, longestLock, messages, forcedWrites } = readoutsOf(
    state,
    nowUs,
  );
  const count = (value: number): string => text('{count}', { count: value });
  return [
    {
      label: text('two-phase-commit.committed'),
      value: count(committed),
      note: text('two-phase-commit.aborted-count', { count: aborted }),
    },
    {
      label: text('two-phase-commit.awaiting'),
      value: count(awaitingDecision),
      note: text('two-phase-commit.of', { participants: state.participants.size }),
      ...(inDoubt > 0 ? { role: 'warn' as const } : {}),
    },
    {
      label: text('two-phase-commit.longest-lock'),
      value: text('two-phase-commit.ms', { ms: Math.round(longestLock) }),
    },
    {
      label: text('two-phase-commit.cost'),
      value: messages === null ? '–' : count(Math.round(messages)),
      note: forcedWrites === null ? '' : text('two-phase-commit.cost-note', { count: Math.round(forcedWrites) }),
    },
  ];
}

export const readoutFacts = {
  awaitingDecision: (moment: CommitMoment): Fact => usualFacts(moment)[1]!,
  longestLock: (moment: CommitMoment): Fact => usualFacts(moment)[2]!,
};

export function facts(moment: CommitMoment): readonly Fact[] {
  const told = storyFacts(twoPhaseCommitScenarios, moment, readoutFacts);
  return told ? withDamage(moment, told, () => usualFacts(moment).slice(0, 1)) : usualFacts(moment);
}

type Say = (strong: Key<''>, rest: Key<''>, values?: PhraseValues) => Sentence;

/** Describes the current state: any participants in doubt, otherwise what the coordinator is doing. */
function effect(moment: CommitMoment): Sentence {
  const { state, text, name } = moment;
  const say: Say = (strong, rest, values = {}) => ({
    strong: text(`two-phase-commit.${strong}`, values),
    rest: text(`two-phase-commit.${rest}`, values),
  });
  const doubtful = [...state.participants.values()].filter(({ inDoubt }) => inDoubt.size > 0);
  const [first] = doubtful;
  if (first && doubtful.length === 1)
    return say('doubt-one', 'doubt-rest', { name: name(first.id), transaction: [...first.inDoubt][0]! });
  if (first) return say('doubt', 'doubt-rest-many', { count: doubtful.length });
  const leader = leaderOf(state);
  const { mixed } = totalsOf(state);
  if (leader === undefined) {
    const key = mixed > 0 ? 'mixed' : [...state.coordinators.values()].some(({ up }) => up) ? 'leaderless' : 'away';
    return say(key, `${key}-rest`);
  }
  // A deposed leader may not know yet that its successor has decided.
  const voting = [...leader.voting].find(([transaction]) => state.transactions.get(transaction)?.outcome === null);
  if (voting) {
    const [transaction, { yes, participants }] = voting;
    return say('voting', 'voting-rest', { transaction, yes: yes.length, participants: participants.length });
  }
  const [writing] = leader.untold.keys();
  if (writing !== undefined) return say('writing', 'writing-rest', { transaction: writing });
  const [telling] = leader.log.decisions;
  if (telling && (resultOf(state, telling[0]) ?? telling[1].decision) === telling[1].decision)
    return say(`telling-${telling[1].decision}`, 'telling-rest', { transaction: telling[0] });
  return mixed > 0
    ? say('mixed', 'mixed-rest')
    : aftermath(moment, telling?.[0] ?? `t${state.nextTransaction - 1}`, say);
}

/** What remains of the latest transaction when the coordinator has nothing more to do for it. */
function aftermath({ state, name }: CommitMoment, latest: string, say: Say): Sentence {
  const { committed, aborted } = totalsOf(state);
  const decided = state.transactions.get(latest)?.outcome;
  const result = resultOf(state, latest);
  if (decided && (result === 'commit' || result === 'abort') && result !== decided)
    return say('overruled', `overruled-${result}`, { transaction: latest });
  for (const { id, locks } of state.participants.values()) {
    const [lock] = locks.values();
    if (lock) return say('locked', 'locked-rest', { name: name(id), transaction: lock.transaction });
  }
  return committed + aborted === 0 ? say('none', 'none-rest') : say('idle', 'idle-rest', { committed, aborted });
}

export const sentence = statusSentence({
  faults: (moment: CommitMoment) =>
    commonFaults(moment, [...moment.state.coordinators.values(), ...moment.state.participants.values()]),
  takeover: (moment) =>
    succession(
      moment,
      'tpc.leader',
      leaderOf(moment.state)?.id,
      moment.last?.('tpc.leader')?.data['term'] === 2 && 'c1',
    ),
  effect,
});

/**
 * `committed`, `aborted`, `inDoubt` (participants now), `longestLock` (ms), `messages` and `forcedWrites` (of the latest
 * transactions), `atomic`, `unblocked`; null = not known yet.
 */
export const readouts = ({ state, nowUs }: CommitMoment) => readoutsOf(state, nowUs);

/** The violations that an author can name in `expect`. */
export function verdicts({ state, text }: CommitMoment): readonly Breach[] {
  const breach = (verdict: Key<'verdict.'>, count: number): readonly Breach[] =>
    count === 0 ? [] : [{ verdict, message: text(`two-phase-commit.verdict.${verdict}`, { count }) }];
  return [...breach('atomic', totalsOf(state).mixed), ...breach('no-blocking', state.stats.doubts)];
}
