/** The concept's verbs and switches: in the transport bar if there is room, or else in the ⋯ sheet. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import type { ActionSpec, Verb } from '../../../../story/action-spec.ts';
import type { ViewModel } from '../../view-model.ts';
import { icon } from '../icons.ts';
import { ICONS } from './icons.ts';
import type { StringId } from '../../../../story/languages/words.ts';

export type Act = ViewModel['act'];

type WithVerb = ActionSpec & { readonly verb: Verb };

/** A set of choices, one of which is active. */
export interface Switch {
  /** String id of the switch's label. */
  readonly of: StringId;
  readonly choices: readonly WithVerb[];
  /** Whether its labels take the space of several verbs. */
  readonly long: boolean;
}

type Offer = WithVerb | Switch;

export interface Verbs {
  /** The first verb that applies now. The bar shows it at every width. */
  readonly main: WithVerb | undefined;
  /** The bar's other candidates, in priority order. */
  readonly bar: readonly Offer[];
  /** All switches, then all verbs. */
  readonly all: readonly Offer[];
}

/** A switch whose labels total more characters than this comes after the verbs. */
const mostLetters = 20;

export const isSwitch = (offer: Offer): offer is Switch => 'choices' in offer;

export function verbsOf(view: ViewModel): Verbs {
  const all = view.readonlyMode ? [] : view.actions.filter((spec): spec is WithVerb => spec.verb !== undefined);
  const verbs = all.filter(({ verb }) => !verb.choice);
  const switches = [...new Set(all.flatMap(({ verb }) => verb.choice?.of ?? []))].map((of): Switch => {
    const choices = all.filter(({ verb }) => verb.choice?.of === of);
    return {
      of,
      choices,
      long: choices.reduce((sum, { verb }) => sum + view.text(verb.label).length, 0) > mostLetters,
    };
  });
  // A figure asks its own question, and a page may have its own buttons. The element's actions then stay in the menu.
  if (view.story.isFigure || view.story.switch || !view.lesson.shows('actions'))
    return { main: undefined, bar: [], all: [...switches, ...verbs] };
  const short = switches.filter(({ long }) => !long);
  return {
    main: verbs[0],
    bar: [...short, ...verbs.slice(1, short.length > 0 ? 1 : 2), ...switches.filter(({ long }) => long)],
    all: [...switches, ...verbs],
  };
}

/** Renders a verb or a switch, for the bar or the sheet. */
export const offerOf = (
  view: ViewModel,
  offer: Offer,
  className = '',
  act: Act = view.act.bind(view),
): TemplateResult => (isSwitch(offer) ? switchOf(view, offer, className) : verbButton(view, offer, className, act));

/** A button that runs a verb on its preset target. */
function verbButton(view: ViewModel, { action, verb }: WithVerb, className: string, act: Act): TemplateResult {
  const subject = view.subjectOf(verb);
  const [before, after] = view.text(verb.label).split('{node}');
  // Only the name is shortened to fit, because some languages put the verb after it.
  const label =
    after === undefined ? before : html`<span>${before}<bdi title=${subject}>${subject}</bdi>${after}</span>`;
  return html`<button
    type="button"
    class="button verb ${after === undefined ? '' : 'named'} ${className}"
    @click=${() => act(action, verb.target, verb.args)}
  >
    ${verb.icon ? icon(ICONS[verb.icon]) : nothing}${label}
  </button>`;
}

/** Renders the choices side by side, with the active one pressed. */
function switchOf(view: ViewModel, { of, choices }: Switch, className: string): TemplateResult {
  return html`<div class="switch ${className}" role="group" aria-label=${view.text(of)}>
    ${choices.map((spec) => {
      const pressed = view.isChosen(spec);
      return html`<button
        type="button"
        class="button verb"
        aria-pressed=${pressed}
        @click=${() => !pressed && view.act(spec.action, spec.verb.target, spec.verb.args)}
      >
        ${view.text(spec.verb.label)}
      </button>`;
    })}
  </div>`;
}
