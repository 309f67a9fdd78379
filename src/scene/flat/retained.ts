/** Keeps SVG elements between frames. They are matched by key, and only changed attributes are written. */
import { gradientAttributes, gradientId, PATH_ATTRIBUTES, pathValues, stopAttributes } from './markup.ts';
import type { Attributes } from './markup.ts';
import type { Drawn, Gradient, Group, Primitive } from './pen.ts';
import { inOrder } from './reorder.ts';

type Values = readonly (string | null)[];

const pathAttributes = [...PATH_ATTRIBUTES, 'fill-opacity', 'stroke-opacity'];
const groupAttributes = ['transform', 'opacity'];

/** `opacity` costs the browser a separate group in every frame. A path with only a fill or a stroke looks the same without. */
function liveValues(primitive: Primitive): Values {
  const values = pathValues(primitive);
  const { opacity, stroke, fill, gradient } = primitive;
  if (opacity === undefined || (stroke && (gradient || fill !== 'none'))) return values;
  return [...values.slice(0, -1), null, ...(stroke ? [null, String(opacity)] : [String(opacity)])];
}

/** Creates an SVG element in the same document as `neighbour`. */
function create(neighbour: Element, name: string, attributes: Attributes = []): Element {
  const element = neighbour.ownerDocument.createElementNS(neighbour.namespaceURI, name);
  for (const [attribute, value] of attributes) element.setAttribute(attribute, value);
  return element;
}

/** The gradients that paths refer to, with a count of those paths. */
export class Gradients {
  readonly #parent: Element;
  readonly #defined = new Map<string, { readonly element: Element; users: number }>();

  constructor(parent: Element) {
    this.#parent = parent;
  }

  /** Records that a path has changed its gradient. */
  replace(before: Gradient | undefined, after: Gradient | undefined): void {
    if (before === after) return;
    if (before) this.#defined.get(gradientId(before))!.users -= 1;
    if (after) (this.#defined.get(gradientId(after)) ?? this.#define(after)).users += 1;
  }

  #define(gradient: Gradient): { users: number } {
    const { name, attributes } = gradientAttributes(gradient);
    const defined = { element: create(this.#parent, name, attributes), users: 0 };
    defined.element.append(...stopAttributes(gradient).map((stop) => create(this.#parent, 'stop', stop)));
    this.#parent.append(defined.element);
    this.#defined.set(gradientId(gradient), defined);
    return defined;
  }

  /** Removes the unused gradients, except for `spare` of them. */
  sweep(spare: number): void {
    for (const [id, { element, users }] of this.#defined) {
      if (users > 0 || spare-- > 0) continue;
      element.remove();
      this.#defined.delete(id);
    }
  }
}

interface Child {
  readonly key: string;
  readonly element: Element;
  /** A group's paths. */
  readonly children: Children | null;
  shown: Partial<Primitive & Group>;
  values: Values;
  /** The number of the last update that included it. */
  update: number;
  /** Its index in that update, or -1 if it is new. */
  position: number;
}

/** The children of one `<g>`. */
export class Children {
  readonly #parent: Element;
  readonly #gradients: Gradients;
  readonly #byKey = new Map<string, Child>();
  #list: readonly Child[] = [];
  #update = 0;

  constructor(parent: Element, gradients: Gradients) {
    this.#parent = parent;
    this.#gradients = gradients;
  }

  /** Shows exactly these paths and groups. */
  update(drawn: readonly Drawn[]): void {
    this.#update++;
    const list = drawn.map((each) => this.#childFor(each));
    for (const { key, element, children, shown, update } of this.#list) {
      if (update === this.#update) continue;
      element.remove();
      children?.update([]);
      this.#gradients.replace(shown.gradient, undefined);
      this.#byKey.delete(key);
    }
    this.#arrange(list);
  }

  #childFor(drawn: Drawn): Child {
    const isGroup = 'primitives' in drawn;
    const child = this.#byKey.get(drawn.key) ?? this.#create(drawn.key, isGroup);
    child.update = this.#update;
    const { shown } = child;
    if (shown === drawn) return child;
    child.shown = drawn;
    if (isGroup) {
      if (shown.primitives !== drawn.primitives) child.children!.update(drawn.primitives);
      if (shown.transform !== drawn.transform || shown.opacity !== drawn.opacity)
        write(child, groupAttributes, [drawn.transform || null, drawn.opacity < 1 ? String(drawn.opacity) : null]);
    } else {
      this.#gradients.replace(shown.gradient, drawn.gradient);
      write(child, pathAttributes, liveValues(drawn));
    }
    return child;
  }

  #create(key: string, isGroup: boolean): Child {
    const element = create(this.#parent, isGroup ? 'g' : 'path');
    const children = isGroup ? new Children(element, this.#gradients) : null;
    const child = { key, element, children, shown: {}, values: [], update: 0, position: -1 };
    this.#byKey.set(key, child);
    return child;
  }

  /** Puts the elements in order with the fewest moves, since a moved element is styled and laid out again. */
  #arrange(list: readonly Child[]): void {
    this.#list = list;
    if (list.every(({ position }, at) => position === at)) return;
    const staying = inOrder(list.map(({ position }) => position));
    let next: Element | null = null;
    for (let at = list.length - 1, stays = 0; at >= 0; at -= 1) {
      const child = list[at]!;
      if (staying[stays] === at) stays += 1;
      else this.#parent.insertBefore(child.element, next);
      child.position = at;
      next = child.element;
    }
  }
}

function write(child: Child, attributes: readonly string[], values: Values): void {
  attributes.forEach((name, i) => {
    const value = values[i] ?? null;
    if (value === (child.values[i] ?? null)) return;
    if (value === null) child.element.removeAttribute(name);
    else child.element.setAttribute(name, value);
  });
  child.values = values;
}
