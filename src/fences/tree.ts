/** The content of a fence as plain data. Lines count from 1, starting after the opening backticks. */
import type { Phrase } from '../story/text/strings.ts';

export interface FenceElement {
  readonly tag: string;
  readonly attributes: Map<string, string>;
  readonly children: FenceNode[];
  readonly line: number;
}

export type FenceNode = FenceElement | string;

export interface FenceProblem {
  readonly phrase: Phrase;
  readonly line: number;
}

export interface Fence {
  readonly nodes: readonly FenceNode[];
  readonly problems: readonly FenceProblem[];
}

export const element = (
  tag: string,
  attributes: Iterable<readonly [string, string]>,
  children: FenceNode[],
  line = 1,
): FenceElement => ({ tag, attributes: new Map(attributes), children, line });

/** The elements among the nodes and inside them, in document order. */
export const descendantsOf = (nodes: readonly FenceNode[]): FenceElement[] =>
  nodes.flatMap((node) => (typeof node === 'string' ? [] : [node, ...descendantsOf(node.children)]));
