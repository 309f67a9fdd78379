/** What `check` and the editor tell an author about the attributes of `<ds-raft-cluster>`. */
import { pairText, parseDuration, parsePair } from '../../models/kernel/grammar.ts';
import { settings as table } from '../../models/raft-cluster/settings.ts';
import type { AdviceRules, AdvisedTag, SettingNote } from '../../story/checks/advice-rules.ts';

/** Products randomize the single election timeout that they are given, but the model needs a range. */
function equalTimeouts({ settings, markupFor }: AdvisedTag): SettingNote | undefined {
  if (settings.get('nodes') === 1) return undefined;

  // An author who writes the same value twice wants split votes.
  const isSingle = !parseDuration(settings.textOf('electionTimeout') ?? '').fault;
  const [low, high] = parsePair(String(settings.get('electionTimeout'))).value!;
  if (!isSingle || low < high || settings.mode === 'figure') return undefined;

  const longest = Math.min(2 * low, table.electionTimeout.max);
  const range = markupFor('electionTimeout', pairText([longest / 2, longest]));
  const result = `gives every server the same timeout in the scenario "${settings.get('scenario')}", so their votes may split forever`;
  return { name: 'electionTimeout', text: `${result}. Write a range, such as ${range}` };
}

export const advice: AdviceRules = {
  waiting: [{ name: 'reads', usedBy: ['read'], until: 'a client reads', command: 'read', except: 'lease' }],
  mechanisms: [
    { name: 'reads', values: ['lease'], usedBy: ['read'], because: 'no client reads', scenario: 'stale-read' },
  ],
  notes: [equalTimeouts],
};
