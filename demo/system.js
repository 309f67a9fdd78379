// The system editor: runs the text as the user types. The text is stored in the URL fragment so that it can be shared.
import { systemIn } from './parse-description.js';
import { make, one, part, tabs } from './dom.js';
import { examples } from './system-examples.js';
import { reviewer } from './system-review.js';
import { pieces, snippets } from './snippets.js';
import { captionForm, recordActions, withLines } from './story.js';

/** @import { Child } from './dom.js' */

/** Debounces typing, so that half-typed names do not become parts. */
const pauseMs = 300;
const field = one('#text', HTMLTextAreaElement);
const exampleMenu = one('#examples', HTMLSelectElement);
const figure = /** @type {import('../src/elements/system/ds-system.ts').DsSystem} */ (part('system'));
const cdn = new URL('./', one('script[src$="/ds-elements.js"]', HTMLScriptElement).src).href;
/** @type {'html' | 'markdown'} */
let form = 'html';
let timer = 0;
let shown = '';
/** True while playing a crash from the review panel, which is not recorded in the story. */
let isTrial = false;

/** @param {Child} child */
const elementOf = ({ localName, attributes, textContent }) =>
  make(localName, Object.fromEntries(attributes.map(({ name, value }) => [name, value])), textContent);

/** @param {Child} child */
const isStrip = ({ localName }) => localName === 'ds-chart' || localName === 'ds-sequence';
/** @param {Child} child */
const isTimed = ({ localName, attributes }) =>
  /^(?:ds-)?(?:at|note)$/.test(attributes.find(({ name }) => name === 'data-ds')?.value ?? localName);

/**
 * Parses the text, and adds this page's chart unless it already has a chart or sequence diagram.
 *
 * @param {string} text
 */
function diagramIn(text) {
  const { children, ...rest } = systemIn(text);
  const chart = { localName: 'ds-chart', attributes: [], textContent: '' };
  return { ...rest, children: children.some(isStrip) ? children : [...children, chart] };
}

/** @param {string} text */
const overridesIn = (text) => systemIn(text).attributes.find(({ name }) => name === 'overrides')?.value ?? '';
/** The diagram's own "What if…" can play a reading of the chart that is not in the text. */
const playsOtherReading = () => figure.matches(':defined') && figure.overrides.trim() !== overridesIn(shown).trim();

/**
 * Updates the existing element in place, so that it keeps its drawing surface.
 *
 * @param {string} text
 */
function draw(text, { withStory = true } = {}) {
  const wasTrial = isTrial;
  [shown, isTrial] = [text, !withStory];
  part('trial').hidden = withStory;
  part('writing').hidden = !withStory;
  const { attributes, children: all, words } = systemIn(text);
  const children = all.filter((child) => withStory || !isTimed(child));
  // The snippet keeps the author's id, but on this page it could clash with another element.
  const given = new Map(attributes.filter(({ name }) => name !== 'id').map(({ name, value }) => [name, value]));
  // A paused diagram stays at the same moment while the text changes.
  if (figure.hasAttribute('paused')) given.set('paused', '');
  for (const { name } of [...figure.attributes])
    if (name !== 'id' && name !== 'class' && !given.has(name)) figure.removeAttribute(name);
  for (const [name, value] of given) if (figure.getAttribute(name) !== value) figure.setAttribute(name, value);
  if (playsOtherReading()) figure.overrides = overridesIn(text);
  figure.replaceChildren(words, ...children.map(elementOf));
  part('charted').hidden = children.some(isStrip);
  figure.classList.toggle('with-strip', children.some(isStrip));
  if (wasTrial) figure.reset();
  showSnippet();
}

/**
 * Plays a crash as it was measured, without the story's own events.
 *
 * @param {import('../src/elements/system/explain/index.ts').Crash} crash
 */
async function play({ part: id, name, time, certainty }) {
  draw(shown, { withStory: false });
  const reading = certainty === 'certain' ? '' : ', in one possible reading of the chart';
  part('trial-text').textContent = `${name} crashes${reading}. This is not added to the text.`;
  await new Promise(requestAnimationFrame);
  figure.reset();
  await figure.seek(time);
  figure.play();
  figure.act('crash', id);
  await figure.reveal(id);
}

/**
 * In HTML, a correction is an ordinary child. A part can have only one such child, so an existing one is extended.
 *
 * @param {string} line
 */
function correct(line) {
  const isHtml = /<ds-system/i.test(field.value);
  const [, start = '', attributes = ''] = /(<ds-node name="[^"]*")([^>]*)>/.exec(line) ?? [];
  const at = start && (isHtml || !line.startsWith('%%')) ? field.value.toLowerCase().indexOf(start.toLowerCase()) : -1;
  if (at < 0) return addLines([isHtml ? line.replace(/^%% /, '') : line]);
  // A tag cannot have an attribute twice, so such a line goes into the chart, as a comment.
  const isTaken = / needs=/.test(attributes) && /^[^>]*\s(?:needs|sometimes)\b/i.test(field.value.slice(at));
  const end = isTaken ? field.value.search(/\s*<\/(?:pre|div)>/i) : -1;
  if (end < 0) field.setRangeText(attributes, at + start.length, at + start.length);
  else field.setRangeText(`\n${line.replace(/</g, '&lt;')}`, end, end);
  follow();
}

const review = reviewer(figure, { correct, play });

function showSnippet() {
  const { attributes, children, words } = diagramIn(shown);
  /** @type {import('./snippets.js').Pairs} */
  const pairs = attributes.map(({ name, value }) => [name, value]);
  const snippet = snippets[form]({ tag: 'ds-system', attributes: pairs, children, text: words, colours: [] }, { cdn });
  one('#snippet code', HTMLElement).replaceChildren(
    ...pieces(snippet).map(({ kind, text: each }) => (kind ? make('span', { class: kind }, each) : each)),
  );
}

const address = () => `#${new URLSearchParams([['text', field.value]])}`;

function follow() {
  if (field.value === shown) return;
  draw(field.value);
  review();
  history.replaceState(null, '', address());
}

/**
 * Adds lines at the end of the text, or inside `<ds-system>` if the text is HTML.
 *
 * @param {readonly string[]} lines
 * @param {string | null} [until]
 */
function addLines(lines, until) {
  const text = field.value.replace(/<ds-system((?:[^>"']|"[^"]*"|'[^']*')*)>/i, (tag, attributes) =>
    until ? `<ds-system${attributes.replace(/\suntil\s*=\s*("[^"]*"|'[^']*'|\S+)/i, '')} until="${until}">` : tag,
  );
  const end = text.search(/<\/ds-system>|$/i);
  field.value = `${withLines(text.slice(0, end), lines)}\n${text.slice(end)}`;
  field.scrollTop = field.scrollHeight;
  follow();
}

function openAddress() {
  const given = new URLSearchParams(location.hash.slice(1)).get('text');
  if (given !== null) field.value = given;
  draw(field.value);
  review();
}

/**
 * @param {string} text
 * @param {string} done
 */
async function toClipboard(text, done) {
  const told = part('told');
  told.textContent = '';
  try {
    await navigator.clipboard.writeText(text);
    told.textContent = done;
  } catch {
    document.getSelection()?.selectAllChildren(part('snippet'));
    told.textContent = 'Selected: press Ctrl or ⌘ and C';
  }
}

recordActions(figure, (lines, until) => isTrial || playsOtherReading() || addLines(lines, until));
tabs(part('review'), () => {});
part('back').addEventListener('click', () => {
  draw(shown);
  figure.play();
  part('crashes').focus();
});
part('writing').prepend(captionForm(() => figure, addLines));
tabs(part('forms'), (name) => {
  form = name === 'markdown' ? name : 'html';
  showSnippet();
});
field.addEventListener('change', follow);
field.addEventListener('input', () => {
  clearTimeout(timer);
  timer = setTimeout(follow, pauseMs);
});
exampleMenu.append(...examples.map(({ name }) => make('option', {}, name)));
exampleMenu.addEventListener('change', () => {
  const example = examples.find(({ name }) => name === exampleMenu.value);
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
