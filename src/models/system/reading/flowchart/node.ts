/** Parses a flowchart node: an id, a label in brackets that determine its shape, `:::class` and `@{ … }`. */
import { labelOf } from './label.ts';
import type { Scanner } from './scanner.ts';
import { readData } from './shape-data.ts';

export interface Vertex {
  readonly id: string;
  readonly label?: string | undefined;
  /** The shape that the brackets or `@{ shape: … }` give it. */
  readonly shape?: string | undefined;
  /** The fields in `@{ … }`. An arrow can have them too. */
  readonly data?: ReadonlyMap<string, string> | undefined;
}

/** Tokens that cannot start an id: keywords, arrows and arrow names. */
export const reserved =
  /(?:end|graph|flowchart|flowchart-elk|subgraph|style|linkStyle|classDef|class|interpolate|_(?:self|blank|parent|top))\b|(?:href|click|call)\s/y;
const arrow = /[xo<]?(?:--|==|-?\.+-|-\.)|~~~/y;
const arrowName = /[^\s"[\](){}|]{1,200}@(?=[^{"])/y;
const piece = /\d+|default\b|:(?!::)|[#&,*]|(?:[\w!"#$%&'*+.`?\\/]|-(?=[^>.-]))+|-|(?![\u{10000}-\u{10ffff}])\p{L}/uy;

/** Parses a node id, or returns an empty string if there is none. With `loose`, keywords are valid ids. */
export function readId(scanner: Scanner, loose = false): string {
  const from = scanner.at;
  if (scanner.is(arrowName)) return '';
  while (!scanner.is(arrow) && (loose || !scanner.is(reserved)) && scanner.take(piece));
  return scanner.text.slice(from, scanner.at);
}

const plain = /[^[\](){}|"]+/y;
const slanted = /(?:[/\\](?!\])|[^\\[\](){}/])+/y;
const rounded = /(?:(?![-/]\))[^()[\]{}])+/y;

/** Parses a plain or quoted label. Returns undefined if there is no valid one. */
export function readLabel(scanner: Scanner, pattern: RegExp = plain): string | undefined {
  const markdown = scanner.take(/"`([^`"]+)`"/y);
  const quoted = markdown ?? scanner.take(/"([^"]+)"/y);
  const more = scanner.take(pattern)?.[0];
  return quoted || more ? labelOf(`${quoted?.[1] ?? ''}${more ?? ''}`, markdown !== null) : undefined;
}

interface Brackets {
  readonly open: RegExp;
  readonly close: RegExp;
  readonly text?: RegExp;
  /** A function if the shape depends on the closing bracket. */
  readonly shape: string | ((close: string) => string);
}

/** Longer openers come first. */
const brackets: readonly Brackets[] = [
  { open: /\(-/y, close: /[-/)]\)/y, text: rounded, shape: 'ellipse' },
  { open: /\(\[/y, close: /\]\)/y, shape: 'stadium' },
  { open: /\[\[/y, close: /\]\]/y, shape: 'subroutine' },
  { open: /\[\|[^:|\s]+:[^:|\s]+\|/y, close: /\]/y, shape: 'rect' },
  { open: /\[\(/y, close: /\)\]/y, shape: 'cylinder' },
  { open: /\(\(\(/y, close: /\)\)\)/y, shape: 'doublecircle' },
  { open: /\(\(/y, close: /\)\)/y, shape: 'circle' },
  {
    open: /\[\//y,
    close: /[\\/]\]/y,
    text: slanted,
    shape: (close) => (close === '/]' ? 'lean_right' : 'trapezoid'),
  },
  {
    open: /\[\\/y,
    close: /[\\/]\]/y,
    text: slanted,
    shape: (close) => (close === '/]' ? 'inv_trapezoid' : 'lean_left'),
  },
  { open: /\{\{/y, close: /\}\}/y, shape: 'hexagon' },
  { open: /\(/y, close: /\)/y, shape: 'round' },
  { open: /\[/y, close: /\]/y, shape: 'square' },
  { open: /\{/y, close: /\}/y, shape: 'diamond' },
  { open: />/y, close: /\]/y, shape: 'odd' },
];

type Shaped = Pick<Vertex, 'label' | 'shape'>;

/** Parses a bracketed label. Returns null if it is malformed, or an empty object if there is none. */
function readShape(scanner: Scanner): Shaped | null {
  const found = brackets.find(({ open }) => scanner.take(open));
  if (!found) return {};
  const label = readLabel(scanner, found.text);
  const close = label === undefined ? null : scanner.take(found.close);
  if (!close) return null;
  return { label, shape: typeof found.shape === 'string' ? found.shape : found.shape(close[0]) };
}

/** Parses one node. Returns null if it is missing or malformed. */
export function readVertex(scanner: Scanner, loose = false): Vertex | null {
  const id = readId(scanner, loose);
  if (id === '') return null;
  const shaped = readShape(scanner);
  if (!shaped || (scanner.take(/:::/y) && readId(scanner) === '')) return null;
  const data = readData(scanner);
  if (data === null) return null;
  const label = data?.get('label');
  const type = data?.get('labelType');
  const markdown = type === undefined ? /^\s*`([^`]*)`\s*$/.exec(label ?? '')?.[1] : undefined;
  return {
    id,
    label: label ? labelOf(markdown ?? label, markdown !== undefined || type === 'markdown') : shaped.label,
    shape: data?.get('shape') || shaped.shape,
    data,
  };
}
