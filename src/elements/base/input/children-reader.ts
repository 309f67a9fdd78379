/** Reads a diagram's timed and concept-specific children on connection and whenever they change. */
import type { ReactiveController } from 'lit';
import type { WrittenSettings } from '../../../story/settings/settings.ts';
import type { DiagramContext } from '../context.ts';
import type { Session } from '../playback/session.ts';

const strips = 'ds-chart,ds-sequence,[data-ds=chart],[data-ds=sequence]';
const everything = { childList: true, subtree: true, attributes: true, characterData: true };

export class ChildrenReader<Config extends object, State> implements ReactiveController {
  readonly #context: DiagramContext;
  readonly #session: Session<Config, State>;
  readonly #written: WrittenSettings;
  readonly #observer: MutationObserver;
  /** The last value read from the concept-specific children. */
  #said = '';

  constructor(context: DiagramContext, session: Session<Config, State>, written: WrittenSettings) {
    this.#context = context;
    this.#session = session;
    this.#written = written;
    this.#observer = new MutationObserver((records) => {
      const before = session.markup.authored;
      if (records.some(({ target, type }) => target !== context.host || type !== 'attributes')) this.read();
      if (session.markup.authored !== before) session.edition += 1;
    });
  }

  hostConnected(): void {
    this.#observer.observe(this.#context.host, everything);
    this.read();
  }

  hostDisconnected(): void {
    this.#observer.disconnect();
  }

  read(): void {
    this.#slotStrips();
    this.#session.readChildren(this.#readOwn());
  }

  /** A chart or sequence diagram goes under the picture, along with any paragraph that Markdown wrapped it in. */
  #slotStrips(): void {
    for (const child of this.#context.host.children)
      if (!child.slot && (child.matches(strips) || child.querySelector(strips))) child.slot = 'strip';
  }

  /**
   * Reads the system description from the children, and returns its setting if that has changed. If there never were
   * any, the setting is left alone.
   */
  #readOwn(): string | undefined {
    const { children } = this.#session.concept;
    const said = children?.read(this.#context.host);
    if (!children || said === undefined || said === this.#said) return undefined;
    this.#said = said;
    return this.#written.writeText(children.setting, said || null) ? children.setting : undefined;
  }
}
