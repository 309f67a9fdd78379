// Writing by doing: what an author does to a diagram, and the captions they type, become <ds-at> and <ds-note> lines.
import { clock, make } from './dom.js';
import { escaped, quoted } from './snippets.js';

/** Seconds of playback that a story needs after its last line, to show the effect. */
const aftermathSeconds = 5;

const duration = (ms) => (ms >= 1000 && ms % 100 === 0 ? `${ms / 1000}s` : `${Number(ms.toFixed(3))}ms`);
const kebab = (name) => name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
const word = (text) => (/^[^\s;"'=]+$/.test(text) ? text : `'${text.replaceAll("'", `'"'"'`)}'`);

/** Arguments go into `do`, because some of their names, such as `time`, mean something else as attributes. */
function actionLine({ time, action, target, args }) {
  const written = Object.entries(args ?? {})
    .filter(([, value]) => value !== undefined && value !== null)
    .map(([name, value]) => ` ${kebab(name)}=${word(value === Infinity ? 'never' : String(value))}`);
  return `<ds-at time="${duration(time)}" do=${quoted(action + written.join(''))}${target === undefined ? '' : ` target=${quoted(target)}`}></ds-at>`;
}

/** Lines for the actions of a run that are not in its markup. */
export const unwrittenLines = (figure) =>
  figure
    .snapshot()
    .actions.filter(({ by }) => by !== 'scenario')
    .map(actionLine);

/** Calls `add(lines, until)` after each action that the diagram accepts. `until` comes from `laterEnd`. */
export function recordActions(figure, add) {
  let before = null;
  figure.addEventListener('ds-act', () => {
    if (before) return;
    before = unwrittenLines(figure);
    const until = laterEnd(figure);
    const { playing } = figure;
    // The event comes before the action, which may still be rejected.
    queueMicrotask(() => {
      const lines = unwrittenLines(figure).filter((line, index) => line !== before[index]);
      before = null;
      if (lines.length > 0) add(lines, until);
      // Acting at the end of a story resumes it, but the author may want to caption this moment.
      if (!playing) figure.pause();
    });
  });
}

/** A later value for `until` if the story would end too soon after this moment, otherwise null. */
function laterEnd({ currentTime, pace, duration: endMs }) {
  const neededMs = currentTime + aftermathSeconds * pace;
  return neededMs > endMs ? duration(Math.ceil(neededMs / 100) * 100) : null;
}

export const withLines = (text, lines) => [text.trimEnd(), ...lines].filter(Boolean).join('\n');

/** A form that adds a caption at the current time of `figureOf()`, by calling `add(lines, until)`. */
export function captionForm(figureOf, add) {
  const input = make('input', {
    type: 'text',
    id: 'caption',
    maxlength: 280,
    required: true,
    autocomplete: 'off',
    // The moment must not pass while the author types.
    oninput: () => figureOf().pause?.(),
  });
  const status = make('p', { class: 'about', role: 'status' });
  const onsubmit = (event) => {
    event.preventDefault();
    const text = input.value.trim();
    input.value = '';
    if (text === '') return;
    const timeMs = figureOf().currentTime ?? 0;
    add([`<ds-note time="${duration(timeMs)}">${escaped(text)}</ds-note>`], laterEnd(figureOf()));
    status.textContent = `Caption added at ${clock(timeMs)}.`;
  };
  return make(
    'form',
    { class: 'caption-form', onsubmit },
    make('label', { for: 'caption' }, 'Caption for this moment'),
    input,
    make('button', { class: 'act' }, 'Add caption'),
    status,
  );
}
