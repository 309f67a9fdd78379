// `embed.html?element=ds-hash-ring&servers=6`: a single diagram for sites that allow only iframes. Each parameter
// becomes an attribute, which the element validates. Unknown parameters are ignored and listed below the diagram.
import { catalogue } from './catalogue.js';
import { make, one, part } from './dom.js';

/** @import { Diagram } from '../src/preview/story-lines.ts' */
/** @import { Entry } from './catalogue.js' */

const root = document.documentElement;
const place = part('place');
const query = new URLSearchParams(location.search);
/** Parameters that configure the page, not the element. */
const pageParameters = new Set(['element', 'lang', 'dir']);
/** Standard HTML attributes, which diagrams observe although they are not settings. */
const standard = /^(?:id|title|class|role|aria-label|aria-labelledby)$|^data-/;
const maxParameters = 64;

/**
 * @param {string} text
 * @param {string[]} lines
 */
function note(text, lines = []) {
  part('notes').append(
    make(
      'div',
      { class: 'note' },
      text,
      ...(lines.length > 0 ? [make('ul', {}, ...lines.map((line) => make('li', {}, line)))] : []),
    ),
  );
}

/** @param {string} text */
const short = (text) => (text.length > 60 ? `${text.slice(0, 60)}…` : text);

/** Returns the requested element. If there is none, shows a note and returns null. */
function wanted() {
  const given = query.get('element');
  const tag = given?.startsWith('ds-') ? given : `ds-${given}`;
  const found = catalogue.find((entry) => entry.tag === tag);
  if (found) return found;
  note(
    given
      ? `There is no element “${short(given)}”. Available elements:`
      : 'The URL does not specify an element. Add ?element= and one of',
    catalogue.map((entry) => entry.tag),
  );
  return null;
}

/** @param {string} text */
function languageOf(text) {
  try {
    return Intl.getCanonicalLocales(text)[0] ?? null;
  } catch {
    return null;
  }
}

/**
 * Sets the page's language and direction, if they are valid.
 *
 * @param {string[]} refused
 */
function applyLanguage(refused) {
  const lang = query.get('lang');
  const dir = query.get('dir');
  const language = lang === null ? null : languageOf(lang);
  if (language) root.lang = language;
  else if (lang !== null) refused.push(`lang=${short(lang)} is not a valid language tag`);
  if (dir === 'ltr' || dir === 'rtl' || dir === 'auto') root.dir = dir;
  else if (dir !== null) refused.push(`dir=${short(dir)} is neither ltr nor rtl`);
}

/**
 * The URL parameters that are attributes of the element.
 *
 * @param {string} tag
 * @param {string[]} refused
 */
function attributesFor(tag, refused) {
  /** @type {string[]} */
  const observed = Reflect.get(customElements.get(tag) ?? {}, 'observedAttributes');
  const names = new Set(observed.filter((name) => !standard.test(name)));
  /** @type {Map<string, string>} */
  const taken = new Map();
  const entries = [...query].filter(([name]) => !pageParameters.has(name));
  for (const [name, value] of entries.slice(0, maxParameters)) {
    if (!names.has(name)) refused.push(`${short(name)} is not an attribute of this element`);
    else if (taken.has(name)) refused.push(`${name} is given twice; using ${short(taken.get(name) ?? '')}`);
    else taken.set(name, value);
  }
  for (const name of pageParameters)
    if (query.getAll(name).length > 1) refused.push(`${name} is given twice; using the first`);
  if (entries.length > maxParameters) refused.push(`only the first ${maxParameters} parameters are read`);
  return taken;
}

/**
 * Posts the diagram's preferred height at this width to the parent: `{type: 'ds-height', element, height}` in CSS px.
 *
 * @param {string} tag
 */
function reportHeight(tag) {
  let told = 0;
  let width = 0;
  const tell = () => {
    if (innerWidth === width) return;
    width = innerWidth;
    root.classList.add('natural');
    const height = Math.ceil(part('foot').getBoundingClientRect().bottom + window.scrollY);
    root.classList.remove('natural');
    if (height !== told && parent !== window) parent.postMessage({ type: 'ds-height', element: tag, height }, '*');
    told = height;
  };
  new ResizeObserver(tell).observe(root);
  tell();
  return () => {
    width = 0;
    tell();
  };
}

/**
 * @param {Entry} entry
 * @param {Map<string, string>} attributes
 */
function links({ tag, chapter, name }, attributes) {
  const guide = one('#guide', HTMLAnchorElement);
  if (chapter) guide.href = `index.html#${chapter}`;
  const edited = new URLSearchParams([['element', tag], ...attributes]);
  if (root.lang !== 'en') edited.set('lang', root.lang);
  if (root.dir) edited.set('dir', root.dir);
  const run = new URLSearchParams(location.hash.slice(1)).get('ds-figure') ?? query.get('ds-figure');
  if (run) edited.set('ds-figure', run);
  one('#edit', HTMLAnchorElement).href = `editor.html#${edited}`;
  document.title = `${name} · ds-elements`;
  part('title').textContent = name;
}

/** @param {Entry} entry */
async function show(entry) {
  const { tag } = entry;
  const module = new URL(`../cdn/elements/${tag.slice(3)}.js`, import.meta.url).href;
  try {
    await import(module);
  } catch {
    note(`The library could not be loaded from ${module}.`);
    return;
  }
  /** @type {string[]} */
  const refused = [];
  applyLanguage(refused);
  const attributes = attributesFor(tag, refused);
  links(entry, attributes);
  const theme = attributes.get('theme');
  if (theme === 'light' || theme === 'dark') root.dataset.theme = theme;
  // The id lets a run in the URL fragment (`#ds-figure=…`) target this diagram.
  const figure = /** @type {Diagram} */ (make(tag, { id: 'figure' }, entry.text));
  for (const [name, value] of attributes) figure.setAttribute(name, value);
  place.replaceChildren(figure);
  if (refused.length > 0) note('These URL parameters were ignored:', refused);
  // The shell renders right away; the first picture waits until the iframe is near the viewport.
  await figure.updateComplete;
  const tell = reportHeight(tag);
  await figure.ready;
  tell();
}

/** Adds a second policy to the one in the markup, which cannot name the page's origin. */
function allowOnlyOwnFiles() {
  const own = `'self' ${location.origin}`;
  const content = `script-src ${own}; style-src ${own}; img-src ${own} data: blob:`;
  document.head.append(make('meta', { 'http-equiv': 'Content-Security-Policy', content }));
}

allowOnlyOwnFiles();
const entry = wanted();
if (entry) await show(entry);
