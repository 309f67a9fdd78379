/**
 * Screen-space text over the picture: pills, badges, ids on inlays and digits. Elements are reused, and positioned with
 * `transform` only when they move. The layer ignores the pointer and is hidden from screen readers, since the buttons
 * and table duplicate it.
 */
import type { Labels, PlacedText } from '../stage/stage-shell.ts';

interface LabelElement {
  readonly element: HTMLElement;
  readonly words: Text;
  tag: HTMLElement | null;
  line: HTMLElement | null;
  look: string;
  moved: string;
  ruled: string;
}

export class TextLayer implements Labels {
  readonly #container: HTMLElement;
  readonly #kept = new Map<string, LabelElement>();
  #unit = 1;
  #shown: readonly PlacedText[] = [];

  /** @param container - The shell's `.type`. Nothing else may add children to it. */
  constructor(container: HTMLElement) {
    this.#container = container;
  }

  /** Shows exactly these texts. Positions and sizes are in multiples of `unit` px. */
  update(texts: readonly PlacedText[], unit = 1): void {
    if (unit !== this.#unit) {
      this.#unit = unit;
      const { style } = this.#container;
      style.scale = String(unit);
      style.width = style.height = `${100 / unit}%`;
    }
    const before = this.#shown;
    if (texts === before) return;
    this.#shown = texts;
    const seen = new Set<string>();
    for (const [at, text] of texts.entries()) {
      seen.add(text.key);
      if (text !== before[at]) this.#show(this.#kept.get(text.key) ?? this.#make(text.key), text);
    }
    for (const [key, kept] of this.#kept) {
      if (seen.has(key)) continue;
      kept.element.remove();
      kept.line?.remove();
      this.#kept.delete(key);
    }
  }

  dispose(): void {
    this.update([]);
  }

  #make(key: string): LabelElement {
    const { ownerDocument } = this.#container;
    const element = ownerDocument.createElement('span');
    const words = element.appendChild(ownerDocument.createTextNode(''));
    this.#container.append(element);
    const kept: LabelElement = { element, words, tag: null, line: null, look: '', moved: '', ruled: '' };
    this.#kept.set(key, kept);
    return kept;
  }

  #show(kept: LabelElement, text: PlacedText): void {
    const { element } = kept;
    const look = `${text.rimmed ? 'rimmed' : text.kind} r-${text.role} ${text.tone} ${text.size} ${text.weight} ${text.ground}`;
    if (look !== kept.look) {
      kept.look = look;
      // A hollow tile's digit is taller than the hole and as light as the frame, so it needs an outline.
      const rimmed = text.rimmed || (text.kind === 'digit' && text.tone === 'text');
      element.className = `${text.kind} r-${text.role} ${text.size < 13 ? 'small' : ''} ${rimmed ? 'rimmed' : text.ground === 'pill' ? 'boxed' : ''}`;
      element.style.color = `var(--_${text.tone})`;
      element.style.background = text.ground ? `var(--_${text.ground})` : '';
      element.style.fontSize = `${text.size}px`;
      element.style.fontWeight = String(text.weight);
    }
    if (kept.words.data !== text.text) {
      kept.words.data = text.text;
      // Browser translation has replaced the text node.
      if (!kept.words.parentNode) element.firstChild?.replaceWith(kept.words);
    }
    this.#showBadge(kept, text.badge);
    this.#showLine(kept, text);
    // Rounding to half a px keeps text crisp, and stops centred pills of odd width from jittering.
    const moved = `translate(${Math.round(text.x * 2) / 2}px, ${Math.round(text.y * 2) / 2}px) translate(-50%, -50%)`;
    if (moved !== kept.moved) element.style.transform = kept.moved = moved;
  }

  #showBadge(kept: LabelElement, badge: string | undefined): void {
    if (badge === undefined) {
      kept.tag?.remove();
      kept.tag = null;
      return;
    }
    if (!kept.tag) {
      kept.tag = this.#container.ownerDocument.createElement('b');
      kept.element.append(kept.tag);
    }
    if (kept.tag.textContent !== badge) kept.tag.textContent = badge;
  }

  /** The line from a selected mark to its pill is drawn below all text. */
  #showLine(kept: LabelElement, { leader, x, y }: PlacedText): void {
    if (!leader) {
      kept.line?.remove();
      kept.line = null;
      return;
    }
    if (!kept.line) {
      kept.line = this.#container.ownerDocument.createElement('i');
      this.#container.prepend(kept.line);
      kept.ruled = '';
    }
    const across = leader.x - x;
    const down = leader.y - y;
    const ruled = `translate(${x.toFixed(1)}px, ${y.toFixed(1)}px) rotate(${Math.atan2(down, across).toFixed(4)}rad) scaleX(${Math.hypot(across, down).toFixed(1)})`;
    if (ruled !== kept.ruled) kept.line.style.transform = kept.ruled = ruled;
  }
}
