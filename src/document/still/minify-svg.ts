/**
 * Minifies SVG: relative path commands, short gradient ids, and a shared attribute hoisted to the root. Only handles
 * the flat painter's output.
 */

/** Converts to tenths of a px. All coordinates in the painter's paths are multiples of 0.1. */
const tenths = (text: string): number => Math.round(Number(text) * 10);

function written(value: number): string {
  return String(value / 10).replace(/^(-?)0\./, '$1.');
}

/** Joins numbers with spaces, omitting the space before a minus sign. */
function joined(values: readonly number[]): string {
  let text = '';
  for (const value of values) {
    const next = written(value);
    text += text === '' || next.startsWith('-') ? next : ` ${next}`;
  }
  return text;
}

/** A command and its numbers. */
const command = /([MLQ])([^MLQZ]*)|(Z)/g;

/** How far simplification may move an outline, in tenths of a px. This is too little to see. */
const tolerance = 1.5;

type Point = readonly [x: number, y: number];

/** Distance from a point to the line through two others. */
function distance([x, y]: Point, [ax, ay]: Point, [bx, by]: Point): number {
  const dx = bx - ax;
  const dy = by - ay;
  const length = Math.sqrt(dx * dx + dy * dy);
  return length === 0 ? Math.sqrt((x - ax) ** 2 + (y - ay) ** 2) : Math.abs(dx * (y - ay) - dy * (x - ax)) / length;
}

/**
 * Simplifies a polyline (Ramer 1972, Douglas and Peucker 1973). Keeps the endpoints, and any point further than the
 * tolerance from the simplified line.
 */
function simplifyPolyline(points: readonly Point[]): Point[] {
  const kept = new Set([0, points.length - 1]);
  const open: [number, number][] = [[0, points.length - 1]];
  for (let span = open.pop(); span; span = open.pop()) {
    const [from, to] = span;
    let far = -1;
    let most = tolerance;
    for (let at = from + 1; at < to; at++) {
      const off = distance(points[at]!, points[from]!, points[to]!);
      if (off > most) {
        far = at;
        most = off;
      }
    }
    if (far < 0) continue;
    kept.add(far);
    open.push([from, far], [far, to]);
  }
  return points.filter((_, at) => kept.has(at));
}

/** A path segment; `null` closes the path. */
type Part = { readonly letter: 'M' | 'L' | 'Q'; readonly numbers: readonly number[] } | null;

/** Simplifies runs of line segments. Curves and moves are kept. */
function thin(parts: readonly Part[]): Part[] {
  const out: Part[] = [];
  let run: Point[] = [];
  const finish = (): void => {
    for (const numbers of simplifyPolyline(run).slice(1)) out.push({ letter: 'L', numbers });
    run = [];
  };
  for (const part of parts) {
    const end: Point = part ? [part.numbers.at(-2) ?? 0, part.numbers.at(-1) ?? 0] : [0, 0];
    if (part?.letter === 'L') {
      run.push(end);
      continue;
    }
    finish();
    out.push(part);
    if (part) run = [end];
  }
  finish();
  return out;
}

/** Simplifies a path and makes it relative. A path with arcs is already relative, and only loses spaces and zeros. */
export function squeezePath(d: string): string {
  if (/[^MLQZ\d. -]/.test(d)) return d.replace(/ 0 ([01]) ([01]) /g, ' 0 $1$2').replace(/(^|[^\d.])0\./g, '$1.');
  let out = '';
  let last = '';
  let x = 0;
  let y = 0;
  let startX = 0;
  let startY = 0;
  const parts = [...d.matchAll(command)].map(([, letter, places = '']): Part =>
    letter ? { letter: letter as 'M' | 'L' | 'Q', numbers: (places.match(/-?[\d.]+/g) ?? []).map(tenths) } : null,
  );
  for (const part of thin(parts)) {
    if (!part) {
      out += 'z';
      last = 'z';
      x = startX;
      y = startY;
      continue;
    }
    const { letter, numbers } = part;
    if (letter === 'M') {
      out += `M${joined(numbers)}`;
      last = 'M';
      startX = numbers[0] ?? 0;
      startY = numbers[1] ?? 0;
    } else {
      const name = letter === 'L' ? 'l' : 'q';
      const steps = joined(numbers.map((value, at) => value - (at % 2 === 0 ? x : y)));
      out += last === name ? (steps.startsWith('-') ? steps : ` ${steps}`) : `${name}${steps}`;
      last = name;
    }
    x = numbers.at(-2) ?? x;
    y = numbers.at(-1) ?? y;
  }
  return out;
}

const letters = 'abcdefghijklmnopqrstuvwxyz';

function shortName(n: number): string {
  return n < letters.length
    ? letters[n]!
    : `${shortName(Math.floor(n / letters.length) - 1)}${letters[n % letters.length]!}`;
}

/** Minifies an image. Its short gradient ids could clash, so use it as a file or data URL, not inline. */
export function squeeze(svg: string): string {
  const names = new Map<string, string>();
  const shortOf = (id: string): string => {
    const name = names.get(id) ?? shortName(names.size);
    names.set(id, name);
    return name;
  };
  return svg
    .replace(/ d="([^"]*)"/g, (_, d: string) => ` d="${squeezePath(d)}"`)
    .replace(/ id="(ds[^"]*)"/g, (_, id: string) => ` id="${shortOf(id)}"`)
    .replace(/:href="#(ds[^"]*)"/g, (_, id: string) => `:href="#${shortOf(id)}"`)
    .replace(/url\(#(ds[^)]*)\)/g, (_, id: string) => `url(#${shortOf(id)})`)
    .replace(/ stroke-linejoin="round"/g, '')
    .replace(/="0\.(\d+)"/g, '=".$1"')
    .replace(/^<svg /, '<svg stroke-linejoin="round" ');
}
