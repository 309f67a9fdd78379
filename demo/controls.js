// Builds one control per attribute from its grammar in the manifest. Input is passed to the element unchanged, and the
// element validates it.
import { make, markInvalid, prose } from './dom.js';
import { durationText } from './manifest.js';

/** @import { Attribute, Grammar } from './manifest.js' */
/** @typedef {(text: string | null) => void} Write */
/**
 * Builds the inputs for one kind of attribute. `head` goes beside the label.
 *
 * @typedef {(attribute: Attribute, id: string, write: Write) => {
 *   head: HTMLElement[],
 *   below: HTMLElement[],
 *   input: HTMLInputElement | HTMLSelectElement,
 *   show: (text: string) => void,
 * }} Inputs
 */

/**
 * Groups thousands. The first use of `Intl` on a page would be a long task.
 *
 * @param {number} value
 */
const counted = (value) => String(value).replace(/\d+/, (whole) => whole.replace(/\B(?=(?:\d{3})+$)/g, ','));

/**
 * Round slider steps from `min` to `max`: evenly spaced up to a span of 100, otherwise growing with the value.
 *
 * @param {Grammar} grammar
 */
export function ladder({ kind, min = 0, max = 1 }) {
  const whole = kind === 'integer';
  const span = max - min;
  const unit = whole ? 1 : 10 ** Math.floor(Math.log10(span / 20));
  const even = span / unit > 100 ? unit * (span / unit > 250 ? 5 : 2) : unit;
  const steps = [min];
  for (let at = min; steps.length < 400;) {
    const far = span > 100 ? 10 ** (Math.floor(Math.log10(Math.max(1, at))) - 1) * (at < 20 ? 1 : 5) : even;
    const step = whole ? Math.max(1, Math.round(far)) : far;
    at = Number(((Math.floor(at / step + 1e-9) + 1) * step).toPrecision(12));
    if (at >= max) break;
    steps.push(at);
  }
  return [...steps, max];
}

/**
 * Returns the index of the step nearest to a value.
 *
 * @param {number[]} steps
 * @param {number} value
 */
export function nearest(steps, value) {
  const distances = steps.map((step) => Math.abs(step - value));
  return distances.indexOf(Math.min(...distances));
}

const numeric = new Set(['integer', 'number', 'share']);

/**
 * A one-line hint on the value's format. Empty if the control or the description already covers it.
 *
 * @param {Attribute} attribute
 */
export function hintOf({ description, grammar }) {
  const { kind, min, max, never, words, items, item, length } = grammar;
  const between = min !== undefined && max !== undefined;
  if (kind !== 'share' && numeric.has(kind) && between && description.includes(counted(max))) return '';
  switch (kind) {
    case 'integer':
    case 'number':
      return between ? `${counted(min)}–${counted(max)}` : '';
    case 'share':
      return description.includes('0–1') ? 'Percentages also work' : '0–1, or a percentage';
    case 'duration':
      return `${between && !/\d ?[a-z]*–\d/.test(description) ? `${durationText(min)}–${durationText(max)}` : 'A time'}, as 150ms, 2s, 1min${never ? ', or never' : ''}`;
    case 'pair':
      return `Two durations, low then high, such as 150ms 300ms${between ? `; ${durationText(min)}–${durationText(max)} each` : ''}`;
    case 'groups':
      return 'Lists of nodes with | between the sides, such as n1 n2 | n3';
    case 'list': {
      const what = words
        ? `of ${words.join(', ')}`
        : item
          ? `of numbers ${counted(item.min)}–${counted(item.max)}`
          : '';
      return `List ${what} with commas${items ? `, at most ${items}` : ''}`.replace(/ {2,}/g, ' ');
    }
    case 'string':
      return length ? `Text of at most ${counted(length)} characters` : 'Text';
    default:
      return '';
  }
}

/** Debounces typing, so that `150m` on the way to `150ms` is not reported as an error. */
const pauseMs = 250;

/**
 * Calls `write` with the field's value when the user stops typing or leaves the field.
 *
 * @param {HTMLInputElement} field
 * @param {Write} write
 */
function onSettledInput(field, write) {
  let timer = 0;
  const send = () => {
    clearTimeout(timer);
    timer = 0;
    write(field.value);
  };
  field.addEventListener('input', () => {
    clearTimeout(timer);
    timer = setTimeout(send, pauseMs);
  });
  field.addEventListener('change', () => timer !== 0 && send());
}

/**
 * A slider with round steps, next to a free-text field.
 *
 * @type {Inputs}
 */
function numberInputs({ name, grammar }, id, write) {
  const steps = ladder(grammar);
  const field = make('input', {
    type: 'text',
    inputmode: grammar.kind === 'integer' ? 'numeric' : 'decimal',
    id,
    class: 'amount',
    autocomplete: 'off',
    spellcheck: 'false',
    name,
  });
  const slider = make('input', {
    type: 'range',
    min: 0,
    max: steps.length - 1,
    step: 1,
    'aria-label': `${name}, slider`,
  });
  /** @param {string} value */
  const slide = (value) => {
    const number = value.trim().endsWith('%') ? Number.parseFloat(value) / 100 : Number.parseFloat(value);
    slider.value = String(Number.isFinite(number) ? nearest(steps, number) : 0);
    slider.setAttribute('aria-valuetext', value);
    slider.style.setProperty('--filled', String(Number(slider.value) / (steps.length - 1)));
  };
  slider.addEventListener('input', () => {
    const text = String(steps[Number(slider.value)]);
    field.value = text;
    slide(text);
    write(text);
  });
  field.addEventListener('input', () => slide(field.value));
  onSettledInput(field, write);
  return {
    head: [field],
    below: [slider],
    input: field,
    show: (text) => {
      field.value = text;
      slide(text);
    },
  };
}

/** @type {Inputs} */
function choice({ name, grammar: { words = [] } }, id, write) {
  const select = make('select', { id, name }, ...words.map((word) => make('option', { value: word }, word)));
  select.addEventListener('change', () => write(select.value));
  /** @param {string} text */
  const show = (text) => {
    // Keep an unknown value from the URL visible.
    if (![...select.options].some(({ value }) => value === text)) select.append(make('option', { value: text }, text));
    select.value = text;
  };
  return { head: [], below: [make('span', { class: 'select' }, select)], input: select, show };
}

/** @type {Inputs} */
function toggle({ name }, id, write) {
  const box = make('input', { type: 'checkbox', role: 'switch', id, name });
  box.addEventListener('change', () => write(box.checked ? '' : null));
  return {
    head: [box],
    below: [],
    input: box,
    show: (text) => {
      box.checked = text !== 'false';
    },
  };
}

/** @type {Inputs} */
function line({ name, grammar }, id, write) {
  const field = make('input', {
    type: 'text',
    id,
    name,
    autocomplete: 'off',
    spellcheck: 'false',
    placeholder: grammar.kind === 'list' ? 'none' : null,
  });
  onSettledInput(field, write);
  return {
    head: [],
    below: [field],
    input: field,
    show: (text) => {
      field.value = text;
    },
  };
}

/** @param {Attribute} attribute */
function inputsFor(attribute) {
  const { kind, words, min, max } = attribute.grammar;
  if (kind === 'boolean') return toggle;
  if (kind === 'enum' && words?.length) return choice;
  return numeric.has(kind) && (kind === 'share' || (min !== undefined && max !== undefined)) ? numberInputs : line;
}

/**
 * Builds an attribute's control. `write(text)` is called on input, with `null` for removal. `show(given, effective)`
 * takes the attribute's text (or null) and the value in effect without it. `say(message)` shows the element's error
 * below.
 *
 * @param {Attribute} attribute
 * @param {Write} write
 */
export function controlOf(attribute, write) {
  const id = `attribute-${attribute.name}`;
  const inputs = inputsFor(attribute)(attribute, id, write);
  const { grammar } = attribute;
  const was = make(
    'button',
    {
      type: 'button',
      class: 'was',
      hidden: true,
      'aria-label': `${attribute.name}: reset`,
      onclick: () => {
        write(null);
        inputs.input.focus();
      },
    },
    'reset',
  );
  const hint = hintOf(attribute);
  const about = make(
    'p',
    { class: 'about', id: `${id}-about` },
    ...prose(attribute.description),
    hint ? make('span', { class: 'grammar' }, ` ${hint}.`) : null,
  );
  const problem = make('p', { class: 'problem', id: `${id}-problem`, role: 'status' });
  inputs.input.setAttribute('aria-describedby', `${about.id} ${problem.id}`);
  const field = make(
    'div',
    { class: 'field', 'data-attribute': attribute.name, 'data-kind': grammar.kind },
    make(
      'div',
      { class: 'field-head' },
      make('label', { for: id }, make('code', {}, attribute.name)),
      was,
      ...inputs.head,
    ),
    ...inputs.below,
    about,
    problem,
  );
  return {
    field,
    input: inputs.input,
    /**
     * @param {string | null} given
     * @param {string} effective
     */
    show(given, effective) {
      was.hidden = given === null;
      // The scenario may replace the manifest's default.
      if (given === null) {
        was.textContent = `was ${grammar.kind === 'boolean' ? (effective === 'true' ? 'on' : 'off') : effective || 'none'}`;
        was.setAttribute('aria-label', `${attribute.name} ${was.textContent}: reset`);
      }
      // Do not overwrite a field while the user is typing in it.
      if (inputs.input.type === 'text' && document.activeElement === inputs.input) return;
      inputs.show(given === null ? effective : grammar.kind === 'boolean' ? 'true' : given);
    },
    /** @param {string} message */
    say(message) {
      problem.textContent = message;
      markInvalid(inputs.input, message !== '');
    },
  };
}
