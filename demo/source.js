// Shows the file of the chapter that the address names, as in `source.html#01-cap`. A browser would render the bare file.
import { copyButton, scriptTag, showMarkup } from './copy-markup.js';
import { one, part } from './dom.js';

/** @param {string} name */
async function readChapter(name) {
  const missing = 'The guide has no chapter with this address. Go back to the guide, and choose View source there.';
  if (!/^\d+-[a-z-]+$/.test(name)) throw new Error(missing);

  const path = `chapters/${name}.html`;
  const response = await fetch(path).catch(() => null);
  if (response?.status === 404) throw new Error(missing);
  if (!response?.ok) throw new Error('The chapter could not be loaded. Check your connection, and reload the page.');

  const text = await response.text();
  // Some hosts answer with their home page if a file does not exist.
  const chapter = new DOMParser().parseFromString(text, 'text/html').querySelector('body > .chapter');
  if (!chapter) throw new Error(missing);
  return { path, text, id: chapter.id, title: chapter.querySelector('h2')?.textContent };
}

/**
 * Adds the script tags of the library, and of the guide's own protocols that the chapter uses.
 *
 * @param {string} text
 */
function withScripts(text) {
  const protocols = [...new Set(text.match(/<mug-[a-z]+/g))].map((opening) => `protocols/${opening.slice(1)}.js`);
  const tags = protocols.map((path) => `<script type="module" src="${new URL(path, import.meta.url)}"></script>`);
  return [scriptTag, ...tags, '', text].join('\n');
}

/** @param {Awaited<ReturnType<typeof readChapter>>} chapter */
function show({ path, text, id, title }) {
  document.title = part('title').textContent = `Source: ${title}`;
  part('back').setAttribute('href', `index.html#${id}`);
  part('file').setAttribute('href', path);
  part('path').textContent = `demo/${path}`;

  const confirmation = 'The chapter and its script tags are on the clipboard.';
  part('file').before(copyButton(() => withScripts(text), 'Copy the markup of this chapter', confirmation));
  showMarkup(one('pre code', HTMLElement), text);
  part('source').hidden = false;
}

addEventListener('hashchange', () => location.reload());
readChapter(location.hash.slice(1) || '01-cap').then(show, (error) => (part('problem').textContent = error.message));
