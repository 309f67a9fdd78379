// The search dialog of the docs. The library and the index load when it first opens.
import { createSearch } from './docs-ranking.js';
import { closest, make, one } from './dom.js';

const maxResults = 30;
const excerptLength = 150;

const input = make('input', {
  type: 'search',
  'aria-label': 'Search the docs',
  placeholder: 'Question, topic or attribute',
  maxlength: '100',
  autocapitalize: 'off',
  spellcheck: 'false',
});
const status = make('p', { role: 'status' });
const list = make('ul', {});
const close = make('button', { type: 'button', onclick: () => dialog.close() }, 'Close');
const dialog = make('dialog', { class: 'search', 'aria-label': 'Search' }, make('div', {}, input, close), status, list);
document.body.append(dialog);

/** @type {ReturnType<typeof load> | null} */
let loading = null;

async function load() {
  /** @type {Promise<typeof import('minisearch')>} */
  const coming = import(new URL('docs/minisearch.js', import.meta.url).href);
  const [library, response] = await Promise.all([coming, fetch('search.json')]);
  return createSearch(library.default, await response.json());
}

/** @param {import('./docs-ranking.js').Result} result */
function resultItem({ id, title, path, text, terms }) {
  // Terms contain only word characters, so they need no escaping.
  const pattern = new RegExp(`(${terms.sort((a, b) => b.length - a.length).join('|')})`, 'i');
  /** @param {string} words */
  const marked = (words) => words.split(pattern).map((part, at) => (at % 2 ? make('mark', {}, part) : part));
  const start = text.length > excerptLength ? text.lastIndexOf(' ', text.search(pattern) - 40) + 1 : 0;
  const end = start + excerptLength;
  const excerpt = `${start > 0 ? '…' : ''}${text.slice(start, end)}${end < text.length ? '…' : ''}`;
  const ticksBefore = text.slice(0, start).split('`').length - 1;
  const parts = excerpt
    .split('`')
    .flatMap((part, at) => ((ticksBefore + at) % 2 ? make('code', {}, ...marked(part)) : marked(part)));
  const content = [make('strong', {}, title), ' ', make('small', {}, path), make('span', {}, ...parts)];
  return make('li', {}, make('a', { href: id }, ...content));
}

/**
 * @param {string} query
 * @param {number} count
 */
function summary(query, count) {
  if (query === '') return 'Try “election-timeout”, “raft.leader” or “WordPress”.';
  if (count === 0) return `No results for “${query}”.`;
  return count > maxResults ? `First ${maxResults} of ${count} results` : `${count} result${count === 1 ? '' : 's'}`;
}

async function update() {
  if (!loading) status.textContent = 'Loading…';
  const search = await (loading ??= load()).catch(() => null);
  if (!search) {
    loading = null;
    status.textContent = 'Search could not be loaded. Check your connection and reload the page.';
    return;
  }
  const query = input.value.trim();
  const results = search(query);
  list.replaceChildren(...results.slice(0, maxResults).map(resultItem));
  list.scrollTop = 0;
  status.textContent = summary(query, results.length);
}

function open() {
  if (!dialog.open) dialog.showModal();
  input.focus();
  input.select();
  update();
}

input.addEventListener('input', update);
dialog.addEventListener('click', (event) => {
  if (event.target === dialog || closest(event, 'a')) dialog.close();
});
dialog.addEventListener('keydown', (event) => {
  if (event.isComposing) return;
  const stops = [input, ...list.querySelectorAll('a')];
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (step) stops.at((stops.findIndex((stop) => stop === event.target) + step) % stops.length)?.focus();
  else if (event.key === 'Enter' && event.target === input) update().then(() => list.querySelector('a')?.click());
  // In a search field, the first Escape would only clear the text.
  else if (event.key === 'Escape') dialog.close();
  else return;
  event.preventDefault();
});
one('.open-search', HTMLElement).addEventListener('click', open);
document.addEventListener('keydown', (event) => {
  const [target] = event.composedPath();
  const isTyping = target instanceof Element && target.matches('input, textarea, select');
  const isShortcut = event.ctrlKey || event.metaKey ? event.key === 'k' : event.key === '/' && !isTyping;
  if (!isShortcut) return;
  event.preventDefault();
  open();
});
