/** Parses HTML in Node, for tests of code that reads elements. */
import { parseTree } from '../src/document/source/elements.ts';
import type { SourceElement } from '../src/document/source/elements.ts';
import { tagsOf } from '../src/document/source/html.ts';
import { assert } from './assert.ts';

export const parsePage = (html: string): SourceElement => parseTree(html, tagsOf(html));

/** The first element that matches the selector. By default, that is the outermost element of the HTML. */
export function elementIn(html: string, selector = ':not(html,head,body)'): SourceElement {
  const element = parsePage(html).querySelector(selector);
  assert.ok(element, `${html} has no ${selector}`);
  return element;
}
