/**
 * Renders SVG without the characters that no font has, and records them. One such character would otherwise turn the
 * rest of its label into boxes too.
 */
import type { Machine } from '../machine.ts';

/** No font has a glyph for this private-use character, so it shows what a missing one looks like. */
const unassigned = '\u{10fffd}';
const cell = 40;
const textElement = /<text\b[^]*?<\/text>/g;
/** A non-Latin character, plus any emoji variation selectors and joiners that follow it. */
const unusual = /([^\0-\u024f\p{M}\p{Z}\p{C}])(?:\ufe0f|\u200d)*/gu;

/** One character in each cell of a column. */
function probeOf(characters: readonly string[]): string {
  const cells = characters.map((each, row) => `<text x="8" y="${row * cell + 26}">${each}</text>`);
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${cell}" height="${characters.length * cell}" font-size="16" font-family="Inter, system-ui, sans-serif">${cells.join('')}</svg>`;
}

export class Rasterizer {
  readonly missing = new Set<string>();
  readonly #probed = new Set<string>();
  readonly #machine: Pick<Machine, 'rasterize'>;

  constructor(machine: Pick<Machine, 'rasterize'>) {
    this.#machine = machine;
  }

  async render(svg: string): ReturnType<Machine['rasterize']> {
    return this.#machine.rasterize(await this.drawable(svg));
  }

  /** The SVG without the missing characters. */
  async drawable(svg: string): Promise<string> {
    const used = new Set([...(svg.match(textElement) ?? []).join('').matchAll(unusual)].map((match) => match[1]!));
    await this.#probe([...used].filter((each) => !this.#probed.has(each)));
    const withoutMissing = (text: string): string =>
      text.replace(unusual, (all, character: string) => (this.missing.has(character) ? '' : all));
    return svg.replace(textElement, withoutMissing);
  }

  async #probe(characters: readonly string[]): Promise<void> {
    if (characters.length === 0) return;
    const { pixels } = await this.#machine.rasterize(probeOf([unassigned, ...characters]));
    const bytes = cell * cell * 4;
    for (const [at, character] of characters.entries()) {
      const drawn = pixels.subarray((at + 1) * bytes, (at + 2) * bytes);
      // Colour fonts draw nothing. Edges can be shaded slightly differently from cell to cell.
      const isMissing = !drawn.some(Boolean) || drawn.every((value, index) => Math.abs(value - pixels[index]!) < 96);
      if (isMissing) this.missing.add(character);
      this.#probed.add(character);
    }
  }
}
