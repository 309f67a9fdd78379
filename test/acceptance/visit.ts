/** Opens demo pages in iframes. */
import { assert } from '../assert.ts';
import { until } from '../until.ts';

/** A page in an iframe, with query helpers. */
export interface Visit {
  readonly frame: HTMLIFrameElement;
  readonly view: Window;
  readonly page: Document;
  /** The first element that matches the selector. Fails if there is none. */
  one<Kind extends Element = HTMLElement>(selector: string): Kind;
  all<Kind extends Element = HTMLElement>(selector: string): Kind[];
}

const open = new Set<HTMLIFrameElement>();

export function frameOf(width: number, height: number): HTMLIFrameElement {
  const frame = document.createElement('iframe');
  frame.style.cssText = `position:fixed;inset:0 auto auto 0;border:0;width:${width}px;height:${height}px`;
  open.add(frame);
  return frame;
}

export function leave(): void {
  for (const frame of open) frame.remove();
  open.clear();
}

function visitOf(frame: HTMLIFrameElement): Visit {
  const page = frame.contentDocument;
  const view = frame.contentWindow;
  assert.ok(page && view);
  return {
    frame,
    view,
    page,
    one: (selector) => {
      const found = page.querySelector(selector);
      assert.ok(found, `${selector} on the page`);
      return found as never;
    },
    all: (selector) => [...page.querySelectorAll(selector)] as never[],
  };
}

/** The server generates the manifest on the first request, which can take longer than the editor waits for it. */
async function prepare(address: string): Promise<void> {
  if (address.includes('editor.html')) await (await fetch('/custom-elements.json')).text();
}

/** Opens a demo URL and waits for it to load. */
export async function visit(address: string, { width = 1280, height = 800, isInspected = false } = {}): Promise<Visit> {
  await prepare(address);
  const frame = frameOf(width, height);
  // Lets a test look into the editor's preview.
  frame.toggleAttribute('data-inspect', isInspected);
  frame.src = address;
  const loaded = new Promise((resolve) => frame.addEventListener('load', resolve, { once: true }));
  document.body.append(frame);
  await loaded;
  return visitOf(frame);
}

/** Opens a page with `script` injected before its own scripts, after optionally editing its source. */
export async function visitAfter(
  address: string,
  script: string,
  { width = 1280, height = 800, edit = (source: string) => source } = {},
): Promise<Visit> {
  await prepare(address);
  const source = await (await fetch(address)).text();
  const frame = frameOf(width, height);
  document.body.append(frame);
  const made = visitOf(frame);
  made.page.open();
  made.page.write(edit(source).replace(/<head>/i, `<head><base href="${address}"><script>${script}</script>`));
  made.page.close();
  await until(() => made.page.readyState === 'complete', 'the page');
  return made;
}
