// The gallery's dialog. It plays one figure, shows its markup, and opens the Share menu for it.
import { copyButton, scriptTag, showMarkup, withSpace } from './copy-markup.js';
import { make, one, part } from './dom.js';

/** @typedef {{ id: string, card: HTMLElement, tag: string, title: string, summary: string, markup: string }} Figure */

export const dialog = one('#viewer', HTMLDialogElement);
/** @type {Figure} */
let shown;
/** @type {ReturnType<typeof loadMenu> | undefined} */
let menu;

/** @returns {Promise<typeof import('../src/editor/entries/gallery-share.ts')>} */
async function loadMenu() {
  // The file is generated, so the type checker must not look for it.
  const script = './editor/gallery-share.js';
  const styles = new Promise((onload, onerror) =>
    document.head.append(make('link', { rel: 'stylesheet', href: 'editor/gallery-share.css', onload, onerror })),
  );
  const [module] = await Promise.all([import(script), styles]);
  return module;
}

async function share() {
  const diagram = /** @type {import('../src/preview/story-lines.ts').Diagram} */ (part('live').firstElementChild);
  part('told').textContent = 'Loading…';
  const loaded = await (menu ??= loadMenu()).catch(() => null);
  part('told').textContent = loaded ? '' : 'The menu could not be loaded. Check your connection, and reload the page.';
  // The visitor may have left the figure, or clicked twice.
  if (diagram.isConnected && !document.querySelector('dialog.share[open]')) loaded?.share(diagram, shown);
}

/**
 * @param {Figure} figure
 * @param {string} id
 */
function diagramOf({ card, tag, markup }, id) {
  const { kind, scenario } = card.dataset;
  if (scenario) return make(tag, { scenario: kind === 'introduction' ? undefined : scenario, id });
  return make(tag, { id, 'auto-pace': true }, make('pre', {}, markup), make('ds-sequence', { folded: true }));
}

/**
 * The HTML that gives another page the same diagram as `diagramOf()`: its opening tags, its text and its closing tags.
 *
 * @param {Figure} figure
 * @returns {[string, string, string]}
 */
function htmlOf({ card, tag, summary, markup }) {
  const { scenario } = card.dataset;
  const text = (scenario ? summary : markup).replaceAll('&', '&amp;').replaceAll('<', '&lt;');
  if (scenario) return [`${scriptTag}\n\n${markup.split('\n')[0]}\n  `, text, `\n</${tag}>`];
  return [`${scriptTag}\n\n<${tag} auto-pace>\n<pre>\n`, text, `</pre>\n<ds-sequence folded></ds-sequence>\n</${tag}>`];
}

/** @param {string} tags */
function highlighted(tags) {
  const span = make('span');
  showMarkup(span, tags);
  return span;
}

/**
 * @param {Figure} figure
 * @param {string} id - The diagram's id, by which a permalink refers to it.
 */
export function openViewer(figure, id) {
  const { card, tag, title, summary } = figure;
  part('viewer-title').textContent = title;
  part('viewer-summary').textContent = summary;
  // The text is not highlighted, because the arrows of a script would be taken for tags.
  const [opening, text, closing] = htmlOf(figure);
  part('markup').replaceChildren(highlighted(opening), text, highlighted(closing));
  one('#edit', HTMLAnchorElement).href = one('.edit', HTMLAnchorElement, card).href;
  one('#reference', HTMLAnchorElement).href = `docs/${tag}.html#attributes`;
  const further = [...card.querySelectorAll('.further > :not(.edit)')];
  part('further').replaceChildren(...further.map((line) => line.cloneNode(true)));
  shown = figure;
  if (!dialog.open) dialog.showModal();
  dialog.scrollTop = 0;
  one('pre[role]', HTMLElement, dialog).scrollTop = 0;
  part('live').replaceChildren(diagramOf(figure, id), one('picture', HTMLElement, card).cloneNode(true));
}

export function closeViewer() {
  dialog.close();
  part('live').replaceChildren();
}

part('actions').prepend(copyButton(() => withSpace(htmlOf(shown).join(''), shown.id), 'Copy the markup'));
part('share').addEventListener('click', share);
part('close').addEventListener('click', () => dialog.close());
// A drag that starts in the diagram and ends on the backdrop is also a click on the dialog.
let isOnBackdrop = false;
dialog.addEventListener('pointerdown', ({ target, offsetX }) => {
  const isOnScrollbar = offsetX >= dialog.clientWidth && offsetX < dialog.offsetWidth;
  isOnBackdrop = target === dialog && !isOnScrollbar;
});
dialog.addEventListener('click', ({ target }) => isOnBackdrop && target === dialog && dialog.close());
