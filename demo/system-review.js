// The review beside the system editor: every guess with buttons that correct it, and every crash with a button that plays it.
import { make, messageOf, one, part } from './dom.js';

/** @import { DsSystem } from '../src/elements/system/ds-system.ts' */
/** @import { Assumptions, Crash, Explanation, Guess } from '../src/elements/system/explain/index.ts' */

/** @type {Record<Guess['about'], string>} */
const topics = {
  traffic: 'Added clients',
  part: 'Kinds of parts',
  link: 'Kinds of links',
  direction: 'Calls against the arrow',
  routing: 'Routing',
  cache: 'Caches',
  standby: 'Standbys',
};

/**
 * @param {string} title
 * @param {HTMLElement[]} items
 */
const section = (title, items) => (items.length > 0 ? [make('h2', {}, title), make('ul', {}, ...items)] : []);

/**
 * @param {Guess} guess
 * @param {(line: string) => void} correct
 */
function guessItem({ subject, value, reason, corrections }, correct) {
  const buttons = corrections.map(({ value: other, line }) =>
    make(
      'button',
      { type: 'button', title: line, 'aria-label': `Change ${subject} to ${other}`, onclick: () => correct(line) },
      other,
    ),
  );
  return make(
    'li',
    {},
    make('p', {}, make('strong', {}, subject), `: ${value}. `, make('span', { class: 'why' }, reason)),
    buttons.length > 0 ? make('p', { class: 'others' }, make('span', { class: 'why' }, 'Change to'), ...buttons) : null,
  );
}

/**
 * @param {Crash} crash
 * @param {(crash: Crash) => void} play
 */
function crashItem(crash, play) {
  const name = make('strong', {}, crash.name);
  const mark = crash.isSinglePoint ? make('span', { class: 'single' }, 'Single point of failure') : null;
  const heading = make('span', { class: 'heading' }, name, ' ', mark);
  const button = { type: 'button', class: 'crash', 'data-part': crash.part, onclick: () => play(crash) };
  return make('li', {}, make('button', button, heading, ' ', crash.sentences.join(' ')));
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

  /** @param {string} line */
  const apply = (line) => {
    // The button is about to be replaced.
    part('guesses').focus({ preventScroll: true });
    correct(line);
    part('reviewed').textContent = `Added ${line}`;
  };

  /** @param {Assumptions} assumptions */
  const showGuesses = ({ guesses, numbers }) =>
    part('guesses').replaceChildren(
      ...Object.entries(topics).flatMap(([topic, title]) =>
        section(
          title,
          guesses.filter(({ about }) => about === topic).map((guess) => guessItem(guess, apply)),
        ),
      ),
      ...section(
        'Assumed numbers',
        numbers.map(({ subject, text }) => make('li', {}, make('strong', {}, subject), `: ${text}`)),
      ),
      guesses.length + numbers.length === 0 ? make('p', { class: 'why' }, 'Nothing is guessed.') : '',
    );

  /** @param {Explanation} explanation */
  const showCrashes = ({ crashes, method, doubts }) => {
    part('doubts').replaceChildren(...doubts.map(({ text }) => make('li', {}, text)));
    part('crashes').replaceChildren(
      make('ul', {}, ...crashes.map((crash) => crashItem(crash, play))),
      make('p', { class: 'why' }, `Select a part to watch it crash. ${method}`),
    );
  };

  return async () => {
    work?.abort();
    const { signal } = (work = new globalThis.AbortController());
    const progress = one('#progress', HTMLProgressElement);
    Object.assign(progress, { hidden: false, value: 0 });
    part('reviewed').textContent = '';
    part('doubts').replaceChildren();
    part('crashes').replaceChildren(make('p', { class: 'why' }, 'Crashing each part in turn…'));
    try {
      await customElements.whenDefined('ds-system');
      /** @param {number} share */
      const onProgress = (share) => (progress.value = share);
      showCrashes(await figure.explain({ signal, onProgress, onAssumptions: showGuesses }));
    } catch (error) {
      if (signal.aborted) return;
      part('crashes').replaceChildren(make('p', { class: 'why' }, `The crashes could not be run: ${messageOf(error)}`));
    }
    progress.hidden = true;
  };
}
