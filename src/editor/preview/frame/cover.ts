/** A new diagram takes a few frames to draw. Meanwhile, a still copy of the old one stands in front of it. */

const motionless = new CSSStyleSheet();
motionless.replaceSync('*{animation:none!important}');

export function isInView(element: Element): boolean {
  const { top, bottom } = element.getBoundingClientRect();
  return bottom > 0 && top < innerHeight && getComputedStyle(element).visibility === 'visible';
}

/** Custom elements become plain ones with the same shadow tree, so that nothing in the copy starts to run. */
function stillOf(node: Node): Node {
  if (!(node instanceof HTMLElement)) return node.cloneNode(true);
  const isCustom = node.localName.includes('-');
  const copy = isCustom ? document.createElement('span') : (node.cloneNode() as HTMLElement);
  if (isCustom) for (const attribute of node.attributes) copy.setAttributeNode(attribute.cloneNode() as Attr);
  // The frame's own rules for parts do not reach the copy.
  if (node.part.length > 0) copy.style.display = getComputedStyle(node).display;
  if (node.shadowRoot) {
    const root = copy.attachShadow({ mode: 'closed' });
    root.adoptedStyleSheets = [...node.shadowRoot.adoptedStyleSheets, motionless];
    root.append(...[...node.shadowRoot.childNodes].map(stillOf));
  }
  if (node instanceof HTMLCanvasElement && node.width * node.height > 0)
    (copy as HTMLCanvasElement).getContext('2d')!.drawImage(node, 0, 0);
  copy.append(...[...node.childNodes].map(stillOf));
  return copy;
}

const hostsIn = (node: Node): Element[] =>
  node instanceof Element ? (node.shadowRoot ? [node] : [...node.children].flatMap(hostsIn)) : [];

/** Covers the custom elements in these nodes. Returns a function that uncovers them. */
export function cover(nodes: readonly Node[]): () => void {
  const layer = Object.assign(document.createElement('div'), { className: 'preview-cover', inert: true });
  // The library must not find the ids of the copies.
  const root = layer.attachShadow({ mode: 'closed' });
  for (const host of new Set(nodes.flatMap(hostsIn).filter(isInView))) {
    const { left, top, width, height } = host.getBoundingClientRect();
    const { style } = root.appendChild(stillOf(host) as HTMLElement);
    style.cssText += `;position:absolute;margin:0;left:${left}px;top:${top}px;width:${width}px;height:${height}px`;
    style.background = 'var(--page)';
    style.font = getComputedStyle(host).font;
  }
  document.body.append(layer);
  return () => layer.remove();
}
