/** The ⋯ menu. It opens on a way to start over, the main settings and the actions on the whole system. The rest is folded. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { createRef, ref } from 'lit/directives/ref.js';
import { repeat } from 'lit/directives/repeat.js';
import type { ListedAction } from '../../../../story/action-spec.ts';
import type { StringId } from '../../../../languages/words.ts';
import { loadPart } from '../../page/load-part.ts';
import type { ViewModel } from '../../view-model.ts';
import { icon, PLAY, REPLAY } from '../icons.ts';
import { factLine, legendItems } from '../legend-and-facts.ts';
import { offerOf } from './action-buttons.ts';
import type { Act } from './action-buttons.ts';
import { capitalised } from './capitalised.ts';
import type { CopyButtons } from './copy-buttons.ts';
import { fold } from './fold.ts';
import { sheetHead } from './keys.ts';
import { FaultControls } from './menu-faults.ts';
import type { FaultRequests } from './menu-faults.ts';
import { menuOffers } from './menu-offers.ts';
import type { MenuOffers } from './menu-offers.ts';
import { button, choiceRow, group, tiles } from './menu-parts.ts';
import type { Part } from './menu-parts.ts';
import { MenuSettings } from './menu-settings.ts';
import { SaveButtons } from './save-buttons.ts';
import { textAction } from './text-action.ts';
import { hasBackInBar, hasReplayInBar, spareClass, speedSelect, stepButton } from './transport.ts';

/** Whether the camera moves, for all diagrams of the page. */
interface CameraChoice {
  staysHome(): boolean;
  keepHome(on: boolean): void;
}

export interface MoreRequests extends FaultRequests {
  /** The copy buttons and their fallback field. */
  readonly copy: CopyButtons;
  /** Step buttons, scrubber and time, which a compact diagram shows only here. */
  time(): TemplateResult;
  /** Buttons for selecting items that have no button on the stage. */
  look(): Part;
  /** How many of the bar's actions fit in it. */
  readonly inBar: number;
  /** Null if full screen is unavailable. */
  readonly fullScreen: { readonly on: boolean; toggle(): void } | null;
  /** The sheets that only some diagrams have. */
  own(): readonly { readonly label: StringId; open(): void }[];
  openReadouts(): void;
  openTable(): void;
  openKeys(): void;
}

export class MoreSheet {
  readonly #view: ViewModel;
  readonly #requests: MoreRequests;
  readonly #settings: MenuSettings;
  readonly #faults: FaultControls;
  readonly #save: SaveButtons;
  readonly #sheet = createRef<HTMLElement>();
  #choice: CameraChoice | null = null;

  constructor(view: ViewModel, requests: MoreRequests) {
    this.#view = view;
    this.#requests = requests;
    this.#settings = new MenuSettings(view);
    this.#faults = new FaultControls(view, requests, this.#act);
    this.#save = new SaveButtons(view);
    // Normally already loaded, since it animates the picture.
    loadPart(() => import('../../stage/motion.ts')).then(
      (moving) => {
        this.#choice = moving;
      },
      () => undefined,
    );
  }

  /** The menu makes way for the result. After a rejection it stays, so that the reader can try something else. */
  readonly #act: Act = (...asked) => {
    const result = this.#view.act(...asked);
    if (result.ok) this.#requests.close();
    return result;
  };

  render(): TemplateResult {
    const view = this.#view;
    const { text, compact } = view;
    const { copy, close } = this.#requests;
    const restart = this.#restart();
    const offers = menuOffers(view, this.#requests.inBar);

    return html`<div class="sheet more" role="dialog" aria-label=${text('ui.more')} tabindex="-1" ${ref(this.#sheet)}>
      ${compact ? [sheetHead(view.heading, text, close), restart] : sheetHead('', text, close, restart)}
      ${this.#lead(offers)} ${this.#settingGroup(offers)} ${this.#actionGroup(offers)} ${this.#playback()}
      ${this.#moreFaults(offers)} ${this.#rules()} ${this.#inspecting()}
      ${fold(this.#view, 'ui.share', [tiles(copy.buttons(), this.#save.render()), copy.field()])} ${this.#notes()}
    </div>`;
  }

  #startButton(label: StringId, path: string, start: () => void): TemplateResult {
    const press = (): void => {
      start();
      this.#requests.close();
    };
    return html`<button type="button" class="button restart" @click=${press}>
      ${icon(path)}${this.#view.text(label)}
    </button>`;
  }

  /** A tag has Replay for its story, so this button starts without that. */
  #restart(): TemplateResult {
    const view = this.#view;
    return view.story.isRetellable
      ? this.#startButton('ui.healthy', PLAY, () => view.menu.startHealthy())
      : this.#startButton('ui.reset', REPLAY, () => view.reset());
  }

  /** The main action and Replay, where the bar has no room for them. */
  #lead({ lead }: MenuOffers): Part {
    const view = this.#view;
    const { isRetellable, isOffStory, isAtEnding } = view.story;
    const needsReplay = isRetellable && (isOffStory ? !hasReplayInBar(view) : view.compact && !isAtEnding);
    const buttons = tiles(
      lead ? offerOf(view, lead, '', this.#act) : nothing,
      needsReplay ? this.#startButton('ui.replay', REPLAY, () => view.reset()) : nothing,
    );
    return buttons === nothing ? nothing : html`<div class="lead">${buttons}</div>`;
  }

  #question({ question }: MenuOffers): Part {
    if (!question) return nothing;

    const { text } = this.#view;
    const { label, labels, position, choose } = question;
    const choices = (labels ?? [text('ui.no'), text('ui.yes')]).map((each, at) => ({
      label: capitalised(each),
      isChosen: at === position,
      choose: () => choose(at),
    }));
    return choiceRow(capitalised(label), choices);
  }

  #settingGroup(offers: MenuOffers): Part {
    const { switches, settings } = offers;
    const view = this.#view;
    const { text } = view;

    const switchRows = switches.map(({ of, choices }) =>
      choiceRow(
        text(of),
        choices.map((spec) => ({
          label: text(spec.verb.label),
          isChosen: view.isChosen(spec),
          choose: () => view.act(spec.action, spec.verb.target, spec.verb.args),
        })),
      ),
    );

    // A change can add or remove other rows. The keys keep the focus on the row that made it.
    const rows = repeat(
      [...switchRows, ...settings.map((each) => this.#settings.render(each))],
      (_, at) => switches[at]?.of ?? settings[at - switches.length]!.name,
      (row) => row,
    );
    return group(
      text('ui.settings'),
      this.#question(offers),
      switches.length + settings.length > 0 ? html`${rows}` : nothing,
    );
  }

  #actionGroup({ verbs, usual }: MenuOffers): Part {
    const view = this.#view;
    const own = this.#ownSheets(false);
    if (view.readonlyMode)
      return html`<div class="group">
        <p>${view.text('ui.readonly')}</p>
        ${tiles(...own)}
      </div>`;

    const verbButtons = verbs.map((each) => offerOf(view, each, '', this.#act));
    return group(view.text('ui.faults'), ...this.#untargeted(usual, [...own, ...verbButtons]));
  }

  /** Buttons and fields for actions on the whole system, after the buttons in `first`. */
  #untargeted(specs: readonly ListedAction[], first: readonly Part[] = []): readonly Part[] {
    const view = this.#view;
    const buttons = specs
      .filter(({ needs }) => needs !== 'text')
      .map(({ action, label }) => button(view.text(label), () => this.#act(action)));
    const fields = specs
      .filter(({ needs }) => needs === 'text')
      .map((spec) => textAction(view, spec, undefined, this.#act));
    return [tiles(...first, ...buttons), ...fields];
  }

  /** The search is a tool for experts, so it is folded. A diagram's other sheets are among its actions. */
  #ownSheets(isSearch: boolean): TemplateResult[] {
    return this.#requests
      .own()
      .filter(({ label }) => (label === 'ui.search') === isSearch)
      .map(({ label, open }) => button(this.#view.text(label), open, 'own'));
  }

  /** The clock, the speed and the step buttons. The styles show only those buttons that the bar lacks. */
  #playback(): Part {
    const view = this.#view;
    const { text } = view;
    const speed = speedSelect(view);
    if (view.compact)
      return group(text('ui.playback'), html`<div class="wrap time-row">${this.#requests.time()}${speed}</div>`);

    // A script counts steps, and its readouts already say which one is shown.
    const clock = view.countsSteps ? '' : view.timeText(view.destination, view.scrubberEnd);
    const back = stepButton(view, 'back', hasBackInBar(view) ? 'in-both' : '');
    return html`<div class="setting playback">
      <span>${text('ui.playback')} <bdi class="clock">${clock}</bdi></span>
      ${back}${stepButton(view, 'forward', `in-both ${spareClass(view)}`)}${speed}
    </div>`;
  }

  #moreFaults({ rare }: MenuOffers): Part {
    if (this.#view.readonlyMode) return nothing;

    const isOpen = Boolean(this.#sheet.value?.querySelector('[data-label="ui.faults.more"][open]'));
    return fold(this.#view, 'ui.faults.more', [...this.#faults.render(isOpen), ...this.#untargeted(rare)]);
  }

  #rules(): Part {
    const items = this.#view.rules.map((rule) => html`<li>${rule}</li>`);
    return fold(this.#view, 'ui.rules', [
      items.length > 0
        ? html`<ol class="rules">
            ${items}
          </ol>`
        : nothing,
    ]);
  }

  #inspecting(): Part {
    const { text, unboxed, limitsReadouts } = this.#view;
    const { look, openTable, openReadouts, openKeys } = this.#requests;
    // The full-window stage has no column of cards, and a tag shows only some, so they open from here.
    const readouts =
      unboxed || (limitsReadouts && this.#view.cards.length > 0)
        ? button(text('ui.readouts.all'), openReadouts)
        : nothing;

    return fold(this.#view, 'ui.view', [
      tiles(
        button(text('ui.table.show'), openTable),
        readouts,
        this.#fullScreen(),
        this.#otherView(),
        ...this.#ownSheets(true),
        button(text('ui.keys'), openKeys),
      ),
      this.#camera(),
      look(),
      this.#branches(),
    ]);
  }

  /** Toggles camera motion for all diagrams on the page. */
  #camera(): Part {
    const view = this.#view;
    const choice = this.#choice;
    if (!choice || view.stillCamera) return nothing;

    const toggle = (): void => {
      choice.keepHome(!choice.staysHome());
      view.requestUpdate();
    };
    return html`<button type="button" class="button" role="switch" aria-checked=${!choice.staysHome()} @click=${toggle}>
      ${view.text('ui.camera')}<i class="toggle"></i>
    </button>`;
  }

  #otherView(): Part {
    const view = this.#view;
    const { offeredView } = view;
    if (!offeredView) return nothing;

    return button(view.text(`ui.show.${offeredView}`), () => {
      view.chooseView(offeredView);
      this.#requests.close();
    });
  }

  #fullScreen(): Part {
    const { fullScreen, close } = this.#requests;
    if (!fullScreen) return nothing;

    return button(this.#view.text(fullScreen.on ? 'ui.full.leave' : 'ui.full'), () => {
      fullScreen.toggle();
      close();
    });
  }

  #branches(): Part {
    const view = this.#view;
    const { branches, branch, text } = view;
    if (branches.length < 2) return nothing;

    const buttons = branches.map(({ id, parent, label, forkedAtUs, endUs }) => {
      const time = view.timeText(forkedAtUs / 1_000);
      const seek = (): void => view.seek(Math.min(view.currentTime, endUs / 1_000), id);
      return html`<button type="button" class="button branch" aria-pressed=${id === branch} @click=${seek}>
        ${parent === null ? text('ui.branch.first') : text('ui.branch.at', { label, time })}
      </button>`;
    });
    return group(text('ui.branches'), ...buttons);
  }

  /** The text that small layouts have no room for, and the reason for a fallback to 2D. */
  #notes(): readonly Part[] {
    const view = this.#view;
    const { text, compact, flatBecause } = view;
    const quiet = (words: string): Part => (words ? html`<p class="quiet">${words}</p>` : nothing);
    const flat = flatBecause === 'slow' ? 'slow' : flatBecause === 'context-lost' ? 'lost' : 'no';

    return [
      compact ? html`<div class="line">${factLine(view)}</div>` : nothing,
      view.showsPanel('legend')
        ? html`<ul class="legend" aria-label=${text('ui.legend')}>
            ${legendItems(view.legend)}
          </ul>`
        : nothing,
      compact || view.unboxed ? quiet(view.figureCaption) : nothing,
      flatBecause === null ? nothing : quiet(text(`ui.flat.${flat}`)),
    ];
  }
}
