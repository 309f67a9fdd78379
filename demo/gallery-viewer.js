// The gallery's dialog. It plays one figure, and shows the markup to copy.
import { copyText, make, messageOf, one, part, tabs } from './dom.js';
import { fenced, script } from './snippets.js';

/** @typedef {{ id: string, card: HTMLElement, tag: string, title: string, summary: string, markup: string }} Figure */

export const dialog = one('#viewer', HTMLDialogElement);
const cdn = new URL('./', one('script[src$="/ds-elements.js"]', HTMLScriptElement).src).href;
let markup = '';
let form = 'html';
const copyButton = one('#copy-markup', HTMLButtonElement);

/** Only the diagram can write itself out, so its code must load first. */
async function showSource() {
  const diagram = /** @type {import('../src/authoring/story-lines.ts').Diagram} */ (part('live').firstElementChild);
  const isWanted = () => diagram.isConnected && form === 'source';
  try {
    await customElements.whenDefined(diagram.localName);
    const html = await diagram.toHtml({ source: true });
    if (!isWanted()) return;
    part('markup').textContent = html.slice(html.indexOf('<ds-')).trimEnd();
    copyButton.disabled = false;
  } catch (error) {
    if (isWanted()) part('markup').textContent = `The source could not be loaded: ${messageOf(error)}`;
  }
}

function showMarkup() {
  const [isMarkdown, isSource] = [form === 'markdown', form === 'source'];
  part('advice').textContent = isSource ? 'Paste this, and change any line.' : 'Paste this into your post.';
  part('markup').textContent = isSource ? 'Loading…' : isMarkdown ? fenced(markup) : markup;
  copyButton.textContent = isSource ? 'Copy source' : isMarkdown ? 'Copy fence' : 'Copy tag';
  copyButton.disabled = isSource;
  part('script').textContent = script({ cdn }, isMarkdown ? ' data-ds-fences' : '');
  part('told').textContent = '';
  if (isSource) showSource();
}

/**
 * @param {Figure} figure
 * @param {string} [id] - The diagram's id, if a saved run in the URL refers to it.
 */
export function openViewer(figure, id) {
  const { card, tag, title, summary } = figure;
  const { scenario } = card.dataset;
  part('viewer-title').textContent = title;
  part('viewer-summary').textContent = summary;
  one('#reference', HTMLAnchorElement).href = `docs/${tag}.html`;
  const address = one('#address', HTMLAnchorElement);
  address.href = `${location.pathname}#${figure.id}`;
  address.textContent = address.href;
  part('further').replaceChildren(card.querySelector('.further')?.cloneNode(true) ?? '');
  markup = figure.markup;
  if (!dialog.open) dialog.showModal();
  dialog.scrollTop = 0;
  part('live').replaceChildren(make(tag, { scenario, id }), one('picture', HTMLElement, card).cloneNode(true));
  showMarkup();
}

export function closeViewer() {
  dialog.close();
  part('live').replaceChildren();
}

tabs(part('forms'), (name) => {
  form = name;
  showMarkup();
});
for (const id of ['markup', 'script', 'address'])
  part(`copy-${id}`).addEventListener('click', () => copyText(part(id).textContent, 'Copied', part(id)));
part('close').addEventListener('click', () => dialog.close());
// A page that opens with a figure goes to its card while it loads, which takes the focus away.
addEventListener('load', () => dialog.open && !dialog.contains(document.activeElement) && part('close').focus());
// A drag that starts in the diagram and ends on the backdrop is also a click on the dialog.
let isOnBackdrop = false;
dialog.addEventListener('pointerdown', ({ target, offsetX }) => {
  const isOnScrollbar = offsetX >= dialog.clientWidth && offsetX < dialog.offsetWidth;
  isOnBackdrop = target === dialog && !isOnScrollbar;
});
dialog.addEventListener('click', ({ target }) => isOnBackdrop && target === dialog && dialog.close());
