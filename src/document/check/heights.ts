/** Notes a height that leaves a diagram too little room for its picture on a phone. */
import { isOn } from '../../models/kernel/settings.ts';
import { LEAST_HEIGHT } from '../../story/picture/breakpoints.ts';
import { frameShows } from '../../story/picture/layers.ts';
import { noteOn } from '../source/diagnostics.ts';
import type { SourceProblem } from '../source/diagnostics.ts';
import type { SourceElement } from '../source/elements.ts';
import type { Page } from '../source/page.ts';

/** How much less than the least height is enough without each part of the frame. */
const savedBy = { heading: 30, readouts: 20, captions: 40, controls: 60 };
const pxPerEm = 16;

interface Rule {
  readonly selector: string;
  readonly declarations: string;
}

interface Declaration {
  readonly name: string;
  readonly value: string;
  /** Where the author wrote it, in words. */
  readonly place: string;
}

/** The rules that apply at every width, and that select by a tag, an id or a class alone. */
function plainRulesOf({ root }: Page): Rule[] {
  const sheets = root.querySelectorAll('style:not([media])').map(({ textContent }) => textContent);
  const rules: Rule[] = [];
  let depth = 0;
  let selectors = '';
  const withoutComments = sheets.join('\n').replace(/\/\*[^]*?(?:\*\/|$)/g, '');
  for (const [, text = '', brace] of withoutComments.matchAll(/([^{}]*)([{}]|$)/g)) {
    if (brace === '{' && depth++ === 0) selectors = text.split(';').at(-1)!;
    if (brace === '}' && --depth === 0)
      rules.push(...selectors.split(',').map((each) => ({ selector: each.trim(), declarations: text })));
  }
  return rules.filter(({ selector }) => /^[#.]?[\w-]+$/.test(selector));
}

/** The value of each property. A later rule wins, and the `style` attribute comes last. */
function declarationsOn(element: SourceElement, rules: readonly Rule[], whose: string): Map<string, Declaration> {
  const sources = rules
    .filter(({ selector }) => element.matches(selector.replace(/^#(.*)/, '[id="$1"]')))
    .map(({ selector, declarations }): [string, string] => [`the rule for ${selector}`, declarations]);
  sources.push([`${whose} style attribute`, element.getAttribute('style') ?? '']);

  const found = new Map<string, Declaration>();
  for (const [place, declarations] of sources)
    for (const declaration of declarations.toLowerCase().split(';')) {
      const [name = '', value = ''] = declaration.split(/[:!]/).map((each) => each.trim());
      found.set(name, { name, value, place });
    }
  return found;
}

/** A length in px, or NaN if that depends on the window or the parent. */
function pxOf(length: string): number {
  const [, number, unit] = /^([\d.]+)(px|r?em)$/.exec(length) ?? [];
  return Number(number) * (unit === 'px' ? 1 : pxPerEm);
}

/** The declaration that limits a diagram to less than `least` px, on itself or on a parent that it fits into. */
function lowLimitOf(diagram: SourceElement, rules: readonly Rule[], least: number): Declaration | undefined {
  const parent = diagram.parentElement;
  const isWrapper = parent && (parent.children.length === 1 || parent.localName === 'figure');
  const boxes = [declarationsOn(diagram, rules, 'its')];
  if (isWrapper) boxes.push(declarationsOn(parent, rules, "its parent's"));
  // A compact diagram has only its picture, and a wrapper that scrolls does not limit its content.
  if (boxes.some((box) => box.has('--ds-compact'))) return undefined;
  const scrolls = ['overflow', 'overflow-y'].some((name) => /auto|scroll/.test(boxes[1]?.get(name)?.value ?? ''));

  return (scrolls ? boxes.slice(0, 1) : boxes)
    .flatMap((box) => ['height', 'max-height', 'block-size', 'max-block-size'].flatMap((name) => box.get(name) ?? []))
    .find(({ value }) => pxOf(value) > 0 && pxOf(value) < least);
}

function leastHeightOf(attributes: ReadonlyMap<string, string>): number {
  const settings = { hide: attributes.get('hide') ?? '', minimal: isOn(attributes.get('minimal')) };
  const isHidden = (layer: string): boolean =>
    !frameShows(settings, layer) || (layer === 'controls' && isOn(attributes.get('no-controls')));
  return Object.entries(savedBy).reduce((least, [layer, px]) => least - (isHidden(layer) ? px : 0), LEAST_HEIGHT);
}

export function checkHeights(page: Page): SourceProblem[] {
  const rules = plainRulesOf(page);
  return page.figures.flatMap(({ element, label, attributes }) => {
    // Reading steps make their diagram compact on a phone.
    if (element.closest('ds-steps')) return [];
    const least = leastHeightOf(attributes);
    const limit = lowLimitOf(element, rules, least);
    if (!limit) return [];

    const { name, value, place } = limit;
    const cure = `Write ${name}: ${least}px or more, or remove it`;
    const text = `has too little room for its picture on a phone, because ${place} sets ${name}: ${value}. ${cure}`;
    return noteOn({ label, line: element.lineOf('style') }, `${label} ${text}`);
  });
}
