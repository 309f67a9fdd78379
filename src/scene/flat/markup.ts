/** Path and gradient attributes, shared by the serialized SVG and the live SVG so that they render identically. */
import type { FlatSymbol, Gradient, Primitive } from './pen.ts';

/** 32-bit FNV-1a, as text. */
function shortHash(text: string): string {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return (hash >>> 0).toString(36);
}

export const contentId = (text: string): string => `ds${shortHash(text)}${shortHash(`${text}+`)}`;

const ids = new WeakMap<Gradient, string>();

/** A content hash, so that the same id always means the same gradient, even across diagrams on a page. */
function gradientId(gradient: Gradient): string {
  const known = ids.get(gradient);
  if (known) return known;
  let text = `${gradient.kind}${gradient.focus ? `${gradient.focus.x},${gradient.focus.y}` : ''}`;
  for (const stop of gradient.stops) text += `;${stop.at},${stop.colour},${stop.opacity ?? 1}`;
  const id = contentId(text);
  ids.set(gradient, id);
  return id;
}

export type Attributes = readonly (readonly [name: string, value: string])[];

/** Element name and attributes of a gradient. */
function gradientAttributes(gradient: Gradient): { readonly name: string; readonly attributes: Attributes } {
  const id = ['id', gradientId(gradient)] as const;
  if (gradient.kind === 'radial') {
    const focus = gradient.focus;
    return {
      name: 'radialGradient',
      attributes: focus
        ? [id, ['cx', '0.5'], ['cy', '0.5'], ['r', '0.62'], ['fx', String(focus.x)], ['fy', String(focus.y)]]
        : [id],
    };
  }
  return { name: 'linearGradient', attributes: gradient.kind === 'across' ? [id] : [id, ['x2', '0'], ['y2', '1']] };
}

/** Attributes of the stops of a gradient. */
function stopAttributes(gradient: Gradient): readonly Attributes[] {
  return gradient.stops.map((stop) => {
    const attributes: (readonly [string, string])[] = [
      ['offset', String(stop.at)],
      ['stop-color', stop.colour],
    ];
    if (stop.opacity !== undefined && stop.opacity < 1) attributes.push(['stop-opacity', String(stop.opacity)]);
    return attributes;
  });
}

/** Every attribute a path can have, in serialization order. */
export const PATH_ATTRIBUTES = [
  'href',
  'd',
  'fill',
  'fill-rule',
  'stroke',
  'stroke-width',
  'stroke-dasharray',
  'stroke-dashoffset',
  'stroke-linecap',
  'stroke-linejoin',
  'transform',
  'opacity',
] as const;

/** Values for `PATH_ATTRIBUTES`, with null for absent ones. */
export function pathValues(primitive: Primitive): readonly (string | null)[] {
  const { stroke, symbol } = primitive;
  return [
    symbol ? `#${symbol.id}` : null,
    symbol ? null : primitive.d,
    symbol ? null : primitive.gradient ? `url(#${gradientId(primitive.gradient)})` : primitive.fill,
    primitive.evenOdd ? 'evenodd' : null,
    stroke ?? null,
    stroke && primitive.width !== undefined ? String(primitive.width) : null,
    stroke && primitive.dash ? primitive.dash : null,
    stroke && primitive.dashOffset ? String(primitive.dashOffset) : null,
    stroke && primitive.cap && primitive.cap !== 'butt' ? primitive.cap : null,
    stroke ? 'round' : null,
    primitive.transform ?? null,
    primitive.opacity === undefined ? null : String(primitive.opacity),
  ];
}

/** An SVG element as plain data. */
export interface Tag {
  readonly name: string;
  readonly attributes: Attributes;
  readonly children?: readonly Tag[];
}

export const tagName = ({ symbol }: Partial<Primitive>): string => (symbol ? 'use' : 'path');

export function pathTag(primitive: Primitive): Tag {
  const values = pathValues(primitive);
  const attributes = PATH_ATTRIBUTES.flatMap((name, i) => (values[i] === null ? [] : [[name, values[i]!] as const]));
  return { name: tagName(primitive), attributes };
}

/** Something that paths refer to by id. */
export type Definition = Gradient | FlatSymbol;

export const definitionId = (definition: Definition): string =>
  'id' in definition ? definition.id : gradientId(definition);

export const definitionTag = (definition: Definition, tagOf = pathTag): Tag =>
  'id' in definition
    ? { name: 'g', attributes: [['id', definition.id]], children: definition.primitives.map(tagOf) }
    : {
        ...gradientAttributes(definition),
        children: stopAttributes(definition).map((attributes) => ({ name: 'stop', attributes })),
      };

/** A `<defs>` element with everything that the paths refer to. */
export function definitions(list: readonly Primitive[]): Tag {
  const known = new Map<string, Definition>();
  const add = ({ symbol, gradient }: Primitive): void => {
    const definition = symbol ?? gradient;
    if (definition) known.set(definitionId(definition), definition);
    symbol?.primitives.forEach(add);
  };
  list.forEach(add);
  return { name: 'defs', attributes: [], children: [...known.values()].map((each) => definitionTag(each)) };
}
