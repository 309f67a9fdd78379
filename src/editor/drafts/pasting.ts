/** Opens a pasted link, and takes the diagram out of a pasted answer. */
import { html, render } from 'lit';
import { fragmentIn } from '../links/pasted-link.ts';
import { lineBefore, replaceSpan } from '../post/lines.ts';
import type { Session } from '../session.ts';
import type { Drafts } from './drafts.ts';
import { replacesMost } from './keeper.ts';
import { starters } from './starters.ts';

const removed = 'The text around the diagram was removed. Undo restores it.';

export function connectPasting(host: HTMLElement, session: Session, drafts: Drafts): void {
  function openLink(event: ClipboardEvent): void {
    const fragment = fragmentIn(event.clipboardData?.getData('text/plain') ?? '');
    const { text, format } = session.post;
    const { from, to } = session.view.state.selection.main;
    // In the author's own post, or after a space, bracket or quote in a line, it is meant as a link in the text.
    const isInPost = drafts.keeper.current && format !== 'description' && 2 * (to - from) < text.trim().length;
    if (!fragment || isInPost || /[^\s>]\s*\s$|[("'=<]$/.test(lineBefore(text, from))) return;
    event.preventDefault();
    void drafts.open(fragment);
  }

  function keepDiagram(click?: Event): void {
    const { text, pasted } = session.post;
    drafts.keeper.keep();
    session.apply(replaceSpan(text, { from: 0, to: text.length }, pasted?.text ?? text));
    session.announce(removed);
    host.hidden = false;
    render(html`<span>${removed}</span>`, host);
    // The button is gone, and focus on the text would bring up a phone's keyboard.
    if (click) host.parentElement!.querySelector<HTMLElement>('[aria-selected="true"]')!.focus();
  }

  session.view.contentDOM.addEventListener('paste', openLink, true);
  session.subscribe((change) => {
    if (change !== 'text' && change !== 'open') return;
    const { post, lastEdit } = session;
    const hint = post.text === starters[0].text ? 'To draw your own, paste Mermaid over this.' : '';
    host.hidden = !post.pasted && !hint;
    const button = html`<button type="button" class="primary" @click=${keepDiagram}>Remove</button>`;
    render(post.pasted ? html`<span>${post.pasted.problem.text}.</span>${button}` : hint, host);
    if (!post.pasted || post.pasted.problem.isNote || change !== 'text' || !lastEdit!.isUserEvent('input.paste'))
      return;
    // If the paste only adds to a text, the rest is the author's own, and theirs to remove.
    if (replacesMost(lastEdit!) || lastEdit!.startState.sliceDoc().trim() === '') queueMicrotask(keepDiagram);
  });
}
