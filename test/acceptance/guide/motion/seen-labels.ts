/** Passes frames through the stage's label layer, and measures what a reader sees of each label. */
import { LabelHold } from '../../../../src/elements/base/stage/label-hold.ts';
import { anchorsOf, TextPlacement } from '../../../../src/elements/base/stage/text-placement.ts';
import { SteadyCamera } from '../../../../src/scene/camera.ts';
import type { Camera } from '../../../../src/scene/camera.ts';
import type { LaidText } from '../../../../src/scene/layout/text.ts';
import type { Spot } from '../../../../src/scene/marks/point.ts';
import { hasSeveralWords, wordingOf } from '../../../../src/scene/marks/wording.ts';
import type { Picture } from '../../../../src/scene/picture.ts';
import { keepStanding } from '../../../../src/scene/standing.ts';
import type { Frame as Stage } from '../../../../src/scene/view.ts';
import { layoutAt } from '../../../../src/story/picture/breakpoints.ts';
import { durationsOf } from './played-steps.ts';
import type { Frame } from './played-steps.ts';

const leastSeconds = 0.8;

interface SeenFrame extends Frame {
  readonly camera: Camera;
  /** What the layout has, and what the reader sees. */
  readonly laid: readonly LaidText[];
  readonly texts: readonly LaidText[];
}

/** The camera stands at home, and the picture never stops. */
export function watch(frames: readonly Frame[], stage: Stage): SeenFrame[] {
  const cameras = new SteadyCamera();
  const placement = new TextPlacement();
  let laid: readonly LaidText[] = [];
  placement.hold = new (class extends LabelHold {
    override next(...input: Parameters<LabelHold['next']>) {
      [laid] = input;
      return super.next(...input);
    }
  })();

  let picture: Picture | undefined;
  return frames.map((frame, at) => {
    picture = keepStanding(picture, frame.picture);
    const camera = cameras.of({ picture, frame: stage });
    const look = { unit: 1, badgesOnly: layoutAt(stage.width) === 'phone', moving: true, plays: at > 0 };
    const texts = placement.place(picture, camera, look, Math.round(frame.seconds * 1000));
    return { ...frame, camera, laid, texts };
  });
}

/** A text's words besides a name or a value, if there are several. */
function wordsOf({ kind, key, id, text, caption = '' }: LaidText, { nodes }: Picture): string {
  const isCaption = key.startsWith('node/');
  if (!isCaption && !['plain', 'callout', 'disc'].includes(kind)) return '';
  const words = isCaption && nodes.find((node) => node.id === id)?.inlay ? caption : text;
  return hasSeveralWords(words) ? words.trim().replace(/\s+/g, ' ') : '';
}

/** Each showing of a label of several words that ends during playback. */
function showingsIn(frames: readonly SeenFrame[], layer: 'laid' | 'texts' = 'texts') {
  const said = new Map<string, string>();
  const namesIn = (frame: SeenFrame) =>
    frame[layer].flatMap((text) => {
      // A message that is lost keeps its words, so the reader can go on reading them.
      const words = wordsOf(text, frame.picture).replace(' (lost)', '');
      const name = `${text.key.replace('/former', '')} ${wordingOf(words)}`;
      if (!said.has(name)) said.set(name, words);
      return words ? name : [];
    });
  return durationsOf(frames, namesIn).map((each) => ({ ...each, words: said.get(each.name)! }));
}

export const flashesIn = (frames: readonly SeenFrame[], layer?: 'laid' | 'texts') =>
  showingsIn(frames, layer).filter(({ seconds }) => seconds < leastSeconds - 0.001);

/** A label of several words that jumps from its place or breaks its lines anew, too soon after it came there. */
export function hopsIn(frames: readonly SeenFrame[], layer: 'laid' | 'texts' = 'texts') {
  const hops = [];
  let before = new Map<string, { text: LaidText; x: number; y: number; since: number; isHeld: boolean }>();
  for (const { picture, camera, seconds, laid, [layer]: texts } of frames) {
    const anchors = anchorsOf(picture);
    const now: typeof before = new Map();
    for (const text of texts) {
      const words = wordsOf(text, picture);
      const anchor = words && anchors.find(({ key }) => key === text.key);
      if (!anchor) continue;
      const name = `${text.key} ${wordingOf(words)}`;
      const { x, y } = camera.project(anchor.at);
      const last = before.get(name);
      const moved = (dx: number, dy: number) => Math.hypot(text.x - last!.text.x - dx, text.y - last!.text.y - dy);
      const linesOf = (each: LaidText) => `${each.text}${each.caption}`.split('\n').length;
      const hopped =
        last &&
        (Math.min(moved(0, 0), moved(x - last.x, y - last.y)) > 2 * text.size || linesOf(text) !== linesOf(last.text));
      const catchesUp = last?.isHeld && text.key.startsWith('packet/');
      if (hopped && !catchesUp && seconds - last.since < leastSeconds - 0.001)
        hops.push({ name, words, from: last.since, seconds: seconds - last.since });
      now.set(name, { text, x, y, since: last && !hopped ? last.since : seconds, isHeld: !laid.includes(text) });
    }
    before = now;
  }
  return hops;
}

/** The labels that the layout had for half a second or more, but that the reader never saw. */
export const missedIn = (frames: readonly SeenFrame[]) =>
  showingsIn(frames, 'laid').filter(
    ({ name, from, seconds }) =>
      seconds >= 0.5 &&
      !frames.some(
        (frame) =>
          frame.seconds >= from &&
          frame.seconds < from + seconds &&
          frame.texts.some((text) => frame.laid.includes(text) && name.startsWith(`${text.key} `)),
      ),
  );

/** A label of any length whose own place in the picture jumps and then jumps back, which no layout can steady. */
export function bouncesIn(frames: readonly SeenFrame[]) {
  const bounces = [];
  const before = new Map<string, { now: Spot; left?: Spot & { seconds: number } }>();
  for (const { picture, camera, seconds, texts } of frames)
    for (const { id, at, text } of picture.labels) {
      const size = texts.find(({ key }) => key === `label/${id}`)?.size;
      if (!size) continue;
      const now = camera.project(at);
      const distanceTo = ({ x, y }: Spot): number => Math.hypot(now.x - x, now.y - y);
      const { now: last = now, left } = before.get(id) ?? {};
      const hasJumped = distanceTo(last) > 2 * size;
      if (hasJumped && left && distanceTo(left) < 1 && seconds - left.seconds < leastSeconds)
        bounces.push({ words: text, from: left.seconds, seconds: seconds - left.seconds });
      before.set(id, { now, left: hasJumped ? { ...last, seconds } : left });
    }
  return bounces;
}
