/** What reader, page and author prefer at this moment: motion, language, direction. */

export const motion = '(prefers-reduced-motion: reduce)';

/** Kept, for it is asked in every frame. */
let still: MediaQueryList | undefined;

/** The reader wants no motion. */
export const prefersStill = (): boolean => (still ??= matchMedia(motion)).matches;

/** BCP 47 tag that holds for an element, across shadow roots: the nearest, even where it is empty or none. Else English. */
export function languageOf(element: Element): string {
  for (let at: Element | undefined = element; at; at = at.parentElement ?? (at.parentNode as ShadowRoot | null)?.host) {
    const tag = at.getAttribute('lang')?.replace(/_/g, '-') ?? null;
    if (tag !== null) return /^[a-z]{2,3}(-[a-z0-9]{1,8})*$/i.test(tag) ? tag : 'en';
  }
  return 'en';
}

/** Whether the words of a language are here: only English is. */
export const isEnglish = (language: string): boolean => /^en\b/i.test(language);

export const isRightToLeft = (element: Element): boolean => getComputedStyle(element).direction === 'rtl';
