/**
 * What an author says of a system in children: `<ds-node>`, `<ds-link>`, where an editor strips unknown tags `<div data-ds="node">`,
 * and a flowchart in a `<pre>`. As one text they are a setting like others.
 */
import { codeText } from '../../fences/code-text.ts';
import { fieldsOf, isFlowchart } from '../../models/system/reading/children.ts';
import type { OwnChild, OwnChildren } from '../base/concept.ts';
import { restoreLineBreaks } from './line-breaks.ts';

export type Said = readonly ['node' | 'link', Readonly<Record<string, string>>] | readonly ['chart', string];

const selector = 'ds-node,ds-link,[data-ds="node"],[data-ds="link"],pre';
/** More than may be drawn, so that the reader can tell. */
const most = 512;
/** Longest flowchart that is read. */
const longestChart = 40_000;

const valueOf = ({ attributes }: OwnChild, wanted: string): string =>
  [...attributes].find(({ name }) => name === wanted)?.value ?? '';

/** The flowchart of a `<pre>`; none where it is text for readers without script. */
function chartIn(child: OwnChild): string | undefined {
  const hasLines = child.textWith('').trim().includes('\n');
  const text = restoreLineBreaks(child.textWith(hasLines ? '<br/>' : '\n'));
  return text.trim() !== '' &&
    (isFlowchart(text) || /\bmermaid\b/.test(valueOf(child, 'class')) || /^[^\S\n]*\w[^\n]*--?>\s*\w/m.test(text))
    ? // With one more the reader can tell.
      text.slice(0, longestChart + 1)
    : undefined;
}

function saidBy(child: OwnChild): Said | undefined {
  if (child.localName === 'pre') {
    const chart = chartIn(child);
    return chart === undefined ? undefined : ['chart', chart];
  }
  const isLink = child.localName === 'ds-link' || valueOf(child, 'data-ds') === 'link';
  return [isLink ? 'link' : 'node', Object.fromEntries(fieldsOf(child))];
}

function readText(children: readonly OwnChild[]): string {
  const said = children.slice(0, most).flatMap((child): readonly Said[] => {
    const one = saidBy(child);
    return one === undefined ? [] : [one];
  });
  return said.length === 0 ? '' : JSON.stringify(said);
}

const read = (host: Element): string =>
  readText(
    [...host.querySelectorAll(selector)].map((element) => ({
      localName: element.localName,
      attributes: element.attributes,
      textWith: (lineBreak) => codeText(element, lineBreak),
    })),
  );

const isFields = (value: unknown): value is Readonly<Record<string, string>> =>
  typeof value === 'object' && value !== null && Object.values(value).every((each) => typeof each === 'string');

/** The children in a text; what is none is passed over, for the text may come from an address. */
export function partsIn(text: string): readonly Said[] {
  if (text === '') return [];
  let items: unknown;
  try {
    items = JSON.parse(text);
  } catch {
    return [];
  }
  return (Array.isArray(items) ? (items as readonly unknown[]) : []).slice(0, most).flatMap((item): Said[] => {
    const [kind, said] = Array.isArray(item) ? (item as readonly unknown[]) : [];
    if (kind === 'chart' && typeof said === 'string') return [[kind, said]];
    return (kind === 'node' || kind === 'link') && isFields(said) ? [[kind, said]] : [];
  });
}

const escaped = (text: string): string => text.replace(/&/g, '&amp;').replace(/</g, '&lt;').replace(/>/g, '&gt;');

const markup = (text: string): readonly string[] =>
  partsIn(text).map(([kind, said]) => {
    if (typeof said === 'string') return `<pre>${escaped(said)}</pre>`;
    const fields = Object.entries(said).map(([name, value]) =>
      value === '' ? ` ${name}` : ` ${name}="${escaped(value).replace(/"/g, '&quot;')}"`,
    );
    return `<ds-${kind}${fields.join('')}></ds-${kind}>`;
  });

export const children: OwnChildren = { setting: 'parts', selector, read, readText, markup };
