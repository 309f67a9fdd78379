/**
 * What a concept provides to the base element: a model, a picture of it, and the text for both. Everything else
 * (playback, controls, keys, errors, painters) is shared and belongs to `DsDiagram`.
 */
import type { Action, ActionArguments, Model, ModelEvent, Plain } from '../models/kernel/model.ts';
import type { Size } from '../scene/chart-view.ts';
import type { FlatMarks } from '../scene/flat/marks.ts';
import type { Cell, GaugeMark, LabelMark, Picture, PictureBuilder, Plate, Role } from '../scene/picture.ts';
import type { Frame, Pose } from '../scene/view.ts';
import type { Scenario } from '../models/kernel/scenario.ts';
import type { SettingTable } from '../models/kernel/settings.ts';
import type { Notation } from './notation.ts';
import type { ParameterTargets } from './parameter.ts';
import type { Viewport, ViewportHost } from './picture/viewport.ts';
import type { SearchSpace } from './search/space.ts';
import type { Measures } from './text/measures.ts';
import type { Phrase, Translate } from './text/strings.ts';
import type { MarkupElement } from './markup/element.ts';

/** Effective settings by camelCase name: numbers, strings and booleans, durations in ms, `never` = Infinity. */
export type SettingValues = { readonly [name: string]: string | number | boolean };

/** The readouts of any diagram, by name. */
export type Readouts = { readonly [name: string]: Plain };

/** The readouts that a function computes. Any other name can still be looked up. */
export type ReadoutsOf<Read extends (moment: never) => Readouts> = Readonly<ReturnType<Read>> & Readouts;

/** The input to `draw` and the text functions. */
export interface Moment<State> {
  readonly state: State;
  /** Virtual time in µs; not before the last event of `state`. */
  readonly nowUs: number;
  /** Phone layout: the scene is narrow and deep, and nodes show only badges. */
  readonly tall: boolean;
  /** The free part of the stage in px, for pictures that are laid out in px. */
  readonly room?: Size;
  /** Simulated µs per ms of playback. A hop visible for under 250 ms is drawn as a flow. */
  readonly usPerViewingMs: number;
  /** Display name of an id. */
  readonly name: (id: string) => string;
  readonly text: Translate;
  /** Selected node, message or entry. */
  readonly selected: string | null;
  readonly settings: SettingValues;
  /** When the current reading step began, if it has a start and an end. `follow` leaves out earlier answers. */
  readonly stepUs?: number;
  /** Returns the latest event of a type, or null, for describing the past. Absent if only the state is available. */
  readonly last?: (type: string, matches?: (event: ModelEvent) => boolean) => ModelEvent | null;
}

/** A short fact: `Leader S1`. The first two are shown as headline numbers if there is room. */
export interface Fact {
  readonly label: string;
  readonly value: string;
  /** Secondary text: `of 7 · needs 3 of 5`. */
  readonly note?: string;
  readonly role?: Role;
}

/** A card of the readout column (container ≥ 861 px). */
export type Card =
  | { readonly kind: 'facts'; readonly facts: readonly Fact[] }
  | {
      readonly kind: 'bars';
      readonly title: string;
      readonly note?: string;
      readonly rows: readonly {
        readonly label: string;
        readonly role: Role;
        readonly share: number;
        readonly mark?: number;
        /** Where the bar starts, 0–1. Defaults to 0. */ readonly from?: number;
        /** De-emphasizes the row. */ readonly dim?: boolean;
        readonly value: string;
      }[];
    }
  /** A histogram with marker lines. Column heights and marker positions are fractions, 0–1. */
  | {
      readonly kind: 'columns';
      readonly title: string;
      readonly note?: string;
      readonly role: Role;
      readonly columns: readonly { readonly share: number; readonly dot?: Role }[];
      readonly marks: readonly { readonly at: number; readonly label: string }[];
      readonly axis: readonly string[];
      readonly spoken: string;
    }
  /** Short lines, as in a log. */
  | {
      readonly kind: 'lines';
      readonly title: string;
      readonly rows: readonly {
        readonly role: Role;
        readonly time: string;
        readonly strong: string;
        readonly rest: string;
      }[];
    }
  | {
      readonly kind: 'lanes';
      readonly title: string;
      readonly rows: readonly {
        readonly id: string;
        readonly label: string;
        readonly cells: readonly Cell[];
        readonly dim: boolean;
      }[];
    }
  | {
      readonly kind: 'text';
      readonly title: string;
      readonly strong: string;
      readonly role?: Role;
      readonly rest: string;
    };

/** What is happening and why, in one or two sentences: the bold part, then the reason. Plain text. */
export interface Sentence {
  readonly strong: string;
  readonly rest: string;
  /** Stays visible under a caption that began at or before `untilMs`, although captions replace the sentence. */
  readonly kept?: { readonly text: string; readonly untilMs: number };
}

/** The same facts as the picture, for the data table. */
export interface Table {
  readonly caption: string;
  readonly columns: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

/** Content of the inspector for a node, link or message. */
export interface Inspection {
  readonly title: string;
  readonly fields: readonly { readonly label: string; readonly value: string }[];
  /** The actions to offer, by `ActionSpec.action`. */
  readonly actions: readonly string[];
  /** Null if the actions take no target. Defaults to the inspected item. */
  readonly target?: null;
}

/** An action as the controls offer it. */
export interface ActionSpec {
  readonly action: string;
  /** Key in the string table, e.g. `action.crash`. */
  readonly label: string;
  /** The input that it needs. Actions on a message are offered only in that message's inspector. */
  readonly needs: 'nothing' | 'node' | 'link' | 'groups' | 'text' | 'message';
  /** With `needs: 'groups'`: the ids that can be on a side. Defaults to all nodes. */
  readonly sides?: (state: unknown) => readonly string[];
  /**
   * With `needs: 'text'`, or a `'node'` action that takes text: the argument that receives the text, and the string id
   * of the field's placeholder.
   */
  readonly input?: {
    readonly argument: string;
    readonly example?: string;
    /** Parses the text into all of the action's arguments. */
    readonly read?: (text: string) => ActionArguments;
    /** Suggestions for the field, for a given node. */
    readonly proposals?: (state: unknown, node: string) => readonly string[];
  };
  /** The arguments that a reader's action gets if it does not give them, such as the key that the picture shows. */
  defaults?(state: never): ActionArguments;
  /** Adds a button to the transport bar. */
  readonly verb?: Verb;
}

/** An action in the transport bar, with a preset target (a role keyword). */
export interface Verb {
  readonly label: string;
  readonly target?: string;
  readonly args?: Action['args'];
  readonly icon?: 'bolt' | 'plus' | 'heal' | 'cut';
  /** Shows the button only while this is true of the model's state. Defaults to always. */
  readonly when?: (state: unknown) => boolean;
  /** Makes it one choice of a switch. `of` is the string id of the switch's label. */
  readonly choice?: { readonly of: string; readonly inForce: (state: unknown) => boolean };
}

/** How to present one type of model event. */
export interface EventSpec {
  readonly milestone?: boolean;
  /** The actions whose result this event reports, such as `read`. */
  readonly answers?: readonly string[];
  /** The data that marks the answer to the request just made, from the state right after it. Null if none will come. */
  identify?(state: never, nowUs: number): ModelEvent['data'] | null;
  /** The action that has the same effect on the event's node, such as `crash`. Charts mark it like that action. */
  readonly actsAs?: string;
  /** Ongoing actions that it ends at its node, besides the usual ones. */
  readonly ends?: readonly string[];
  /** Coloured tick on the scrubber. */
  readonly tick?: Role;
  /** Makes charts mark the event as a violation, and returns the name of what was violated. */
  readonly violates?: (event: ModelEvent) => string;
  /** Cause and effect in one sentence, for milestones and responses to the reader. */
  readonly say?: (event: ModelEvent, text: Translate, name: (id: string) => string) => string;
}

/** A violation of a guarantee that the author expected. */
export interface Breach {
  readonly verdict: string;
  readonly message: string;
  /** Evidence, such as operations or ids. */
  readonly witness?: Plain;
}

/**
 * A setting that conflicts with another, and the value used instead. `reason` is the id of a message that explains why,
 * with placeholders for `values`, such as `{replicas}`.
 */
export interface Adjustment<Reason extends string = string> {
  readonly name: string;
  readonly used: string | number | boolean;
  readonly reason: Reason;
  readonly values?: { readonly [place: string]: string | number };
}

/** The content of the panels, which load after the first render. */
export interface Panels<State> {
  readonly cards: (moment: Moment<State>) => readonly Card[];
  readonly table: (moment: Moment<State>) => Table;
  /** Returns null for an unknown item. */
  readonly inspect?: (
    moment: Moment<State>,
    kind: 'node' | 'link' | 'message' | 'entry',
    id: string,
  ) => Inspection | null;
  /** Lazy-loads `inspect` and its strings, if they are not bundled with the panels. */
  readonly inspector?: () => Promise<Pick<Panels<State>, 'inspect' | 'strings'>>;
  /**
   * Conditions for a scenario's captions, by string id. A caption is hidden while its condition is false, and always
   * shown without one.
   */
  readonly captions?: { readonly [text: string]: (moment: Moment<State>) => boolean };
  /** English strings that the first render does not need: panels, actions, events and notes. */
  readonly strings?: { readonly [key: string]: string };
}

/** Non-timed children that describe the system. They are stored in one setting, so that saved runs include them. */
export interface OwnChildren {
  readonly setting: string;
  /** Matches these children. */
  readonly selector: string;
  /** Reads the children into the setting's text. Empty if there are none. */
  readonly read: (host: MarkupElement) => string;
  /** Converts the setting's text back to markup, one string per child. */
  readonly markup: (text: string) => readonly string[];
}

/** For concepts whose picture may need a taller stage than usual. */
export interface Growth<State> {
  /** Loads the code that lays out this moment; null if nothing is missing. */
  load(moment: Moment<State>): Promise<unknown> | null;
  /** The size that the picture takes at this width, px; undefined if it scales to any stage. */
  size(moment: Moment<State>, width: number): Size | undefined;
  /** Where the viewport starts. */
  firstPose(picture: Picture, frame: Frame): Pose | undefined;
  viewport(host: ViewportHost): Viewport | undefined;
}

/** The last response that a node received. */
export interface Answer {
  readonly node: string;
  readonly text: string;
  /** Shown if `text` does not fit. */
  readonly brief?: string;
  readonly outcome: 'ok' | 'warn' | 'fail' | 'text';
  /** The preferred side of the node. Defaults to `below`. */
  readonly side?: LabelMark['side'];
}

/** What `follow` adds to the picture. */
export interface Following<State, Message = never> {
  /** A few words for a message in flight. Undefined keeps the label that the picture gave it. */
  readonly label?: (message: Message, moment: Moment<State>) => string | undefined;
  readonly answers?: (moment: Moment<State>) => readonly Answer[];
}

export type Opening = (home: Pose, frame: Frame, plate: Plate, ms: number) => Pose | null;

/**
 * What a concept's first picture needs. It loads first and separately: `<slug>.first-picture.ts` imports neither lit
 * nor anything that only a live diagram uses.
 */
export interface FirstPicture<Config extends object, State> {
  readonly slug: string;
  /** Simulated ms per second of playback at `speed="1"`. */
  readonly pace: number;
  /** Creates the initial state. */
  readonly model: Pick<Model<Config, State>, 'create'>;
  /** The concept's own attributes, by property name. */
  readonly settings: SettingTable;
  readonly children?: OwnChildren;
  /** Returns false if only the full element can draw these settings. Defaults to true. */
  readonly covers?: (settings: SettingValues, tall: boolean) => boolean;
  readonly sizing?: Pick<Growth<State>, 'size' | 'firstPose'>;
  /** The heading, accessible name and description from the author's content. `label` overrides the first two. */
  readonly titles?: (settings: SettingValues) => {
    readonly [text in 'heading' | 'name' | 'description']?: string | undefined;
  };
  /** With `no-controls`, the diagram has neither a frame nor readouts. */
  readonly bare?: true;
  /** Converts settings to the model's configuration, including ms to µs. */
  readonly configure: (settings: SettingValues) => Config;
  /** Resolves conflicting settings, such as `vnodes` above the token limit. The author is told of each adjustment. */
  readonly reconcile?: (settings: SettingValues) => readonly Adjustment[];
  /** Must include `default`. */
  readonly scenarios: ReadonlyMap<string, Scenario>;
  readonly draw: (moment: Moment<State>, picture: PictureBuilder) => void;
  /** The parts of its picture that `hide` can name, besides nodes and the layers that every diagram has. */
  readonly layers?: readonly string[];
  /** The 2D renderers for the kinds of marks that `draw` uses. */
  readonly marks: readonly FlatMarks[];
  /** Muted text after the title, e.g. `5 servers`. */
  readonly subtitle: (moment: Moment<State>) => string;
  /** Node ids in order, whether drawn or not. */
  readonly nodes: (state: State) => readonly string[];
  /** Named groups of nodes, such as zones. A reader can apply a node action to a whole group. */
  readonly zones?: (state: State) => readonly string[];
  /** Display name of an id if the author gave none. */
  readonly defaultName: (id: string, text: Translate, state?: State) => string;
  /** The name that an action gave a node, e.g. `add name=Zed`, or null. Takes precedence over the author's list. */
  readonly givenName?: (state: State, id: string, text: Translate) => string | null;
  /** English strings for the first render. Prefix keys with the slug to avoid collisions. */
  readonly strings: { readonly [key: string]: string };
}

/** Everything that the base element needs from a concept. Panels are either included or lazy-loaded. */
export interface Concept<Config extends object, State>
  extends FirstPicture<Config, State>, Partial<Omit<Panels<State>, 'strings'>> {
  /** Loads the panels once, right after the first render. Announcements wait for their strings. */
  readonly panels?: () => Promise<Panels<State>>;
  readonly model: Model<Config, State>;
  readonly actions: readonly ActionSpec[];
  /** In the order of the table in the docs. Emitting an unlisted type is a bug. */
  readonly events: ReadonlyMap<string, EventSpec>;
  /** The camera pose at a given time after a run first appears in 3D. Returning null ends the flight permanently. */
  readonly opening?: Opening;
  readonly growth?: Growth<State>;
  readonly following?: Following<State>;
  /** Legend entries: a role or packet shape, with the string id of its label. */
  readonly legend: (moment: Moment<State>) => readonly {
    readonly role: Role;
    readonly shape?: 'cube' | 'octahedron' | 'ball' | 'square' | 'key';
    readonly pattern?: GaugeMark['pattern'];
    /** Shows a line sample instead of a shape. */
    readonly line?: 'solid' | 'dash' | 'dots' | 'double';
    readonly label: string;
    /** The picture names it too, so the full-window stage omits the entry. */
    readonly labelled?: boolean;
    /** The entry is omitted while this layer is hidden. */
    readonly layer?: string;
  }[];
  readonly facts: (moment: Moment<State>) => readonly Fact[];
  readonly sentence: (moment: Moment<State>) => Sentence;
  /** Plain JSON with camelCase keys, times in ms, and `null` for not yet known. The base class freezes it. */
  readonly readouts: (moment: Moment<State>) => Readouts;
  /** Names and units of the readouts, for inline values. */
  readonly measures?: () => Promise<Measures>;
  /** The settings of individual parts, for sliders and sweeps. */
  readonly targets?: () => Promise<ParameterTargets>;
  /** How `<ds-sequence>` draws it. Absent if the model has no network. */
  readonly notation?: () => Promise<Notation>;
  /**
   * Loads the code that these settings need before a run can start, or all such code if none are given. Returns null if
   * nothing is missing. Rejects on failure, and can be retried.
   */
  readonly loadDependencies?: (settings?: SettingValues) => Promise<unknown> | null;
  /** Finds problems in settings that are each valid on their own. Null if there are none. */
  readonly validate?: (
    settings: SettingValues,
    /** Returns the text that the author wrote for a setting, or null. */
    textOf?: (name: string) => string | null,
  ) => Promise<readonly Phrase[]> | null;
  /** The formats that `export(format)` supports besides `ds-json`, by name. */
  readonly exports?: ReadonlyMap<string, (state: State) => string>;
  /**
   * Converts a file in another format, such as traces from a real system, to a snapshot. Rejects with a message that
   * explains the problem.
   */
  readonly imports?: (text: string) => Promise<unknown>;
  /** The guarantees that `expect` accepts. Defaults to none. */
  readonly expects?: readonly string[];
  /** What has gone wrong so far in code that an author supplied. A fatal mistake has stopped the run. */
  readonly mistakes?: (
    state: State,
    seed: string,
  ) => readonly { readonly topic: string; readonly phrase: Phrase; readonly isFatal: boolean }[];
  /** The violations of those guarantees up to this moment. */
  readonly verdicts?: (moment: Moment<State>) => readonly Breach[];
  /** The actions of clients and operators that a search for violations mixes with its faults. */
  readonly workload?: readonly string[];
  /** Replaces the search space that `workload` and the usual faults give. */
  readonly searchSpace?: () => Promise<SearchSpace>;
}
