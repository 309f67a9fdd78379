/**
 * Words with `data-ds-point`. Each takes the colour and shape of its object, and highlights the object on hover, focus or tap.
 * Loaded only by pages that have such words.
 */
import { render } from 'lit';
import { defaults } from '../../../scene/palette.ts';
import type { Role } from '../../../scene/picture.ts';
import { ROLES } from '../../../scene/roles.ts';
import { pointSelector, targetOf } from '../../../story/markup/parse-step.ts';
import { pointedIcons } from '../../../story/picture/pointing.ts';
import { idsNamed } from '../../../story/picture/subjects.ts';
import { schemeOf } from '../page/page-scheme.ts';
import type { DiagramContext } from '../context.ts';
import type { Session } from '../playback/session.ts';
import type { Stage } from '../stage/stage.ts';
import { glyph } from '../ui/legend-and-facts.ts';

const word = `${pointSelector}[aria-pressed]`;
const styles = `
${word}{display:inline-block;cursor:pointer;border-radius:.2em;text-decoration-line:underline;text-decoration-style:dotted;text-underline-offset:.2em;text-decoration-thickness:1px}
${word}:is(:hover,:focus-visible,[aria-pressed=true]){text-decoration-style:solid;text-decoration-thickness:2px}
${word} .glyph{display:inline;inline-size:.8em;block-size:.8em;margin-inline-end:.2em;vertical-align:-.05em;overflow:visible;fill:var(--_glyph);stroke:none}
${word} .over{fill:none;stroke:var(--_glyph);stroke-width:1.6}
@media screen and (forced-colors:none){${word}[role=button]{color:var(--_word,inherit)}}
@media (forced-colors:active){${word}{--_glyph:CanvasText!important}}
@media print{${word}{text-decoration:none}}`;

const styled = new WeakSet<Document>();

function addStyles(page: Document): void {
  if (styled.has(page) || !page.defaultView) return;
  styled.add(page);
  const sheet = new page.defaultView.CSSStyleSheet();
  sheet.replaceSync(styles);
  page.adoptedStyleSheets = [...page.adoptedStyleSheets, sheet];
}

export class PointingWords<Config extends object, State> {
  readonly #context: DiagramContext;
  readonly #session: Session<Config, State>;
  readonly #stage: Stage<Config, State>;
  /** The words of each step. */
  readonly #words: readonly (readonly HTMLElement[])[];
  readonly #listening = new AbortController();
  readonly #roles = new Map<HTMLElement, Role>();
  readonly #undo: (() => void)[] = [];
  #scheme = '';
  #hovered: HTMLElement | null = null;
  #focused: HTMLElement | null = null;
  #pressed: HTMLElement | null = null;

  constructor(
    context: DiagramContext,
    session: Session<Config, State>,
    stage: Stage<Config, State>,
    steps: readonly Element[],
  ) {
    this.#context = context;
    this.#session = session;
    this.#stage = stage;
    this.#words = steps.map((step) => [...step.querySelectorAll<HTMLElement>(pointSelector)]);
    addStyles(context.host.ownerDocument);
    for (const each of this.#words.flat()) this.#activate(each);
    // The visible run already reports model errors.
    this.#addIcons().catch(() => undefined);
    context.host.addController(this);
  }

  hostUpdated(): void {
    if (this.#scheme !== this.#stage.scheme) this.#colour();
  }

  /** Called when the step changes. A focused word stays highlighted, since focusing it caused the change. */
  release(): void {
    this.#pressed = null;
    this.#update();
  }

  dispose(): void {
    this.#listening.abort();
    this.#context.host.removeController(this);
    this.#hovered = this.#focused = null;
    this.release();
    for (const undo of this.#undo) undo();
  }

  #activate(element: HTMLElement): void {
    for (const [name, value] of Object.entries({ role: 'button', tabindex: '0', 'aria-pressed': 'false' })) {
      element.setAttribute(name, value);
      this.#undo.push(() => element.removeAttribute(name));
    }
    const on = <Type extends keyof HTMLElementEventMap>(
      type: Type,
      listener: (event: HTMLElementEventMap[Type]) => void,
    ): void => {
      const handle = (event: HTMLElementEventMap[Type]): void => {
        listener(event);
        this.#update();
      };
      element.addEventListener(type, handle, { signal: this.#listening.signal });
    };
    on('pointerenter', ({ pointerType }) => (this.#hovered = pointerType === 'touch' ? null : element));
    on('pointerleave', () => (this.#hovered = null));
    on('focus', () => (this.#focused = element.matches(':focus-visible') ? element : null));
    on('blur', () => (this.#focused = this.#pressed = null));
    on('click', () => this.#toggle(element));
    on('keydown', (event) => {
      if (event.key === 'Escape') this.#focused = this.#pressed = this.#hovered = null;
      if (event.key !== 'Enter' && event.key !== ' ') return;
      event.preventDefault();
      this.#toggle(element);
    });
  }

  /** Announces the object's name and state, as the screen reader equivalent of the highlight. */
  #toggle(element: HTMLElement): void {
    this.#pressed = this.#pressed === element ? null : element;
    const ids = this.#idsOf(this.#pressed);
    const names = this.#stage.places.filter(({ id }) => ids.includes(id)).map(({ name }) => name);
    this.#context.announcer.answer(names.join('; '), false);
  }

  #idsOf(element: HTMLElement | null): readonly string[] {
    const picture = element && this.#stage.shots.picture();
    return picture ? idsNamed(targetOf(element), picture, this.#session.naming).ids : [];
  }

  #update(): void {
    for (const each of this.#words.flat()) each.setAttribute('aria-pressed', String(each === this.#pressed));
    this.#session.looks.point(this.#idsOf(this.#hovered ?? this.#pressed ?? this.#focused));
  }

  async #addIcons(): Promise<void> {
    const isWanted = (): boolean => !this.#listening.signal.aborted;
    await this.#context.host.ready;
    const { story, steps, plan, naming, settings, tall } = this.#session;
    const icons = await pointedIcons(story, steps, plan, { naming, settings, tall }, isWanted);
    if (!isWanted()) return;
    for (const [at, words] of this.#words.entries())
      for (const each of words) {
        const icon = icons[at]?.get(targetOf(each));
        if (!icon) continue;
        this.#roles.set(each, icon.role);
        const holder = each.ownerDocument.createElement('span');
        render(glyph(icon.role, icon.body), holder);
        const shape = holder.firstElementChild!;
        each.prepend(shape);
        this.#undo.push(() => shape.remove());
      }
    this.#colour();
  }

  /** The words are on the page background, which can differ from the diagram's. */
  #colour(): void {
    this.#scheme = this.#stage.scheme;
    const root = this.#context.host.shadowRoot?.querySelector('.root');
    for (const [element, role] of this.#roles) {
      const scheme = schemeOf(element);
      const own = root && scheme === this.#scheme ? getComputedStyle(root) : null;
      const colourOf = (token: string): string => own?.getPropertyValue(`--_${token}`) || defaults(scheme)[token]!;
      element.style.setProperty('--_word', colourOf(ROLES[role].text));
      element.style.setProperty('--_glyph', colourOf(ROLES[role].line));
    }
  }
}
