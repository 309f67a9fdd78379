/** Lets the reader pick a message with a pointer or the keyboard, and jump through the run on the overview. */
import { clamp } from '../../scene/clamp.ts';
import type { Box } from '../../scene/layout/nearness.ts';
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { stepsOf } from '../attached/scrubber.ts';
import { vars } from '../base/style/vars.ts';
import { describeMessage, endedBy } from './descriptions.ts';
import { rectOf } from './geometry.ts';
import type { RecordedMessage } from './recording.ts';
import type { Sheet } from './sheet.ts';

export interface PickerHost {
  nowUs(): number;
  /** Messages that end after this time cannot be picked. */
  horizonUs(): number;
  seek(timeUs: number): void;
  /** Opens the diagram's inspector for a message, or closes it. */
  inspect(message: RecordedMessage | undefined): void;
  changed(): void;
}

function placeAt({ frame: { room } }: Sheet, box: Box): ReturnType<typeof vars> {
  const { x, y, width, height } = rectOf(box);
  return vars({
    '--x': `${(100 * x) / room.width}%`,
    '--y': `${(100 * y) / room.height}%`,
    '--width': `${(100 * width) / room.width}%`,
    '--height': `${(100 * height) / room.height}%`,
  });
}

/** The pointer's position within the event's current target, from 0 to 1 on each axis. */
function shareOf({ currentTarget, clientX, clientY }: MouseEvent): readonly [x: number, y: number] {
  const { left, top, width, height } = (currentTarget as Element).getBoundingClientRect();
  return [(clientX - left) / width, (clientY - top) / height];
}

/** The plot, excluding the draggable band along the axis. */
function plotOf({ frame }: Sheet): Box {
  const { start, end, near, far, room } = frame;
  return frame.boxOf({ along: [start, end], across: room.vertical ? [near + 10, far] : [near, far - 10] });
}

export class Picker {
  readonly #host: PickerHost;
  #activeId: string | undefined;

  constructor(host: PickerHost) {
    this.#host = host;
  }

  /** The message under the pointer or the keyboard cursor. */
  activeIn({ excerpt }: Sheet): RecordedMessage | undefined {
    return this.#activeId === undefined ? undefined : excerpt.messages.find(({ id }) => id === this.#activeId);
  }

  render(sheet: Sheet): TemplateResult {
    const messages = endedBy(sheet, this.#host.horizonUs());
    const active = this.activeIn(sheet);
    const drag = (event: PointerEvent): void => this.#dragOverview(sheet, event);
    // Render only the active option, because there can be hundreds and the data table lists them all.
    const option = active ?? messages[0];
    return html`<div
        class="messages ${active ? 'pointing' : ''}"
        role="listbox"
        tabindex="0"
        aria-label=${sheet.words.term({ label: 'keys' })}
        aria-activedescendant=${active?.id ?? nothing}
        ?hidden=${!option}
        ${placeAt(sheet, plotOf(sheet))}
        @pointermove=${(event: PointerEvent) => this.#hover(sheet, event)}
        @pointerleave=${(event: PointerEvent) => this.#hover(undefined, event)}
        @click=${(event: MouseEvent) => this.#choose(this.#messageAt(sheet, event))}
        @keydown=${(event: KeyboardEvent) => this.#onKey(sheet, event)}
        @blur=${() => this.#activate(undefined)}
      >
        ${
          option &&
          keyed(
            option.id,
            html`<div
              id=${option.id}
              class=${active ? 'details' : 'summary'}
              role="option"
              aria-selected=${active ? 'true' : 'false'}
              aria-setsize=${messages.length}
              aria-posinset=${messages.indexOf(option) + 1}
            >
              ${describeMessage(sheet, option)}
            </div>`,
          )
        }
      </div>
      ${sheet.overview && html`<div class="overview" ${placeAt(sheet, sheet.overview.box)} @pointerdown=${drag} @pointermove=${drag} @pointerup=${drag}></div>`}`;
  }

  #messageAt(sheet: Sheet, event: MouseEvent): RecordedMessage | undefined {
    const { x, y, width, height } = rectOf(plotOf(sheet));
    const [across, down] = shareOf(event);
    const message = sheet.messageAt(x + across * width, y + down * height);
    return message && message.untilUs <= this.#host.horizonUs() ? message : undefined;
  }

  #hover(sheet: Sheet | undefined, event: PointerEvent): void {
    if (event.pointerType !== 'touch') this.#activate(sheet && this.#messageAt(sheet, event));
  }

  #activate(message: RecordedMessage | undefined): void {
    if (message?.id === this.#activeId) return;
    this.#activeId = message?.id;
    this.#host.changed();
  }

  #choose(message: RecordedMessage | undefined): void {
    this.#activate(message);
    this.#host.inspect(message);
  }

  #onKey(sheet: Sheet, event: KeyboardEvent): void {
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    const messages = endedBy(sheet, this.#host.horizonUs());
    const active = this.activeIn(sheet);
    const atPlayhead =
      messages.find(({ untilUs }) => untilUs > this.#host.nowUs()) ?? messages.at(sheet.options.hidesFuture ? -1 : 0)!;
    const steps = stepsOf(event.key, true);
    if (steps !== undefined) {
      const index = messages.indexOf(active ?? atPlayhead) + (active || Math.abs(steps) > 1 ? steps : 0);
      this.#activate(messages[clamp(index, 0, messages.length - 1)]);
    } else if (event.key === 'Enter' || event.key === ' ') this.#choose(active ?? atPlayhead);
    else if (event.key === 'Escape' && active) this.#choose(undefined);
    else return;
    event.preventDefault();
    event.stopPropagation();
  }

  #dragOverview({ options }: Sheet, event: PointerEvent): void {
    const overview = event.currentTarget as Element;
    if (event.type === 'pointerdown' && event.button === 0) {
      event.stopPropagation();
      overview.setPointerCapture(event.pointerId);
    }
    const mayScroll =
      event.pointerType === 'touch' &&
      event.type !== 'pointerup' &&
      Math.abs(event.movementY) >= Math.abs(event.movementX);
    if (mayScroll || !overview.hasPointerCapture(event.pointerId)) return;
    event.preventDefault();
    this.#host.seek(Math.round(clamp(shareOf(event)[0], 0, 1) * options.endUs));
  }
}
