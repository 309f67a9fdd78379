// Helpers for the demo pages: finding elements, and creating them without HTML strings.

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
