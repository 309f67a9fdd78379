/** What the switch of each story compares. */
import type { settings } from '../../../models/replication/settings.ts';
import { isPeerMode, peerConfig } from '../../../models/replication/peers/config.ts';
import type { ValuesOf } from '../../../story/concept.ts';
import { quorumQuestion } from '../../../story/figure/quorum-question.ts';
import { against, asNumber } from '../../../story/figure/subject-question.ts';
import type { SubjectQuestion, SubjectQuestions } from '../../../story/figure/subject-question.ts';
import type { Id, Key } from '../replication.types.ts';

type Values = ValuesOf<typeof settings>;
type Question = SubjectQuestion<Id>;

/** A number in `acks` overrules the mode. */
function waiting({ mode, acks, replicas }: Values): Question | undefined {
  if (isPeerMode(mode) || replicas === 0) return undefined;
  if (acks >= 0) return { name: 'acks', label: 'replication.main.acks', values: against(0, acks, 1), say: asNumber };

  return {
    name: 'mode',
    label: 'replication.go',
    hidesLabel: true,
    values: against('async', mode, 'sync'),
    say: (value, text) => text(`replication.go.${value as Key<'go.'>}`),
  };
}

function overlap(values: Values): Question | undefined {
  const { servers, readQuorum: read, writeQuorum: write } = peerConfig(values);
  const question = quorumQuestion(values, { servers, read, write });
  return question && { ...question, label: `replication.main.${question.name}` };
}

export const questions: SubjectQuestions<Values, Id> = {
  intro: waiting,
  'intro-custom': waiting,
  'intro-acks': waiting,
  'intro-reads': ({ readFrom }) => ({
    name: 'readFrom',
    label: 'replication.main.read-from',
    values: against('primary', readFrom, 'replica'),
    say: (value, text) => text(value === 'any' ? 'replication.main.any' : `role.${value as 'primary' | 'replica'}`),
  }),
  'intro-leaders': () => ({
    name: 'resolve',
    label: 'replication.main.resolve',
    hidesLabel: true,
    values: ['lww', 'siblings'],
    say: (value, text) => text(`replication.main.${value as 'lww' | 'siblings'}`),
  }),
  'intro-quorums': overlap,
};
