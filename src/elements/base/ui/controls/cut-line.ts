/**
 * Lets the reader draw a cut across the links: with Shift from any empty spot, or after pressing the menu's button. A line
 * right through the nodes partitions them; one that ends among them cuts the links it crosses.
 */
import { html } from 'lit';
import type { TemplateResult } from 'lit';
import { createRef, ref } from 'lit/directives/ref.js';
import type { Spot } from '../../../../scene/marks/point.ts';
import type { ViewModel } from '../../view-model.ts';
import { swallowClick } from './swallow-click.ts';

export interface Place extends Spot {
  readonly id: string;
  readonly width?: number;
}

/** The effect of a line: a partition, individual cut links, or both. */
export interface Cut {
  /** The two sides, in the action's format. Null if the line does not fully separate the nodes. */
  readonly groups: string | null;
  /** Additional links to cut. */
  readonly links: readonly string[];
}

/** What can be cut. */
export interface CutTargets {
  readonly places: readonly Place[];
  /** Ids that can be on a side of a partition. The others are only link endpoints. */
  readonly sides: readonly string[];
  /** Ids of the links that are drawn. */
  readonly drawn: readonly string[];
}

/** Distance in px that the pointer must move before drawing starts. */
const SLOP = 8;
/** Lines shorter than this, in px, are ignored as likely clicks. */
const SHORTEST = 24;

const spotOf = ({ offsetX, offsetY }: PointerEvent): Spot => ({ x: offsetX, y: offsetY });

const side = (a: Spot, b: Spot, p: Spot): number => Math.sign((b.x - a.x) * (p.y - a.y) - (b.y - a.y) * (p.x - a.x));

const ring = (x: number, y: number, r: number): string =>
  `M${x - r} ${y}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`;

function crosses(a: Spot, b: Spot, c: Spot, d: Spot): boolean {
  return side(a, b, c) * side(a, b, d) < 0 && side(c, d, a) * side(c, d, b) < 0;
}

/**
 * Returns what a line from `a` to `b` cuts, or null if it separates no nodes. Links that are not drawn count only if no
 * drawn link is crossed.
 */
export function cutBy(a: Spot, b: Spot, { places, sides, drawn }: CutTargets): Cut | null {
  const known = new Set(drawn);
  const linkOf = (one: Place, other: Place): string =>
    known.has(`${other.id}-${one.id}`) ? `${other.id}-${one.id}` : `${one.id}-${other.id}`;
  const inner = places.filter(({ id }) => sides.includes(id));
  const outer = places.filter(({ id }) => !sides.includes(id));
  const among = inner.flatMap((one, at) =>
    inner
      .slice(at + 1)
      .filter((other) => crosses(a, b, one, other))
      .map((other) => linkOf(one, other)),
  );
  const ends = inner.flatMap((one) =>
    outer.filter((other) => crosses(a, b, one, other)).map((other) => linkOf(one, other)),
  );
  const left = inner.filter((place) => side(a, b, place) < 0).map(({ id }) => id);
  const right = inner.filter((place) => side(a, b, place) >= 0).map(({ id }) => id);
  const drawnEnds = ends.filter((id) => known.has(id));
  if (among.length > 0 && among.length === left.length * right.length)
    return { groups: `${left.join(',')}|${right.join(',')}`, links: drawnEnds };
  const all = [...among, ...ends];
  const seen = all.filter((id) => known.has(id));
  return all.length > 0 ? { groups: null, links: seen.length > 0 ? seen : all } : null;
}

export class CutLine {
  readonly #view: ViewModel;
  readonly #root: () => ParentNode;
  readonly #offered: () => boolean;
  #armed = false;
  #from: Spot | null = null;
  #drawing = false;
  readonly #line = createRef<SVGElement>();

  /** @param offered - Whether a cut can currently be drawn. */
  constructor(view: ViewModel, root: () => ParentNode, offered: () => boolean) {
    this.#view = view;
    this.#root = root;
    this.#offered = offered;
    const layer = this.#layer;
    layer?.addEventListener('pointerdown', this.#down);
    layer?.addEventListener('pointermove', this.#move);
    layer?.addEventListener('pointerup', this.#up);
    layer?.addEventListener('pointercancel', this.#end);
  }

  /** Treats the next drag as a cut, including with touch. */
  arm(): void {
    this.#armed = true;
    this.#layer?.classList.add('cutting');
    this.#view.answer(this.#view.text('ui.cut.how'));
  }

  render(): TemplateResult {
    return html`<svg class="cutline" aria-hidden="true" ${ref(this.#line)}>
      <path></path>
      <path></path>
    </svg>`;
  }

  /** Returns false if no cut was in progress. */
  cancel(): boolean {
    const was = this.#armed || this.#drawing;
    this.#end();
    return was;
  }

  dispose(): void {
    this.#end();
    const layer = this.#layer;
    layer?.removeEventListener('pointerdown', this.#down);
    layer?.removeEventListener('pointermove', this.#move);
    layer?.removeEventListener('pointerup', this.#up);
    layer?.removeEventListener('pointercancel', this.#end);
  }

  get #layer(): HTMLElement | null {
    return this.#root().querySelector<HTMLElement>('.nodes');
  }

  readonly #down = (event: PointerEvent): void => {
    const isAsked = this.#armed || (event.shiftKey && event.target === event.currentTarget);
    if (event.button !== 0 || !event.isPrimary || !isAsked || !this.#offered()) return;
    event.stopPropagation();
    // Capture the pointer, so that all offsets are in the layer's own px even if the page is scaled.
    try {
      this.#layer?.setPointerCapture(event.pointerId);
    } catch {
      // The pointer is already gone, but its end event still fires.
    }
    this.#from = spotOf(event);
  };

  readonly #move = (event: PointerEvent): void => {
    const from = this.#from;
    if (!from) return;
    const to = spotOf(event);
    if (!this.#drawing && Math.hypot(to.x - from.x, to.y - from.y) < SLOP) return;
    this.#drawing = true;
    this.#draw(from, to);
  };

  #draw(from: Spot, to: Spot): void {
    const [cut, marks] = this.#line.value?.children ?? [];
    cut?.setAttribute('d', `M${from.x} ${from.y}L${to.x} ${to.y}`);
    // Circle each node on the far side, to show where the cut will be.
    const far = this.#far(from, to);
    marks?.setAttribute(
      'd',
      far.map(({ x, y, width = 40 }) => ring(x, y, Math.max(16, Math.min(40, width / 2 + 5)))).join(''),
    );
  }

  get #cuttable(): CutTargets {
    const { places, nodeIds, sides } = this.#view;
    const ids = new Set(nodeIds);
    return { places: places.filter(({ id }) => ids.has(id)), sides, drawn: this.#view.drawn('link') };
  }

  #far(from: Spot, to: Spot): readonly Place[] {
    const cuttable = this.#cuttable;
    const cut = cutBy(from, to, cuttable);
    if (!cut) return [];
    const far = new Set(cut.groups?.split('|')[1]?.split(','));
    return cuttable.places.filter(
      ({ id }) => far.has(id) || cut.links.some((link) => link.startsWith(`${id}-`) || link.endsWith(`-${id}`)),
    );
  }

  readonly #up = (event: PointerEvent): void => {
    const from = this.#from;
    const drawn = this.#drawing;
    const to = spotOf(event);
    if (!from) return;
    // A tap cancels, because a phone has no Escape key.
    this.#end();
    if (!drawn) return;
    swallowClick(this.#root());
    if (Math.hypot(to.x - from.x, to.y - from.y) < SHORTEST) return;

    const cut = cutBy(from, to, this.#cuttable);
    if (cut) this.#do(cut);
    else this.#view.answer(this.#view.text('ui.cut.nothing'));
  };

  #do({ groups, links }: Cut): void {
    const view = this.#view;
    const isPartitioned = groups !== null && view.act('cut', undefined, { groups }).ok;
    const count = links.filter((id) => view.act('cut', id).ok).length;

    // Each action has reported itself, but the reader has drawn only one line.
    if (isPartitioned && count > 0) view.answer(view.text('ui.cut.both', { count }));
    else if (count > 1) view.answer(view.text('fault.now.links', { count }));
  }

  readonly #end = (): void => {
    this.#armed = false;
    this.#from = null;
    this.#drawing = false;
    for (const path of this.#line.value?.children ?? []) path.removeAttribute('d');
    this.#layer?.classList.remove('cutting');
  };
}
