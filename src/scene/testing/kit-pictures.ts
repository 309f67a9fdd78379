/** Hand-made pictures that cover the kits, for tests and visual inspection. */
import type { Picture } from '../picture.ts';
import { signalsPicture } from './kit-pictures/signals.ts';

/** Every picture by name. */
export const kitPictures: { readonly [name: string]: () => Picture } = {
  signals: signalsPicture,
};
