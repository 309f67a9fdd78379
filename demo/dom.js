// Helpers for the demo pages: finding elements, creating them without HTML strings, tabs, and copying.

/**
 * The first element that matches. Throws if the page has none, or if it is of another class.
 *
 * @template {Element} Found
 * @param {string} selector
 * @param {new () => Found} type
 * @param {ParentNode} root
 */
export function one(selector, type, root = document) {
  const found = root.querySelector(selector);
  if (found instanceof type) return found;
  throw new Error(`The page has no ${type.name} that matches ${selector}.`);
}

/** @param {string} id */
export const part = (id) => one(`#${id}`, HTMLElement);

/**
 * The event's target or its nearest ancestor that matches.
 *
 * @param {Event} event
 * @param {string} selector
 */
export const closest = ({ target }, selector) => (target instanceof Element ? target.closest(selector) : null);

/** @param {unknown} error */
export const messageOf = (error) => (error instanceof Error ? error.message : String(error));

/**
 * Creates an element. `true` sets a boolean attribute; `false`, `null` and `undefined` omit it; functions under
 * `on…` keys add listeners.
 *
 * @template {string} Name
 * @param {Name} name
 * @param {Record<string, string | number | boolean | EventListener | null | undefined>} attributes
 * @param {(Node | string | null | undefined)[]} children
 */
export function make(name, attributes = {}, ...children) {
  const made = document.createElement(name);
  for (const [key, value] of Object.entries(attributes)) {
    if (typeof value === 'function') made.addEventListener(key.slice(2), value);
    else if (value === true) made.setAttribute(key, '');
    else if (value !== false && value !== null && value !== undefined) made.setAttribute(key, String(value));
  }
  made.append(...children.filter((child) => child !== null && child !== undefined));
  return /** @type {Name extends keyof HTMLElementTagNameMap ? HTMLElementTagNameMap[Name] : HTMLElement} */ (made);
}

/**
 * Adds mouse, touch and arrow-key support to a `tablist` of buttons. Calls `chosen(name)` on each selection.
 *
 * @param {HTMLElement} list
 * @param {(name: string) => void} chosen
 */
export function tabs(list, chosen) {
  const buttons = [...list.querySelectorAll('button')].filter((each) => each.matches('[role="tab"]'));
  /**
   * @param {HTMLButtonElement | undefined} button
   * @param {boolean} focus
   */
  const choose = (button, focus) => {
    if (!button) return;
    for (const each of buttons) {
      const on = each === button;
      each.setAttribute('aria-selected', String(on));
      each.tabIndex = on ? 0 : -1;
      const panel = document.getElementById(each.getAttribute('aria-controls') ?? '');
      // Several tabs may share one panel.
      if (panel && (on || panel.id !== button.getAttribute('aria-controls'))) panel.hidden = !on;
      if (on) panel?.setAttribute('aria-labelledby', each.id);
    }
    if (focus) button.focus();
    chosen(button.dataset.tab ?? '');
  };
  for (const button of buttons) button.addEventListener('click', () => choose(button, false));
  list.addEventListener('keydown', (event) => {
    const at = buttons.findIndex((button) => button === document.activeElement);
    const to = { ArrowRight: at + 1, ArrowLeft: at - 1, Home: 0, End: buttons.length - 1 }[event.key];
    if (at < 0 || to === undefined) return;
    event.preventDefault();
    choose(buttons[(to + buttons.length) % buttons.length], true);
  });
}

/**
 * Copies text, and reports the result in the page's `#told`.
 *
 * @param {string} text
 * @param {string} done
 */
export async function copyText(text, done, shownIn = part('snippet')) {
  const told = part('told');
  told.textContent = '';
  try {
    await navigator.clipboard.writeText(text);
    told.textContent = done;
  } catch {
    // No clipboard permission: select the text so that the user can copy it.
    document.getSelection()?.selectAllChildren(shownIn);
    told.textContent = 'Selected: press Ctrl or ⌘ and C';
  }
}
