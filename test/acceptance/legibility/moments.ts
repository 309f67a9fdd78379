/** Computes pictures, cameras and text layouts for a scenario at several times and widths, without a DOM. */
import { pictureOf } from '../../../src/story/picture/picture-of.ts';
import type { Concept, Moment } from '../../../src/story/concept.ts';
import { nodeNames } from '../../../src/story/text/node-names.ts';
import { addDefaults, translator } from '../../../src/story/text/strings.ts';
import { insetsAt, layoutAt } from '../../../src/story/picture/breakpoints.ts';
import { fitCamera } from '../../../src/scene/camera.ts';
import type { Camera } from '../../../src/scene/camera.ts';
import { freeSize } from '../../../src/scene/chart-view.ts';
import { layoutLabels } from '../../../src/scene/layout/labels.ts';
import type { Layout } from '../../../src/scene/layout/labels.ts';
import type { Picture } from '../../../src/scene/picture.ts';
import type { Frame } from '../../../src/scene/view.ts';
import { sharedRunOf } from '../../golden.ts';

export type AnyConcept = Concept<object, unknown>;

/** Container widths in px of a phone, a column of text and a wide page. */
export const widths = [390, 760, 1200] as const;

export interface Seen {
  /** Scenario, time and width, for failure messages. */
  readonly where: string;
  readonly picture: Picture;
  readonly camera: Camera;
  readonly layout: Layout;
}

/** The stage of an element that has no explicit height. */
export function stageAt(width: number): Frame {
  const heights = { wide: (width - 316) * 0.625 + 46, middle: width * 0.625, phone: width };
  return { width, height: heights[layoutAt(width)], inset: insetsAt(width) };
}

/** The stage of a diagram that grows to fit this moment. */
export function grownStage({ growth }: AnyConcept, moment: Moment<unknown>, width: number): Frame | undefined {
  const stage = stageAt(width);
  const size = growth?.size(moment, freeSize(stage).width);
  return size && { ...stage, height: Math.max(stage.height, stage.inset.top + size.height) };
}

/** Many tests look only at the picture and the camera, so the text is laid out when it is first read. */
export function seenAt(picture: Picture, width: number, where: string, stage = stageAt(width)): Seen {
  const camera = fitCamera(picture.plate, stage);
  let layout: Layout | undefined;
  return {
    where: `${where}, ${width} px`,
    picture,
    camera,
    get layout() {
      return (layout ??= layoutLabels(picture, camera, { badgesOnly: layoutAt(width) === 'phone' }));
    },
  };
}

export interface Sample {
  readonly scenario: string;
  readonly seed: string;
  /** The number of moments, spread evenly over the scenario. */
  readonly count: number;
  /** Custom node names, as in the `names` attribute. */
  readonly names?: string;
  /** Replaces the picture that the scenario names. */
  readonly picture?: string;
  /** The size of a stage that is smaller than usual. */
  readonly room?: Moment<unknown>['room'];
}

/** Samples a scenario at the given widths. */
export function* moments(
  concept: AnyConcept,
  { scenario, seed, count, names = '', picture, room }: Sample,
  at: readonly number[] = widths,
): Generator<Seen> {
  addDefaults('en', concept.strings);
  const text = translator('en');
  const run = sharedRunOf(concept, { scenario, seed });
  const nameOf = nodeNames(concept, text, names);
  const end = concept.scenarios.get(scenario)?.untilMs ?? concept.pace * 30;
  for (let n = 0; n < count; n += 1) {
    run.seek((end * (n + 0.5)) / count);
    const { state, nowUs } = run.timeline;
    for (const width of at) {
      const moment: Moment<unknown> = {
        state,
        nowUs,
        tall: layoutAt(width) === 'phone',
        usPerViewingMs: run.paceAt(run.nowMs),
        name: nameOf.at(state),
        text,
        selected: null,
        settings: run.settings,
        ...(picture && { stepPicture: picture }),
      };
      // The protocols of the collection have a taller stage.
      const stage = (concept.forProtocol?.rules && grownStage(concept, moment, width)) || stageAt(width);
      yield seenAt(
        pictureOf(concept, { ...moment, room: room ?? freeSize(stage) }),
        width,
        `${concept.slug} ${scenario}, seed ${seed}, ${Math.round(run.nowMs)} ms`,
        stage,
      );
    }
  }
}
