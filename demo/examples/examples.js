// Plays the run that a button names in `data-example`: beside the question in a quiz, in a dialog anywhere else.
import { closest, make, one } from '../dom.js';
import { editLink } from '../edit-link.js';

/** @type {Document | undefined} */
let runs;

const prefersStills = () => matchMedia('(prefers-reduced-motion: reduce)').matches;

async function fetchRuns() {
  const response = await fetch(new URL('runs.html', import.meta.url));
  if (!response.ok) throw new Error(`HTTP ${response.status}`);
  return new DOMParser().parseFromString(await response.text(), 'text/html');
}

/**
 * A new figure that plays the run, or a message if it cannot be loaded.
 *
 * @param {string} name
 */
async function createExample(name) {
  try {
    runs ??= await fetchRuns();
  } catch {
    return make(
      'p',
      { class: 'example', role: 'alert' },
      'The example could not be loaded. Check your connection and try again.',
    );
  }
  const figure = /** @type {Element} */ (one(`[data-example="${name}"]`, Element, runs).cloneNode(true));
  figure.className = 'example';
  const diagram = one(':scope > :last-child', Element, figure);
  diagram.setAttribute('camera', 'still');
  // The closing note is only true of the unmodified run.
  diagram.toggleAttribute('readonly', true);
  if (prefersStills()) diagram.setAttribute('time', diagram.getAttribute('until') ?? '');
  return figure;
}

/**
 * Marks the chosen answer, and the correct one too once the explanation has been shown.
 *
 * @param {Element} quiz
 */
function markAnswer(quiz) {
  const chosen = quiz.querySelector('input:checked');
  const correct = one('input[data-correct]', HTMLInputElement, quiz);
  const answer = quiz.matches('.answered') ? `The answer is: ${correct.labels?.[0]?.textContent.trim()}.` : '';
  const verdict = chosen === correct ? 'Correct.' : chosen ? `Incorrect. ${answer || 'Try another answer.'}` : answer;
  quiz.classList.add('marked');
  const output = one('output', HTMLOutputElement, quiz);
  // Writing the same text would announce it again.
  if (output.value !== verdict) output.value = verdict;
}

/**
 * @param {Element} quiz
 * @param {string} name
 */
async function runQuiz(quiz, name) {
  markAnswer(quiz);
  const example = await createExample(name);
  quiz.querySelector('.example')?.remove();
  example.append(editLink(`quiz/${name}`));
  one('output', HTMLOutputElement, quiz).after(example);
  const conclude = () => (one('details', HTMLDetailsElement, quiz).open = true);
  quiz.classList.add('ran');
  // Reveal the answer when the run ends, unless there is nothing to watch.
  if (example.matches('figure') && !prefersStills()) example.addEventListener('ds-end', conclude, { once: true });
  else conclude();
  const reveal = () => example.scrollIntoView({ block: 'nearest' });
  reveal();
  // The diagram has its final height only after the first picture.
  example.addEventListener('ds-ready', reveal, { once: true });
}

/** @param {string} name */
async function showInDialog(name) {
  const dialog = make('dialog', {
    class: 'show-me',
    closedby: 'any',
    'aria-label': 'Example',
    onclose: () => dialog.remove(),
  });
  const content = make('div');
  const play = async () => content.replaceChildren(await createExample(name));
  dialog.append(
    make(
      'div',
      { class: 'buttons' },
      editLink(`runs/${name}`),
      make('button', { class: 'try replay', type: 'button', onclick: play }, 'Replay'),
      make('button', { class: 'try', type: 'button', autofocus: true, onclick: () => dialog.close() }, 'Close'),
    ),
    content,
  );
  document.body.append(dialog);
  dialog.showModal();
  await play();
}

document.addEventListener('click', (event) => {
  const name = closest(event, 'button[data-example]')?.getAttribute('data-example');
  if (!name) return;
  const quiz = closest(event, '.quiz');
  void (quiz ? runQuiz(quiz, name) : showInDialog(name));
});

document.addEventListener('change', (event) => {
  const quiz = closest(event, '.quiz');
  // Arrow keys select each answer that they pass, so with a keyboard the first verdict waits for "Run it".
  if (quiz && (quiz.matches('.marked') || !closest(event, 'input:focus-visible'))) markAnswer(quiz);
});

document.addEventListener(
  'toggle',
  (event) => {
    const quiz = closest(event, '.quiz > details[open]')?.parentElement;
    quiz?.classList.add('answered');
    if (quiz) markAnswer(quiz);
  },
  true,
);
