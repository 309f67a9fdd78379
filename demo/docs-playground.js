// Gives the first example of an element's page controls for its main attributes, and a Copy button for its markup.
import { copyButton, scriptTag, showMarkup, withSpace } from './copy-markup.js';
import { make, one } from './dom.js';

/** The example waits for a pause in the typing, because half a value is usually a mistake. */
const typingPauseMs = 300;

const template = one('template.playground', HTMLTemplateElement);
const example = template.parentElement ?? document.body;
const live = one('.live', HTMLElement, example);
const pre = one(':scope > pre', HTMLPreElement, example);
const code = one('code', HTMLElement, pre);
const editLink = example.querySelector('a.edit');

const tag = template.dataset['tag'] ?? '';
/** @type {import('../src/editor/playground/attribute-fields.ts').Control[]} */
const controls = JSON.parse(template.dataset['controls'] ?? '[]');
const firstMarkup = code.textContent ?? '';
const startTag = new RegExp(`<${tag}(?![\\w-])(?:"[^"]*"|[^">])*>`);

/** The element that the controls change, in a copy of the example that has not run. */
const original = one(tag, HTMLElement, template.content);
const attributes = new Map([...original.attributes].map(({ name, value }) => [name, value]));

let markup = firstMarkup;

function addCopyButton() {
  const copy = copyButton(() => withSpace(`${scriptTag}\n\n${markup}\n`), 'Copy the markup');
  const box = make('div', { class: 'markup' });
  pre.replaceWith(box);
  const added = make('small', {}, 'Copy adds the script tag, and styles that reserve the diagram’s space.');
  box.append(pre, make('p', { class: 'actions' }, copy, editLink, added));
}

/**
 * Starts the example again. A running diagram would keep its story when an attribute changes, and so differ from what
 * the markup gives on another page.
 */
function restart() {
  for (const name of original.getAttributeNames()) original.removeAttribute(name);
  for (const [name, value] of attributes) original.setAttribute(name, value);

  // The controls must not jump while the new diagram finds its height.
  live.style.minBlockSize = `${live.offsetHeight}px`;
  live.replaceChildren(template.content.cloneNode(true));
}

/** Keeps a row for each control while their code loads, so that a link to a later section still lands on it. */
function reserveControls() {
  const rows = make('div', { class: 'grid' }, ...controls.map(() => make('div')));
  const group = { class: 'attribute-fields', role: 'group', 'aria-label': 'Main attributes' };
  const host = make('div', group, rows, make('p', { class: 'description' }, 'The controls are loading.'));
  live.after(host);
  return host;
}

/** @param {HTMLElement} host */
async function addControls(host) {
  // The file is generated, so the type checker must not look for it.
  const script = './editor/attribute-fields.js';
  /** @type {typeof import('../src/editor/entries/attribute-fields.ts')} */
  const { AttributeFields, encodeLink, startTagOf } = await import(script);

  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;

  function onChange() {
    markup = firstMarkup.replace(startTag, () => startTagOf({ tag, attributes }));
    showMarkup(code, markup);

    clearTimeout(timer);
    timer = setTimeout(() => {
      restart();
      fields.check(markup);
      editLink?.setAttribute('href', `../editor.html#${encodeLink(`${markup}\n`)}`);
    }, typingPauseMs);
  }

  host.replaceChildren();
  const checkerUrl = new URL('editor/check-worker.js', import.meta.url);
  const fields = new AttributeFields(host, { controls, attributes, checkerUrl, onChange });

  live.addEventListener('ds-ready', () => {
    live.style.minBlockSize = '';
    fields.takeDefaultsFrom(one(tag, HTMLElement, live));
  });
}

addCopyButton();
const host = reserveControls();
await addControls(host).catch(() => {
  host.textContent = 'The controls could not be loaded. Check your connection, and reload the page.';
});
