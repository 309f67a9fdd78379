// The review beside the system editor: the crashes and the questions, and on request every guess.
import { make, messageOf, one, part } from './dom.js';

/** @import { DsSystem } from '../src/elements/system/ds-system.ts' */
/** @import { Assumptions, Crash, Explanation, Guess, Question } from '../src/elements/system/explain/index.ts' */

/** @type {Record<Guess['about'], string>} */
const topics = {
  traffic: 'Added clients',
  part: 'Kinds of parts',
  link: 'Kinds of links',
  direction: 'Links that were reversed',
  routing: 'Routing',
  cache: 'Caches',
  standby: 'Standbys',
};

/**
 * @param {string} title
 * @param {HTMLElement} list
 */
const section = (title, list) => (list.children.length > 0 ? [make('h2', {}, title), list] : []);

/**
 * A closed list, whose items are made when it opens.
 *
 * @template Item
 * @param {string} title
 * @param {readonly Item[]} items
 * @param {(item: Item) => HTMLElement} render
 * @param {Set<string>} opened - The titles of the open lists, which stay open in the next review.
 */
function disclosure(title, items, render, opened) {
  const list = make('ul');
  const details = make('details', { open: opened.has(title) }, make('summary', {}, `${title} (${items.length})`), list);
  const fill = () => list.replaceChildren(...(details.open ? items.map(render) : []));
  if (details.open) fill();
  details.addEventListener('toggle', () => {
    opened[details.open ? 'add' : 'delete'](title);
    if (details.open !== list.hasChildNodes()) fill();
  });
  return items.length > 0 ? [details] : [];
}

/**
 * @param {string} subject
 * @param {Guess['corrections'][number]} correction
 * @param {(line: string) => void} correct
 */
const correctionButton = (subject, { value, line }, correct) =>
  make(
    'button',
    { type: 'button', title: line, 'aria-label': `Change ${subject} to ${value}`, onclick: () => correct(line) },
    value,
  );

/**
 * @param {Guess} guess
 * @param {(line: string) => void} correct
 */
function guessItem({ subject, value, reason, corrections }, correct) {
  const buttons = corrections.map((correction) => correctionButton(subject, correction, correct));
  return make(
    'li',
    {},
    make('p', {}, make('strong', {}, subject), `: ${value}. `, make('span', { class: 'why' }, reason)),
    buttons.length > 0 ? make('p', { class: 'others' }, make('span', { class: 'why' }, 'Change to'), ...buttons) : null,
  );
}

/**
 * @param {Question} question
 * @param {(...lines: string[]) => void} correct
 */
const questionItem = ({ text, affects, lines }, correct) =>
  make(
    'li',
    { class: 'question' },
    make('p', {}, make('strong', {}, text), ' ', make('span', { class: 'why' }, affects)),
    make(
      'p',
      { class: 'others' },
      make('button', { type: 'button', onclick: () => correct(...lines) }, lines.join('\n')),
    ),
  );

/**
 * @param {Explanation} explanation
 * @param {(crash: Crash) => void} play
 */
function crashGroups({ groups, crashes }, play) {
  /** @param {Crash} crash */
  const button = (crash) =>
    make('button', { type: 'button', class: 'crash', 'data-part': crash.part, onclick: () => play(crash) }, crash.name);
  return groups.flatMap(({ title, rows }) => {
    const items = rows.map(({ statement, parts }) =>
      make(
        'li',
        { class: 'others' },
        ...crashes.filter((crash) => parts.includes(crash.part)).map(button),
        make('span', {}, statement),
      ),
    );
    return section(title, make('ul', {}, ...items));
  });
}

/**
 * Returns a function that reviews the current system and aborts the previous review.
 *
 * @param {DsSystem} figure
 * @param {{ correct: (line: string) => void, play: (crash: Crash) => void }} handlers
 */
export function reviewer(figure, { correct, play }) {
  /** @type {AbortController | null} */
  let work = null;
  /** @type {Set<string>} */
  const opened = new Set();

  /** @param {string[]} lines */
  const apply = (...lines) => {
    // The button is about to be replaced.
    part(part('guesses').hidden ? 'crashes' : 'guesses').focus({ preventScroll: true });
    for (const line of lines) correct(line);
    part('reviewed').textContent = `Added ${lines.join(' ')}`;
  };

  /** @param {Assumptions} assumptions */
  const showGuesses = ({ guesses, numbers }) =>
    part('guesses').replaceChildren(
      ...Object.entries(topics).flatMap(([topic, title]) =>
        disclosure(
          title,
          guesses.filter(({ about }) => about === topic),
          (guess) => guessItem(guess, apply),
          opened,
        ),
      ),
      ...disclosure(
        'Assumed numbers',
        numbers,
        ({ subject, text }) => make('li', {}, make('strong', {}, subject), `: ${text}`),
        opened,
      ),
      guesses.length + numbers.length === 0 ? make('p', { class: 'why' }, 'Nothing is guessed.') : '',
    );

  /** @param {Explanation} explanation */
  const showCrashes = (explanation) => {
    const { verdict, senders, doubts, questions, refinements } = explanation;
    const clients = senders.map(({ name, isAdded }) => `${name}${isAdded ? ' (added)' : ''}`);
    part('crashes').replaceChildren(
      make('div', { class: 'verdict' }, ...verdict.map((line) => make('p', {}, line))),
      clients.length > 0 ? make('p', {}, `Clients: ${clients.join(', ')}`) : '',
      make('p', { class: 'why' }, 'Select a part to watch it crash with all its replicas.'),
      ...crashGroups(explanation, play),
      ...section(
        'Questions. Select a guess to add it, then correct it in the text.',
        make('ol', { id: 'questions' }, ...questions.map((question) => questionItem(question, apply))),
      ),
      ...disclosure(
        'Finer questions: all requests, or some?',
        refinements,
        (each) => questionItem(each, apply),
        opened,
      ),
      [...questions, ...refinements].some(({ about }) => about === 'needs')
        ? make(
            'p',
            { class: 'why' },
            'Every request needs the parts in "needs", some need those in "sometimes", and none needs the rest. Write a | b if either will do.',
          )
        : '',
      make(
        'ul',
        { class: 'doubts', id: 'doubts', 'aria-label': 'Notes' },
        ...doubts.map(({ text }) => make('li', {}, text)),
      ),
    );
  };

  return async () => {
    work?.abort();
    const { signal } = (work = new globalThis.AbortController());
    const progress = one('#progress', HTMLProgressElement);
    Object.assign(progress, { hidden: false, value: 0 });
    part('reviewed').textContent = '';
    part('crashes').replaceChildren(make('p', { class: 'why' }, 'Crashing each part in turn…'));
    try {
      await customElements.whenDefined('ds-system');
      /** @param {number} share */
      const onProgress = (share) => (progress.value = share);
      showCrashes(await figure.explain({ signal, onProgress, onAssumptions: showGuesses }));
    } catch (error) {
      if (signal.aborted) return;
      for (const panel of ['crashes', 'guesses'])
        part(panel).replaceChildren(make('p', { class: 'verdict' }, `No result. ${messageOf(error)}`));
    }
    progress.hidden = true;
  };
}
