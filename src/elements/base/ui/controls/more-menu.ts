/** The ⋯ sheet: controls that do not fit in the bar, every action, and the run's branches. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import type { ListedAction } from '../../../../story/action-spec.ts';
import type { ViewModel } from '../../view-model.ts';
import { loadPart } from '../../page/load-part.ts';
import type { CopyButtons } from './copy-buttons.ts';
import { icon } from '../icons.ts';
import { factLine, legendItems } from '../legend-and-facts.ts';
import { ICONS } from './icons.ts';
import { sheetHead } from './keys.ts';
import { SaveButtons } from './save-buttons.ts';
import { speedSelect } from './transport.ts';
import { offerOf, verbsOf } from './action-buttons.ts';
import { listedActions } from '../../../../story/action-spec.ts';
import type { StringId } from '../../../../story/languages/words.ts';

/** Whether the camera moves, for all diagrams of the page. */
interface CameraChoice {
  staysHome(): boolean;
  keepHome(on: boolean): void;
}

export interface MoreRequests {
  /** The copy buttons and their fallback field. */
  readonly copy: CopyButtons;
  /** Step buttons, scrubber and time, which a compact diagram shows only here. */
  time(): TemplateResult;
  /** Buttons for selecting items that have no button on the stage. */
  look(): TemplateResult | typeof nothing;
  /** How many of the bar's actions fit in it. */
  readonly inBar: number;
  /** Treats the next drag on the stage as a cut. Null if cuts cannot be drawn. */
  readonly drawCut: (() => void) | null;
  /** Null if full screen is unavailable. */
  readonly fullScreen: { readonly on: boolean; toggle(): void } | null;
  /** The sheets that only some diagrams have. */
  own(): readonly { readonly label: StringId; open(): void }[];
  close(): void;
  openReadouts(): void;
  openTable(): void;
  openKeys(): void;
}

const chosen = (event: Event): string => (event.target instanceof HTMLSelectElement ? event.target.value : '');

/** A field and submit button, for actions that take text such as a key. */
export function textAction(view: ViewModel, spec: ListedAction, target?: string): TemplateResult {
  const { action, input, label } = spec;
  const send = (event: Event): void => {
    event.preventDefault();
    const form = event.currentTarget;
    const field = form instanceof HTMLFormElement ? form.querySelector('input') : null;
    const value = field?.value.trim() ?? '';
    if (!field || value === '') return;
    const args = input?.read?.(value) ?? { [input?.argument ?? 'key']: value };
    if (view.act(action, target, args).ok) field.value = '';
  };
  const proposals = target === undefined ? [] : view.proposals(spec, target);
  const list = `${action}-${target}`;
  return html`<form class="field" @submit=${send}>
    <input
      type="text"
      maxlength="64"
      autocomplete="off"
      autocapitalize="off"
      spellcheck="false"
      aria-label=${view.text(label)}
      placeholder=${input?.example ? view.text(input.example) : nothing}
      list=${proposals.length > 0 ? list : nothing}
    /><button type="submit" class="button">${view.text(label)}</button>
    ${proposals.length > 0 ? html`<datalist id=${list}>${proposals.map((each) => html`<option value=${each}></option>`)}</datalist>` : nothing}
  </form>`;
}

export class MoreSheet {
  readonly #view: ViewModel;
  readonly #requests: MoreRequests;
  readonly #save: SaveButtons;
  #choice: CameraChoice | null = null;
  #node = '';
  #from = '';
  #to = '';
  readonly #otherSide = new Set<string>();

  constructor(view: ViewModel, requests: MoreRequests) {
    this.#view = view;
    this.#requests = requests;
    this.#save = new SaveButtons(view);
    // Normally already loaded, since it animates the picture.
    loadPart(() => import('../../stage/motion.ts')).then(
      (moving) => {
        this.#choice = moving;
      },
      () => undefined,
    );
  }

  render(): TemplateResult {
    const view = this.#view;
    const { text } = view;
    const own = this.#requests.own();
    return html`<div class="sheet more" role="dialog" aria-label=${text('ui.more')} tabindex="-1">
      ${sheetHead(this.#view.compact ? this.#view.heading : text('ui.more'), text, () => this.#requests.close())}
      ${own.map(({ label, open }) => html`<button type="button" class="button own" @click=${open}>${text(label)}</button>`)}
      ${view.readonlyMode ? html`<p class="quiet">${text('ui.readonly')}</p>` : this.#faults()}
      ${view.compact ? html`<div class="wrap time-row">${this.#requests.time()}</div>` : nothing}
      <div class="wrap phone-row">
        <button type="button" class="button" @click=${() => view.step(-1)}>${icon(ICONS.back)}${text('ui.back')}</button
        >${view.compact ? nothing : html`<button type="button" class="button" @click=${() => view.step(1)}>${icon(ICONS.forward)}${text('ui.forward')}</button>`}${speedSelect(view, '')}
      </div>
      ${view.compact ? html`<div class="line">${factLine(view)}</div>` : nothing}
      ${
        view.showsPanel('legend')
          ? html`<ul class="legend" aria-label=${text('ui.legend')}>
              ${legendItems(view.legend)}
            </ul>`
          : nothing
      }
      ${view.compact || view.unboxed ? html`<p class="quiet">${view.figureCaption}</p>` : nothing} ${this.#rules()}
      ${this.#requests.look()} ${this.#branches()}
      <div class="wrap foot">
        <button type="button" class="button" @click=${() => view.reset()}>${text('ui.reset')}</button
        ><button type="button" class="button" @click=${() => this.#requests.openTable()}>
          ${text('ui.table.show')}</button
        ><button type="button" class="button" @click=${() => this.#requests.openKeys()}>${text('ui.keys')}</button
        >${this.#readouts()}${this.#requests.copy.buttons()}${this.#save.render()}${this.#fullScreen()}${this.#camera()}
      </div>
      ${this.#requests.copy.field()}
      ${view.flatBecause === null ? nothing : html`<p class="quiet">${text(view.flatBecause === 'slow' ? 'ui.flat.slow' : view.flatBecause === 'context-lost' ? 'ui.flat.lost' : 'ui.flat.no')}</p>`}
    </div>`;
  }

  #rules(): TemplateResult | typeof nothing {
    const { rules, text } = this.#view;
    if (rules.length === 0) return nothing;
    return html`<fieldset>
      <legend>${text('ui.rules')}</legend>
      <ol class="rules">
        ${rules.map((rule) => html`<li>${rule}</li>`)}
      </ol>
    </fieldset>`;
  }

  /** The full-window stage has no column of cards, so they open from here. */
  #readouts(): TemplateResult | typeof nothing {
    if (!this.#view.unboxed) return nothing;
    return html`<button type="button" class="button" @click=${() => this.#requests.openReadouts()}>
      ${this.#view.text('ui.readouts.all')}
    </button>`;
  }

  /** Toggles camera motion for all diagrams on the page. */
  #camera(): TemplateResult | typeof nothing {
    const view = this.#view;
    const choice = this.#choice;
    if (!choice || view.stillCamera) return nothing;
    const toggle = (): void => {
      choice.keepHome(!choice.staysHome());
      view.requestUpdate();
    };
    return html`<button type="button" class="button toggle" aria-pressed=${!choice.staysHome()} @click=${toggle}>
      ${view.text('ui.camera')}
    </button>`;
  }

  #fullScreen(): TemplateResult | typeof nothing {
    const { fullScreen } = this.#requests;
    if (!fullScreen) return nothing;
    return html`<button type="button" class="button" @click=${() => fullScreen.toggle()}>
      ${this.#view.text(fullScreen.on ? 'ui.full.leave' : 'ui.full')}
    </button>`;
  }

  #needing(needs: ListedAction['needs']): readonly ListedAction[] {
    return listedActions(this.#view.actions).filter((spec) => spec.needs === needs);
  }

  #faults(): TemplateResult | typeof nothing {
    const view = this.#view;
    if (view.actions.length === 0) return nothing;
    const { all, main, bar } = verbsOf(view);
    const shown = view.compact ? [] : [main, ...bar.slice(0, this.#requests.inBar)];
    const rest = all.filter((each) => !shown.includes(each));
    const plain = this.#needing('nothing').filter(({ verb }) => !verb);
    return html`<div class="faults" role="group" aria-label=${view.text('ui.faults')}>
      ${rest.length > 0 ? html`<div class="wrap">${rest.map((each) => offerOf(view, each))}</div>` : nothing}
      ${plain.length > 0 ? html`<div class="wrap">${plain.map((spec) => this.#button(spec, () => view.act(spec.action)))}</div>` : nothing}
      ${this.#needing('text').map((spec) => textAction(view, spec))}
      ${this.#onNode()}${this.#onLink()}${this.#onGroups()}
    </div>`;
  }

  #button(spec: ListedAction, act: () => void): TemplateResult {
    return html`<button type="button" class="button" @click=${act}>${this.#view.text(spec.label)}</button>`;
  }

  #select(label: StringId, value: string, take: (id: string) => void, zones: readonly string[] = []): TemplateResult {
    const view = this.#view;
    const change = (event: Event): void => {
      take(chosen(event));
      view.requestUpdate();
    };
    return html`<label class="pick"
      ><span>${view.text(label)}</span
      ><select class="button" @change=${change}>
        ${view.nodeIds.map((id) => html`<option value=${id} ?selected=${id === value}>${view.nameOf(id)}</option>`)}
        ${zones.map((name) => html`<option value=${name} ?selected=${name === value}>${view.text('ui.zone', { name })}</option>`)}
      </select></label
    >`;
  }

  #known(id: string, index: number): string {
    const { nodeIds } = this.#view;
    return nodeIds.includes(id) ? id : (nodeIds[Math.min(index, nodeIds.length - 1)] ?? '');
  }

  #onNode(): TemplateResult | typeof nothing {
    const view = this.#view;
    const specs = this.#needing('node');
    if (specs.length === 0 || view.nodeIds.length === 0) return nothing;
    const { selection } = view;
    const { zones } = view;
    const node = zones.includes(this.#node)
      ? this.#node
      : this.#known(this.#node || (selection?.kind === 'node' ? selection.id : ''), 0);
    const take = (id: string): void => {
      this.#node = id;
    };
    return html`<div class="wrap">
        ${this.#select('ui.on', node, take, zones)}${specs
          .filter(({ input }) => !input)
          .map((spec) => this.#button(spec, () => view.act(spec.action, node)))}
      </div>
      ${specs.filter(({ input }) => input).map((spec) => textAction(view, spec, node))}`;
  }

  #onLink(): TemplateResult | typeof nothing {
    const view = this.#view;
    const specs = this.#needing('link');
    if (specs.length === 0 || view.nodeIds.length < 2) return nothing;
    const from = this.#known(this.#from, 0);
    const to = this.#known(this.#to, 1);
    return html`<div class="wrap">
      ${this.#select('ui.from', from, (id) => {
        this.#from = id;
      })}${this.#select('ui.to', to, (id) => {
        this.#to = id;
      })}${specs.map((spec) => this.#button(spec, () => view.act(spec.action, `${from}-${to}`)))}
    </div>`;
  }

  #onGroups(): TemplateResult | typeof nothing {
    const view = this.#view;
    const specs = this.#needing('groups');
    if (specs.length === 0 || view.sides.length < 2) return nothing;
    const toggle = (id: string, event: Event): void => {
      if (event.target instanceof HTMLInputElement && event.target.checked) this.#otherSide.add(id);
      else this.#otherSide.delete(id);
      view.requestUpdate();
    };
    const there = view.sides.filter((id) => this.#otherSide.has(id));
    const here = view.sides.filter((id) => !this.#otherSide.has(id));
    const idle = there.length === 0 || here.length === 0;
    return html`<fieldset>
      <legend>${view.text('ui.sides')}</legend>
      <div class="wrap">
        ${view.sides.map((id) => html`<label class="button check"><input type="checkbox" .checked=${this.#otherSide.has(id)} @change=${(event: Event) => toggle(id, event)} />${view.nameOf(id)}</label>`)}
        ${specs.map((spec) => html`<button type="button" class="button" ?disabled=${idle} @click=${() => view.act(spec.action, undefined, { groups: `${here.join(',')}|${there.join(',')}`, add: false })}>${view.text(spec.label)}</button>`)}${this.#drawCut()}
      </div>
    </fieldset>`;
  }

  #drawCut(): TemplateResult | typeof nothing {
    const { drawCut } = this.#requests;
    return drawCut
      ? html`<button type="button" class="button" @click=${drawCut}>${this.#view.text('ui.cut.draw')}</button>`
      : nothing;
  }

  #branches(): TemplateResult | typeof nothing {
    const view = this.#view;
    const { branches, branch, text } = view;
    if (branches.length < 2) return nothing;
    return html`<fieldset>
      <legend>${text('ui.branches')}</legend>
      <div class="column">
        ${branches.map((each) => {
          const at = view.timeText(each.forkedAtUs / 1_000);
          const label =
            each.parent === null ? text('ui.branch.first') : text('ui.branch.at', { label: each.label, time: at });
          const seek = (): void => view.seek(Math.min(view.currentTime, each.endUs / 1_000), each.id);
          return html`<button type="button" class="button branch" aria-pressed=${each.id === branch} @click=${seek}>
            ${label}
          </button>`;
        })}
      </div>
    </fieldset>`;
  }
}
