/** The loader's rules as CSS for a page's own markup, because a page paints before the loader has arrived. */
import { companions, cssOf, fences, pairs, spaceRules, waitKeyframes } from '../../loader/space-rules.ts';
import type { SpaceRule } from '../../loader/space-rules.ts';
import { playedSlugs } from '../../story/markup/tags.ts';

/** A selector for each kind of element that the loader reserves space for. */
export const allKinds = [...playedSlugs.map((slug) => `ds-${slug}`), ...companions];

const tagIn = (selector: string): string | undefined => /^ds-[a-z-]+/.exec(selector)?.[0];

/** Authors paste these rules, so those about other elements are left out. */
function rulesFor(kinds: readonly string[]): SpaceRule[] {
  const applies = (selector: string): boolean => [undefined, ...kinds.map(tagIn)].includes(tagIn(selector));
  return spaceRules
    .map(([selector, ...rest]): SpaceRule => [
      selector
        .split(/,(?=ds-)/)
        .filter(applies)
        .join(),
      ...rest,
    ])
    .filter(([selector]) => selector !== '');
}

/** Without JavaScript, no diagram will come, so the fallback text takes only the space that it needs. */
const withScripts = (css: string): string => `@media screen and (scripting){${css}}`;

function nested(waiting: string, rules: readonly SpaceRule[]): string {
  const css = cssOf(rules, '&').replaceAll(':where(*)', '');
  return withScripts(`:where(${waiting}){${css}}`) + (css.includes('ds-wait') ? waitKeyframes : '');
}

export const stylesForTags = (kinds: readonly string[]): string =>
  kinds.length > 0 ? nested(`:is(${kinds.join()}):not(:defined,[hidden])`, rulesFor(kinds)) : '';

const asStandIn = (selector: string): string =>
  selector.replace(/\[|ds-([a-z-]+)/g, (_, slug?: string) => (slug ? `[data-ds=${slug}]` : '[data-ds-'));

/** A `<div data-ds="…">` holds the space until the loader has put the element into it. */
export const stylesForStandIns = (kinds: readonly string[]): string =>
  nested(
    `:is(${asStandIn(kinds.join())}):not([hidden],:has(>:is(${kinds.join()})))`,
    rulesFor(kinds).map(([selector, ...rest]) => [asStandIn(selector), ...rest]),
  );

/** For fences that the page itself replaces. CSS cannot read their text, so they get the height of a typical figure. */
export const codeBlockStyles = withScripts(
  'pre:is(.ds,.language-ds,[data-language=ds],.language-ds *,:has(>.language-ds)):not(ds-script *,ds-system *){animation:ds-fence 0s 4s backwards}' +
    '@keyframes ds-fence{0%{opacity:0;height:0;overflow:hidden;padding:0 0 clamp(580px,62.5% + 180px,720px)}}',
);

/** @param protocols - The tags of the protocols that the markup uses. */
export function stylesFor(
  root: { querySelector(selector: string): unknown },
  protocols: readonly string[] = [],
): string {
  // A tag comes from the author's text, and must be valid as a selector.
  const plainTags = protocols.filter((tag) => /^[a-z][\w-]*$/.test(tag));
  const kinds = [...new Set([...allKinds, ...plainTags])].filter((kind) => root.querySelector(kind));
  const standIns = kinds.length > 0 && root.querySelector('[data-ds]') ? stylesForStandIns(kinds) : '';
  const spacing = root.querySelector('.ds-fence') ? fences + (root.querySelector('[sync]') ? pairs : '') : '';
  // A page without the loader, such as a deck of slides, must not keep the loader's spacing.
  return stylesForTags(kinds) + standIns + spacing.replaceAll('.ds-fence', '.ds-fence:has(>:not(:defined))');
}
