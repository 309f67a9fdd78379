/** Calls a concept's `following` as each of its pictures would. */
import { PictureBuilder } from '../../../../src/scene/picture.ts';
import type { Answer, Concept, Moment } from '../../../../src/story/concept.ts';
import { choosePicture } from '../../../../src/story/picture/choose-picture.ts';
import { drawMarks } from '../../../../src/story/picture/picture-of.ts';

type AnyConcept = Concept<object, unknown>;

/** What `following` receives from one picture. */
export interface View<State = unknown> {
  readonly moment: Moment<State>;
  /** Drawing is slow, so it happens only if this is read. */
  readonly layout: never;
}

/** `turn` selects the picture, so that a run goes through them all. */
export function viewOf(concept: AnyConcept, given: Moment<unknown>, turn = 0): View {
  const names = Object.keys(concept.pictures);
  const moment = { stepPicture: names[turn % names.length]!, ...given };
  let layout: object | undefined;
  const get = (_: object, key: string | symbol) =>
    Reflect.get((layout ??= drawMarks(concept, moment, new PictureBuilder()).layout) ?? {}, key);
  return { moment: choosePicture(concept, moment).moment, layout: new Proxy({}, { get }) as never };
}

export const answersOf = (concept: AnyConcept, { moment, layout }: View): readonly Answer[] =>
  concept.following?.answers?.(moment, layout) ?? [];
