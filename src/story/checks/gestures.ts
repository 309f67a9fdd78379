/** Detects gestures that can never work. */
import { excerpt } from '../../models/kernel/grammar.ts';
import type { Picture } from '../../scene/picture.ts';
import {
  gestureAttribute,
  gestureKinds,
  gestureOf,
  gestureParts,
  isSlider,
  messageCommandOf,
  stepOf,
} from '../gestures/gesture.ts';
import type { Gesture } from '../gestures/gesture.ts';
import { endsOf, linksOf, nodesNamed, objectsOf } from '../gestures/targets.ts';
import { gestureMessages } from '../../languages/en/messages.ts';
import type { MarkupElement } from '../markup/element.ts';
import { parseStep } from '../markup/parse-step.ts';
import { momentOf } from '../moment.ts';
import { namingOf } from '../naming.ts';
import type { Naming } from '../picture/camera-focus.ts';
import { pictureOf } from '../picture/picture-of.ts';
import { runWhenIdle } from '../run/slices.ts';
import type { ResolvedSettings } from '../settings/resolved-settings.ts';
import { startRun, storyLength } from '../story.ts';
import type { Story } from '../story.ts';
import { defineMessages } from '../text/message.ts';
import type { Phrase } from '../text/strings.ts';
import { checkMessage } from './check-message.ts';
import { attribute, withMeant } from './did-you-mean.ts';
import { nearest } from './nearest.ts';

const advice = defineMessages(gestureMessages);

/** Nodes come and go, so a target is looked for at this many moments. */
const tries = 8;
const maxEvents = 50_000;
const synonyms = new Map([
  ['click', 'tap'],
  ['press', 'tap'],
  ['touch', 'tap'],
  ['cut', 'swipe'],
  ['drop', 'message'],
  ['move', 'drag'],
  ['slide', 'drag'],
]);

const suggest = (why: Phrase, other: string | undefined, names: readonly string[]): Phrase =>
  other === undefined
    ? checkMessage('markup.choices', { why, names: names.slice(0, 12).join(', ') })
    : withMeant(why, other);

/** Why a control cannot have its gesture on any diagram, or null. */
export function controlProblem(control: MarkupElement): Phrase | null {
  const { kind, target } = gestureOf(control);
  const isButton = control.matches('button[command]');
  if (!isButton && !isSlider(control)) return advice('gesture.not-a-control');
  if (!gestureKinds.includes(kind))
    return suggest(advice('gesture.unknown'), synonyms.get(kind) ?? nearest(kind, gestureKinds), gestureKinds);
  if (isButton === (kind === 'drag')) {
    const other = `${isButton ? 'tap' : 'drag'} ${excerpt(target)}`.trim();
    return withMeant(advice(isButton ? 'gesture.needs-slider' : 'gesture.needs-button', { kind }), other);
  }
  return kind === 'message' && !messageCommandOf(control) ? advice('gesture.needs-drop') : null;
}

/** Why a picture does not have the gesture's target, or null. */
function targetProblem(gesture: Gesture, picture: Picture, naming: Naming): Phrase | null {
  const { kind, part, target } = gesture;
  const ids = picture.nodes.map(({ id }) => id);
  if (target === '') return kind === 'message' ? null : suggest(advice('gesture.needs-target'), undefined, ids);
  const takesLinks = kind === 'swipe' || kind === 'message';
  const ends = endsOf(target, picture, naming);
  if (!ends || (ends.to && !takesLinks)) {
    const sides = takesLinks ? target.split(/->|[->]/).map((side) => side.trim()) : [];
    const name = (sides.length === 2 && sides.find((side) => !nodesNamed(side, picture, naming))) || target;
    const [first = '', ...rest] = name.split(' ');
    const thing = kind === 'drag' && !part && rest.length > 0 ? nearest(first, gestureParts) : undefined;
    // `n9` is equally close to every node id.
    const other = name.length > 2 ? nearest(name, [...ids, ...ids.map((id) => naming.nameOf(id))]) : undefined;
    const why = advice('gesture.unknown-node', { name: excerpt(name) });
    return suggest(why, thing ? [thing, ...rest].join(' ') : other, ids);
  }
  // A role may be vacant until a reader fills it.
  if (ends.from.length === 0 || ends.to?.length === 0) return null;
  if (kind === 'swipe' && linksOf(target, picture, naming).length === 0) return advice('gesture.no-link');
  return part && objectsOf(gesture, picture, naming).length === 0
    ? advice('gesture.no-part', { part, name: excerpt(target) })
    : null;
}

async function neverDrawn<Config extends object, State>(
  control: MarkupElement,
  story: Story<Config, State>,
  settings: ResolvedSettings,
): Promise<Phrase | null> {
  const { concept } = story;
  const within = stepOf(control);
  const step = within && parseStep(within);
  const fromMs = step?.timeMs ?? 0;
  const untilMs = step?.untilMs ?? storyLength(story);
  const run = startRun(story);
  let problem: Phrase | null = null;
  for (let at = 0; at <= tries; at++) {
    await runWhenIdle(run, fromMs + ((untilMs - fromMs) * at) / tries, () => run.timeline.handled < maxEvents);
    const moment = momentOf(story, run, { settings, step });
    problem = targetProblem(gestureOf(control), pictureOf(concept, moment), namingOf(story, moment));
    if (!problem) break;
  }
  return problem;
}

/**
 * Why the `data-ds-gesture` of a control cannot work on this story, or null.
 *
 * @param furtherFault - A check that needs a valid target.
 */
export async function gestureProblem<Config extends object, State>(
  control: MarkupElement,
  story: Story<Config, State>,
  settings: ResolvedSettings,
  furtherProblem?: () => Promise<Phrase | null>,
): Promise<Phrase | null> {
  const why =
    controlProblem(control) ?? (await neverDrawn(control, story, settings)) ?? (await furtherProblem?.()) ?? null;
  return (
    why &&
    advice('gesture.invalid', { attribute: attribute(gestureAttribute, control.getAttribute(gestureAttribute)), why })
  );
}
