/** The steps of a trail as an ordered list. It lies over the bottom of the stage, so it never moves the page. */
import { css, html, render } from 'lit';
import type { Moment } from '../../../story/concept.ts';
import { endsOf, isFault } from '../../../story/trail/marks.ts';
import type { Trail } from '../../../story/trail/steps.ts';
import { addStyles } from '../page/styled-element.ts';

const styles = css`
  .trail {
    position: absolute;
    inset-block-end: 0;
    inset-inline: 0;
    display: flex;
    flex-wrap: wrap;
    place-content: center;
    gap: 2px 18px;
    min-block-size: calc(40 * var(--u));
    margin: 0;
    padding: 1px 10px 5px;
    list-style: none;
    font: 600 calc(15 * var(--u)) / 1.2 var(--_font);
    pointer-events: none;
  }
  .trail li {
    padding-inline: 0.3em;
    border-radius: 1em;
    background: color-mix(in srgb, var(--_surface) 85%, transparent);
    color: var(--_text);
  }
  .trail .fault {
    color: var(--_fail-text);
  }
  .trail:not(.vh) ~ :is(.footnote, .notices) {
    margin-block-end: calc(44 * var(--u));
  }
  /* The play button lies over a corner of the stage. */
  .bare .trail,
  .no-bar.no-readouts.no-captions .trail {
    padding-inline-start: 54px;
  }
  .compact .base:not(.bare) .trail {
    padding-inline-end: 50px;
  }
  @container (width < 620px) {
    .trail {
      justify-content: start;
      column-gap: 7px;
      min-block-size: calc(46 * var(--u));
      font-size: calc(13 * var(--u));
    }
  }
  @media print {
    .trail {
      position: static;
      order: 2;
    }
  }
`;

export class TrailList {
  readonly #list: HTMLElement;
  readonly #nodes: Element;

  constructor(root: ShadowRoot) {
    addStyles(root, styles);
    this.#nodes = root.querySelector('.nodes')!;
    this.#list = Object.assign(root.ownerDocument.createElement('ol'), { id: 'trail', className: 'trail' });
    this.#list.part.add('trail');
  }

  /**
   * An empty list keeps its height, so that the picture does not jump when playback pauses.
   *
   * @param side - The px that the readout cards cover at the left and right.
   * @param isSeen - False leaves the list to screen readers.
   * @returns The height that it covers, in px.
   */
  show(
    trail: Trail | undefined,
    moment: Moment<unknown>,
    side: { left: number; right: number },
    isSeen: boolean,
  ): number {
    const list = this.#list;
    if (!list.isConnected) this.#nodes.after(list);
    const items = trail?.steps.map(
      (step, at) =>
        html`<li class=${isFault(step) ? 'fault' : ''}>
          <span aria-hidden="true">${at + 1}. </span><span class="vh">${endsOf(step, moment)} </span>${step.text}
        </li>`,
    );
    render(items, list);
    list.setAttribute('aria-hidden', String(!trail));
    // A label would replace the items in the picture's description.
    list.title = trail ? moment.text('trail.heading') : '';
    this.#nodes.setAttribute('aria-describedby', trail ? `${list.id} help` : 'help');
    Object.assign(list.style, { left: `${side.left}px`, right: `${side.right}px` });
    list.classList.toggle('vh', !isSeen);
    return isSeen ? list.offsetHeight : 0;
  }

  remove(): void {
    this.#list.remove();
    this.#nodes.setAttribute('aria-describedby', 'help');
  }
}
