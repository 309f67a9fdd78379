/**
 * A diagram reads its steps and controls when it starts, and they keep state from its run. So that the preview equals a
 * fresh page, an edit to any of them replaces them all.
 */
import type { Mirror } from '../../../preview/patch.ts';
import { referrersTo } from '../../../story/markup/find-diagram.ts';

/** Each figure with whatever names it. Figures that follow each other or share a control are in one group. */
function groupsOf(figures: readonly Element[]): Set<Element>[] {
  let groups: Set<Element>[] = [];
  for (const figure of figures) {
    const own = [figure, ...(referrersTo(figure, figure.getAttribute('data-ds-id') ?? figure.id) as Element[])];
    const joined = groups.filter((group) => own.some((each) => group.has(each)));
    const members = new Set([...joined.flatMap((group) => [...group]), ...own]);
    groups = [...groups.filter((group) => !joined.includes(group)), members];
  }
  return groups;
}

/** Leaves out the words that can change in place. A stand-in is replaced for any edit. */
function sourceOf(member: Element): string {
  if (member.closest('[data-ds]')) return member.outerHTML;
  const copy = member.cloneNode(true) as Element;
  for (const words of copy.querySelectorAll(':scope > ds-note, [data-ds-answer]'))
    for (const child of words.childNodes) if (child instanceof Text) child.data = '';
  return copy.outerHTML;
}

export class Editions {
  /** By the source of a group. */
  #numbers = new Map<string, number>();
  #count = 0;

  /** Marks the members of each group, so that `diff()` keeps them only if the whole group is unchanged. */
  mark(page: Mirror, figures: readonly Element[]): Mirror {
    const numbers = new Map<string, number>();
    const marks = new Map<Node, string>();
    for (const group of groupsOf(figures)) {
      const source = [...group].map(sourceOf).join('');
      if (!numbers.has(source)) numbers.set(source, this.#numbers.get(source) ?? ++this.#count);
      for (const member of group) marks.set(member, `\0${numbers.get(source)}`);
    }
    this.#numbers = numbers;

    function marked(mirror: Mirror): Mirror & { readonly all: string } {
      const { live, source, frame, children } = mirror;
      const own = marks.get(live) ?? '';
      const inner = children.map(marked);
      const all = own + inner.map((child) => child.all).join('');
      return { ...mirror, source: source + all, frame: frame && frame + own, children: inner, all };
    }
    return marked(page);
  }
}
