// The gallery. Its cards are in the markup, and it shows the main elements, one topic or the results of a search.
// The URL holds the search in `?q=`, and the topic or the open figure in the fragment. Each history entry also
// remembers its topic, because the fragment of a figure does not say what lies behind the viewer.
import { matches } from '/cdn/gallery-search.js';
import { one, part } from './dom.js';
import { closeViewer, dialog, openViewer } from './gallery-viewer.js';

const root = document.documentElement;
const field = one('#search', HTMLInputElement);
const pageTitle = document.title;

/**
 * @param {HTMLElement} parent
 * @param {string} selector
 */
const textIn = (parent, selector) => one(selector, HTMLElement, parent).textContent.replace(/\s+/g, ' ').trim();

/** @param {HTMLElement} card */
const searchable = (card) => ({
  kind: card.dataset.kind ?? '',
  tag: card.dataset.tag ?? '',
  title: textIn(card, 'h3 a'),
  summary: textIn(card, 'p'),
  terms: card.dataset.terms?.split(', ') ?? [],
  card,
});

const topics = [...part('sections').querySelectorAll('section')].map((section) => {
  const heading = one('h2', HTMLElement, section);
  return {
    id: heading.id,
    name: textIn(section, 'h2'),
    section,
    heading,
    link: one(`a[href="#${heading.id}"]`, HTMLElement, part('topics')),
    list: one('ul', HTMLElement, section),
    // A search moves cards out of the list, so this keeps their original order.
    cards: [...section.querySelectorAll('li')],
  };
});
const tileLinks = [...part('main').querySelectorAll('a')];
const figures = topics.flatMap((topic) =>
  topic.cards.map((card) => {
    const { scenario } = card.dataset;
    const script = card.querySelector('pre')?.textContent;
    return {
      ...searchable(card),
      id: card.id,
      scenario,
      topic: topic.name,
      topicId: topic.id,
      // Markdown needs each tag on its own line.
      markup: scenario ? textIn(card, 'code').replace('> ', '>\n  ').replace(' </', '\n</') : (script ?? ''),
      link: one('h3 a', HTMLAnchorElement, card),
      tileLink: tileLinks.find(({ hash }) => hash === `#${card.id}`),
      anchors: new Map([card, ...card.querySelectorAll('.alias')].map((anchor) => [anchor.id, anchor])),
    };
  }),
);
/** Scenarios and settings, whose cards appear only in a search, and lead to the editor. */
const features = [
  ...document.importNode(one('#features', HTMLTemplateElement).content, true).querySelectorAll('li'),
].map((card) => ({ ...searchable(card), topic: card.dataset.topic ?? '', written: textIn(card, 'b') }));
/** The other cards are plain links to their pages. */
const playable = figures.filter(({ markup }) => markup);
/** @type {(typeof figures)[number] | undefined} */
let selected;
/** @type {(typeof topics)[number] | undefined} */
let openTopic;

function showView() {
  const isSearching = field.value.trim() !== '';
  root.dataset.view = isSearching ? 'search' : openTopic ? 'topic' : 'main';
  part('all').hidden = isSearching;
  part('results').hidden = !isSearching;
  for (const topic of topics) {
    topic.section.classList.toggle('open', topic === openTopic);
    topic.link.setAttribute('aria-current', String(topic === openTopic));
  }
  document.title = openTopic && !isSearching ? `${openTopic.name} · ${pageTitle}` : pageTitle;
}

/** Moves the matching cards to the results, best first. */
function showMatches() {
  const query = field.value.trim();
  const all = matches([...figures, ...features], query);
  const [found = [], related = []] = [false, true].map((is) =>
    all.filter(({ isRelated }) => isRelated === is).map(({ entry }) => entry.card),
  );
  for (const { list, cards } of topics) if (list.children.length < cards.length) list.append(...cards);
  part('found').replaceChildren(...found);
  part('related').replaceChildren(...related);
  part('related-title').hidden = related.length === 0;
  part('nothing').hidden = found.length > 0;
  const more = related.length > 0 ? `, ${related.length} related` : '';
  part('count').textContent = query ? `${found.length} found${more}` : `${figures.length} figures`;
  showView();
}

/** @param {string} query */
function searchFor(query) {
  if (field.value === query) return;
  field.value = query;
  showMatches();
}

const queryInUrl = () => new URLSearchParams(location.search).get('q') ?? '';

/** Makes the URL that of the search or the topic, without a figure. */
function saveView() {
  const url = new URL(location.href);
  if (field.value) url.searchParams.set('q', field.value);
  else url.searchParams.delete('q');
  url.hash = field.value.trim() ? '' : (openTopic?.id ?? '');
  history.replaceState(history.state, '', url);
}

function readFragment() {
  // The permalink of a run is `#ds-ID=RUN`. That is the diagram's id: its card's, with or without `-run`.
  const runId = /^#ds-([\w-]+)=/.exec(location.hash)?.[1];
  const id = runId?.replace(/-run$/, '') ?? location.hash.slice(1);
  const figure = figures.find(({ anchors }) => anchors.has(id));
  return { runId, figure, target: figure?.card ?? document.getElementById(id) };
}

/** The id of the topic that the fragment leads to. It is empty for the main elements. */
function topicInUrl() {
  const { figure, target } = readFragment();
  if (figure) return figure.topicId;
  // The skip link, for example, leads to a part that every view has.
  if (target && !part('all').contains(target)) return openTopic?.id ?? '';
  return topics.find(({ heading }) => heading === target)?.id ?? '';
}

/** Opens the figure that the URL names, or closes the viewer and returns the focus to the figure's link. */
function updateViewer() {
  const { runId, figure } = readFragment();
  const before = selected;
  selected = playable.find((each) => each === figure);
  for (const [id, anchor] of before?.anchors ?? []) anchor.id = id;
  // A permalink may need the card's own id for the diagram.
  if (runId) selected?.anchors.get(runId)?.removeAttribute('id');
  // Without an id, the diagram's permalinks would not say which figure it is.
  if (selected) return openViewer(selected, runId ?? `${selected.id}-run`);
  closeViewer();
  (root.dataset.view === 'main' ? before?.tileLink : before?.link)?.focus();
}

/** The browser cannot go to a fragment that was hidden, so the page does it. */
function goToFragment() {
  const { figure, target } = readFragment();
  target?.scrollIntoView();
  if (!selected) (figure?.link ?? target)?.focus({ preventScroll: true });
}

/** The browser may go to a card after the page has done so, which takes the focus from its link or the viewer. */
function keepFocus() {
  if (document.activeElement !== document.body) return;
  (selected ? part('close') : readFragment().figure?.link)?.focus({ preventScroll: true });
}

/** Shows the view of the current history entry, and says whether the reader is there for the first time. */
function enterView() {
  const isNew = history.state?.topic === undefined;
  if (isNew) history.replaceState({ ...history.state, topic: topicInUrl() }, '');
  openTopic = topics.find(({ id }) => id === history.state.topic);
  showView();
  // A link may name both a figure and a search that does not find it.
  const { figure } = readFragment();
  if (figure && !part('results').contains(figure.card)) searchFor('');
  return isNew;
}

addEventListener('popstate', () => {
  const left = openTopic;
  searchFor(queryInUrl());
  const isNew = enterView();
  // On Back and Forward, the browser restores the scroll position.
  if (!isNew && openTopic !== left) (openTopic?.heading ?? left?.link)?.focus({ preventScroll: true });
  updateViewer();
  if (isNew) goToFragment();
});
addEventListener('hashchange', keepFocus);
addEventListener('load', keepFocus);

for (const { id, link, tileLink } of playable) {
  for (const opener of tileLink ? [link, tileLink] : [link]) {
    opener.setAttribute('aria-haspopup', 'dialog');
    opener.addEventListener('click', (event) => {
      if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
      // Following the link would scroll the page.
      event.preventDefault();
      history.pushState({ topic: openTopic?.id ?? '', isFromCard: true }, '', `#${id}`);
      updateViewer();
    });
  }
}
dialog.addEventListener('close', () => {
  if (dialog.open || !selected) return;
  if (history.state?.isFromCard) return history.back();
  saveView();
  updateViewer();
});

field.addEventListener('input', () => {
  showMatches();
  if (part('figures').getBoundingClientRect().top < 0) scrollTo(0, 0);
});
// Not on each key, because browsers rate-limit `history.replaceState()`. The viewer takes the focus from the field, and
// must keep its figure in the URL.
field.addEventListener('change', () => selected || saveView());
// A tap on a link need not take the focus from the field, and Back should return to what the reader saw.
part('figures').addEventListener('click', () => field.value !== queryInUrl() && saveView(), { capture: true });
// This also closes a phone's keyboard, which covers the results.
field.addEventListener('keydown', (event) => {
  if (event.key !== 'Enter' || event.isComposing) return;
  event.preventDefault();
  if (!part('results').hidden) one('a', HTMLElement, part('results')).focus();
});
part('clear').addEventListener('click', () => {
  searchFor('');
  saveView();
  field.focus();
});

// A `<picture>` follows the system's theme, but not the page's switch.
function followTheme() {
  if (!root.dataset.theme) return;
  for (const source of document.querySelectorAll('source'))
    source.media = root.dataset.theme === 'dark' ? 'screen' : 'not all';
}
new MutationObserver(followTheme).observe(root, { attributeFilter: ['data-theme'] });

field.value ||= queryInUrl();
followTheme();
showMatches();
const isFirstVisit = enterView();
updateViewer();
if (isFirstVisit) goToFragment();
