// The playground: one diagram, with controls generated from the manifest. It uses only the public API: elements,
// attributes, events and methods. Settings are stored in the URL fragment so that they can be shared.
import { catalogue, entryOf } from './catalogue.js';
import { copyText, glyph, make, messageOf, nextTask, one, part, tabs, timedChildren } from './dom.js';
import { classOf, readManifest, reconciled } from './manifest.js';
import { actionsPanel, attributesPanel, eventsPanel, stylePanel } from './panels.js';
import { seedPanel } from './seeds.js';
import { pieces, snippets } from './snippets.js';
import { captionForm, hasStandaloneMarkup, recordActions, unwrittenLines, withLines } from './story.js';

/** @import { Diagram } from '/cdn/story-lines.js' */
/** @import { Entry } from './catalogue.js' */
/** @import { Attribute, Description } from './manifest.js' */
/**
 * @typedef {object} Shown
 * @property {string} tag
 * @property {Entry} entry
 * @property {Diagram} figure - Has no methods or properties until its code has loaded.
 * @property {Map<string, string>} attributes
 * @property {Map<string, string>} colours
 * @property {string} strip
 * @property {string} story - The text of the story, which may be an invalid draft.
 * @property {import('./dom.js').Child[]} children - The last valid story.
 * @property {Map<string, import('../src/elements/base/events.ts').ErrorDetail>} problems
 * @property {ReturnType<typeof attributesPanel> | null} panel
 * @property {ReturnType<typeof eventsPanel>} events
 * @property {boolean} acted
 * @property {boolean} isStandalone - Whether the library chose the diagram's story.
 * @property {boolean} restored - Whether the run came from the URL.
 * @property {() => void} [endSearch]
 */

const usual = 'ds-hash-ring';
/** The diagram's id. A run in the URL refers to it. */
const figureId = 'figure';
const stage = part('stage');
const elementMenu = one('#element', HTMLSelectElement);
const stripMenu = one('#strip', HTMLSelectElement);
const storyField = one('#story', HTMLTextAreaElement);
const places = {
  cdn: new URL('./', one('script[src$="/ds-elements.js"]', HTMLScriptElement).src).href,
  embed: new URL('embed.html', import.meta.url).href,
};

/**
 * Parses the URL fragment into a tag, named attributes and colours, and a run in the library's own encoding.
 *
 * @param {{ hash: string }} address
 */
function fromAddress({ hash } = location) {
  const parts = hash
    .slice(1)
    .split('&')
    .filter((each) => each.includes('='));
  const run = parts.find((each) => each.startsWith(`ds-${figureId}=`)) ?? '';
  const entries = [...new URLSearchParams(parts.filter((each) => each !== run).join('&'))];
  const tag = entries.find(([name]) => name === 'element')?.[1] ?? null;
  return { tag, run, given: new Map(entries.filter(([name]) => name !== 'element').slice(0, 64)) };
}

/** @param {Shown} of */
function toAddress({ tag, attributes, colours, strip, story }, run = '') {
  const query = new URLSearchParams([
    ['element', tag],
    ...attributes,
    ...colours,
    ...(strip ? [['strip', strip]] : []),
  ]).toString();
  return `#${[query, run, story && new URLSearchParams({ story })].filter(Boolean).join('&')}`;
}

/** @type {{ version: string, elements: Map<string, Description>, problem?: string }} */
let manifest = { version: '', elements: new Map() };
/**
 * The state of the current diagram. It is set before the page's controls get their listeners.
 *
 * @type {Shown}
 */
let shown;
let ownHash = '';
let writing = 0;
let typing = 0;

/**
 * @param {string} key
 * @param {string} text
 * @param {string[]} lines
 */
function notice(key, text, lines = []) {
  part('notices').querySelector(`[data-key="${key}"]`)?.remove();
  if (!text) return;
  part('notices').append(
    make(
      'div',
      { class: 'notice', 'data-key': key },
      make('p', {}, text),
      ...(lines.length > 0 ? [make('ul', {}, ...lines.map((line) => make('li', {}, line)))] : []),
    ),
  );
}

function snippetInput() {
  const { tag, attributes, colours, entry, strip, figure } = shown;
  // A later edit could swap a scenario that the library chose for another.
  /** @type {import('./snippets.js').Pairs} */
  const chosen = figure.scenario && !attributes.has('scenario') ? [['scenario', figure.scenario]] : [];
  const children = [
    ...shown.children,
    ...(strip ? [{ localName: `ds-${strip}`, attributes: [], textContent: '' }] : []),
  ];
  return {
    tag,
    name: entry.name,
    text: entry.text,
    attributes: [...attributes, ...chosen],
    colours: [...colours],
    children,
    strip,
  };
}

/** @type {keyof typeof snippets | 'run'} */
let form = 'html';

async function snippetText() {
  if (form === 'run') return (await shown.figure.toHtml?.())?.trimEnd() ?? '';
  return snippets[form](snippetInput(), { ...places, version: classOf(shown.tag)?.version ?? manifest.version });
}

async function showSnippet() {
  const of = shown;
  const asked = form;
  const text = await snippetText();
  if (of !== shown || asked !== form) return;
  one('#snippet code', HTMLElement).replaceChildren(
    ...pieces(text).map(({ kind, text: each }) => (kind ? make('span', { class: kind }, each) : each)),
  );
}

/** Debounced, because browsers rate-limit `history.replaceState()`. */
function saveAddress() {
  clearTimeout(writing);
  writing = setTimeout(() => {
    // The user is navigating to another diagram.
    if (location.hash !== ownHash) return;
    ownHash = toAddress(shown);
    history.replaceState(null, '', ownHash);
  }, 200);
}

function refresh() {
  const { attributes, figure, panel, problems } = shown;
  if (!panel) return;
  panel.show(attributes, figure);
  for (const [name, { used }] of problems) {
    const control = panel.controls.get(name);
    if (!control || Object.is(Reflect.get(figure, control.attribute.property), used)) continue;
    // The value has changed, so the error no longer applies.
    problems.delete(name);
    control.say('');
  }
  showSnippet();
}

/**
 * A diagram that is open keeps its story when it gets a `time` or a live setting, or loses its last line. If the copied
 * markup would play another one, the diagram is replaced.
 */
function matchMarkup() {
  const { figure: old, tag, attributes, colours, restored, isStandalone } = shown;
  const isNowStandalone = hasStandaloneMarkup(old);
  if (restored || !(isStandalone || isNowStandalone)) return;
  const written = { ...Object.fromEntries(attributes), id: figureId, class: old.className };
  const fresh = /** @type {Diagram} */ (make(tag, written));
  if (isStandalone === isNowStandalone && fresh.scenario === old.scenario) return;
  fresh.append(...old.childNodes);
  shown.figure = fresh;
  shown.isStandalone = isNowStandalone;
  for (const [name, value] of colours) fresh.style.setProperty(name, value);
  listen(shown);
  old.replaceWith(fresh);
}

/** Elements apply changes in their next update, so refresh the controls after it. */
function refreshSoon() {
  const of = shown;
  Promise.resolve(of.figure.updateComplete).then(() => {
    if (of !== shown) return;
    matchMarkup();
    refresh();
  });
}

/**
 * @param {Attribute} attribute
 * @param {string | null} text
 */
function write(attribute, text) {
  const { attributes, figure, panel, problems } = shown;
  const { name, fallback, grammar } = attribute;
  const bare = grammar.kind === 'boolean';
  // A scenario has defaults of its own.
  const hasScenario = attributes.has('scenario') || figure.scenario !== 'default';
  const away = text === null || (!bare && (text.trim() === '' || (text === fallback && !hasScenario)));
  problems.delete(name);
  panel?.controls.get(name)?.say('');
  if (away) {
    attributes.delete(name);
    figure.removeAttribute(name);
  } else {
    attributes.set(name, text);
    figure.setAttribute(name, text);
  }
  saveAddress();
  refresh();
  refreshSoon();
}

/**
 * @param {string} name
 * @param {string | null} text
 */
function writeByName(name, text) {
  const control = shown.panel?.controls.get(name);
  if (control) write(control.attribute, text);
}

function reset() {
  for (const name of [...shown.attributes.keys()]) writeByName(name, null);
}

/**
 * @param {string} name
 * @param {string | null} value
 */
function paint(name, value) {
  const { figure, colours } = shown;
  if (value === null) colours.delete(name);
  else colours.set(name, value);
  if (value === null) figure.style.removeProperty(name);
  else figure.style.setProperty(name, value);
  saveAddress();
  showSnippet();
}

/**
 * Puts a chart or a sequence diagram under the picture, or neither.
 *
 * @param {Shown} of
 * @param {string} strip
 */
function showStrip(of, strip) {
  of.strip = stripMenu.value = strip;
  of.figure.querySelector('ds-chart, ds-sequence')?.remove();
  of.figure.classList.toggle('with-strip', Boolean(strip));
  if (strip) of.figure.append(make(`ds-${strip}`));
}

/** @type {import('./panels.js').Act} */
function act(action, target, args) {
  const { figure } = shown;
  if (!figure.act) return { ok: false, reason: 'The diagram has not loaded yet.' };
  const timeMs = figure.currentTime;
  const result = figure.act(action, target, args);
  return result.ok ? { ok: true, timeMs } : result;
}

/**
 * Applies a story to the diagram. Invalid text is kept as a draft and leaves the diagram unchanged.
 *
 * @param {Shown} of
 * @param {string} text
 */
function showStory(of, text) {
  of.story = storyField.value = text;
  const children = timedChildren(text);
  storyField.setAttribute('aria-invalid', String(!children));
  part('story-problem').textContent = children
    ? ''
    : 'Only <ds-at …></ds-at> and <ds-note …></ds-note> belong here. Check the quotes and closing tags, and write < as &lt; in captions.';
  if (!children) return;
  of.children = children;
  for (const old of of.figure.querySelectorAll('ds-at, ds-note')) old.remove();
  of.figure.append(
    ...children.map(({ localName, attributes, textContent }) =>
      make(localName, Object.fromEntries(attributes.map(({ name, value }) => [name, value])), textContent),
    ),
  );
  showSnippet();
}

/** @param {string} text */
async function editStory(text) {
  if (text === shown.story) return;
  showStory(shown, text);
  refreshSoon();
  if (!shown.restored) return saveAddress();
  // A run from a link ignores its children, so the diagram is opened again without it.
  const { currentTime } = shown.figure;
  history.replaceState(null, '', toAddress(shown));
  await openAddress();
  shown.figure.pause();
  shown.figure.seek(currentTime);
}

/** @type {import('/cdn/story-lines.js').AddLines} */
function addLines(lines, until, chosen) {
  const { figure, isStandalone } = shown;
  const { currentTime } = figure;
  for (const [name, value] of chosen) writeByName(name, value);
  if (until) writeByName('until', until);
  editStory(withLines(storyField.value, lines));
  // The diagram notices its first line by itself, and keeps the focus. It may start over, though.
  shown.isStandalone = hasStandaloneMarkup(figure);
  if (isStandalone) queueMicrotask(() => figure.currentTime !== currentTime && figure.seek(currentTime));
}

/**
 * Adds listeners before the diagram is connected, because its first update already fires events.
 *
 * @param {Shown} of
 */
function listen(of) {
  const { figure, events, problems } = of;
  for (const name of events.names) {
    figure.addEventListener(name, (event) => {
      if (of !== shown || !(event instanceof CustomEvent)) return;
      events.hear(name, event.detail, figure.currentTime ?? 0);
      if (form === 'run' && ['ds-pause', 'ds-seek', 'ds-act'].includes(name)) queueMicrotask(showSnippet);
    });
  }
  let acting = false;
  figure.addEventListener('ds-act', () => {
    of.acted = acting = true;
    queueMicrotask(() => (acting = false));
  });
  recordActions(figure, (...recorded) => of === shown && addLines(...recorded));
  figure.addEventListener('ds-error', ({ detail }) => {
    if (!detail.attribute) return;
    problems.set(detail.attribute, detail);
    of.panel?.controls.get(detail.attribute)?.say(detail.message);
  });
  // The user changed a setting in the diagram's built-in controls.
  figure.addEventListener('ds-change', ({ detail }) => {
    const control = [...(of.panel?.controls.values() ?? [])].find(
      ({ attribute }) => attribute.property === detail.name || attribute.name === detail.name,
    );
    // A setting that an action changes becomes a line of the story instead.
    if (!control || of !== shown || acting) return;
    const text = typeof detail.value === 'boolean' ? (detail.value ? '' : null) : String(detail.value);
    write(control.attribute, text);
  });
  figure.addEventListener('ds-ready', () => {
    if (of !== shown) return;
    if (of.restored && !of.story) showStory(of, withLines('', unwrittenLines(figure)));
    refresh();
  });
}

/**
 * @param {Shown} of
 * @param {Description} described
 */
function describe(of, described) {
  const { problems } = of;
  of.panel = attributesPanel(part('attributes'), described, { write, reset });
  for (const [name, { message }] of problems) of.panel.controls.get(name)?.say(message);
  actionsPanel(part('actions'), described, { act });
  of.endSearch?.();
  of.endSearch = seedPanel(part('seeds'), described, {
    workers: places.cdn,
    // The search cannot tell whether the diagram is standalone.
    attributes: () => [...new Map(of.attributes).set('scenario', of.figure.scenario ?? of.attributes.get('scenario'))],
    children: () => of.children,
    pace: () => of.figure.pace ?? 1000,
    use: (seed) => writeByName('seed', seed),
    go: (ms) => {
      of.figure.pause();
      of.figure.seek(ms);
    },
  });
  stylePanel(part('style'), { ...described, tag: of.tag }, { given: of.colours, paint });
  refresh();
}

/**
 * Applies the URL parameters that this element supports, and reports the rest.
 *
 * @param {Shown} of
 * @param {Map<string, string>} given
 * @param {Description} described
 */
function applyParameters(of, given, described) {
  const names = new Set(described.attributes.map(({ name }) => name));
  const colours = new Set(described.colours.map(({ name }) => name));
  const unknown = [];
  for (const [name, value] of given) {
    if (names.has(name)) of.attributes.set(name, value);
    else if (colours.has(name) && CSS.supports('color', value)) of.colours.set(name, value);
    else if (name === 'strip' && ['chart', 'sequence'].includes(value)) showStrip(of, value);
    else if (name !== 'story') unknown.push(`${name}=${value}`.slice(0, 60));
  }
  for (const [name, value] of of.attributes)
    if (of.figure.getAttribute(name) !== value) of.figure.setAttribute(name, value);
  for (const [name, value] of of.colours) of.figure.style.setProperty(name, value);
  notice(
    'address',
    unknown.length > 0 ? `URL parameters that <${of.tag}> does not support were ignored.` : '',
    unknown,
  );
}

/**
 * @param {Entry} entry
 * @param {string} summary
 */
function heading({ name, lede, tag, page }, summary) {
  part('title').textContent = name;
  part('lede').replaceChildren(lede || summary, ...(page ? [' ', make('a', { href: page.href }, page.text)] : []));
  document.title = `${name} · Playground · ds-elements`;
  for (const link of part('elements').querySelectorAll('a')) {
    if (link.dataset.tag === tag) link.setAttribute('aria-current', 'true');
    else link.removeAttribute('aria-current');
  }
  elementMenu.value = tag;
}

/**
 * Shows an element with the given parameters.
 *
 * @param {string} tag
 * @param {Map<string, string>} given
 */
async function open(tag, given) {
  const known = manifest.elements.get(tag);
  const entry = entryOf(tag);
  const figure = /** @type {Diagram} */ (make(tag, { id: figureId }, entry.text));
  /** @type {Shown} */
  const of = {
    tag,
    entry,
    figure,
    attributes: new Map(),
    strip: '',
    story: '',
    children: [],
    colours: new Map(),
    problems: new Map(),
    panel: null,
    acted: false,
    isStandalone: false,
    restored: fromAddress().run !== '',
    events: eventsPanel(part('events'), known ?? { events: [] }),
  };
  shown?.endSearch?.();
  shown = of;
  showStrip(of, '');
  showStory(of, given.get('story') ?? '');
  notice('manifest', '');
  heading(entry, known?.summary ?? '');
  listen(of);
  if (known) applyParameters(of, given, known);
  of.isStandalone = hasStandaloneMarkup(figure);
  stage.replaceChildren(figure);
  await nextTask();
  if (of !== shown) return;
  if (known) describe(of, known);
  const slow = setTimeout(
    () =>
      of === shown &&
      notice(
        'slow',
        `<${tag}> has not loaded yet. If this persists, the library failed to load or has no such element.`,
      ),
    15_000,
  );
  await customElements.whenDefined(tag);
  clearTimeout(slow);
  if (of !== shown) return;
  notice('slow', '');
  const type = classOf(tag);
  const { description, differences } = reconciled(known, type, { manifest: manifest.version, library: type.version });
  notice(
    'manifest',
    differences.length > 0
      ? `The manifest ${manifest.problem ? `cannot be used: ${manifest.problem}` : 'is out of date'}. The playground is using the attributes that the diagram reports.`
      : '',
    manifest.problem ? [] : differences,
  );
  if (differences.length === 0) return refreshSoon();
  applyParameters(of, given, description);
  describe(of, description);
  refreshSoon();
}

function openAddress() {
  const { tag, given } = fromAddress();
  const tags = [...new Set([...catalogue.map((entry) => entry.tag), ...manifest.elements.keys()])];
  const wanted = tag === null || tag.startsWith('ds-') ? tag : `ds-${tag}`;
  const there = wanted === null || tags.includes(wanted);
  notice('element', there ? '' : `There is no element “${wanted.slice(0, 40)}”; showing ${usual}.`);
  ownHash = location.hash;
  return open(there ? (wanted ?? usual) : usual, there ? given : new Map());
}

function listElements() {
  const tags = [...new Set([...catalogue.map(({ tag }) => tag), ...manifest.elements.keys()])];
  part('elements').replaceChildren(
    ...tags.map((tag) => {
      const entry = entryOf(tag);
      return make(
        'li',
        {},
        make(
          'a',
          { href: `#element=${tag}`, 'data-tag': tag, class: entry.hue },
          glyph(entry),
          make('span', {}, entry.name, make('code', {}, tag)),
        ),
      );
    }),
  );
  elementMenu.replaceChildren(...tags.map((tag) => make('option', { value: tag }, entryOf(tag).name)));
}

/** Returns the URL to share, including the run if the user has acted on it. */
function shared() {
  const run = shown.acted && shown.figure.permalink ? fromAddress(new URL(shown.figure.permalink())).run : '';
  ownHash = toAddress(shown, run);
  history.replaceState(null, '', ownHash);
  return location.href;
}

function listenToControls() {
  part('attributes').addEventListener('focusout', refreshSoon);
  elementMenu.addEventListener('change', () => {
    location.hash = `#element=${elementMenu.value}`;
  });
  stripMenu.addEventListener('change', () => {
    showStrip(shown, stripMenu.value);
    saveAddress();
    showSnippet();
    refreshSoon();
  });
  storyField.addEventListener('change', () => editStory(storyField.value));
  storyField.addEventListener('input', () => {
    clearTimeout(typing);
    typing = setTimeout(() => editStory(storyField.value), 300);
  });
  part('copy').addEventListener('click', async () => {
    await showSnippet();
    await copyText(await snippetText(), 'Copied');
  });
  part('link').addEventListener('click', () => copyText(shared(), 'Address copied'));
  tabs(part('forms'), (name) => {
    form = /** @type {typeof form} */ (name);
    showSnippet();
  });
  tabs(part('sides'), () => shown.events.draw());
  addEventListener('hashchange', () => {
    // An in-page anchor link does not change the diagram.
    if (location.hash !== '' && !location.hash.includes('='))
      history.replaceState(null, '', ownHash || toAddress(shown));
    else if (location.hash !== ownHash) openAddress();
  });
}

part('writing').prepend(captionForm(() => shown.figure, addLines));
// There is no diagram to write about until the manifest has loaded.
part('writing').inert = true;
listElements();
try {
  manifest = await readManifest(new URL('../custom-elements.json', import.meta.url));
} catch (error) {
  manifest.problem = messageOf(error);
}
listElements();
await nextTask();
const opened = openAddress();
listenToControls();
part('writing').inert = false;
await opened;
