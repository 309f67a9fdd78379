/** The rarer faults of the ⋯ menu, for which the reader picks a node, a zone, a link or the sides of a partition. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { listedActions } from '../../../../story/action-spec.ts';
import type { ListedAction } from '../../../../story/action-spec.ts';
import type { ViewModel } from '../../view-model.ts';
import type { Act } from './action-buttons.ts';
import { button, group, selectRow, tiles } from './menu-parts.ts';
import type { Part } from './menu-parts.ts';
import { textAction } from './text-action.ts';

type Picker = 'ui.on' | 'ui.from' | 'ui.to';

export interface FaultRequests {
  /** Treats the next drag on the stage as a cut. Null if cuts cannot be drawn. */
  readonly drawCut: (() => void) | null;
  close(): void;
}

export class FaultControls {
  readonly #view: ViewModel;
  readonly #requests: FaultRequests;
  readonly #act: Act;
  readonly #picked = new Map<Picker, string>();
  readonly #otherSide = new Set<string>();

  constructor(view: ViewModel, requests: FaultRequests, act: Act) {
    this.#view = view;
    this.#requests = requests;
    this.#act = act;
  }

  /** @param isOpen - Whether the reader can see them. Only then are a node's actions tried, which copies the state. */
  render(isOpen: boolean): readonly Part[] {
    return [this.#onNode(isOpen), this.#onLink(), this.#onSides()];
  }

  #needing(needs: ListedAction['needs']): readonly ListedAction[] {
    return listedActions(this.#view.actions).filter((spec) => spec.needs === needs);
  }

  #buttons(specs: readonly ListedAction[], target: string): TemplateResult[] {
    return specs.map(({ action, label }) => button(this.#view.text(label), () => this.#act(action, target)));
  }

  /** A select of the nodes and of `zones`, and the one that is picked. */
  #picker(label: Picker, usual: string, zones: readonly string[] = []): [TemplateResult, string] {
    const view = this.#view;
    const ids = [...view.nodeIds, ...zones];
    const picked = ids.find((id) => id === this.#picked.get(label)) ?? usual;

    const choices = ids.map((id) => ({
      label: zones.includes(id) ? view.text('ui.zone', { name: id }) : view.nameOf(id),
      isChosen: id === picked,
      choose: () => {
        this.#picked.set(label, id);
        view.requestUpdate();
      },
    }));
    return [selectRow(view.text(label), choices), picked];
  }

  /** The actions that apply to the target now, apart from those in the inspector of a node that is drawn. */
  #onNode(isOpen: boolean): Part {
    const view = this.#view;
    const { nodeIds } = view;
    const specs = this.#needing('node');
    if (specs.length === 0 || nodeIds.length === 0) return nothing;

    const drawn = new Set(view.lesson.shows('picture') ? view.places.map(({ id }) => id) : []);
    const usual =
      nodeIds.find((id) => id === view.selection?.id) ?? nodeIds.find((id) => !drawn.has(id)) ?? nodeIds[0]!;
    const [picker, node] = this.#picker('ui.on', usual, view.menu.zones);
    if (!isOpen) return picker;

    const inspection = drawn.has(node) ? view.inspect('node', node) : null;
    const rest = specs.filter(({ action }) => !inspection?.actions.includes(action));
    const allowed = rest.filter(({ action, input }) => !input && view.menu.allows(action, node));
    const inspect = inspection ? button(view.text('keys.inspect'), (event) => this.#inspect(node, event)) : nothing;
    return html`${picker}${tiles(inspect, ...this.#buttons(allowed, node))}
    ${rest.filter(({ input }) => input).map((spec) => textAction(view, spec, node, this.#act))}`;
  }

  #inspect(id: string, { target }: Event): void {
    const root = (target as Node).getRootNode() as ShadowRoot;
    this.#requests.close();
    // The inspector takes the focus from its node, and gives it back when it closes.
    root.querySelector<HTMLElement>(`.node[data-id="${CSS.escape(id)}"]`)?.focus({ preventScroll: true });
    this.#view.select('node', id);
  }

  #onLink(): Part {
    const { nodeIds, text } = this.#view;
    const specs = this.#needing('link');
    if (specs.length === 0 || nodeIds.length < 2) return nothing;

    const [fromPicker, from] = this.#picker('ui.from', nodeIds[0]!);
    const [toPicker, to] = this.#picker('ui.to', nodeIds[1]!);
    return group(text('ui.look.link'), fromPicker, toPicker, tiles(...this.#buttons(specs, `${from}-${to}`)));
  }

  #onSides(): Part {
    const view = this.#view;
    const { sides, text } = view;
    const specs = this.#needing('groups');
    if (specs.length === 0 || sides.length < 2) return nothing;

    const toggle = (id: string): void => {
      if (!this.#otherSide.delete(id)) this.#otherSide.add(id);
      view.requestUpdate();
    };
    const boxes = sides.map(
      (id) =>
        html`<label class="button check"
          ><input
            type="checkbox"
            .checked=${this.#otherSide.has(id)}
            @change=${() => toggle(id)}
          />${view.nameOf(id)}</label
        >`,
    );

    const there = sides.filter((id) => this.#otherSide.has(id));
    const here = sides.filter((id) => !this.#otherSide.has(id));
    const isIdle = there.length === 0 || here.length === 0;
    const args = { groups: `${here.join(',')}|${there.join(',')}`, add: false };
    const cuts = specs.map(
      ({ action, label }) =>
        html`<button
          type="button"
          class="button"
          ?disabled=${isIdle}
          @click=${() => this.#act(action, undefined, args)}
        >
          ${text(label)}
        </button>`,
    );

    const { drawCut } = this.#requests;
    return group(
      text('ui.sides'),
      tiles(...boxes),
      tiles(...cuts, drawCut ? button(text('ui.cut.draw'), drawCut) : nothing),
    );
  }
}
