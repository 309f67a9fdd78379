/** Undo, redo, the choice of figure and the preview's size, which apply to the text and to every panel. */
import { redo, redoDepth, undo, undoDepth } from '@codemirror/commands';
import { byId } from '../../preview/dom.ts';
import type { Session } from '../session.ts';

export function connectHistory(session: Session): void {
  const { view } = session;
  for (const [id, command, depthOf] of [
    ['undo', undo, undoDepth],
    ['redo', redo, redoDepth],
  ] as const) {
    byId(id).addEventListener('click', () => command(view));
    // A button that became `disabled` would lose the focus.
    session.subscribe(() => byId(id).setAttribute('aria-disabled', String(depthOf(view.state) === 0)));
  }
  // A panel's field would otherwise use its own history. One that does not write to the text keeps it.
  addEventListener('keydown', (event) => {
    const key = event.key.toLowerCase();
    // The keys belong to the IME, so Enter must not submit a form. Safari ends the composition before it sends Enter.
    const isComposing = event.isComposing || event.keyCode === 229;
    if (isComposing && key === 'enter' && (event.target as Element).matches('form input')) event.preventDefault();
    const isShortcut =
      !isComposing && (event.ctrlKey || event.metaKey) && !event.altKey && (key === 'z' || key === 'y');
    if (!isShortcut || (event.target as Element).closest('.cm-editor, dialog, form input, [type="search"]')) return;
    event.preventDefault();
    (key === 'y' || event.shiftKey ? redo : undo)(view);
  });
}

export function connectFigureList(session: Session): void {
  const list = byId<HTMLSelectElement>('figures');
  list.addEventListener('change', () => {
    session.selected = list.selectedIndex;
    void session.preview.reveal(session.selected);
  });
  session.subscribe(() => {
    const names = session.post.figures.map(({ tag }, index) => `Figure ${index + 1}: ${tag}`);
    if (names.join('') !== list.textContent) list.replaceChildren(...names.map((name) => new Option(name)));
    list.selectedIndex = session.selected;
    list.hidden = names.length < 2;
  });
}

/** A small preview uses the compact layout. With the whole window, a figure looks as it will in a post. */
export function connectFullPreview(): void {
  const button = byId('enlarge');
  const set = (isFull?: boolean): void =>
    button.setAttribute('aria-pressed', String(document.body.classList.toggle('full-preview', isFull)));
  button.addEventListener('click', () => set());
  byId('status').addEventListener('click', () => set(false));
}
