/** What the captions of scenarios speak of, and where the camera shows it, without a page. */
import { addDefaults, translator } from '../../../src/elements/base/text/strings.ts';
import { withIds } from '../../../src/elements/base/text/node-ids.ts';
import { subjectsOf } from '../../../src/elements/base/stage/subjects.ts';
import { cameWith } from '../../../src/elements/base/stage/topic.ts';
import { layoutAt } from '../../../src/elements/base/style/breakpoints.ts';
import { cameraOf } from '../../../src/scene/camera.ts';
import { quietened } from '../../../src/scene/emphasis.ts';
import { focusPose } from '../../../src/scene/focus.ts';
import { gaugeBox, nodeBox } from '../../../src/scene/layout/boxes.ts';
import { layoutLabels } from '../../../src/scene/layout/labels.ts';
import { PictureBuilder } from '../../../src/scene/picture.ts';
import type { Picture } from '../../../src/scene/picture.ts';
import type { Frame, Pose } from '../../../src/scene/view.ts';
import { conceptOf, momentOf, runOf } from '../../golden.ts';
import { faultsOf } from './faults.ts';
import { stageAt, widths } from './moments.ts';
import type { AnyConcept } from './moments.ts';

export interface Spoken {
  /** Scenario, time and width, to find it again. */
  readonly where: string;
  readonly words: string;
  readonly picture: Picture;
  readonly frame: Frame;
  readonly subjects: readonly string[];
  /** Null at home. */
  readonly pose: Pose | null;
  /** Viewing time since the caption before, in s. */
  readonly after: number;
}

/** Every caption of a scenario at some widths, a second and a half of viewing after it came, or as soon as it is true. */
export async function* captionsOf(
  concept: AnyConcept,
  scenario: string,
  at: readonly number[],
): AsyncGenerator<Spoken> {
  const panels = await concept.panels?.();
  addDefaults('en', { ...concept.strings, ...panels?.strings });
  const text = translator('en');
  const { notes = [], seed = 1 } = concept.scenarios.get(scenario) ?? {};
  const run = runOf(concept, { scenario, seed: String(seed) });
  const events = (fromMs: number, untilMs: number) => run.events(fromMs, untilMs);
  const isMilestone = (type: string) => concept.events.get(type)?.milestone === true;
  const last = (type: string) => run.timeline.last(type);
  let before = -Infinity;
  for (const { fromMs, untilMs, text: key, look } of notes) {
    const pace = run.paceAt(fromMs);
    const after = (fromMs - before) / pace;
    before = fromMs;
    run.advance(fromMs + Math.min(1.5 * pace, (untilMs - fromMs) * 0.6), () => false);
    const holds = (): boolean => panels?.captions?.[key]?.({ ...momentOf(concept, run), last }) !== false;
    const step = (untilMs - fromMs) / 10;
    while (!holds() && run.nowMs + step < untilMs) run.advance(run.nowMs + step, () => false);
    if (!holds()) continue;
    const { state } = run.timeline;
    const ids = concept.nodes(state);
    const nameOf = (id: string): string => concept.givenName?.(state, id, text) ?? concept.defaultName(id, text);
    const naming = { text, nameOf, idOf: (target: string) => withIds({ action: '', target }, ids, nameOf).target };
    for (const width of at) {
      const moment = { ...momentOf(concept, run), text, name: nameOf, last, tall: layoutAt(width) === 'phone' };
      const builder = new PictureBuilder();
      concept.draw(moment, builder);
      const picture = builder.picture();
      const frame = stageAt(width);
      const words = text(key);
      const caption = { text: words, ...(look !== undefined && { look }) };
      const subjects = subjectsOf([caption, cameWith(fromMs, { pace, events, isMilestone })], picture, naming);
      const where = `${concept.slug} ${scenario}, ${Math.round(run.nowMs)} ms, ${width} px`;
      yield { where, words, picture, frame, subjects, pose: focusPose(picture, frame, subjects), after };
    }
  }
}

/** Subjects of a caption that are not wholly in what cards, title and edge leave free. */
export function outOfView({ picture, frame, subjects, pose, where }: Spoken): readonly string[] {
  if (!pose) return [];
  const camera = cameraOf({ picture, frame, pose });
  const { width, height, inset } = frame;
  const bodies = [
    ...picture.nodes.map((node) => ({ id: node.id, box: nodeBox(camera, node) })),
    ...picture.gauges.map((gauge) => ({ id: gauge.id, box: gaugeBox(camera, gauge) })),
  ];
  return bodies
    .filter(({ id }) => subjects.includes(id))
    .filter(
      ({ box: { left, right, top, bottom } }) =>
        left < inset.left || right > width - inset.right || top < inset.top || bottom > height - inset.bottom,
    )
    .map(({ id }) => `${where}: ${id} is cut off`);
}

/** Texts that are not whole from where the camera stands for a caption. What is out of view may be cut off, but no subject's name. */
function unreadable({ picture: whole, frame, subjects, pose, where }: Spoken): readonly string[] {
  if (!pose) return [];
  const picture = quietened(whole, new Set(subjects));
  const camera = cameraOf({ picture, frame, pose });
  const layout = layoutLabels(picture, camera, { badgesOnly: layoutAt(frame.width) === 'phone' });
  const isMeant = (what: string): boolean =>
    subjects.some((id) => what.includes(`(${id})`) || what.includes(`(${id}/`));
  return faultsOf({ where, picture, camera, layout })
    .filter(({ kind, what }) => ['covered', 'astray', 'wide'].includes(kind) || isMeant(what))
    .map(({ kind, what }) => `${where}: ${kind}: ${what}`);
}

/** Both for every scenario of a concept, each at one width in turn, or at all of them. */
export async function allOutOfView(slug: string, thorough = false): Promise<readonly string[]> {
  const concept = await conceptOf(slug);
  const found: string[] = [];
  for (const [at, scenario] of [...concept.scenarios.keys()].entries())
    for await (const spoken of captionsOf(concept, scenario, thorough ? widths : [widths[at % widths.length]!]))
      found.push(...outOfView(spoken), ...unreadable(spoken));
  return found;
}
