/** What the switch of each story compares. */
import { capConfig } from '../../../models/cap-theorem/config.ts';
import type { Corner } from '../../../models/cap-theorem/config.ts';
import type { settings } from '../../../models/cap-theorem/settings.ts';
import { quorumOf } from '../../../models/cap-theorem/state.ts';
import type { CapState } from '../../../models/cap-theorem/state.ts';
import type { ValuesOf } from '../../../story/concept.ts';
import { quorumQuestion } from '../../../story/figure/quorum-question.ts';
import { against } from '../../../story/figure/subject-question.ts';
import type { SubjectQuestion, SubjectQuestions } from '../../../story/figure/subject-question.ts';
import type { Id } from '../cap-theorem.types.ts';
import { quorumsCanMiss } from './subjects.ts';

type Values = ValuesOf<typeof settings>;

function choice(values: Values): SubjectQuestion<Id> | undefined {
  if (values.replicas === 1) return undefined;
  // Quorums that can miss each other are not CP, though they use its protocol.
  const nameOf = (corner: Corner) => (corner === 'cp' && quorumsCanMiss(capConfig(values)) ? 'quorum' : corner);
  return {
    name: 'choose',
    label: 'cap-theorem.go',
    hidesLabel: true,
    values: against('cp', values.choose, 'ap'),
    say: (value, text) => text(`cap-theorem.go.${nameOf(value as Corner)}`),
    inForce: (state: CapState) => state.corner,
  };
}

function overlap(values: Values): SubjectQuestion<Id> | undefined {
  const { choose, replicas, readQuorum, writeQuorum } = capConfig(values);
  const read = quorumOf(choose, readQuorum, replicas, 'read');
  const write = quorumOf(choose, writeQuorum, replicas, 'write');
  const question = quorumQuestion(values, { servers: replicas, read, write });
  return question && { ...question, label: `cap-theorem.${question.name === 'readQuorum' ? 'read' : 'write'}-quorum` };
}

export const questions: SubjectQuestions<Values, Id> = {
  intro: choice,
  'intro-custom': choice,
  'intro-choice': choice,
  'intro-quorums': overlap,
  'intro-conflict': ({ resolve }) => ({
    name: 'resolve',
    label: 'cap-theorem.main.resolve',
    hidesLabel: true,
    values: against('lww', resolve, 'siblings'),
    say: (value, text) => text(`cap-theorem.main.${value as 'lww' | 'siblings' | 'merge'}`),
  }),
};
