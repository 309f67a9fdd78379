/** Turns an author's colours, in any CSS notation, into the opaque `#rrggbb` that the painters shade and mix. */
import { defaults, FOLLOWED, hex, mix, TOKENS } from '../../../scene/palette.ts';
import type { Colours, Scheme } from '../../../scene/palette.ts';
import { componentsOf, computedColour } from '../page/page-scheme.ts';

export const BLACK = '#000';

/** Where an author sets `--ds-plate`, the rest of the floor follows: this percentage of it, mixed with another token or black. */
export const FROM_PLATE: { readonly [token: string]: readonly [percent: number, other: string] } = {
  'plate-edge': [80, 'text'],
  'plate-side': [75, 'shadow'],
  shadow: [18, BLACK],
  grid: [90, 'text'],
  lane: [50, 'surface'],
  inlay: [50, 'surface'],
};

/** A hue's body, text and line colours fall back to the author's `--ds-hue`. */
export const hueOf = (token: string): string => token.replace(/-(body|text|line|lit|pale)$/, '');

/**
 * The colour that a CSS value has inside `parent`, or null if it is not a colour.
 *
 * @param ground - What shows through a translucent colour.
 * @param colorScheme - Decides `light-dark()` and the system colours.
 */
export function hexOf(value: string, ground: string, parent: Element, colorScheme = 'inherit'): string | null {
  if (/^#[\da-f]{6}$/i.test(value)) return value.toLowerCase();
  const computed = computedColour(value, parent, colorScheme);
  if (!computed) return null;

  const [red, green, blue, opacity] = componentsOf(computed);
  return mix(ground, hex(red * 255, green * 255, blue * 255), opacity);
}

/** Resolves the CSS value of each token. The scheme's default replaces a value that is not a colour. */
export function resolveColours(
  valueOf: (token: string) => string,
  parent: Element,
  scheme: Scheme,
  colorScheme?: Scheme,
): Colours {
  const usual = defaults(scheme);
  const resolve = (token: string, ground: string, current = 'currentcolor'): string =>
    hexOf(valueOf(token).replace(/currentcolor/gi, current), ground, parent, colorScheme) ?? usual[token]!;

  const surface = resolve('surface', usual['surface']!);
  const text = resolve('text', surface);
  return { ...Object.fromEntries(TOKENS.map((token) => [token, resolve(token, surface, text)])), surface, text };
}

/** The colours of an element that does not have its style sheet yet. */
export function authoredColours(element: Element, scheme: Scheme): Colours {
  const computed = getComputedStyle(element);
  const written = (token: string): string => computed.getPropertyValue(`--ds-${token}`).trim();

  function valueOf(token: string): string {
    const [percent, other] = FROM_PLATE[token] ?? [];
    const plate = other && written('plate');
    const derived = plate
      ? `color-mix(in srgb,${plate} ${percent}%,${other === BLACK ? other : valueOf(other)})`
      : written(hueOf(token));
    const followed = FOLLOWED[token];
    return written(token) || derived || (followed ? valueOf(followed) : defaults(scheme)[token]!);
  }

  return resolveColours(valueOf, element, scheme, scheme);
}
