/** How the controls offer a concept's actions. */
import type { Mode } from '../models/kernel/scenario.ts';
import type { ActionArguments } from '../models/kernel/model.ts';
import type { SettingValue } from '../models/kernel/settings.ts';
import { memoized } from '../models/kernel/memoized.ts';
import type { StringId } from '../languages/words.ts';
import type { DisplayNames } from './text/names.ts';
import type { Literal, Translate } from './text/strings.ts';

type SettingValues = { readonly [name: string]: SettingValue };

/** An action as the controls offer it. `Name` is the model's actions, and `Id` the concept's strings. */
export type ActionSpec<State = unknown, Name extends string = string, Id extends string = StringId> =
  | ListedAction<State, Name, Id>
  | BarAction<State, Name, Id>;

/** An action that menus and inspectors offer. With a `verb`, it also has a button in the transport bar. */
export interface ListedAction<State = unknown, Name extends string = string, Id extends string = StringId> {
  readonly action: Name;
  readonly label: Id;
  readonly appears?: undefined;
  /** The input that it needs. Actions on a message are offered only in that message's inspector. */
  readonly needs: 'nothing' | 'node' | 'link' | 'groups' | 'text' | 'message';
  /** Few readers need it, so the menu and the inspector fold it away. Its verb is not affected. */
  readonly isRare?: true;
  /** With `needs: 'groups'`: the ids that can be on a side. Defaults to all nodes. */
  sides?(state: State): readonly string[];
  /** With `needs: 'text'`, or a `'node'` action that takes text. */
  readonly input?: {
    /** The argument that receives the text. */
    readonly argument: string;
    /** The field's placeholder, which an empty field sends. */
    readonly example?: Id | Literal;
    /** Parses the text into all of the action's arguments. */
    readonly read?: (text: string) => ActionArguments;
    /** Suggestions for the field, for a given node. */
    proposals?(state: State, node: string): readonly string[];
  };
  /** The arguments that a reader's action gets if it does not give them, such as the key that the picture shows. */
  defaults?(
    state: State,
    moment?: { readonly settings: SettingValues; readonly mode?: Mode | undefined },
  ): ActionArguments;
  /** The arguments that the diagram's own controls give it. Unlike `defaults`, they do not apply to an author's button. */
  controlArgs?(state: State, target?: string): ActionArguments;
  readonly verb?: Verb<State, Id>;
}

/** An action that is only a button in the transport bar, with its target and arguments preset. */
export interface BarAction<State = unknown, Name extends string = string, Id extends string = StringId> extends Partial<
  Record<'label' | 'needs' | 'sides' | 'input' | 'defaults' | 'controlArgs', never>
> {
  readonly action: Name;
  readonly appears: 'bar';
  readonly verb: Verb<State, Id>;
}

/** A button in the transport bar. */
export interface Verb<State = unknown, Id extends string = StringId> {
  readonly label: Id;
  /** A role keyword, such as `leader`. */
  readonly target?: string;
  readonly args?: ActionArguments;
  /** Replaces `target` and `args` where they depend on the settings, such as a part of the author's own system. */
  presetFor?(settings: SettingValues): Pick<Verb, 'target' | 'args'> | undefined;
  readonly icon?: 'bolt' | 'plus' | 'heal' | 'cut';
  /** Shows the button only while this is true of the model's state. Defaults to always. */
  when?(state: State, settings?: SettingValues): boolean;
  /** The ids of the nodes that a press acts on now. They fill the label's `{node}`. */
  subjects?(state: State, settings: SettingValues): readonly string[];
  /** Makes it one choice of a switch, whose label is `of`. */
  readonly choice?: { readonly of: Id; inForce(state: State): boolean };
}

/** The spec of an action that is only a button in the transport bar. */
export const barButton = <State, Name extends string, Id extends string>(
  action: Name,
  verb: Verb<State, Id>,
): BarAction<State, Name, Id> => ({ action, appears: 'bar', verb });

/** For a button that names the nodes that it acts on, and is only shown while there are any. */
export const actingOn = <State>(subjects: (state: State) => readonly string[]) => ({
  subjects,
  when: (state: State): boolean => subjects(state).length > 0,
});

/** The ids of the nodes that have crashed. */
export const downIds = (nodes: Iterable<{ readonly id: string; readonly up: boolean }>): readonly string[] =>
  [...nodes].filter(({ up }) => !up).map(({ id }) => id);

/** The words for the `{node}` in a button's label: the node's name or, if a press acts on several, their number. */
export function subjectOf(
  verb: Verb,
  moment: {
    readonly state: unknown;
    readonly settings: SettingValues;
    readonly name: DisplayNames;
    readonly text: Translate;
  },
): string {
  const ids = verb.subjects?.(moment.state, moment.settings) ?? [];
  if (ids.length === 0) return '';
  return ids.length === 1 ? moment.name(ids[0]!) : moment.text('ui.several-nodes', { count: ids.length });
}

/** The actions that menus and inspectors offer. */
export const listedActions = (actions: readonly ActionSpec[]): readonly ListedAction[] =>
  actions.filter((spec) => spec.appears !== 'bar');

/** An action without its button in the transport bar. Returns the same object each time, so that lists can be compared. */
const withoutVerb = memoized(({ verb: _verb, ...rest }: ListedAction): ListedAction => rest);

const preset = new WeakMap<SettingValues, Map<ActionSpec, ActionSpec>>();

/** Like `withoutVerb`, it returns the same object each time. */
function withPreset(spec: ActionSpec, settings: SettingValues): ActionSpec {
  if (!spec.verb?.presetFor) return spec;
  const known = preset.get(settings) ?? new Map<ActionSpec, ActionSpec>();
  if (!known.has(spec))
    preset.set(settings, known.set(spec, { ...spec, verb: { ...spec.verb, ...spec.verb.presetFor(settings) } }));
  return known.get(spec)!;
}

/** The actions at a moment, with only the verbs that apply. */
export const offeredActions = (
  actions: readonly ActionSpec[],
  { state, settings }: { readonly state: unknown; readonly settings: SettingValues },
): readonly ActionSpec[] =>
  actions.flatMap((spec) => {
    if (spec.verb?.when?.(state, settings) !== false) return withPreset(spec, settings);
    return spec.appears === 'bar' ? [] : withoutVerb(spec);
  });
