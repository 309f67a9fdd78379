/**
 * Updates a live page to a new version of its source. Nodes whose source is unchanged are never touched or moved, because a
 * diagram that leaves the document loses its canvas. Sources are compared with each other, since diagrams change their own DOM.
 */
import { isEditable } from './editable.ts';

/** A node of the live page, with the source that it came from. */
export interface Mirror {
  readonly live: ChildNode;
  readonly source: string;
  /** Two elements with the same frame can be updated through their children. Null for other nodes. */
  readonly frame: string | null;
  readonly attributes: ReadonlyMap<string, string>;
  readonly children: readonly Mirror[];
}

export interface Patch {
  readonly removed: readonly ChildNode[];
  readonly added: readonly ChildNode[];
  /** The running diagrams that stay, each with a function that writes its new markup. `apply()` does not call those. */
  readonly edits: ReadonlyMap<Element, () => void>;
  /** The mirror of the page after `apply()` and the edits. */
  readonly result: Mirror;
  apply(): void;
}

const isElement = (node: Node): node is Element => node.nodeType === Node.ELEMENT_NODE;
const sourceOf = (node: Node): string => (isElement(node) ? node.outerHTML : `${node.nodeName} ${node.nodeValue}`);

function frameOf(node: Node): string | null {
  // A stand-in moves its children, and a template's are not in the tree.
  if (!isElement(node) || node.matches('[data-ds], template, textarea')) return null;
  const tag = JSON.stringify([node.localName, ...[...node.attributes].map(({ name, value }) => [name, value])]);
  if (!node.localName.includes('-') || node.localName === 'ds-steps') return tag;
  // A diagram applies new actions and captions by itself. Any other edit starts it over, to match what a reader would get.
  const rest = [...node.childNodes].filter((child) => !/^DS-(AT|NOTE)$/.test(child.nodeName));
  return [tag, ...rest.map((child) => (isElement(child) ? child.outerHTML : child.nodeValue!.trim()))].join('');
}

/** Call this before any script has changed the node. */
export const mirrorOf = (node: ChildNode): Mirror => ({
  live: node,
  source: sourceOf(node),
  frame: frameOf(node),
  attributes: new Map(isElement(node) ? [...node.attributes].map(({ name, value }) => [name, value]) : []),
  children: [...node.childNodes].map(mirrorOf),
});

const changedAttributes = ({ attributes: old }: Mirror, { attributes: next }: Mirror): string[] =>
  [...new Set([...old.keys(), ...next.keys()])].filter((name) => old.get(name) !== next.get(name));

/** Scores the benefit of keeping a node. Diagrams take priority, since text can always be replaced. */
function valueOf(old: Mirror, next: Mirror): number {
  const weight = /<\w+-|data-ds=/.test(next.source) ? 1000 : isElement(next.live) ? 4 : 1;
  if (old.source === next.source) return 2 * weight;
  if (old.frame === null || next.frame === null || old.live.nodeName !== next.live.nodeName) return 0;
  if (old.frame === next.frame) return weight;
  return isEditable(old.live as Element, next.live as Element, changedAttributes(old, next)) ? weight - 1 : 0;
}

/** Returns the matching old node, if any, for each new node. Uses a weighted longest common subsequence. */
function align(before: readonly Mirror[], after: readonly Mirror[]): (Mirror | undefined)[] {
  const most = Math.min(before.length, after.length);
  let head = 0;
  let tail = 0;
  while (head < most && before[head]!.source === after[head]!.source) head++;
  while (head + tail < most && before.at(-1 - tail)!.source === after.at(-1 - tail)!.source) tail++;
  const olds = before.slice(head, before.length - tail);
  const nexts = after.slice(head, after.length - tail);

  const best = Array.from({ length: olds.length + 1 }, () => new Uint32Array(nexts.length + 1));
  for (let i = olds.length - 1; i >= 0; i--)
    for (let j = nexts.length - 1; j >= 0; j--)
      best[i]![j] = Math.max(best[i + 1]![j]!, best[i]![j + 1]!, best[i + 1]![j + 1]! + valueOf(olds[i]!, nexts[j]!));

  const middle = new Array<Mirror | undefined>(nexts.length);
  for (let i = 0, j = 0; i < olds.length && j < nexts.length;) {
    const value = valueOf(olds[i]!, nexts[j]!);
    if (value > 0 && best[i]![j] === best[i + 1]![j + 1]! + value) middle[j++] = olds[i++];
    else if (best[i]![j] === best[i + 1]![j]) i++;
    else j++;
  }
  return [...before.slice(0, head), ...middle, ...before.slice(before.length - tail)];
}

/** False if a script has moved or replaced children, so that they can no longer be updated one by one. */
export const isIntact = ({ live, children }: Mirror): boolean =>
  children.every((child) => live.isSameNode(child.live.parentNode));

/**
 * The changes that make the children of `old.live` match those of `next`.
 *
 * @param old - Must be intact.
 * @param next - The mirror of a newly parsed node. Its children are moved to the page as needed.
 */
export function diff(old: Mirror, next: Mirror): Patch {
  const removed: ChildNode[] = [];
  const added: ChildNode[] = [];
  const insertions: (() => void)[] = [];
  const edits = new Map<Element, () => void>();

  function edit(diagram: Mirror, wanted: Mirror): Mirror {
    const live = diagram.live as Element;
    const { apply: writeChildren, result } = diff(diagram, wanted);
    edits.set(live, () => {
      for (const name of changedAttributes(diagram, wanted))
        if (wanted.attributes.has(name)) live.setAttribute(name, wanted.attributes.get(name)!);
        else live.removeAttribute(name);
      writeChildren();
    });
    return result;
  }

  function update(parent: Mirror, wanted: Mirror): Mirror {
    if (parent.source === wanted.source) return parent;
    const kept = align(parent.children, wanted.children).map((child, at) =>
      child && (child.source === wanted.children[at]!.source || isIntact(child)) ? child : undefined,
    );
    const stays = new Set(kept);
    for (const child of parent.children) if (!stays.has(child)) removed.push(child.live);
    const children = wanted.children.map((child, at) => {
      if (kept[at]) return (kept[at].frame === child.frame ? update : edit)(kept[at], child);
      const following = kept.find((each, index) => index > at && each)?.live ?? null;
      added.push(child.live);
      insertions.push(() => parent.live.insertBefore(child.live, following));
      return child;
    });
    return { ...wanted, live: parent.live, children };
  }

  function apply(): void {
    for (const node of removed) node.remove();
    for (const insert of insertions) insert();
  }

  return { result: update(old, next), removed, added, edits, apply };
}
