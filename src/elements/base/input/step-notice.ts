/** What a step says after its control was used: an answer, or that the picture no longer matches the text. It offers a reset. */
import { css, html, nothing, render, unsafeCSS } from 'lit';
import { asChild } from '../../../story/markup/children.ts';
import { answerSelector, answerText } from '../../../story/markup/parse-step.ts';
import type { DiagramContext } from '../context.ts';
import { visuallyHidden } from '../style/fragments.ts';
import { tokenRules } from '../style/tokens.ts';
import type { DsValue } from '../value/value.ts';

const styles = css`
  ${unsafeCSS(tokenRules())}
  /* It takes no space, since moving the steps could change which one is current. */
  :host {
    position: absolute;
    z-index: 1;
    display: block;
    pointer-events: none;
  }
  .shown {
    display: flex;
    align-items: center;
    justify-content: space-between;
    margin-block-start: 2px;
    padding-inline-start: 10px;
    border: 1px solid var(--_accent);
    border-radius: 10px;
    background: var(--_page);
    color: var(--_text);
    font-size: 0.875rem;
    line-height: 1.2;
    text-align: start;
    text-indent: 0;
    pointer-events: auto;
  }
  /* The answer itself is on the page. This copy is only announced. */
  .answered {
    display: flex;
    justify-content: end;
    font-size: 0.875rem;
    line-height: 1.2;
  }
  .answered [role='status'] {
    position: absolute;
    ${visuallyHidden}
  }
  .raised {
    translate: 0 calc(-100% - var(--_block) - 4px);
  }
  button {
    position: relative;
    flex: none;
    min-block-size: 24px;
    padding: 0 12px;
    border: 0;
    border-radius: 9px;
    background: none;
    color: var(--_accent);
    font: inherit;
    font-weight: 600;
    text-decoration: underline;
    cursor: pointer;
    pointer-events: auto;
  }
  /* A target of 44 px for fingers. */
  button::after {
    content: '';
    position: absolute;
    inset: -4px 0 -16px;
  }
  :focus-visible {
    outline: 2px solid var(--_focus);
  }
  @media print {
    :host {
      display: none;
    }
  }
`;

/** An answer, the wait for one, or a note. */
type Message = HTMLElement | 'waiting' | `step.${'changed' | 'continued' | 'branched' | 'refused'}` | null;

/** With the number that each `<ds-value>` shows, and not its fallback. */
const spoken = (answer: HTMLElement): string =>
  answerText(answer, asChild(answer, (value) => (value as Partial<DsValue>).said).textContent);

export class StepNotice {
  readonly #context: DiagramContext;
  readonly #reset: () => void;
  readonly #host: HTMLElement;
  #block: Element | null = null;
  /** The control's paragraph. */
  #paragraph: Element | null = null;
  #message: Message = null;
  #text: unknown;
  /** The window ends above its usual place, so it is drawn above the control. */
  #isRaised = false;
  /** The window ends even above the end of the answers. */
  #isOutOfView = false;
  readonly #resizes = new ResizeObserver(() => this.#render());
  readonly #fold: IntersectionObserver;

  constructor(context: DiagramContext, reset: () => void) {
    this.#context = context;
    this.#reset = reset;
    this.#host = context.host.ownerDocument.createElement('span');
    this.#host.setAttribute('data-ds-notice', '');
    this.#host.attachShadow({ mode: 'open' }).adoptedStyleSheets = [styles.styleSheet!];
    const follow = (entries: readonly IntersectionObserverEntry[]): void => {
      this.#isRaised = entries.at(-1)!.intersectionRatio < 0.99;
      this.#isOutOfView = entries.at(-1)!.intersectionRatio === 0;
      this.#render();
    };
    const view = { root: context.host.ownerDocument, rootMargin: '1000000px 1000000px 0px', threshold: [0, 0.99] };
    this.#fold = new IntersectionObserver(follow, view);
    // A translation may arrive while the notice is shown.
    context.host.addController({
      hostUpdated: () => this.#message && context.language.text !== this.#text && this.#render(),
    });
  }

  get hasFocus(): boolean {
    return this.#host.matches(':focus-within');
  }

  /** Goes under the step's answers, or else the control's paragraph. It is still empty, because only changes in a live region are announced. */
  place(step: Element, control: Element | null): void {
    const paragraph = control?.closest('p');
    const isInside = paragraph && step.contains(paragraph);
    this.#paragraph = isInside ? paragraph : control;
    const block = [...step.querySelectorAll(answerSelector)].at(-1) ?? (isInside ? paragraph : step);
    if (block === this.#block) return;
    this.#block = block;
    this.#resizes.disconnect();
    this.#resizes.observe(block);
    this.#fold.observe(this.#host);
    if (block === step) step.append(this.#host);
    else block.after(this.#host);
    this.#render();
  }

  remove(): void {
    this.show(null);
    this.#block = null;
    this.#resizes.disconnect();
    this.#fold.disconnect();
    this.#host.remove();
  }

  show(message: Message): void {
    const before = this.#message;
    if (message === before && !(message instanceof Object)) return;
    if (before instanceof Object && before !== message) {
      before.removeAttribute('data-ds-shown');
      before.hidden = true;
    }
    this.#message = message;
    this.#render();
  }

  /** Below the end of the window, an answer is drawn above its control instead, and so the page need not scroll. */
  #reveal(answer: HTMLElement, scheme: string): void {
    answer.hidden = false;
    answer.setAttribute('data-ds-shown', '');
    answer.style.removeProperty('color-scheme');
    if (!this.#isOutOfView || !this.#paragraph) return;
    const lift = this.#paragraph.getBoundingClientRect().top - answer.getBoundingClientRect().bottom - 8;
    answer.style.setProperty('--_lift', `${lift}px`);
    answer.style.setProperty('color-scheme', scheme);
    answer.setAttribute('data-ds-shown', 'raised');
  }

  #render(): void {
    const { language, preferences, settings } = this.#context;
    const text = (this.#text = language.text);
    const message = this.#message;
    const scheme = preferences.scheme(String(settings.get('theme')));
    const isNote = typeof message === 'string' && message !== 'waiting';
    if (message instanceof Object) this.#reveal(message, scheme);
    const { offsetWidth = 0, offsetHeight = 0 } = (this.#block as HTMLElement | null) ?? {};
    this.#host.style.cssText = `inline-size:${offsetWidth}px;--_block:${offsetHeight}px`;
    const state = isNote ? `shown ${this.#isRaised ? 'raised' : ''}` : message ? 'answered' : '';
    const said = isNote ? text(message) : message instanceof Object ? spoken(message) : nothing;
    const reset = html`<button type="button" part="reset" @click=${this.#reset}>${text('step.reset')}</button>`;
    render(
      html`<span class="root ${scheme} ${state}" part=${isNote ? 'base' : nothing} lang=${text.words}
        ><span role="status">${said}</span>${message ? reset : nothing}</span
      >`,
      this.#host.shadowRoot!,
    );
  }
}
