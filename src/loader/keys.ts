/**
 * Starts the distant elements for a reader who uses the keyboard. The Tab key would skip an element that has not started,
 * and printing, which Ctrl or ⌘ may be about to begin, does not wait for a download.
 */
import { demand } from './requests.ts';

/** A diagram that cannot load or draw holds up the others for this long, in ms. */
const mostWaitMs = 5000;

type Starting = Element & { readonly firstFrame?: Promise<unknown> };

/** The node, and the hosts of the shadow roots around it. */
function withHosts(node: Node): Node[] {
  const { host } = node.getRootNode() as Partial<ShadowRoot>;
  return host ? [node, ...withHosts(host)] : [node];
}

/** Whether `later` follows `earlier` in the innermost tree that has both of them. */
function follows(later: Node, earlier: Node): boolean {
  for (const one of withHosts(earlier))
    for (const other of withHosts(later))
      if (one.getRootNode() === other.getRootNode())
        return !!(one.compareDocumentPosition(other) & one.DOCUMENT_POSITION_FOLLOWING);
  return false;
}

/** Without a focused element, the browser goes on from the last click or from the target of a link. */
function startingPoint(event: KeyboardEvent): Node | null {
  const target = event.composedPath()[0] as Partial<Element>;
  const isFocused = target.matches?.(':not(body,html)');
  return isFocused ? (target as Element) : (getSelection()?.anchorNode ?? document.querySelector(':target'));
}

/** The element that this press of Tab would reach first. */
function nextStop(event: KeyboardEvent, elements: readonly Element[]): Element | undefined {
  const isAhead = (node: Node, of: Node): boolean => (event.shiftKey ? follows(of, node) : follows(node, of));
  const from = startingPoint(event);

  let next: Element | undefined;
  for (const element of elements) {
    const isNearer = (!from || isAhead(element, from)) && (!next || isAhead(next, element));
    if (isNearer && !element.matches('ds-value,[inert] *') && element.checkVisibility?.() !== false) next = element;
  }
  return next;
}

const after = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
const fetchCode = ({ localName }: Element): Promise<unknown> => customElements.whenDefined(localName);

/**
 * @param distant - Returns the elements that have not started.
 * @param onScreen - Returns the elements that the reader can see.
 */
export function startOnKeys(distant: () => Element[], onScreen: () => Starting[]): void {
  const queued = new WeakSet<Element>();
  const awaited = new WeakSet<Element>();
  let turn: Promise<unknown> = Promise.resolve();

  /** What the reader is looking at comes first, because it shares the network and the processor with the rest. */
  async function letScreenDraw(): Promise<void> {
    for (const element of onScreen()) {
      if (awaited.has(element)) continue;
      awaited.add(element);
      await Promise.race([fetchCode(element).then(() => element.firstFrame), after(mostWaitMs)]);
      return letScreenDraw();
    }
  }

  /** The element stays distant until it has its code, so it draws no first picture. It then starts in a task of its own. */
  async function start(element: Element): Promise<void> {
    await letScreenDraw();
    const started = fetchCode(element)
      .then(() => after(0))
      .then(() => demand(element));
    await Promise.race([started, after(mostWaitMs)]);
  }

  function onKey(event: KeyboardEvent): void {
    if (!/Tab|Control|Meta/.test(event.key)) return;
    const elements = distant();

    if (event.key === 'Tab') {
      // This press skips an element that still lacks its code, so the next one that has it must start too.
      const defined = elements.filter((element) => element.matches(':defined'));
      for (const next of [nextStop(event, elements), nextStop(event, defined)]) if (next) demand(next);
    } else elements.forEach(fetchCode);

    for (const element of elements) {
      if (!queued.has(element)) turn = turn.then(() => start(element));
      queued.add(element);
    }
  }

  addEventListener('keydown', onKey, true);
}
