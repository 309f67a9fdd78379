/** The block's live preview. */
import type { Diagram } from '../preview/story-lines.ts';
import { treeOf } from '../editor/post/place.ts';
import type { ErrorDetail } from '../elements/base/events.ts';
import type { FenceNode } from '../fences/tree.ts';
import { asStyle, carriedHeights } from '../story/picture/carried-heights.ts';
import { inertContentOf } from './inert.ts';
import { pluginScripts } from './markup.ts';
import { pluginUrl, wp } from './wp.ts';

const { createElement: h, useEffect, useRef, useState } = wp.element;
const typingPauseMs = 400;

function loadProtocol(tag: string, page: Document): void {
  const path = pluginScripts.get(tag);
  if (!path || page.defaultView?.customElements.get(tag)) return;
  page.head.append(Object.assign(page.createElement('script'), { type: 'module', src: pluginUrl(path) }));
}

function created(node: FenceNode, page: Document): Element | string {
  if (typeof node === 'string') return node;
  loadProtocol(node.tag, page);
  const element = page.createElement(node.tag);
  for (const [name, value] of node.attributes) element.setAttribute(name, value);
  element.append(...node.children.map((child) => created(child, page)));
  return element;
}

export interface Preview {
  readonly element: unknown;
  /** The first mistake that a diagram reported. Its own message may be far from the field. */
  readonly problem: string;
  /** Asks the first diagram with this tag to write itself out. */
  sourceOf(tag: string): Promise<string>;
}

async function heightsOf(diagram: Diagram): Promise<string> {
  await diagram.ready;
  const { concept, moment } = diagram.engine.session;
  const { growth, scripted } = concept;
  const strip = diagram.querySelector('ds-chart,ds-sequence');
  return asStyle(carriedHeights({ ...growth!, scripted, code: await scripted?.loadSheet(), strip }, moment));
}

/** @param measured - Gets the style that carries the heights of the block's script or system, once it is drawn. */
export function usePreview(content: string, measured: (heights: string) => void): Preview {
  const ref = useRef<HTMLElement | null>(null);
  const shown = useRef('');
  const [problem, setProblem] = useState('');
  useEffect(() => {
    const report = (event: Event): void => {
      const { code, message } = (event as CustomEvent<ErrorDetail>).detail;
      if (code.startsWith('bad-')) setProblem((first) => first || message);
    };
    ref.current!.addEventListener('ds-error', report, true);
  }, []);
  const show = (): void => {
    const place = ref.current;
    if (!place || shown.current === content) return;
    shown.current = content;
    setProblem('');
    place.replaceChildren(...inertContentOf(treeOf(content).root).map((node) => created(node, place.ownerDocument)));
    const sized = place.querySelector<Diagram>('ds-script,ds-system');
    (sized ? place.ownerDocument.defaultView!.customElements.whenDefined(sized.localName) : Promise.resolve())
      .then(() => (sized ? heightsOf(sized) : ''))
      .then((heights) => shown.current === content && measured(heights))
      // The diagram reports its own mistake.
      .catch(() => undefined);
  };
  useEffect(() => {
    const timer = setTimeout(show, shown.current ? typingPauseMs : 0);
    return () => clearTimeout(timer);
  }, [content]);
  return {
    element: h('div', { ref }),
    problem,
    async sourceOf(tag) {
      show();
      // The loader's observer gives a new element its methods.
      await Promise.resolve();
      return ref.current!.querySelector<Diagram>(tag)!.toHtml({ source: true });
    },
  };
}
