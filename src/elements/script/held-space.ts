/** A script's height changes several times while its parts load, so it keeps its reserved space until they have. */

/** How long a painted script waits for its sequence, in ms. */
const patienceMs = 2000;

type Drawn = HTMLElement & { readonly ready?: Promise<unknown> };

/** The width and height that the page has reserved for an element that has not started. Empty if it has none. */
export function reservedSize(element: Element): string {
  const style = getComputedStyle(element);
  return style.getPropertyValue('--_strip') && element.clientHeight > 0 ? `${style.width} ${style.height}` : '';
}

export async function holdSpace(script: HTMLElement, size: string, firstFrame: Promise<unknown>): Promise<void> {
  const sheet = new script.ownerDocument.defaultView!.CSSStyleSheet();
  // With size containment, the content keeps its natural height, so a wrong reservation does not affect its layout.
  const held = `display:block;overflow:clip;contain:size;contain-intrinsic-size:${size}`;
  sheet.replaceSync(`@media screen{:host(:defined:not([hidden]):not(:fullscreen)){${held}}}`);
  // These would be pushed down once the picture has its height.
  sheet.insertRule('@media screen{.line,.controls,.root>slot{opacity:0}}');
  script.shadowRoot!.adoptedStyleSheets.push(sheet);
  const release = (): void => sheet.replaceSync('');
  script.addEventListener('ds-error', release, { once: true });
  await firstFrame;
  if (sheet.cssRules.length > 0) sheet.deleteRule(0);
  setTimeout(release, patienceMs);
  const strip = script.querySelector<Drawn>('ds-sequence');
  if (strip?.offsetHeight) await strip.ready;
  release();
}
