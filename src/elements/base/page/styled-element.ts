/** A constructed style sheet belongs to one document: browsers drop it when an element moves to a frame or another window. */
import { css, LitElement } from 'lit';
import type { CSSResult } from 'lit';

const stylesByRoot = new WeakMap<ShadowRoot, Set<CSSResult>>();
const sheetsByDocument = new WeakMap<Document, Map<CSSResult, CSSStyleSheet>>();

function sheetFor(page: Document, styles: CSSResult): CSSStyleSheet | undefined {
  if (page === document) return styles.styleSheet;
  if (!page.defaultView) return undefined;
  const sheets = sheetsByDocument.get(page) ?? new Map<CSSResult, CSSStyleSheet>();
  if (!sheets.has(styles)) {
    const sheet = new page.defaultView.CSSStyleSheet();
    sheet.replaceSync(styles.cssText);
    sheetsByDocument.set(page, sheets.set(styles, sheet));
  }
  return sheets.get(styles);
}

/** Adds styles to a shadow root, and restores any that it lost in a move. */
export function addStyles(root: ShadowRoot, ...added: readonly CSSResult[]): void {
  const all = new Set([...(stylesByRoot.get(root) ?? []), ...added]);
  stylesByRoot.set(root, all);
  const sheets = [...all].flatMap((styles) => sheetFor(root.ownerDocument, styles) ?? []);
  root.adoptedStyleSheets = [...new Set([...root.adoptedStyleSheets, ...sheets])];
}

/** Adds rules for the page's own elements around a diagram, which may be in the document or in the diagram's shadow root. */
export function addPageStyles(diagram: Element, styles: CSSResult): void {
  const page = diagram.ownerDocument;
  const sheet = sheetFor(page, styles);
  for (const root of [page, diagram.getRootNode() as Partial<DocumentOrShadowRoot>])
    if (sheet && root.adoptedStyleSheets?.includes(sheet) === false)
      root.adoptedStyleSheets = [...root.adoptedStyleSheets, sheet];
}

/** Parses an element's styles ahead of their first use. */
export function prepareStyles({ constructor, ownerDocument }: LitElement): void {
  for (const styles of (constructor as typeof LitElement).elementStyles) sheetFor(ownerDocument, styles as CSSResult);
}

/** A `LitElement` that keeps its styles in any document. */
export class StyledElement extends LitElement {
  protected override createRenderRoot(): HTMLElement | DocumentFragment {
    const { shadowRootOptions, elementStyles } = this.constructor as typeof LitElement;
    // eslint-disable-next-line wc/attach-shadow-constructor -- This is where lit attaches it.
    const root = this.shadowRoot ?? this.attachShadow(shadowRootOptions);
    addStyles(root, ...(elementStyles as CSSResult[]));
    this.renderOptions.renderBefore ??= root.firstChild;
    return root;
  }

  /** @internal */
  adoptedCallback(): void {
    if (this.shadowRoot) addStyles(this.shadowRoot);
  }
}

const quirksStyles = css`
  :host(:not([hidden])) {
    display: grid;
    grid-template: 100% / 100%;
  }
  :host::before,
  :host > * {
    grid-area: 1 / 1;
  }
`;

const boxedStyles = css`
  @media screen {
    :host(:only-of-type:not([hidden])) {
      display: flex;
      flex-direction: column;
      max-block-size: 100%;
    }
  }
`;

/** A percentage does not resolve against a maximum height. */
const cappedStyles = css`
  :host(:only-of-type:not([hidden])) {
    max-block-size: inherit;
  }
`;

/** A box that hides its overflow and is lower than this, in px, is taken to be folded. */
const leastBox = 200;

/**
 * Whether a parent that hides its overflow has a lasting limit to its height, as a card may have. An accordion has none,
 * and a diagram that followed its height would be squeezed whenever it opens or closes.
 */
function isFixedBox(parent: Element, diagram: Element): boolean {
  const style = getComputedStyle(parent);
  const keyframes = parent.getAnimations().flatMap(({ effect }) => (effect as KeyframeEffect).getKeyframes());
  if (/height|size/i.test([style.transitionProperty, ...keyframes.flatMap(Object.keys)].join())) return false;
  if (style.maxBlockSize.endsWith('px'))
    return parseFloat(style.maxBlockSize) >= leastBox && !parseFloat(style.transitionDuration);

  const height = parseFloat(style.blockSize);
  if (!(height >= leastBox)) return false;
  // An automatic height also reads as px, but it follows a taller diagram. An animation leaves the markup as it is.
  const trial = diagram.animate({ minBlockSize: `${height + 1}px` }, { fill: 'both' });
  const isFixed = parseFloat(style.blockSize) === height;
  trial.cancel();
  return isFixed;
}

/** Keeps a diagram within the height of a wrapper that it would overflow. A wrapper that scrolls needs no help. */
export function fitToParent(diagram: Element): void {
  const { ownerDocument: page, parentElement: parent, shadowRoot } = diagram;
  if (!shadowRoot) return;
  // Blank frames and pop-ups are in quirks mode, where `height: 100%` inside a block resolves to the viewport height.
  if (page.compatMode === 'BackCompat') return addStyles(shadowRoot, quirksStyles);
  if (!parent || parent === page.body || (parent.childElementCount > 1 && parent.localName !== 'figure')) return;
  const { overflowY, maxBlockSize } = getComputedStyle(parent);
  if (/hidden|clip/.test(overflowY) ? !isFixedBox(parent, diagram) : overflowY !== 'visible') return;
  addStyles(shadowRoot, boxedStyles);
  if (maxBlockSize.endsWith('px')) addStyles(shadowRoot, cappedStyles);
}
