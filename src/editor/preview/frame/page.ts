import { diff, mirrorOf } from '../../../authoring/preview/patch.ts';
import type { Mirror } from '../../../authoring/preview/patch.ts';
import { Playheads, tagOf } from '../../../authoring/preview/playheads.ts';
import { setFigures } from './figures.ts';
import { sanitize } from './sanitize.ts';

const root = document.querySelector('main')!;
const playheads = new Playheads();
let mirror = mirrorOf(root);

const elementsOf = ({ children }: Mirror): Element[] =>
  children.flatMap((child) => (child.live instanceof Element ? [child.live, ...elementsOf(child)] : []));

export function show({ html, tags }: { html: string; tags: readonly string[] }): void {
  const { removed, added, result, apply } = diff(mirror, mirrorOf(sanitize(html).body));
  playheads.save(removed);
  for (const node of added) document.adoptNode(node);
  playheads.restore(added, apply);
  mirror = result;
  setFigures(elementsOf(mirror).filter((element) => tags.includes(tagOf(element))));
}

export function reset(): void {
  playheads.forget();
}

export function setTheme(theme: 'light' | 'dark'): void {
  document.documentElement.dataset['dsPreviewTheme'] = theme;
}
