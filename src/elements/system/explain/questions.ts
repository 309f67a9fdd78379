/** The questions for the author of a flowchart, each with the markup that answers it. */
import { none } from '../../../models/system/verdicts/dependencies.ts';
import { analysisOf } from '../../../models/system/verdicts/index.ts';
import { openPointsOf } from '../../../models/system/verdicts/questions.ts';
import type { OpenPoint } from '../../../models/system/verdicts/questions.ts';
import { listsFor, simulated } from '../../../models/system/verdicts/readings.ts';
import { listOf } from './crash-table.ts';
import { lineOf } from './guesses.ts';
import type { Correction } from './guesses.ts';
import type { Subject } from './subject.ts';

export interface Question {
  readonly about: OpenPoint['about'];
  /** The ids of the parts that it asks about, and their names. */
  readonly ids: readonly string[];
  readonly subject: string;
  readonly text: string;
  /** One `<ds-node>` for each id, filled in with the current guess. */
  readonly lines: readonly string[];
  /** The ids of the parts whose verdicts the answer can change, and a sentence that names them. */
  readonly parts: readonly string[];
  readonly affects: string;
  /** Its rows are statements already. The answer tells whether all requests fail, or only some. */
  readonly isRefinement: boolean;
}

export function questionsOf(subject: Subject): readonly Question[] {
  const { config, source, text, nameOf } = subject;
  const idsOf = (parts: readonly number[]): readonly string[] => parts.map((at) => config.nodes[at]!.id);
  const namesOf = (parts: readonly number[]): string => listOf(idsOf(parts).map(nameOf), text);
  return openPointsOf(subject).map(({ about, subjects, targets, rows, isRefinement = false }) => {
    const question = text(`explain.question.${about}`, { names: namesOf(subjects), targets: namesOf(targets) });
    const looksAnswered = about === 'needs' && idsOf(subjects).some((id) => source.nodes.get(id)!.needs);
    // The author needs the ids of these targets to add them.
    const unlisted = (about === 'needs' ? subjects : [])
      .flatMap((at) => analysisOf(subject).dependencies[at]!.filter(({ doubt, use }) => doubt && use === none))
      .map(({ options }) => config.nodes[config.links[options[0]!.link]!.to]!.name);
    const hints = [
      ...(unlisted.length > 0 ? [text('explain.question.unlisted', { names: [...new Set(unlisted)].join(', ') })] : []),
      ...(looksAnswered ? [text('explain.question.startup')] : []),
    ];
    return {
      about,
      isRefinement: isRefinement && !looksAnswered,
      ids: idsOf(subjects),
      subject: namesOf(subjects),
      text: [question, ...hints].join(' '),
      lines: subjects.map((at) => {
        const { name, kind } = config.nodes[at]!;
        const lists = listsFor(subject, at, simulated, (part) => (/[,，、;|"]/.test(part.name) ? part.id : part.name));
        return lineOf(subject, 'node', { name, ...(about === 'needs' ? lists : { kind }) });
      }),
      parts: idsOf(rows),
      affects: text('explain.question.settles', { names: namesOf(rows) }),
    };
  });
}

interface Suspect {
  readonly id: string;
  readonly subject: string;
  readonly correction: Correction;
  readonly parts: readonly string[];
}

/** A question, in the form that scripts know from the field `doubtfulGuesses`. */
export interface DoubtfulGuess extends Suspect {
  readonly about: string;
  readonly text: string;
  readonly change: string;
  /** One affected row, in the simulated reading. */
  readonly example: { readonly part: string; readonly summary: string | null };
  readonly impact: number;
  readonly similar: readonly Suspect[];
}

export function asDoubtfulGuess(question: Question, summaries: ReadonlyMap<string, string>): DoubtfulGuess {
  const { about, ids, subject, text, lines, parts, affects } = question;
  const [first, ...similar] = ids.map((id, at) => ({
    id,
    subject,
    correction: { value: about, line: lines[at]! },
    parts,
  }));
  return {
    about: { senders: 'clients', idle: 'idle', needs: 'mixed' }[about],
    ...first!,
    text,
    change: affects,
    example: { part: parts[0]!, summary: summaries.get(parts[0]!) ?? null },
    impact: parts.length,
    similar,
  };
}
