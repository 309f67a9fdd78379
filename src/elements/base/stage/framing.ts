/** Computes a picture's transition progress and camera pose for the current frame. */
import type { Picture } from '../../../scene/picture.ts';
import type { Frame, Shot } from '../../../scene/view.ts';
import type { Viewport } from '../../../story/picture/viewport.ts';
import type { Change } from '../changes.ts';
import type { Session } from '../playback/session.ts';
import type { Motion, Transition } from './painters.ts';

/** The transition to use for each kind of change. */
export const transitions: { readonly [change in Change]: Transition } = {
  frame: 'on',
  events: 'on',
  words: 'on',
  view: 'to',
  act: 'to',
  jump: 'cut',
  restart: 'cut',
};

interface Conditions {
  readonly now: number;
  readonly frame: Frame;
  /** Scale factor for text. */
  readonly unit: number;
  /** Null for no animation at all. */
  readonly transition: Transition | null;
  readonly viewport: Viewport | undefined;
  readonly printing: boolean;
  readonly is3d: boolean;
}

export function framed<Config extends object, State>(
  target: Picture,
  session: Session<Config, State>,
  motion: Motion,
  { now, frame, unit, transition: asked, viewport, printing, is3d }: Conditions,
): Pick<Shot, 'picture' | 'frame' | 'pose' | 'isMoving'> {
  const transition = asked ? motion.revealing(String(session.moment.settings['hide']), now, asked) : 'cut';
  const cut = transition === 'cut';
  const picture = motion.reframe(target, now, cut);
  const isPlaying = session.pacer.running;
  const topic = { ...session.naming, focusInput: session.narration.now, isPlaying };
  const opening = is3d && (isPlaying || motion.moving) ? session.concept.opening : undefined;
  const automatic = printing ? null : motion.pose(picture, frame, topic, now, transition, opening);
  const pose = viewport ? motion.poseIn(viewport, picture, frame, { unit, now, cut }) : automatic;
  const tweened = motion.next(picture, now, transition, isPlaying);
  const isMoving = !cut && (isPlaying || motion.moving);
  return { picture: isMoving ? withSteppedTimers(tweened) : tweened, frame, isMoving, ...(pose && { pose }) };
}

/** One step of a timer's ring is about a pixel at the home pose, so finer ones would only cause repaints. */
const timerSteps = 256;

const withSteppedTimers = (picture: Picture): Picture => ({
  ...picture,
  nodes: picture.nodes.map((node) =>
    node.timer
      ? { ...node, timer: { ...node.timer, share: Math.ceil(node.timer.share * timerSteps) / timerSteps } }
      : node,
  ),
});
