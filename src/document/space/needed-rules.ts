/**
 * Chooses the rules that some markup needs. A page can have many snippets, in any order, and later rules win. So a rule
 * always comes with the exceptions to it, or it would undo those of an earlier snippet.
 */
import {
  boxRules,
  carriedRules,
  heightRules,
  isSizedByText,
  noControlsRule,
  sourceRule,
  stripRules,
} from '../../loader/space-rules.ts';
import type { SpaceRule } from '../../loader/space-rules.ts';
import { strips } from '../../loader/strips.ts';

/** Whether the markup has an element that matches a selector without combinators. */
export type Has = (selector: string) => boolean;

const tagIn = (selector: string): string | undefined => /^[a-z][\w-]*/.exec(selector)?.[0];

export const anyOf = (selectors: readonly string[]): string =>
  selectors.length === 1 ? selectors[0]! : `:is(${selectors.join()})`;

/** Splits a selector list before each of our tags, which are never listed inside brackets. */
const partsOf = (selector: string): string[] => selector.split(/,(?=ds-)/);

/** Rewrites each part of each selector, and leaves out the rules that have no part left. */
const rewrite = (rules: readonly SpaceRule[], change: (part: string) => string | string[]): SpaceRule[] =>
  rules
    .map(([selector, ...rest]): SpaceRule => [partsOf(selector).flatMap(change).join(), ...rest])
    .filter(([selector]) => selector !== '');

/** @param general - The kinds that also get the rules which name no tag. */
const limitTo = (rules: readonly SpaceRule[], kinds: readonly string[], general = kinds): SpaceRule[] =>
  rewrite(rules, (part) => {
    if (tagIn(part)) return kinds.map(tagIn).includes(tagIn(part)) ? part : [];
    if (part === '*' || general.length === 0) return [...general];
    return anyOf(general) + anyOf(part.split(','));
  });

const hasUsualHeight = (kind: string): boolean =>
  !heightRules.some(([selector]) => partsOf(selector).includes(tagIn(kind)!));

/** Narrows a selector to the children and scenarios that the markup has. */
function usedPart(part: string, has: Has): string[] {
  const [, child] = /:has\(>?([\w[\]-]+)\)/.exec(part) ?? [];
  if (child) return has(child) ? [part] : [];

  const [, tag, scenarios] = /^([\w-]+):is\((.*)\)$/.exec(part) ?? [];
  if (!scenarios) return [part];
  const used = scenarios.split(',').filter((scenario) => has(tag + scenario));
  return used.length > 0 ? [tag + anyOf(used)] : [];
}

function usedStripRules(has: Has): SpaceRule[] {
  const hasStrip = strips.some(([selector]) => partsOf(selector).some((part) => usedPart(part, has).length > 0));
  return hasStrip ? rewrite(stripRules, (part) => usedPart(part, has)) : [];
}

/** The rules that change how an element looks, which must end when it starts. */
export const layoutRulesFor = (kinds: readonly string[], has: Has): SpaceRule[] =>
  limitTo([...boxRules, ...(has('pre,.mermaid') ? [sourceRule] : [])], kinds);

/** The rules that only set the custom properties which the others read. */
export function sizeRulesFor(kinds: readonly string[], has: Has): SpaceRule[] {
  const carriesHeights = (kind: string): boolean =>
    isSizedByText(kind) && !has(`${kind}:not([style*=--ds-narrow-height][style*=--ds-wide-height])`);
  const unmeasured = kinds.filter((kind) => !carriesHeights(kind));

  return [
    ...limitTo(heightRules, unmeasured, unmeasured.filter(hasUsualHeight)),
    ...limitTo(usedStripRules(has), unmeasured),
    ...limitTo(has('[no-controls]') ? [noControlsRule] : [], unmeasured),
    ...limitTo(carriedRules, kinds),
  ];
}
