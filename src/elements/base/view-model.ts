/**
 * The interface between a diagram and its shell and controls. `DsDiagram` creates one; tests may supply a fake. State
 * flows down through properties and requests flow up through methods, with no optimistic updates. Every request counts
 * as the reader's (`by: 'user'`), unlike the element's public methods of the same names.
 */
import type { ActionResult, ActionArguments, ModelEvent } from '../../models/kernel/model.ts';
import type { SettingSpec, SettingValue } from '../../models/kernel/settings.ts';
import type { Branch } from '../../models/kernel/timeline.contract.ts';
import type { Picked } from '../../scene/hit.ts';
import type { Box } from '../../scene/layout/boxes.ts';
import type { Role } from '../../scene/picture.ts';
import type { ActionSpec, Verb } from '../../story/action-spec.ts';
import type { Card, Concept, Fact, Inspection, Sentence, Table } from '../../story/concept.ts';
import type { MainSetting } from '../../story/main-setting.ts';
import type { Translate } from '../../story/text/strings.ts';
import type { Caption } from '../../story/markup/timed-children.ts';

/** Where a node is drawn, in CSS px from the stage's top-left corner. */
export interface NodePlace {
  readonly id: string;
  /** Centre of the body. */
  readonly x: number;
  readonly y: number;
  /** Size of the body's bounding box. */
  readonly width: number;
  readonly height: number;
  /** The accessible name: display name, caption, badge and any other details. */
  readonly name: string;
}

/** How far a reader turns the view, in degrees: to the right, and up. */
export interface Turn {
  readonly aside: number;
  readonly up: number;
}

/** A mark on the scrubber. */
export interface Tick {
  readonly timeMs: number;
  readonly role: Role;
}

/** How `hide` and the current reading step affect the shell. */
export interface LessonView {
  /** Whether a layer such as `legend` is shown. */
  shows(layer: string): boolean;
  /** Whether the play button replays the current reading step. */
  readonly offersReplay?: boolean;
  /** Whether the subtitle has a row of its own, at every width. */
  readonly saysSettings?: boolean;
  /** Whether a chart or sequence diagram is shown between the picture and the controls. */
  readonly hasStrip?: boolean;
  /** That of a built-in figure, unless the author has hidden or replaced it. */
  readonly strip?: HTMLElement | null;
  /** Whether the strip comes after the controls, so that they fit on a phone's screen with a tall picture. */
  readonly hasStripLast?: boolean;
  /** The readouts that the step or the figure shows instead of the usual ones. Null if it does not override them. */
  readonly readouts: readonly Fact[] | null;
  /** Whether the element's own sentence is left out even without a caption. */
  readonly hidesSentence: boolean;
  /** Whether the sentence only fills a gap between captions, and so leaves out its explanation. */
  readonly shortensSentence?: boolean;
  /** Whether it is a figure or an introduction, whose captions are large and have a row of their own. */
  readonly hasStory?: boolean;
  /** Whether the caption or sentence stays below the picture even if the readouts are in cards. */
  readonly hasCaptionLine?: boolean;
  /** A story reserves room for these texts, so that its picture keeps its size. */
  readonly longestCaptions?: readonly string[];
  /** Whether reading steps drive the diagram. */
  readonly hasSteps?: boolean;
  /** Whether any step has a readout. If so, space is reserved in all of them. */
  readonly hasReadouts: boolean;
  /** The response to the reader's own request. Empty if there is none. */
  readonly outcome: string;
  /** Whether this step shows the hint that nodes can be selected. */
  readonly hasHint: boolean;
  /** Whether an introduction has ended, and its reader has not yet found out that nodes can be selected. */
  readonly invitesSelection?: boolean;
}

export interface SwitchView {
  readonly label: string;
  /** Null for a switch that is just off or on. */
  readonly labels: readonly string[] | null;
  /** -1 if the running system has been given a third value. */
  readonly position: number;
  /** Set for the question of a tag's subject, whose two values stand side by side. `name` is that of its setting. */
  readonly subject?: { readonly name: string; readonly hidesLabel: boolean };
  choose(position: number): unknown;
  /** Loads what `choose` needs, because the reader is about to use it. */
  prepare?(): unknown;
}

/** How a figure or an introduction affects the controls. */
export interface StoryView {
  readonly scrubberStart: number;
  /** Set while a rehearsal may still move the story's times. */
  readonly settling?: Promise<void> | undefined;
  /** Whether captions set the pace. */
  readonly isFigure: boolean;
  /** Whether the play button replays the story. */
  readonly isAtEnding: boolean;
  /** Whether a figure has left its story, which `reset` restores. */
  readonly isOffStory: boolean;
  /** Whether `step` goes by caption. */
  readonly stepsByCaption: boolean;
  /** What a figure prints in place of the table. */
  readonly captionsSoFar: readonly string[];
  readonly switch: SwitchView | null;
  /** Whether it is a tag's own story, which the reader can replay with other values, or leave for a healthy system. */
  readonly isRetellable: boolean;
  /** Whether the reader has made a fault or a request of their own. */
  readonly hasExperiment: boolean;
}

/** What the diagram adds to a main setting: its declaration, and its value at the current time. */
export interface InForce {
  readonly spec: SettingSpec;
  readonly value: SettingValue;
}

/** What only the ⋯ menu needs. */
export interface MenuView {
  /** Empty in a `readonly` diagram. */
  readonly settings: readonly (MainSetting & InForce)[];
  /** Plays the story again with a value, or applies it to the running system. */
  choose(setting: MainSetting, value: SettingValue): void;
  /** Starts over without the story. */
  startHealthy(): void;
  /** A URL that opens this run, once that is loaded and rehearsed. Rejects if the run does not fit into one. */
  permalink(): Promise<string>;
  /** The text of the run's file, at the same moment. */
  savedRun(): Promise<string>;
  /** Groups of nodes that can be acted on as one. */
  readonly zones: readonly string[];
  /** Whether any link of the network is cut. */
  readonly isCut: boolean;
  /** Whether the system would accept an action on a node or a zone now. */
  allows(action: string, target: string): boolean;
}

export interface ViewModel {
  readonly menu: MenuView;
  readonly story: StoryView;
  readonly lesson: LessonView;
  readonly text: Translate;
  /** Effective BCP 47 language, for `Intl`. */
  readonly language: string;
  /** The header title and start of the accessible name: the author's `label`, or else the concept's title. */
  readonly heading: string;
  /** A localized description of the current state, read out before the picture. */
  summary(): string;
  /** The effective scheme: `theme`, or else the one that matches the page's background. */
  readonly scheme: 'light' | 'dark';
  /** Whether the page is right-to-left. */
  readonly rightToLeft: boolean;
  /** Whether the page is being printed. The table is then shown even if closed. */
  readonly printing: boolean;
  /** Width of the host in CSS px, or 0 while unknown. Selects a column or a line of readouts. */
  readonly width: number;
  /** Changes when the author edits the diagram, after which its earlier text says nothing about the space it needs. */
  readonly edition: number;
  /** Whether space is tight. Everything but a play button and one line of text then moves to the ⋯ sheet. */
  readonly compact: boolean;
  /** The diagram fills the window, without panel, title or cards. */
  readonly unboxed: boolean;
  /** Whether readout cards may appear beside the picture, if the diagram is wide enough. */
  readonly allowsCards: boolean;
  /** Whether the author has fixed the camera on the whole picture. */
  readonly stillCamera: boolean;
  /** `no-controls`: only a pause button is shown. */
  readonly noControls: boolean;
  /** Whether `panels` enables a panel, e.g. `legend`. */
  showsPanel(name: string): boolean;
  /** Whether a saved run is loading or a slow seek is in progress. */
  readonly busy: boolean;
  /** Whether it is still on its way to the key moment on which it opens. Its words are about another moment then. */
  readonly isAwaited: boolean;
  /** Why the diagram fell back to 2D (`slow`, `context-lost` or an error message), or null if it did not. */
  readonly flatBecause: string | null;
  /** The view that the reader can switch the page to, or null if there is no choice. */
  readonly offeredView: '3d' | '2d' | null;
  chooseView(view: '3d' | '2d'): void;
  /** A subtle header badge that indicates loading. Null otherwise. */
  readonly badge: string | null;
  /** Last message of the polite live region; empty before the first. */
  readonly status: string;
  /** The classes of a message that responds to the reader's action, and so is displayed. Otherwise empty. */
  readonly statusLook: '' | 'answer' | 'answer refusal';
  /** Requests a render of the shell before the next frame. */
  requestUpdate(): void;

  // Time
  readonly currentTime: number;
  /** The current time, or the target of a pending seek, in ms. */
  readonly destination: number;
  /** The target of a slow seek in ms, and the fraction completed, 0–1. Null if there is none. */
  readonly progress: { readonly toMs: number; readonly share: number } | null;
  /** Cancels the seek at the time it has reached. */
  cancelSeek(): void;
  /** Right end of the scrubber in ms. */
  readonly scrubberEnd: number;
  /** A time as readers see it. `spanMs` decides the unit. A script has steps instead. */
  timeText(ms: number, spanMs?: number): string;
  /** Whether the scrubber counts a script's steps, and not time. */
  readonly countsSteps: boolean;
  /** The time axis of a chart or sequence diagram replaces the scrubber. */
  readonly hasTimeAxis: boolean;
  readonly playing: boolean;
  readonly speed: number;
  /** Whether the machine is currently too slow for the requested pace. */
  readonly lagging: boolean;
  readonly ticks: readonly Tick[];
  readonly branches: readonly Branch[];
  readonly branch: string;
  play(): void;
  pause(): void;
  step(n?: number): number;
  seek(ms: number, branch?: string): void;
  reset(): void;
  setSpeed(speed: number): void;

  // System
  readonly readonlyMode: boolean;
  readonly actions: readonly ActionSpec[];
  /** Whether a switch's choice is the active one. */
  isChosen(spec: ActionSpec): boolean;
  /** What a button acts on, such as a node's name. Empty if its label does not say. */
  subjectOf(verb: Verb): string;
  readonly nodeIds: readonly string[];
  /** Suggestions for an action's input field. */
  proposals(spec: ActionSpec, node: string): readonly string[];
  /** The nodes that a partition divides. */
  readonly sides: readonly string[];
  nameOf(id: string): string;
  act(action: string, target?: string, args?: ActionArguments): ActionResult;

  // On-screen text
  readonly subtitle: string;
  readonly facts: readonly Fact[];
  /** Whether `facts` has only two of the element's readouts, as in a tag's story. */
  readonly limitsReadouts?: boolean;
  readonly cards: readonly Card[];
  readonly sentence: Sentence;
  readonly table: Table;
  readonly caption: Caption | null;
  /** A reading step describes this moment, so neither caption nor sentence is shown. */
  readonly narrated: boolean;
  /** The page's caption for the whole diagram. */
  readonly figureCaption: string;
  readonly legend: ReturnType<Concept<object, unknown>['legend']>;
  /** The entries that may come to stand above the picture, and those among them that it needs now. */
  readonly headerLegend: { readonly [which in 'offered' | 'listed']: ViewModel['legend'] };
  /** The legend stays above the picture on phones. */
  readonly keepsLegend: boolean;
  readonly rules: readonly string[];
  readonly recentEvents: readonly ModelEvent[];
  describe(event: ModelEvent): string;

  // Selection
  readonly selection: { readonly kind: 'node' | 'link' | 'message' | 'entry'; readonly id: string } | null;
  select(kind: 'node' | 'link' | 'message' | 'entry', id: string): void;
  deselect(): void;
  readonly inspection: Inspection | null;
  /** What the inspector would show for an item, whether or not it is selected. */
  inspect(kind: 'node' | 'link' | 'message' | 'entry', id: string): Inspection | null;
  /** Loads the inspector content. Rejects on failure, and can be retried. */
  loadInspector(): Promise<void>;
  /** The nearest item under a point (CSS px from the stage's top-left corner). Null for an empty spot. */
  pick(x: number, y: number): Picked | null;
  /** The boxes of the bodies in the picture, in CSS px from the stage's top-left corner. */
  readonly bodies?: readonly Box[];

  /** Applies the reader's manual turn. Null releases it. */
  turn(by: Turn | null): void;

  /** Ids of the inspectable messages, entries or links, in drawing order. */
  drawn(kind: 'link' | 'message' | 'entry'): readonly string[];
  /** Where an item is drawn, in CSS px from the stage's top-left corner. Null if it is not drawn. */
  spotOf(kind: 'node' | 'link' | 'message' | 'entry', id: string): { readonly x: number; readonly y: number } | null;
  /** Where the nodes are drawn, in CSS px from the stage's top-left corner. */
  readonly places: readonly NodePlace[];

  // Sharing
  /** Whether it is a figure or an introduction, which can be written out. */
  readonly hasSource?: boolean;
  /** The current run as markup, or the source of its story. */
  toHtml(isSource?: boolean): Promise<string>;
  /** False if the diagram has no id or the page has no shareable URL. */
  readonly hasPermalink: boolean;
  /** Announces a response to the reader, and displays it unless `isShown` is false. */
  answer(message: string, isShown?: boolean): void;

  /** Reports that part of the controls failed to load. Null clears the error. */
  missing(error: unknown): void;
  /** Messages for the `error` part: bad attributes, bad sources and lost contexts. */
  readonly problems: readonly string[];
}
