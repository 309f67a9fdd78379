/** Shows the results of `check` in the panel, with a verdict in the toolbar. */
import { byId, setText, stamp } from './dom.ts';
import type { Finding, Report } from './messages.ts';

export function showVerdict(text: string, state: 'good' | 'bad' | 'unknown'): void {
  const verdict = byId('verdict');
  setText(verdict, text);
  verdict.dataset['state'] = state;
}

/** The list stays until the next report, so that the panel does not jump on every save. */
export function showChecking(): void {
  showVerdict('Checking…', 'unknown');
  setText(byId('no-problems'), 'Checking…');
  byId('problems').setAttribute('aria-busy', 'true');
}

export function showUnchecked(verdict: string): void {
  showVerdict(verdict, 'unknown');
  setText(byId('no-problems'), 'Nothing has been checked.');
  byId('no-problems').hidden = false;
  byId('problems').replaceChildren();
}

/** @param reveal - Scrolls the page to a line of the source. */
export function showProblems(
  { problems, notes, isPartial }: Report,
  source: string,
  reveal: (line: number) => void,
): void {
  const lines = source.split(/\r\n?|\n/);
  const item = (suffix: string) => (finding: Finding) => {
    const { line, text } = finding;
    const code = lines[line - 1]?.trim().slice(0, 200) ?? '';
    const element = stamp('problem', { b: `Line ${line}${suffix}`, span: text, code });
    element.classList.toggle('note', suffix !== '');
    element.addEventListener('click', () => reveal(line));
    return element;
  };
  const list = byId('problems');
  list.replaceChildren(...problems.map(item('')), ...notes.map(item(', note')));
  list.removeAttribute('aria-busy');
  setText(byId('no-problems'), 'None found.');
  byId('no-problems').hidden = problems.length > 0;
  const count = problems.length;
  if (count === 0 && isPartial) showVerdict('Partly checked', 'unknown');
  else showVerdict(`${count || 'No'} problem${count === 1 ? '' : 's'}`, count === 0 ? 'good' : 'bad');
}
