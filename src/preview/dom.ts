/** Access to the markup in `shell.html`. */

export const byId = <Found extends HTMLElement = HTMLElement>(id: string): Found =>
  document.getElementById(id) as Found;

/** Clones a `<template>` and fills in its text by selector. */
export function stamp(id: string, texts: { readonly [selector: string]: string }): HTMLElement {
  const copy = document.importNode(byId<HTMLTemplateElement>(id).content.firstElementChild as HTMLElement, true);
  for (const [selector, text] of Object.entries(texts)) copy.querySelector(selector)!.textContent = text;
  return copy;
}

/** Skips unchanged text, so that screen readers do not repeat a status. */
export function setText(element: Element, text: string): void {
  if (element.textContent !== text) element.textContent = text;
}
