/** `ds-elements attempts` */
import { readoutOf } from '../../story/challenge/goal.ts';
import { attachedIds } from '../../story/checks/attached-for.ts';
import { readCondition, readValue } from '../../story/checks/readout-conditions.ts';
import { diagramOf, diagramWithId } from '../../story/markup/find-diagram.ts';
import { inEnglish } from '../../story/text/message.ts';
import type { Arguments } from '../arguments.ts';
import { preflight } from '../check-story.ts';
import { inContext } from '../machine.ts';
import type { Machine } from '../machine.ts';
import { remarkOf, remarkOn } from '../source/diagnostics.ts';
import { chooseFigure, oneLine, printRemarks, readPage } from '../source/page.ts';
import { readChallenge } from './challenge.ts';
import { stoppedAfter } from './check.ts';
import { outcomesOf } from './outcomes.ts';
import type { Outcome } from './outcomes.ts';

function describe({ words, measured, isWon, reason }: Outcome, names: readonly string[]): string {
  const values = names.map((name) => {
    const reading = readCondition(`${name}=none`, measured);
    return `${name}=${('actual' in reading && reading.actual) || 'none'}`;
  });
  const text = reason?.element.textContent?.replace(/\s+/g, ' ').trim();
  const verdict = isWon
    ? 'Won'
    : reason
      ? `${reason.isFinal ? 'Lost for good' : 'Lost'}: ${text}`
      : 'Lost, with no reason';
  return [words.join(', '), values.join('; '), verdict].map(oneLine).join('\n  ');
}

export async function execute(args: Arguments, machine: Machine): Promise<boolean> {
  const page = await readPage(args.onlyPage, machine);
  const id = args.text('id');
  const chosen = id === null ? page.figures : [chooseFigure(page, page.figures, id)];
  const found = page.root.querySelectorAll('ds-challenge').flatMap((element) => {
    const [own = ''] = attachedIds(element.getAttribute('for') ?? '', element);
    const named = own === '' ? diagramOf(element) : diagramWithId(element, own);
    return chosen.filter((figure) => figure.element === named).map((figure) => ({ element, figure }));
  });
  if (found.length === 0) throw new Error(`${page.path}: no <ds-challenge> found${id === null ? '' : ` for "${id}"`}`);
  const figures = found.map(({ figure }) => figure);
  if (!(await preflight(page, figures, machine))) return false;
  const more = args.all('show').flatMap((list) => list.split(',').flatMap((name) => name.trim() || []));

  for (const { element, figure } of found) {
    const place = `${page.path}:${element.line}`;
    const challenge = await inContext(place, () => readChallenge(element, page.diagrams.get(figure)!));
    if (printRemarks(page, challenge.mistakes.map(remarkOf), machine) > 0) return false;
    const { outcomes, isComplete } = await inContext(place, () => outcomesOf(challenge));
    for (const name of more) {
      const value = outcomes[0] && readValue(name, { ...outcomes[0].measured, readouts: {} });
      if (value && 'mistake' in value) throw new Error(`${place}: --show ${inEnglish(value.mistake)}`);
    }
    const tests = [...challenge.goal.map(({ test }) => test), ...challenge.reasons.flatMap(({ when }) => when)];
    const names = [...new Set([...tests.map(readoutOf), ...more])];
    const heading = `${place}: ${outcomes.filter(({ isWon }) => isWon).length} of ${outcomes.length} attempts win`;
    machine.print([heading, ...outcomes.map((outcome) => describe(outcome, names)), ''].join('\n'));
    if (!isComplete) printRemarks(page, [remarkOn(element, stoppedAfter(outcomes.length))], machine, 'note: ');
  }
  return true;
}
