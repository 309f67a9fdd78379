/**
 * Checks the parsed page for mistakes, such as unknown attributes, reading steps without a diagram and unclosed tags.
 */
import type { ReactiveController } from 'lit';
import type { Concept } from '../../../story/concept.ts';
import type { DiagramContext } from '../context.ts';
import { checkAttributes } from '../checks/unknown-attributes.ts';
import { loadPart } from '../page/load-part.ts';
import { elementsWithId, idOfDiagram } from '../../../story/markup/find-diagram.ts';
import { nextTask } from '../../../story/run/slices.ts';
import { checkPlace } from '../children/child-elements.ts';

export class PageChecks implements ReactiveController {
  readonly #context: DiagramContext;
  readonly #concept: Pick<Concept<object, unknown>, 'actions' | 'children'>;
  /** Selector for the children allowed in a diagram. */
  readonly #known: string;
  #unwatchSteps: (() => void) | undefined;

  constructor(context: DiagramContext, concept: Pick<Concept<object, unknown>, 'actions' | 'children'>) {
    this.#context = context;
    this.#concept = concept;
    this.#known = [
      'ds-at,ds-note,ds-slider,img,[slot=caption],[slot=description],[slot=strip],[data-ds]:not([data-ds=node],[data-ds=link])',
      concept.children?.selector ?? [],
    ]
      .flat()
      .join();
  }

  hostConnected(): void {
    const { ownerDocument: page } = this.#context.host;
    if (page.readyState === 'loading')
      page.addEventListener('DOMContentLoaded', () => this.hostConnected(), { once: true });
    else this.#look(page);
  }

  hostDisconnected(): void {
    this.#unwatchSteps?.();
    this.#unwatchSteps = undefined;
  }

  /** Checks for children that the diagram has no use for. */
  lookInside(): void {
    const { host, problems } = this.#context;
    if (host.querySelector(`:scope>:not(${this.#known})`) || host.textContent.includes('<ds-'))
      Promise.all([loadPart(() => import('../checks/unclosed-tag.ts')), host.updateComplete]).then(
        ([{ checkContent }]) => checkContent(host, problems),
        () => undefined,
      );
  }

  #look(page: Document): void {
    const { host, settings, problems } = this.#context;
    checkAttributes(host, settings.specs, problems);
    this.lookInside();
    // These search the whole page.
    void nextTask('background').then(() => host.isConnected && this.#lookAround(page));
  }

  #lookAround(page: Document): void {
    const { host, problems } = this.#context;
    page.querySelectorAll('[data-ds=at],[data-ds=note],[data-ds=node],[data-ds=link]').forEach(checkPlace);
    this.#lookAtReferences(page);
    if (page.querySelector('[data-ds-for]:not([data-ds]),ds-steps,[data-ds=steps]'))
      loadPart(() => import('../checks/steps-without-diagram.ts')).then(
        ({ watchSteps }) => {
          if (host.isConnected) this.#unwatchSteps = watchSteps(host, problems);
        },
        () => undefined,
      );
  }

  /** Checks for buttons that target no diagram, and for an earlier diagram with the same id. */
  #lookAtReferences(page: Document): void {
    const { host, problems } = this.#context;
    const lost = [...page.querySelectorAll<HTMLElement>('[command^="--"]')].filter(
      (button) => button.localName !== 'button' || !page.getElementById(button.getAttribute('commandfor') ?? ''),
    );
    const isShared = elementsWithId(host, idOfDiagram(host)).length > 1;
    if (lost.length > 0 || isShared)
      loadPart(() => import('../checks/page-references.ts')).then(
        ({ reportLostButtons, reportDuplicateId }) => {
          reportLostButtons(
            lost,
            this.#concept.actions.map(({ action }) => action),
          );
          reportDuplicateId(host, problems);
        },
        () => undefined,
      );
  }
}
