/** An element's language, from `lang`. Uses English until the translation has loaded. */
import type { ReactiveController } from 'lit';
import { reportMissingLanguage } from '../../story/checks/report-bad-input.ts';
import type { Problems } from './checks/problems.ts';
import { loadPart } from './page/load-part.ts';
import type { Preferences } from './page/preferences.ts';
import { translator } from '../../story/text/strings.ts';
import type { Translate, Wording } from '../../story/text/strings.ts';

export class Language implements ReactiveController {
  readonly #preferences: Preferences;
  readonly #problems: Problems;
  readonly #slug: () => string;
  readonly #changed: () => void;
  readonly #wording: () => Wording | undefined;
  #tag = 'en';
  #words: 'there' | 'wanted' | 'missing' = 'there';
  #text: Translate | null = null;

  /**
   * @param slug - The element's key in the language tables.
   * @param changed - Called when all text must be re-rendered.
   */
  constructor(
    preferences: Preferences,
    problems: Problems,
    slug: () => string,
    changed: () => void,
    wording: () => Wording | undefined,
  ) {
    this.#wording = wording;
    this.#preferences = preferences;
    this.#problems = problems;
    this.#slug = slug;
    this.#changed = changed;
  }

  /** The BCP 47 tag. */
  get tag(): string {
    return this.#tag;
  }

  get text(): Translate {
    const wording = this.#wording();
    if (this.#text?.wording !== wording) this.#text = null;
    return (this.#text ??= translator(this.#tag, wording));
  }

  hostConnected(): void {
    this.#look();
  }

  hostUpdate(): void {
    this.#look();
  }

  /** Retries a failed translation load on the next update. */
  retry(): void {
    if (this.#words === 'missing') this.#words = 'wanted';
  }

  /** Loads the translation if `lang` has changed or a retry is due. */
  #look(): void {
    const { language: tag, speaksEnglish } = this.#preferences;
    if (tag !== this.#tag) {
      this.#tag = tag;
      this.#words = speaksEnglish ? 'there' : 'wanted';
      this.#reword();
    }
    if (this.#words !== 'wanted') return;
    this.#words = 'there';
    loadPart(() => import('../../story/text/languages.ts'))
      .then(({ fetchWords }) => fetchWords(tag, this.#slug(), loadPart))
      .then(
        () => {
          if (this.#tag === tag) this.#reword();
        },
        (error: unknown) => {
          if (this.#tag !== tag) return;
          this.#words = 'missing';
          reportMissingLanguage(this.#problems, { language: tag, error });
        },
      );
  }

  #reword(): void {
    this.#text = null;
    reportMissingLanguage(this.#problems, null);
    this.#changed();
  }
}
