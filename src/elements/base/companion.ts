/** Base class for elements that accompany diagrams. Provides settings, error messages, translations and theme. */
import type { PropertyValues } from 'lit';
import { WrittenSettings, settingsOf } from '../../story/settings/settings.ts';
import { Internals } from './page/internals.ts';
import { Preferences } from './page/preferences.ts';
import { DeferredElement } from './page/deferred-element.ts';
import { Problems } from './checks/problems.ts';
import { attributeOf } from '../../models/kernel/settings.ts';
import type { SettingValue } from '../../models/kernel/settings.ts';
import type { HasSettings } from '../../story/settings/settings.ts';
import { reportBadSettings } from '../../story/checks/report-bad-input.ts';
import { checkAttributes } from './checks/unknown-attributes.ts';
import { Language } from './language.ts';
import { PageTranslation } from './page/page-translation.ts';
import type { Translate, Wording } from '../../story/text/strings.ts';
import { sizeType } from './style/type-size.ts';
import { version } from '../../story/version.ts';

export abstract class Companion extends DeferredElement implements HasSettings {
  /** Version of the library. */
  static readonly version = version;

  static override get observedAttributes(): string[] {
    return [
      ...super.observedAttributes,
      ...[...settingsOf(this)].map(([name, spec]) => attributeOf(name, spec)),
      'htmlfor',
      'lang',
      'dir',
    ];
  }

  /** The element's key in the language tables. */
  protected abstract readonly slug: string;
  protected readonly internals = new Internals(this);
  protected readonly problems = new Problems(this, () => this.requestUpdate());
  protected readonly preferences = new Preferences(this, () => this.requestUpdate());
  readonly #settings = new WrittenSettings(settingsOf(this.constructor));
  readonly #early = new Map<string, unknown>();
  readonly #pageTranslation = new PageTranslation();
  readonly #language = new Language(
    this.preferences,
    this.problems,
    () => this.slug,
    () => this.requestUpdate(),
    () => this.wording,
  );

  constructor() {
    super();
    this.addController(this.preferences);
    this.addController(this.#language);
    for (const name of this.#settings.specs.keys()) {
      if (!Object.hasOwn(this, name)) continue;
      this.#early.set(name, (this as unknown as { readonly [key: string]: unknown })[name]);
      Reflect.deleteProperty(this, name);
    }
  }

  /** @internal */
  readSetting(name: string): SettingValue {
    return this.#settings.get(name);
  }

  /** @internal */
  writeSetting(name: string, value: unknown): void {
    if (this.#settings.writeValue(name, value)) this.#written();
  }

  override attributeChangedCallback(attribute: string, before: string | null, now: string | null): void {
    super.attributeChangedCallback(attribute, before, now);
    if (before === now) return;
    // React writes `for` this way when rendering an HTML syntax tree, as in react-markdown.
    if (attribute === 'htmlfor') {
      // During an upgrade, setting an attribute does not call back.
      this.#settings.writeText('for', now);
      return now === null ? this.removeAttribute('for') : this.setAttribute('for', now);
    }
    for (const [name, spec] of this.#settings.specs)
      if (attributeOf(name, spec) === attribute) this.#settings.writeText(name, now);
    this.#written();
  }

  override connectedCallback(): void {
    for (const [name, value] of this.#early) this.writeSetting(name, value);
    this.#early.clear();
    super.connectedCallback();
  }

  protected override startUp(): void {
    super.startUp();
    checkAttributes(this, this.#settings.specs, this.problems);
    this.follow();
  }

  protected override firstUpdated(): void {
    const root = this.renderRoot.querySelector<HTMLElement>('.root');
    if (root) sizeType(root);
  }

  #written(): void {
    if (this.isConnected && this.hasStarted) this.follow();
    this.requestUpdate();
  }

  /** Called when the element connects or a setting changes. */
  protected abstract follow(): void;

  /** The names that its diagram has for roles and items. */
  protected get wording(): Wording | undefined {
    return undefined;
  }

  protected get text(): Translate {
    return this.#language.text;
  }

  protected override createRenderRoot(): HTMLElement | DocumentFragment {
    const root = super.createRenderRoot();
    this.#pageTranslation.start(root);
    return root;
  }

  protected override update(changed: PropertyValues<this>): void {
    this.#pageTranslation.render(() => super.update(changed));
  }

  protected override willUpdate(_changed: PropertyValues<this>): void {
    reportBadSettings(this.problems, this.#settings);
  }
}
