/** Follows a reader through links, reloads and changes of the layout. */
import { assert } from '../../assert.ts';
import { isDeep } from '../../options.ts';
import { frames, observersReported, until } from '../../until.ts';
import { layOutChapters } from '../guide/excerpt.ts';
import { frameOf } from '../visit.ts';

export const guide = '/demo/index.html';
export const phone = { width: 390, height: 800 };

/** A page in a frame, which stays valid when the frame navigates. */
export class Tab {
  readonly #frame = frameOf(phone.width, phone.height);

  get view(): Window & typeof globalThis {
    return this.#frame.contentWindow as never;
  }

  get root(): HTMLElement {
    return this.view.document.documentElement;
  }

  one(selector: string): HTMLElement {
    const found = this.view.document.querySelector<HTMLElement>(selector);
    assert.ok(found, `${selector} on the page`);
    return found;
  }

  top(selector: string): number {
    return this.one(selector).getBoundingClientRect().top;
  }

  /** @param css - The server adds it to the page, so that it applies from the start of each load. */
  async open(address: string, css: string): Promise<this> {
    const url = new URL(address, location.href);
    url.searchParams.set('with-style', css);
    this.#frame.src = url.href;
    await this.navigate(() => document.body.append(this.#frame));
    return this;
  }

  async navigate(start: () => void): Promise<void> {
    const loaded = new Promise((resolve) => this.#frame.addEventListener('load', resolve, { once: true }));
    start();
    await loaded;
    await until(() => !this.view.document.querySelector('ds-steps:not(:defined)'), 'the steps');
    await frames(3);
  }

  async resize({ width, height }: typeof phone): Promise<void> {
    Object.assign(this.#frame.style, { width: `${width}px`, height: `${height}px` });
    await until(() => this.view.innerWidth === width && this.view.innerHeight === height, 'the new size');
    await observersReported(this.view.document);
  }

  async scrollTo(selector: string, top: number): Promise<void> {
    this.view.scrollBy({ top: this.top(selector) - top, behavior: 'instant' });
    await observersReported(this.view.document);
  }

  /** Waits for the diagrams that are near, which may change their height as they start. */
  async started(): Promise<void> {
    const isNear = (element: Element): boolean => {
      const { top, bottom, height } = element.getBoundingClientRect();
      return height > 0 && bottom > 0 && top < this.view.innerHeight;
    };
    const diagrams = (): Element[] =>
      [...this.root.querySelectorAll('#tall,#ring,[data-steps-scene=current]')].filter(
        (each) => each.id === 'tall' || (isNear(each.closest('.chapter') ?? each) && isNear(each)),
      );
    await until(() => diagrams().every((each) => each.shadowRoot?.querySelector('[part~=base]')), 'the diagrams');
    const tall = this.root.querySelector('#tall');
    await until(() => !tall || !!tall.shadowRoot!.querySelector('.in-bar'), 'the controls');
    await frames(3);
  }

  /** A change between two frames is corrected just before the next paint, so a single look could come too early. */
  async #comesTo(holds: () => boolean, selector: string, when: string): Promise<void> {
    await this.started();
    for (let frame = 0; frame < 30 && !holds(); frame++) await frames(1);
    const current = this.one(selector).closest('ds-steps')?.querySelector('[aria-current=step]');
    assert.ok(holds(), `${when}, ${selector} is at ${this.top(selector)} px, and the current step is ${current?.id}`);
  }

  showsStep(selector: string, when: string): Promise<void> {
    const isInView = () => this.top(selector) > 0 && this.top(selector) < this.view.innerHeight;
    return this.#comesTo(() => this.one(selector).matches('[aria-current=step]') && isInView(), selector, when);
  }

  showsAt(selector: string, top: number, when: string): Promise<void> {
    return this.#comesTo(() => Math.abs(this.top(selector) - top) <= 2, selector, when);
  }

  /** Leaves the page, and comes back. */
  async back(): Promise<void> {
    await this.navigate(() => this.view.location.assign('/demo/icon.svg'));
    await this.navigate(() => this.view.history.back());
  }

  reload(): Promise<void> {
    return this.navigate(() => this.view.location.reload());
  }

  async grow(selector: string, px: number): Promise<void> {
    this.one(selector).style.height = `${this.one(selector).offsetHeight + px}px`;
    await observersReported(this.view.document);
  }

  async enlargeText(): Promise<void> {
    this.root.style.fontSize = '200%';
    await observersReported(this.view.document);
  }

  /** Records every scroll by script from now on, except those of the returned `scroll`. */
  watchScrolls(): { readonly calls: unknown[]; scroll(top: number): void } {
    const { view } = this;
    const calls: unknown[] = [];
    const scrollBy = view.scrollBy.bind(view) as (options: unknown) => void;
    view.scrollBy = (options?: unknown) => (calls.push(options), scrollBy(options));
    return { calls, scroll: (top) => scrollBy({ top, behavior: 'instant' }) };
  }

  finger(type: string, count: number): void {
    this.root.dispatchEvent(Object.assign(new Event(type, { bubbles: true }), { touches: { length: count } }));
  }
}

/** Starting the guide's diagrams takes most of a visit. Only `DS_DEEP=1` keeps them, and a reload brings them back. */
export async function guideWithoutDiagrams(css = ''): Promise<Tab> {
  const tab = await new Tab().open(guide, css);
  if (isDeep) return tab;
  tab.one('ds-overview').remove();
  for (const scene of tab.root.querySelectorAll('[data-steps-scene]'))
    scene.outerHTML = `<no-diagram id="${scene.id}" style="display: none !important"></no-diagram>`;
  return tab;
}

export async function readingTheGuide(): Promise<Tab> {
  const tab = await guideWithoutDiagrams();
  layOutChapters(tab.view.document);
  await tab.scrollTo('#hashing', 80);
  await tab.started();
  await tab.scrollTo('#ring-2', 400);
  await tab.showsStep('#ring-2', 'before the reload');
  return tab;
}
