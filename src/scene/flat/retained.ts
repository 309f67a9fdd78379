/** Keeps SVG elements between frames. They are matched by key, and only changed attributes are written. */
import { definitionId, definitionTag, PATH_ATTRIBUTES, pathValues, tagName } from './markup.ts';
import type { Definition, Tag } from './markup.ts';
import type { Drawn, Group, Primitive } from './pen.ts';
import { inOrder } from './reorder.ts';

type Values = readonly (string | null)[];

const pathAttributes = [...PATH_ATTRIBUTES, 'fill-opacity', 'stroke-opacity'];
const groupAttributes = ['transform', 'opacity'];

/** `opacity` costs the browser a separate group in every frame. A path with only a fill or a stroke looks the same without. */
function liveValues(primitive: Primitive): Values {
  const values = pathValues(primitive);
  const { opacity, stroke, fill, gradient, symbol } = primitive;
  if (opacity === undefined || symbol || (stroke && (gradient || fill !== 'none'))) return values;
  return [...values.slice(0, -1), null, ...(stroke ? [null, String(opacity)] : [String(opacity)])];
}

function liveTag(primitive: Primitive): Tag {
  const attributes = liveValues(primitive).flatMap((value, i) =>
    value === null ? [] : [[pathAttributes[i]!, value] as const],
  );
  return { name: tagName(primitive), attributes };
}

/** Creates an SVG element in the same document as `neighbour`. */
function create(neighbour: Element, { name, attributes, children = [] }: Tag): Element {
  const element = neighbour.ownerDocument.createElementNS(neighbour.namespaceURI, name);
  for (const [attribute, value] of attributes) element.setAttribute(attribute, value);
  element.append(...children.map((child) => create(neighbour, child)));
  return element;
}

const definitionOf = ({ symbol, gradient }: Partial<Primitive>): Definition | undefined => symbol ?? gradient;

interface Defined {
  readonly element: Element;
  /** A symbol's paths, which may refer to gradients. */
  readonly paths: readonly Primitive[];
  users: number;
}

/** The gradients and symbols that paths refer to, with a count of those paths. */
export class Definitions {
  readonly #parent: Element;
  readonly #defined = new Map<string, Defined>();
  /** The ids of those that no path refers to, from the least recently used. */
  readonly #unused = new Set<string>();

  constructor(parent: Element) {
    this.#parent = parent;
  }

  /** Records that a path has changed. */
  replace(was: Partial<Primitive>, is: Partial<Primitive>): void {
    const before = definitionOf(was);
    const after = definitionOf(is);
    if (before === after) return;
    if (before) {
      const id = definitionId(before);
      if (--this.#defined.get(id)!.users === 0) this.#unused.add(id);
    }
    if (after) {
      const id = definitionId(after);
      (this.#defined.get(id) ?? this.#define(after)).users += 1;
      this.#unused.delete(id);
    }
  }

  #define(definition: Definition): Defined {
    const paths = 'id' in definition ? definition.primitives : [];
    const tag = definitionTag(definition, liveTag);
    const defined = { element: this.#parent.appendChild(create(this.#parent, tag)), paths, users: 0 };
    this.#defined.set(definitionId(definition), defined);
    for (const path of defined.paths) this.replace({}, path);
    return defined;
  }

  /** Removes the unused definitions, except for the `spare` that were used last. */
  sweep(spare: number): void {
    // A removed symbol may leave a gradient unused, which the loop then reaches too.
    for (const id of this.#unused) {
      if (this.#unused.size <= spare) return;
      const { element, paths } = this.#defined.get(id)!;
      element.remove();
      this.#defined.delete(id);
      this.#unused.delete(id);
      for (const path of paths) this.replace(path, {});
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
  readonly #definitions: Definitions;
  readonly #byKey = new Map<string, Child>();
  #list: readonly Child[] = [];
  #update = 0;

  constructor(parent: Element, definitions: Definitions) {
    this.#parent = parent;
    this.#definitions = definitions;
  }

  /** Shows exactly these paths and groups. */
  update(drawn: readonly Drawn[]): void {
    this.#update++;
    const list = drawn.map((each) => this.#childFor(each));
    for (const { key, element, children, shown, update } of this.#list) {
      if (update === this.#update) continue;
      element.remove();
      children?.update([]);
      this.#definitions.replace(shown, {});
      this.#byKey.delete(key);
    }
    this.#arrange(list);
  }

  #childFor(drawn: Drawn): Child {
    const isGroup = 'primitives' in drawn;
    const name = isGroup ? 'g' : tagName(drawn);
    // A mark may change from paths to a symbol.
    let key = name + drawn.key;
    let child = this.#byKey.get(key);
    // Two marks may have one id. If they shared an element, one would be missing, and its definitions released twice.
    while (child?.update === this.#update) child = this.#byKey.get((key += '+'));
    child ??= this.#create(key, name);
    child.update = this.#update;
    const { shown } = child;
    if (shown === drawn) return child;
    child.shown = drawn;
    if (isGroup) {
      if (shown.primitives !== drawn.primitives) child.children!.update(drawn.primitives);
      if (shown.transform !== drawn.transform || shown.opacity !== drawn.opacity)
        write(child, groupAttributes, [drawn.transform || null, drawn.opacity < 1 ? String(drawn.opacity) : null]);
    } else {
      this.#definitions.replace(shown, drawn);
      write(child, pathAttributes, liveValues(drawn));
    }
    return child;
  }

  #create(key: string, name: string): Child {
    const element = create(this.#parent, { name, attributes: [] });
    const children = name === 'g' ? new Children(element, this.#definitions) : null;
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
