/** Matches the selectors that checks use: lists of compound selectors, without combinators. */
import type { MarkupElement } from '../../story/markup/element.ts';
import { isOurs } from '../../story/markup/tags.ts';

type Matchable = Pick<MarkupElement, 'localName' | 'getAttribute'>;
type Test = (element: Matchable) => boolean;

const part =
  /\s*(?<comma>,)\s*|(?<tag>[\w-]+|\*)|\.(?<className>[\w-]+)|(?<defined>:defined)|:not\((?<not>[^()]*)\)|\[(?<name>[\w-]+)(?:(?<operator>[*^]?)=(?:"(?<quoted>[^"]*)"|(?<bare>[\w-]+))(?<anyCase> i)?)?\]/gy;

function testOf(groups: Partial<Record<string, string>>): Test {
  const { tag, className, defined, not, name, operator, quoted, bare, anyCase } = groups;
  if (tag) return ({ localName }) => tag === '*' || localName === tag;
  if (className) return (element) => (element.getAttribute('class') ?? '').split(/\s+/).includes(className);
  // No script runs here, so only our own custom elements are known.
  if (defined)
    return ({ localName }) => !localName.includes('-') || isOurs(localName) || /^ds-(at|no[dt]e|link)$/.test(localName);
  if (not) return (element) => !matches(element, not);
  const wanted = quoted ?? bare;
  return (element) => {
    const written = element.getAttribute(name!);
    if (written === null || wanted === undefined) return written !== null;
    const value = anyCase ? written.toLowerCase() : written;
    return operator === '*' ? value.includes(wanted) : operator === '^' ? value.startsWith(wanted) : value === wanted;
  };
}

function compile(selector: string): Test[][] {
  const parts = [...selector.matchAll(part)];
  if (parts.map(([text]) => text).join('') !== selector) throw new Error(`Unsupported selector: ${selector}`);
  const list: Test[][] = [[]];
  for (const { groups } of parts) {
    if (groups!['comma']) list.push([]);
    else list.at(-1)!.push(testOf(groups!));
  }
  return list;
}

const compiled = new Map<string, Test[][]>();

export function matches(element: Matchable, selector: string): boolean {
  if (!compiled.has(selector)) compiled.set(selector, compile(selector));
  return compiled.get(selector)!.some((tests) => tests.every((test) => test(element)));
}
