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
function effect(moment: CommitMoment, faults: readonly string[]): Sentence {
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
  if (leaderOf(state) === undefined) {
    const { mixed } = totalsOf(state);
    const key = mixed > 0 ? 'mixed' : [...state.coordinators.values()].some(({ up }) => up) ? 'leaderless' : 'away';
    return say(key, `${key}-rest`);
  }
  return progress(moment, faults.includes('cut'), say);
}

/** What the leading coordinator is doing. */
function progress(moment: CommitMoment, isCut: boolean, say: Say): Sentence {
  const { state } = moment;
  const leader = leaderOf(state)!;

  // A decision is not final until it is on disk.
  const telling = [...leader.log.decisions].find(([transaction]) => !leader.untold.has(transaction));
  const isFinal = telling && (resultOf(state, telling[0]) ?? telling[1].decision) === telling[1].decision;
  const isStopped = (id: string): boolean => !state.participants.get(id)!.up || state.participants.get(id)!.frozen;
  if (isFinal && (isCut || telling[1].waitsFor.some(isStopped)))
    return say(`telling-${telling[1].decision}`, 'telling-rest', { transaction: telling[0] });

  // A deposed leader may not know yet that its successor has decided.
  const voting = [...leader.voting.keys()].find((each) => state.transactions.get(each)?.outcome === null);
  const [writing] = leader.untold.keys();
  const locked = [...state.participants.values()].flatMap(({ locks }) => [...locks.values()]);
  const open = [voting, writing, telling?.[0]].find(
    (each) => each && (!resultOf(state, each) || locked.some(({ transaction }) => transaction === each)),
  );
  // With steady traffic, a single transaction passes too quickly to be told.
  const isBusy = state.config.transactionRate > 0;
  if (open && !isBusy) return say('running', 'phases', { transaction: open });
  if (totalsOf(state).mixed > 0) return say('mixed', 'mixed-rest');

  const latest = telling?.[0] ?? `t${state.nextTransaction - 1}`;
  return overruling(moment, latest, say) ?? (isBusy ? say('steady', 'phases') : aftermath(moment, say));
}

function overruling({ state }: CommitMoment, latest: string, say: Say): Sentence | undefined {
  const decided = state.transactions.get(latest)?.outcome;
  const result = resultOf(state, latest);
  const isOverruled = decided && (result === 'commit' || result === 'abort') && result !== decided;
  return isOverruled ? say('overruled', `overruled-${result}`, { transaction: latest }) : undefined;
}

/** What remains of the latest transaction when the coordinator has nothing more to do for it. */
function aftermath({ state, name }: CommitMoment, say: Say): Sentence {
  const { committed, aborted } = totalsOf(state);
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
