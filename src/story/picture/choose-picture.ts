/** Chooses which of a concept's pictures shows a moment. */
import { parseKeyword } from '../../models/kernel/grammar.ts';
import type { FirstPicture, Moment, PictureSpec } from '../concept.ts';
import { hiddenAt, impliesPicture } from './layers.ts';

export type Pictured<State> = Pick<FirstPicture<object, State>, 'pictures' | 'impliedPicture' | 'settings'>;

export interface Chosen<State> extends Pick<PictureSpec<Moment<State>>, 'draw'> {
  readonly name: string;
  /** The moment to give to `draw`. */
  readonly moment: Moment<State>;
  readonly isCropped: boolean;
  readonly follows: boolean;
}

/** What `picture` and `data-ds-picture` accept. */
export const pictureWords = (pictures: object): readonly string[] => ['auto', ...Object.keys(pictures)];

/** The picture that the step, the markup or the scenario names. Undefined for `auto`. */
export function askedPicture<State>({ pictures, settings }: Pictured<State>, moment: Moment<State>) {
  const { stepPicture } = moment;
  // A protocol may have a setting of its own with the same name.
  const own = 'picture' in settings ? 'auto' : String(moment.settings['picture']);
  const name = (stepPicture && parseKeyword(stepPicture, pictureWords(pictures)).value) ?? own;
  return Object.hasOwn(pictures, name) ? name : undefined;
}

/** The picture of this name if it can show the moment, or else the first of its substitutes that can. */
function fitting<State>(pictures: Pictured<State>['pictures'], name: string, moment: Moment<State>): string {
  const { limit } = pictures[name]!;
  return !limit || limit.fits(moment) ? name : fitting(pictures, limit.otherwise ?? 'whole', moment);
}

/** Markup that names no picture gets one from `hide` and `follow`, which then also decide its layers and labels. */
function implied<State>({ pictures, impliedPicture }: Pictured<State>, given: Moment<State>): Chosen<State> {
  const hidden = hiddenAt(given);
  const follows = given.settings['follow'] === true;
  const isCropped = impliesPicture(given.settings);
  const moment = { ...given, omitted: hidden };
  const name = fitting(pictures, (isCropped && impliedPicture?.({ hidden, follows }, moment)) || 'whole', moment);
  return { name, draw: pictures[name]!.draw, moment, isCropped, follows };
}

export function choosePicture<State>(concept: Pictured<State>, moment: Moment<State>): Chosen<State> {
  const asked = askedPicture(concept, moment);
  if (asked === undefined) return implied(concept, moment);
  const name = fitting(concept.pictures, asked, moment);
  const spec = concept.pictures[name]!;
  return {
    name,
    draw: spec.draw,
    moment: { ...moment, omitted: new Set(spec.omits) },
    isCropped: spec.isCropped === true,
    follows: spec.follows === true || moment.settings['follow'] === true,
  };
}
