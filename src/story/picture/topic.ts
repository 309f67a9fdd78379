/**
 * Chooses the camera's subject: the reader's action, then an explicit request from reader or page, then a reading step,
 * caption or milestone. The most recent one wins.
 */
import type { ModelEvent } from '../../models/kernel/model.ts';
import type { Picture } from '../../scene/picture.ts';
import type { Naming, CameraFocusInput, Topic } from './camera-focus.ts';
import { subjectsOf } from './subjects.ts';

/** How long a recent event remains the subject, in seconds of playback. */
const milestoneSeconds = 2.5;
/** How long before a caption's start to look for its event, in seconds of playback. */
const before = 0.2;
/** How long after a caption's start to look for its event, in seconds of playback. */
const after = 1;

type EventHistory = Pick<CameraFocusInput, 'pace' | 'events' | 'isMilestone'>;

/** Includes all simultaneous events of the same type, as when several nodes crash together. */
const idsOf = (told: ModelEvent, among: readonly ModelEvent[]): readonly string[] =>
  among
    .filter(({ type, timeUs }) => type === told.type && timeUs === told.timeUs)
    .flatMap(({ node, peer }) => [node, peer])
    .filter((id) => id !== undefined);

/** The event that coincided with a caption, used if the caption names no node. */
export function topicOfCaptionEvent(fromMs: number, { pace, events, isMilestone }: EventHistory): Topic {
  const near = events(Math.max(0, fromMs - before * pace), fromMs + after * pace).filter(
    ({ node }) => node !== undefined,
  );
  const told = near.find(({ type }) => type.startsWith('fault.')) ?? near.find(({ type }) => isMilestone(type));
  return told ? { ids: idsOf(told, near), happened: true } : {};
}

/** The latest milestone. Nodes named in the diagram's own sentence stay in view too, since it is shown meanwhile. */
function happened({ nowMs, pace, events, isMilestone, sentence }: CameraFocusInput): Topic {
  const lately = events(Math.max(0, nowMs - milestoneSeconds * pace), nowMs).filter(({ type }) => isMilestone(type));
  const last = lately.at(-1);
  const ids = last ? idsOf(last, lately) : [];
  return ids.length > 0 ? { ids, text: sentence(), happened: true } : {};
}

/** Candidate topics in priority order. The first that names anything, or has a `look`, wins. */
export function topicsOf(focusInput: CameraFocusInput): readonly Topic[] {
  const { selection, looks, caption, captionedMs, nowMs } = focusInput;
  const { asked, done, step, timed } = looks;
  if (selection) return [{ ids: [selection.id] }];
  if (done?.ids.length && nowMs >= done.atMs && nowMs < done.atMs + milestoneSeconds * focusInput.pace)
    return [{ ids: done.ids }];
  const since = Math.max(captionedMs, timed?.atMs ?? -1);
  if (asked && asked.atMs <= nowMs && asked.atMs >= since) return [{ look: asked.look }];
  const first = step ? [step] : [];
  if (timed && timed.atMs > captionedMs) return [...first, { look: timed.look }];
  return [...first, ...(caption ? [caption, topicOfCaptionEvent(caption.fromMs, focusInput)] : [happened(focusInput)])];
}

/** What the camera should show. */
export interface Focus {
  readonly subjects: readonly string[];
  /** The reader asked for it, so the camera moves without delay. */
  readonly asked: boolean;
  /** The rest of the system may leave the frame. */
  readonly crops: boolean;
  /** The subjects of a built-in caption that points at nothing. A chart that is cut off still has to show them. */
  readonly implied?: readonly string[] | undefined;
}

/** Only an author's `look` crops, and not once the reader has acted: the consequences may show anywhere. */
export function focusOf(focusInput: CameraFocusInput, picture: Picture, naming: Naming): Focus {
  const { selection, looks, fits } = focusInput;
  const asked = selection !== null || looks.asked !== null;
  const mayCrop = !fits && (looks.done === null || looks.asked !== null);
  const topics = topicsOf(focusInput);
  for (const topic of topics) {
    if (topic.builtIn && topic.look === '' && picture.plate.scale)
      return { subjects: [], asked, crops: false, implied: topics.at(-1)!.ids };
    const subjects = subjectsOf([topic], picture, naming);
    const isExplicit = topic.look !== undefined;
    if (isExplicit || subjects.length > 0) return { subjects, asked, crops: mayCrop && isExplicit && !topic.builtIn };
  }

  // A chart that is cut off keeps the cause of its ending in view.
  const { struckMs } = focusInput;
  const struck = struckMs !== undefined && picture.plate.scale && topicOfCaptionEvent(struckMs, focusInput).ids;
  return { subjects: [], asked, crops: false, ...(struck && { implied: struck }) };
}
