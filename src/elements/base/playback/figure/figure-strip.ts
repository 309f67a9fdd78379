/** The chart or sequence diagram of a built-in figure. It stands in for the child that the figure's source has. */
import type { Strip } from '../../../../models/kernel/figure.ts';
import { namedFigure } from '../../../../story/figure/span.ts';
import type { FigureMarkup } from '../../../../story/figure/span.ts';
import type { DiagramContext } from '../../context.ts';
import { expected } from '../../page/hand-over.ts';
import { loadPart } from '../../page/load-part.ts';

/**
 * A page may load only one diagram's file, so the diagram has to fetch its strip's element. Each module registers its
 * tag, and nothing that it exports is used here.
 */
const definitions: Record<Strip['slug'], () => Promise<unknown>> = {
  chart: () => import('../../../chart/ds-chart.ts'),
  sequence: () => import('../../../sequence/ds-sequence.ts'),
};

type Owner = FigureMarkup & { readonly markup: { readonly authored: object } };

export class FigureStrip {
  readonly #context: DiagramContext;
  readonly #session: Owner;
  #shown: { readonly strip: Strip; readonly element: HTMLElement } | null = null;
  /** The markup with which it could not be shown. It is tried again after the next edit. */
  #failedWith: object | null = null;

  constructor(context: DiagramContext, session: Owner) {
    this.#context = context;
    this.#session = session;
  }

  /** The same element for as long as the figure stays. Reading it downloads its code. */
  get element(): HTMLElement | null {
    const strip = namedFigure(this.#session)?.strip;
    if (!strip || this.#failedWith === this.#session.markup.authored) return (this.#shown = null);
    if (this.#shown?.strip !== strip) this.#shown = { strip, element: this.#create(strip) };
    const { element } = this.#shown;
    // It would inherit the language of the shell's words, which may be a fallback.
    if (element.lang !== this.#context.language.tag) element.lang = this.#context.language.tag;
    return element;
  }

  #create({ slug, attributes, height }: Strip): HTMLElement {
    const element = document.createElement(`ds-${slug}`);
    // It then starts and renders in tasks of its own, apart from the one that runs its module.
    if (!customElements.get(element.localName)) expected.add(element);
    for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
    element.setAttribute('exportparts', 'scrubber');
    element.style.minBlockSize = `${height}px`;
    const leaveOut = (): void => {
      this.#failedWith = this.#session.markup.authored;
      this.#context.updates.ask();
    };
    // An edit may remove a node that it names. The author never wrote its attributes, so the page shows no mistake.
    element.addEventListener('ds-error', (event) => {
      event.stopPropagation();
      if ((event as CustomEvent<{ code: string }>).detail.code === 'bad-attribute') leaveOut();
    });
    loadPart(definitions[slug]).catch(leaveOut);
    return element;
  }
}
