// A text becomes a running system while somebody types. The text stands in the fragment of the address, so that it can be shared.
import { systemIn } from './described.js';
import { make, tabs } from './dom.js';
import { examples } from './system-examples.js';
import { pieces, snippets } from './snippets.js';
import { captionForm, recordActions, withLines } from './story.js';

/** Half a word is no system: the diagram follows when the writer pauses. */
const pauseMs = 300;
const part = (id) => document.getElementById(id);
const field = part('text');
const figure = part('system');
const cdn = new URL('./', document.querySelector('script[src$="/ds-elements.js"]').src).href;
let form = 'html';
let timer = 0;
let shown = '';

const elementOf = ({ localName, attributes, textContent }) =>
  make(localName, Object.fromEntries(attributes.map(({ name, value }) => [name, value])), textContent);

/** The diagram stays the same element: it keeps its surface, and only what it says of the system changes. */
function draw(text) {
  shown = text;
  const { attributes, children, words } = systemIn(text);
  const given = new Map(attributes.map(({ name, value }) => [name, value]));
  // An author who paused the diagram stays at that moment while the text changes.
  if (figure.hasAttribute('paused')) given.set('paused', '');
  for (const { name } of [...figure.attributes]) if (name !== 'id' && !given.has(name)) figure.removeAttribute(name);
  for (const [name, value] of given) if (figure.getAttribute(name) !== value) figure.setAttribute(name, value);
  figure.replaceChildren(words, ...children.map(elementOf));
  part('chart').hidden = figure.querySelector('ds-chart') !== null;
  showSnippet();
}

function showSnippet() {
  const { attributes, children, words } = systemIn(shown);
  const pairs = attributes.map(({ name, value }) => [name, value]);
  const snippet = snippets[form]({ tag: 'ds-system', attributes: pairs, children, text: words, colours: [] }, { cdn });
  part('snippet')
    .querySelector('code')
    .replaceChildren(
      ...pieces(snippet).map(({ kind, text: each }) => (kind ? make('span', { class: kind }, each) : each)),
    );
}

const address = () => `#${new URLSearchParams([['text', field.value]])}`;

function follow() {
  if (field.value === shown) return;
  draw(field.value);
  history.replaceState(null, '', address());
}

/** Adds lines at the end of the text, or inside `<ds-system>` if the text is HTML. */
function addLines(lines, until) {
  const text = field.value.replace(/<ds-system((?:[^>"']|"[^"]*"|'[^']*')*)>/i, (tag, attributes) =>
    until ? `<ds-system${attributes.replace(/\suntil\s*=\s*("[^"]*"|'[^']*'|\S+)/i, '')} until="${until}">` : tag,
  );
  const end = text.search(/<\/ds-system>|$/i);
  field.value = `${withLines(text.slice(0, end), lines)}\n${text.slice(end)}`;
  follow();
}

function openAddress() {
  const given = new URLSearchParams(location.hash.slice(1)).get('text');
  if (given !== null) field.value = given;
  draw(field.value);
}

async function toClipboard(text, done) {
  const told = part('told');
  told.textContent = '';
  try {
    await navigator.clipboard.writeText(text);
    told.textContent = done;
  } catch {
    document.getSelection().selectAllChildren(part('snippet'));
    told.textContent = 'Selected: press Ctrl or ⌘ and C';
  }
}

recordActions(figure, addLines);
part('writing').prepend(captionForm(() => figure, addLines));
tabs(part('forms'), (name) => {
  form = name;
  showSnippet();
});
field.addEventListener('change', follow);
field.addEventListener('input', () => {
  clearTimeout(timer);
  timer = setTimeout(follow, pauseMs);
});
part('examples').append(...examples.map(({ name }) => make('option', {}, name)));
part('examples').addEventListener('change', ({ target }) => {
  const example = examples.find(({ name }) => name === target.value);
  if (!example) return;
  field.value = example.text;
  follow();
});
part('copy').addEventListener('click', () => toClipboard(part('snippet').textContent, 'Copied'));
part('link').addEventListener('click', () => {
  follow();
  history.replaceState(null, '', address());
  toClipboard(location.href, 'Address copied');
});
addEventListener('hashchange', () => location.hash !== address() && location.hash.includes('text=') && openAddress());
openAddress();
