/** The list of keyboard shortcuts. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import type { Translate } from '../../../../story/text/strings.ts';
import { CLOSE, icon } from '../icons.ts';
import type { StringId } from '../../../../languages/words.ts';
import { isolated } from '../../../../story/text/strings.ts';

/** Key labels (literal, or ids in the string table), with what they do. */
const KEYS: readonly (readonly [
  readonly (StringId | 'k' | ',' | '.' | 'r' | 'm' | 'e' | 'l' | 'f' | '?')[],
  StringId,
])[] = [
  [['k'], 'keys.play'],
  [[',', '.'], 'keys.step'],
  [['r'], 'keys.reset'],
  [['keys.arrow-keys'], 'keys.arrows'],
  [['keys.home', 'keys.end'], 'keys.ends'],
  [['keys.shift', 'keys.arrow-keys'], 'keys.around'],
  [['keys.enter', 'keys.space'], 'keys.inspect'],
  [['m'], 'keys.message'],
  [['e'], 'keys.entry'],
  [['l'], 'keys.link'],
  [['keys.shift'], 'keys.back'],
  [['f'], 'keys.full'],
  [['keys.esc'], 'keys.escape'],
  [['keys.arrow-keys'], 'keys.slider'],
  [['?'], 'keys.help'],
];
const STROKE: typeof KEYS = [[['keys.shift', 'keys.drag'], 'keys.cut']];

/** The header of a sheet: its title, any extra buttons, and the close button. */
export function sheetHead(
  title: string,
  text: Translate,
  close: () => void,
  more: TemplateResult | typeof nothing = nothing,
): TemplateResult {
  return html`<div class="head">
    ${title ? html`<p>${title.split(' · ').map(isolated).join(' · ')}</p>` : nothing} ${more}<button
      type="button"
      class="button close"
      aria-label=${text('ui.close')}
      @click=${close}
    >
      ${icon(CLOSE)}
    </button>
  </div>`;
}

/** @param strokes - Whether a cut can be drawn here. */
export function keysSheet(text: Translate, close: () => void, strokes: boolean): TemplateResult {
  return html`<div class="sheet keys" role="dialog" aria-label=${text('ui.keys')} tabindex="-1">
    ${sheetHead(text('ui.keys'), text, close)}
    <dl class="keylist">
      ${[...KEYS, ...(strokes ? STROKE : [])].map(
        ([keys, does]) =>
          html`<div>
            <dt>${keys.map((key) => html`<kbd>${text(key as StringId)}</kbd> `)}</dt>
            <dd>${text(does)}</dd>
          </div>`,
      )}
    </dl>
  </div>`;
}
