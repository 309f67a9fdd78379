/** Detects when a script needs an element whose code has not loaded because it is far from the viewport. */
// Types only: a shared module would make the loader wait for the elements' code.
import type * as Elements from '../elements/base/page/distant.ts';

export const distantAttribute: typeof Elements.distantAttribute = 'data-ds-distant';

/** Starts a distant element, after fetching its code if necessary. */
export function demand(element: Element & { wake?(): void }): void {
  element.wake?.();
  element.removeAttribute(distantAttribute);
  void customElements.whenDefined(element.localName);
}

const requested = new Set<string>();
const listeners = new Set<() => void>();
let isAskedEarly: boolean | undefined;
let original: CustomElementRegistry['whenDefined'] | undefined;

/** `customElements.whenDefined()`, without counting as a request. */
export function whenDefined(tag: string): Promise<unknown> {
  if (!original) {
    original = customElements.whenDefined.bind(customElements);
    customElements.whenDefined = (name) => {
      requested.add(name);
      for (const listener of listeners) listener();
      return original!(name);
    };
  }
  return original(tag);
}

/** Calls the listener whenever a script waits for a tag. Returns an unsubscribe function. */
export function onRequest(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** Whether a script may have asked before the loader ran. An external one cannot be read, so only its order counts. */
function mayHaveAsked(script: HTMLScriptElement, at: number, all: readonly HTMLScriptElement[]): boolean {
  if (!script.src) return script.text.includes('whenDefined');
  const loaderAt = all.findIndex(({ src }) => /\/ds-elements[^/]*$/.test(src));
  return at !== loaderAt && (at < loaderAt || script.matches(':not([type=module],[defer],[async])'));
}

/** Whether a script waits for a tag. */
export const isRequested = (tag: string): boolean =>
  requested.has(tag) || (isAskedEarly ??= [...document.scripts].some(mayHaveAsked));

/** The documented methods. Until the code has loaded, each returns a promise of its result. */
const diagramMethods =
  'play pause step seek reset act snapshot restore findViolation events describe export toImage toClip permalink toHtml summary explain reveal';
const companionMethods = 'reset showSolution cancel resume start stop next previous focus';

type Members = Element & Record<string, (...args: unknown[]) => unknown>;

async function upgrade(element: Members): Promise<Members> {
  demand(element);
  await customElements.whenDefined(element.localName);
  // The element may have been disconnected in the meantime.
  customElements.upgrade(element);
  return element;
}

function stubsOf(methods: string): object {
  const stubs = {
    __proto__: globalThis.HTMLElement?.prototype,
    get ready() {
      return upgrade(this as unknown as Members).then((upgraded) => upgraded['ready']);
    },
  } as unknown as Members;
  for (const name of methods.split(' '))
    stubs[name] = async function (this: Members, ...args) {
      return (await upgrade(this))[name]!(...args);
    };
  return stubs;
}

const diagramStubs = stubsOf(diagramMethods);
const companionStubs = stubsOf(companionMethods);

/**
 * Adds stubs for `ready` and the methods. Each loads the element first. The upgrade replaces
 * this prototype.
 */
export function addStubs(element: Element, isDiagram: boolean): void {
  Object.setPrototypeOf(element, isDiagram ? diagramStubs : companionStubs);
}
