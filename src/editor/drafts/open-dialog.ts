/** The Open dialog: drafts, starters and the way to the gallery. */
import { html, render } from 'lit';
import { encodeLink } from '../links/link.ts';
import type { Drafts } from './drafts.ts';
import { starters } from './starters.ts';
import type { Draft } from './store.ts';

const dates = new Intl.DateTimeFormat('en', { dateStyle: 'medium', timeStyle: 'medium' });

/** A draft has no name, so this is its first heading, label or title, or else its first words. */
function titleOf({ text }: Draft): string {
  const start = text.slice(0, 2000);
  const title = /(?:<h\d>|^#+ |label="|^[ \t]*title:? ["']?)([^"<\n]+)/m.exec(start)?.[1];
  const words = title ?? start.replace(/^---\n[^]*?\n---|^(?:%%|```).*|<[^<>]*>/gm, ' ');
  return (words.trim() || start.trim()).replace(/\s+/g, ' ').slice(0, 80) || 'Empty';
}

export function showOpenDialog(dialog: HTMLDialogElement, drafts: Drafts): void {
  const saved = drafts.store.list();
  const openId = drafts.keeper.current?.id;
  /** They stay in storage until the dialog closes, so that they can be restored. */
  const deleted = new Set<Draft>();
  dialog.onclose = () => deleted.forEach(({ id }) => drafts.store.delete(id));

  function open(target: Draft | string): void {
    dialog.close();
    void drafts.open(target);
  }

  function toggle(draft: Draft): void {
    if (!deleted.delete(draft)) deleted.add(draft);
    update();
  }

  function row(draft: Draft) {
    const title = titleOf(draft);
    const verb = deleted.has(draft) ? 'Restore' : 'Delete';
    return html`<li>
      <button type="button" ?disabled=${deleted.has(draft)} @click=${() => open(draft)}>
        <span>${title}</span>
        <span class="hint">${dates.format(draft.savedAt)}${draft.id === openId ? ', open now' : ''}</span>
      </button>
      <button type="button" aria-label="${verb} ${title}" @click=${() => toggle(draft)}>${verb}</button>
    </li>`;
  }

  function update(): void {
    const starts = [{ name: 'Empty, for pasting Mermaid', text: '' }, ...starters].map(
      ({ name, text }) => html`<button type="button" @click=${() => open(encodeLink(text))}>${name}</button>`,
    );
    render(
      html`<div class="row">
          <h2 id="open-title">Open</h2>
          <button type="button" @click=${() => dialog.close()}>Close</button>
        </div>
        <h3>Start a new draft</h3>
        <div class="row">${starts}</div>
        <p>Or pick any figure in the <a href="elements.html">gallery</a> or the <a href="index.html">guide</a>.</p>
        <h3>Your drafts</h3>
        <p class="hint">Every text that you change is kept here, in this browser only.</p>
        <ul class="drafts" ?hidden=${saved.length === 0}>
          ${saved.map(row)}
        </ul>`,
      dialog,
    );
  }

  update();
  dialog.showModal();
}
