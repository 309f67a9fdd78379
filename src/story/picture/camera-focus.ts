/** The inputs that determine the camera's subject at a given moment. */
import type { ModelEvent } from '../../models/kernel/model.ts';
import type { Translate } from '../text/strings.ts';
import type { StepRequest } from '../markup/reading-plan.ts';
import type { Caption } from '../markup/timed-children.ts';
import type { DisplayNames } from '../text/names.ts';

/** A subject, given as ids, as an author's `look` (empty for the home view), or as text that mentions it. */
export interface Topic {
  readonly ids?: readonly string[];
  readonly look?: string;
  readonly text?: string;
  /** The caption of a built-in scenario, whose `look` never crops. */
  readonly builtIn?: true;
  /** Inferred from a recent event rather than named explicitly. */
  readonly happened?: true;
}

/** Camera targets other than captions. */
export interface CameraTargets {
  /** Set by a button or a script, at a given time. */
  readonly asked: { readonly atMs: number; readonly look: string } | null;
  /** The reader's last action, which should stay in view. */
  readonly done: { readonly atMs: number; readonly ids: readonly string[] } | null;
  /** The current reading step, until a seek or a reader's action clears it. */
  readonly step: Topic | null;
  /** Ids of the active pointing word's targets. They are highlighted, but the camera does not move. */
  readonly pointed?: readonly string[];
  /** Set by the latest timed command. */
  readonly timed: { readonly atMs: number; readonly look: string } | null;
}

export interface CameraFocusInput {
  readonly nowMs: number;
  /** Simulated ms per second of playback. */
  readonly pace: number;
  /** Whether the author has fixed the camera at home. */
  readonly still: boolean;
  /** Whether `look` highlights without cropping. */
  readonly fits?: boolean;
  readonly selection: { readonly kind: string; readonly id: string } | null;
  readonly looks: CameraTargets;
  /** The current caption. */
  readonly caption: Caption | null;
  /** When the latest caption began, even if it has ended. -1 before the first. */
  readonly captionedMs: number;
  /** When the latest step of `fault` struck, unless the reader has acted since. */
  readonly struckMs?: number | undefined;
  /** The diagram's own description of this moment. */
  sentence(): string;
  /** The events between two times, in simulated ms. */
  events(fromMs: number, toMs: number): readonly ModelEvent[];
  isMilestone(type: string): boolean;
}

/** Converts between ids and display names. */
export interface Naming {
  readonly text: Translate;
  readonly nameOf: DisplayNames;
  /** Resolves a node or link name to its id. Returns the input if there is no match. */
  idOf(name: string): string;
}

/** A camera or pointing target that the author set for a given time. */
export interface WrittenLook {
  readonly timeMs: number;
  readonly look: string;
  /** The attribute that it came from. */
  readonly attribute: string;
  /** The step in whose picture it must be visible. */
  readonly step?: StepRequest;
}
