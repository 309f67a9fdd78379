/** The branches of a script that the cursor has picked. They vary the run as its switch does, so a press replaces them. */
import type { Diagram } from '../../../preview/story-lines.ts';
import { startedDiagram } from './figures.ts';

export type Branches = Diagram['engine']['session']['reader']['choice'];

export function branchesOf(figure: Element): Branches {
  const choice = startedDiagram(figure)?.engine.session.reader.choice;
  return choice?.name === 'cursor' ? choice : undefined;
}

/** Starts the run over on these branches, or on those of the text. */
export function setBranches({ engine: { session, context } }: Diagram, branches: Branches): void {
  if (session.reader.choice === branches) return;
  session.reader.choice = branches;
  session.restart();
  if (!branches || session.steps.length === 0) return;
  // A reading step describes the branches of the text.
  const stop = context.changes.listen((change) => {
    if (session.reader.choice !== branches) return stop();
    if (change !== 'view' || !session.stepDriver.isInStep) return;
    session.reader.choice = undefined;
    session.restart();
    session.stepDriver.goTo(session.stepDriver.index, false, true);
  });
}
