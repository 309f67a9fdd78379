/**
 * A diagram's custom properties, generated from the palette so that painters (in Node and the browser) and the style
 * sheet always agree. Authors set `--ds-name` on the element or an ancestor; internal styles read `--_name`.
 */
import { defaults, FOLLOWED, TOKENS } from '../../../scene/palette.ts';
import type { Scheme } from '../../../scene/palette.ts';
import { ROLES } from '../../../scene/roles.ts';
import type { Colours } from '../../../scene/view.ts';
import { BLACK, FROM_PLATE, hueOf, resolveColours } from './css-colours.ts';

/** @param from - The prefix of the properties that hold the author's colours. */
function property(token: string, usual: string, from: string): string {
  const value = token in FOLLOWED ? `var(--_${FOLLOWED[token]})` : usual;
  const hue = hueOf(token);
  const [percent, other] = FROM_PLATE[token] ?? [];
  if (other)
    return `--_own-${token}:color-mix(in srgb,var(${from}-plate) ${percent}%,${other === BLACK ? other : `var(--_${other})`});--_${token}:var(${from}-${token},var(--_own-${token},${value}));`;
  return `--_${token}:var(${from}-${token},${hue === token ? value : `var(${from}-${hue},${value})`});`;
}

function scheme(name: Scheme, from: (token: string) => string = () => '--ds'): string {
  return Object.entries(defaults(name))
    .map(([token, value]) => property(token, value, from(token)))
    .join('');
}

/** Lines and secondary text use the text colour. Fills are unchanged, so that shapes stay distinct. */
function highContrast(): string {
  return (
    '--_muted:var(--_text);--_link:var(--_text);--_plate-edge:var(--_text);--_pill-edge:var(--_text);' +
    '--_hairline:var(--_text);--_track:var(--_text);--_grid:var(--_link);'
  );
}

const isBody = (token: string): boolean => token.endsWith('-body') || /^term-\d$/.test(token);

const lightPanel =
  '--_card:color-mix(in srgb,var(--_pill) 86%,transparent);--_button:var(--_pill);--_raised:var(--_pill);' +
  '--_hairline:color-mix(in srgb,var(--_text) 12%,transparent);--_track:color-mix(in srgb,var(--_text) 16%,transparent);color-scheme:light;';

/**
 * The colours on paper, for which an author's may be too pale or too dark. Plain text and what lies behind it have their
 * defaults. The others keep the author's hue, which the page's words may name: bodies as they are, the ground light, and
 * lines and coloured text dark.
 */
function paper(): string {
  const isPlain = (token: string): boolean => /^(page|surface|pill|inlay|text|muted)/.test(token);
  const limited = TOKENS.filter((token) => !isPlain(token)).map((token) => {
    const lightness = token === 'plate' || token in FROM_PLATE ? 'max(l,.9)' : 'min(l,.53)';
    return `--_print-${token}:oklch(from var(--ds-${token}) ${lightness} c h);`;
  });
  const isKept = (token: string): boolean => isBody(token) || /ink(-pale)?$|^shadow$/.test(token);
  return limited.join('') + scheme('light', (token) => (isKept(token) ? '--ds' : '--_print')) + lightPanel;
}

/** The background is for pages that print a dark one of their own, as slides do. */
function paperRules(): string {
  const colours = paper();
  return `.root.paper{${colours}}@media print{.root.root{${colours}background:var(--_page)}}`;
}

/**
 * System colours only: background, text and one highlight. Shapes and labels distinguish the roles. Bodies lie between
 * text and background, so that their white and dark details show, such as the face of an uncommitted record.
 */
function forced(): string {
  return (
    TOKENS.map((token) => {
      if (token === 'shadow' || token === 'paper-ink') return '';
      if (token === 'ink-pale') return '--_ink-pale:var(--_ink);';
      if (isBody(token)) return `--_${token}:color-mix(in srgb,CanvasText var(--_shade,40%),Canvas);`;
      if (token === 'accent' || token === 'focus') return `--_${token}:Highlight;`;
      const ground = /^(page|surface|surface-lit|plate|plate-side|inlay|lane|pill|focus-gap)$/.test(token);
      return `--_${token}:${ground ? 'Canvas' : 'CanvasText'};`;
    }).join('') + '--_hairline:CanvasText;--_track:CanvasText;--_card:Canvas;--_button:ButtonFace;'
  );
}

/** A class per role: `--c` for strokes and glyphs, `--cb` for fills behind ink, `--ct` for text. */
function roles(): string {
  return Object.entries(ROLES)
    .map(([role, look]) => `.r-${role}{--c:var(--_${look.line});--cb:var(--_${look.body});--ct:var(--_${look.text})}`)
    .join('');
}

/** A class per term tint, `t-1` to `t-6`. */
function terms(): string {
  return [1, 2, 3, 4, 5, 6].map((n) => `.t-${n}{--cb:var(--_term-${n});--c:var(--_term-${n}-line)}`).join('');
}

/** `--ci` is the ink for a chip or sign in the colour `--cb`. As in the picture, it is white on a dark one. */
const chipInk =
  '@supports (color:oklch(from red l c h)){@media (forced-colors:none){' +
  '.cell,.badge,.glyph{--ci:var(--ds-ink,oklch(from var(--cb) clamp(.2,(.58 - l)*1000,1) 0 0))}}}';

/** A zero-size shadow in every colour that an author can set. Changing any of them triggers a transition event. */
function colourProbeRule(): string {
  return `.sense{box-shadow:${TOKENS.map((token) => `0 0 var(--ds-${token},#0000)`).join()}}`;
}

/**
 * CSS that defines all tokens on `.root`, which has the class `dark` or `light`.
 *
 * @param printsOnWhite - Whether the element prints in a light panel. One that stands in the page's own text does not.
 */
export function tokenRules({ printsOnWhite = false } = {}): string {
  return (
    `.root{--u:calc(var(--_px,1px)*var(--ds-type,1));${scheme('dark')}--_hairline:color-mix(in srgb,var(--_text) 14%,transparent);--_track:color-mix(in srgb,var(--_link) 45%,transparent);` +
    '--_card:color-mix(in srgb,var(--_link) 13%,transparent);--_button:color-mix(in srgb,var(--_link) 14%,var(--_surface));' +
    '--_raised:color-mix(in srgb,var(--_link) 16%,var(--_pill));' +
    `color-scheme:dark}` +
    `.root.light{${scheme('light')}${lightPanel}}` +
    (printsOnWhite ? paperRules() : '') +
    `@media (prefers-contrast:more){.root.root{${highContrast()}}}` +
    `@media (forced-colors:active){.root.root{${forced()}}}` +
    // Bodies stay light under dark ink, because the shading that shows their shape needs a light fill.
    '@media (forced-colors:active) and (prefers-color-scheme:dark){.root.root{--_shade:66%;--_ink:Canvas}}' +
    // Responses and failures can have the same shape. The white cross on a sign needs a deeper colour than `Mark`.
    '@media (forced-colors:active){.root.root{--_fail-body:color-mix(in srgb,Mark 62%,#000)}.root .glyph.r-fail{fill:var(--cb);stroke:CanvasText;stroke-width:1.5}}' +
    roles() +
    terms() +
    chipInk +
    colourProbeRule()
  );
}

/**
 * Resolves the canvas colours from the custom properties on `root` (the shell's `.root`), in any CSS notation. Call
 * again when a property, the scheme, contrast or forced colours change.
 *
 * @param fallback - The scheme whose defaults replace colours that cannot be parsed.
 */
export function readColours(root: HTMLElement, fallback: Scheme): Colours {
  const computed = getComputedStyle(root);
  return resolveColours((token) => computed.getPropertyValue(`--_${token}`).trim(), root, fallback);
}

/** The canvas colours on paper. A picture is painted for printing before the styles for print apply. */
export function readPaperColours(root: HTMLElement): Colours {
  const probe = root.appendChild(root.ownerDocument.createElement('div'));
  probe.className = 'root paper';
  const colours = readColours(probe, 'light');
  probe.remove();
  return colours;
}
