/** An element that works on the diagrams named in `for`, or on the diagram around it. */
import { excerpt } from '../../../models/kernel/grammar.ts';
import type { SettingTable } from '../../../models/kernel/settings.ts';
import { attachedWords } from '../../languages/en/attached.ts';
import type { AttachedAdvice } from '../../languages/en/attached.ts';
import type { Change } from '../changes.ts';
import { Companion } from '../companion.ts';
import { LinkedDiagrams } from '../linked-diagrams.ts';
import { diagramIds } from '../page/index.ts';
import { addDefaults } from '../text/index.ts';
import type { Phrase, PhraseValues } from '../text/index.ts';
import { Source } from './source.ts';

addDefaults('en', attachedWords);

export const attachedSettings = {
  for: { kind: 'string', fallback: '', length: 2048, change: 'view' },
  label: { kind: 'string', fallback: '', length: 256, change: 'view' },
  theme: { kind: 'enum', fallback: 'auto', words: ['auto', 'light', 'dark'], change: 'view' },
} as const satisfies SettingTable;

const advice = (template: AttachedAdvice, values: PhraseValues): Phrase => ({ template, values });

export abstract class Attached extends Companion {
  /** How many diagrams `for` may name. */
  protected abstract readonly mostSources: number;
  readonly #linked = new LinkedDiagrams(
    this,
    () => this.#attach(),
    () => undefined,
  );
  #sources: readonly Source[] = [];
  #pending = false;

  constructor() {
    super();
    this.addController(this.#linked);
  }

  /** The diagrams in the order of `for`. Empty until all of them are ready. */
  protected get sources(): readonly Source[] {
    return this.#sources.every(({ isReady }) => isReady) ? this.#sources : [];
  }

  /** Called after an attribute, the list of diagrams, or one of their runs or playheads has changed. */
  protected abstract refresh(): void;

  /** Waits for a microtask: a diagram reports several changes while it restarts, and only the result matters. */
  protected requestRefresh(): void {
    if (this.#pending) return;
    this.#pending = true;
    queueMicrotask(() => {
      this.#pending = false;
      this.refresh();
    });
  }

  protected override follow(): void {
    const ids = this.idsOf(String(this.readSetting('for')).replaceAll(',', ' '));
    this.#linked.follow(ids.length > 0 ? ids : ['']);
    this.requestRefresh();
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#attach();
  }

  /** Shows a message about an attribute, or removes it. */
  protected complain(attribute: string, phrase: Phrase | null): void {
    if (!phrase) return this.problems.clear(attribute);
    const value = excerpt(String(this.readSetting(attribute)));
    const topic = `${attribute} ${value}`;
    this.problems.report(attribute, { code: 'bad-attribute', topic, recoverable: true, attribute, value, phrase });
  }

  #attach(): void {
    const { links } = this.#linked;
    for (const source of this.#sources) source.release();
    const mistake = this.#mistake();
    const changed = (change: Change): void => {
      this.requestRefresh();
      if (change !== 'words') return;
      this.preferences.forget();
      this.requestUpdate();
    };
    const isComplete = !mistake && links.every(({ diagram }) => diagram);
    this.#sources = isComplete ? links.map(({ id, diagram }) => new Source(id, diagram!, changed)) : [];
    this.complain('for', mistake);
    changed('words');
  }

  #mistake(): Phrase | null {
    const { links } = this.#linked;
    const tag = `<${this.localName}>`;
    const value = excerpt(String(this.readSetting('for')));
    if (links.length > this.mostSources)
      return advice('for="{value}" names too many diagrams. The limit is {most}', { value, most: this.mostSources });
    const wrong = links.find(({ fault }) => fault);
    if (!wrong) return null;
    const ids = diagramIds(this).join(', ');
    if (ids === '') return advice('{tag} needs a diagram. Give the diagram an id and name it in for="…"', { tag });
    return wrong.id === ''
      ? advice('{tag} needs for="…" with the id of a diagram: {ids}', { tag, ids })
      : advice('for="{value}": no diagram has the id "{id}". Choose from: {ids}', {
          value,
          id: excerpt(wrong.id),
          ids,
        });
  }
}
