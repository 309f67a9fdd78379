/** Connects the editor's text and cursor to its preview. */
import type { LineMoment, Report } from '../check/report.ts';
import { replacesMost } from '../drafts/keeper.ts';
import { figureAt } from '../post/post.ts';
import type { Session } from '../session.ts';
import { scriptRowAt } from './script-row.ts';

interface Target {
  readonly figure: number;
  readonly moment: LineMoment;
  /** The index among the figure's steps, or -1. */
  readonly step: number;
}

function targetAt({ figures }: Report, line: number): Target | undefined {
  const targets = figures.flatMap(({ moments }, figure) => {
    const steps = moments.filter(({ kind }) => kind === 'step').sort((a, b) => a.line - b.line);
    return moments
      .filter((moment) => moment.line <= line && line <= moment.lastLine)
      .map((moment) => ({ figure, moment, step: steps.indexOf(moment) }));
  });
  // A report has no columns, so it cannot tell which of several moments on a line is meant.
  return targets.length === 1 ? targets[0] : undefined;
}

export function follow(session: Session): void {
  const { preview, view } = session;
  /** The cursor has moved, and its moment is not shown yet. */
  let isDue = false;
  /** Typing within a line must not undo what the author has since done in the picture. */
  let last = '';
  let isOnRow = false;

  async function showMoment(): Promise<void> {
    const shown = await preview.shown();
    const { report, post } = session;
    if (!isDue || shown !== post || report?.text !== post.text) return;
    isDue = false;
    const { head } = view.state.selection.main;
    const target = targetAt(report, view.state.doc.lineAt(head).number);
    const figure = target?.figure ?? figureAt(post, head);
    const ms = target?.moment.ms;
    const row = ms === undefined && figure >= 0 ? scriptRowAt(post, post.figures[figure]!, head) : undefined;
    const key = [figure, target?.step, ms, row].join();
    if (key === last) return;
    last = key;
    isOnRow = row !== undefined;
    if (target && target.step >= 0) await preview.call('showStep', figure, target.step);
    else if (row !== undefined) await Promise.all([preview.reveal(figure), preview.call('showRow', figure, row)]);
    else if (figure >= 0) await Promise.all([preview.reveal(figure), ms !== undefined && preview.seek(figure, ms)]);
  }

  // A figure that cannot run has no moment to show, and the check says why.
  const ignore = (): void => undefined;
  let used: number | undefined;
  preview.on('select', (figure) => {
    session.selected = used = figure;
    used = undefined;
    isDue = false;
  });
  view.contentDOM.addEventListener('pointerdown', () => (last = ''));
  // The author may have pressed a script's switch, which the next edit discards.
  view.contentDOM.addEventListener('focus', () => isOnRow && (last = ''));
  session.subscribe((change) => {
    if (change === 'open' || change === 'text') void preview.show(session.post);
    // The moment of the old figure means nothing in one that was pasted over it.
    const edit = change === 'text' ? session.lastEdit : undefined;
    if (change === 'open' || (edit?.isUserEvent('input.paste') && replacesMost(edit))) {
      isDue = false;
      last = '';
      void preview.reset();
    }
    // Scrolling would move a figure from under the pointer that selected it.
    if (change === 'figure' && used === undefined) preview.reveal(session.selected).catch(ignore);
    isDue ||= change === 'cursor';
    if (isDue) showMoment().catch(ignore);
  });
}
