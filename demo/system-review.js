// The review beside the system editor: the crash table and the doubtful guesses, and on request every guess.
import { make, messageOf, one, part } from './dom.js';

/** @import { DsSystem } from '../src/elements/system/ds-system.ts' */
/** @import { Assumptions, Crash, DoubtfulGuess, Explanation, Guess } from '../src/elements/system/explain/index.ts' */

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
const correctionButton = (subject, { value, line }, correct, label = value) =>
  make(
    'button',
    { type: 'button', title: line, 'aria-label': `Change ${subject} to ${value}`, onclick: () => correct(line) },
    label,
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
 * @param {DoubtfulGuess} doubt
 * @param {(line: string) => void} correct
 */
function doubtItem({ text, change, subject, correction, similar }, correct) {
  const others = similar.map((each) => correctionButton(each.subject, each.correction, correct, each.subject));
  return make(
    'li',
    {},
    make('p', {}, make('strong', {}, text), ' ', change),
    make('p', { class: 'others' }, correctionButton(subject, correction, correct, correction.line)),
    others.length > 0 ? make('p', { class: 'others' }, make('span', { class: 'why' }, 'Likewise'), ...others) : null,
  );
}

/**
 * The numbers of the doubtful guesses that would change a part's row.
 *
 * @param {string} id
 * @param {readonly DoubtfulGuess[]} doubts
 */
function marksOf(id, doubts) {
  const numbers = doubts.flatMap((doubt, at) =>
    [doubt, ...doubt.similar].some(({ parts }) => parts.includes(id)) ? at + 1 : [],
  );
  return numbers.length > 0 ? ` [${numbers.join()}]` : '';
}

/**
 * @param {Explanation} explanation
 * @param {(crash: Crash) => void} play
 */
function crashRows({ rows, crashes, doubtfulGuesses }, play) {
  /** @param {Crash} crash */
  const button = (crash) =>
    make(
      'button',
      {
        type: 'button',
        class: 'crash',
        'data-part': crash.part,
        title: crash.sentences.join(' '),
        onclick: () => play(crash),
      },
      crash.name,
      make('span', { class: 'why' }, marksOf(crash.part, doubtfulGuesses)),
    );
  return rows.map(({ summary, parts }) =>
    make(
      'li',
      { class: 'others' },
      ...crashes.filter((crash) => parts.includes(crash.part)).map(button),
      make('span', {}, summary),
    ),
  );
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

  /** @param {string} line */
  const apply = (line) => {
    // The button is about to be replaced.
    part(part('guesses').hidden ? 'crashes' : 'guesses').focus({ preventScroll: true });
    correct(line);
    part('reviewed').textContent = `Added ${line}`;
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
    const { verdict, senders, method, doubts, doubtfulGuesses } = explanation;
    const clients = senders.map(
      ({ id, name, isAdded }) => `${name}${isAdded ? ' (added)' : ''}${marksOf(id, doubtfulGuesses)}`,
    );
    part('crashes').replaceChildren(
      make('div', { class: 'verdict' }, ...verdict.map((line) => make('p', {}, line))),
      clients.length > 0 ? make('p', {}, `Clients: ${clients.join(', ')}`) : '',
      ...section('Requests after a crash. Select a part to watch it.', make('ul', {}, ...crashRows(explanation, play))),
      ...section(
        'Doubtful guesses. Select a line to add it.',
        make('ol', { id: 'doubtful' }, ...doubtfulGuesses.map((doubt) => doubtItem(doubt, apply))),
      ),
      make(
        'ul',
        { class: 'doubts', id: 'doubts', 'aria-label': 'Notes' },
        ...doubts.map(({ text }) => make('li', {}, text)),
      ),
      make('p', { class: 'why' }, method),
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
