/** Adapts links and the diagrams' menus to the frame, and reports which figure is used. */
import { figureOf } from './figures.ts';
import { scrollToShow } from './playback.ts';
import { emit } from './port.ts';

/** The frame can neither download nor copy, and a link to it would be empty. The editor's Share menu does all that. */
const adaptations = new CSSStyleSheet();
adaptations.replaceSync('.export{display:none!important}');

function use({ target }: Event): void {
  const figure = figureOf(target as Node);
  if (figure >= 0) emit('select', figure);
}

function adapt({ target }: Event): void {
  const root = (target as Element).shadowRoot;
  if (root && !root.adoptedStyleSheets.includes(adaptations))
    root.adoptedStyleSheets = [...root.adoptedStyleSheets, adaptations];
}

/** Follows a link within the post without adding to the tab's history. No other link leads anywhere. */
function followLink(event: Event): void {
  const link = event
    .composedPath()
    .find((each): each is Element => each instanceof Element && each.matches(':any-link'));
  if (!link || event.defaultPrevented) return;
  event.preventDefault();
  const address = link.getAttribute('href') ?? '';
  const target = document.getElementById(address.slice(1));
  if (target) scrollToShow(target);
  else if (address.startsWith('#ds-')) location.replace(address);
}

/** A name ignores the pointer, so it is found by its place. The text of its node's button starts with it. */
function rename(event: MouseEvent): void {
  const hit = event.composedPath()[0] as HTMLElement;
  const all = (kind: string) => [...(hit.closest('.nodes')?.parentNode!.querySelectorAll<HTMLElement>(kind) ?? [])];
  const covers = (box: DOMRect) => box.x < event.x && event.x < box.right && box.y < event.y && event.y < box.bottom;
  const name = all('.type > span').find((each) => covers(each.getBoundingClientRect()))?.firstChild?.textContent;
  const node = all('.node').find(({ textContent }) => textContent.split(/[,，、]/)[0] === name) ?? hit;
  if (node.matches('.node')) emit('rename', node.dataset['id']!);
}

export function listenToInput(): void {
  for (const type of ['pointerdown', 'focusin']) addEventListener(type, use, true);
  addEventListener('ds-ready', adapt, true);
  addEventListener('click', followLink);
  addEventListener('dblclick', rename);
}
