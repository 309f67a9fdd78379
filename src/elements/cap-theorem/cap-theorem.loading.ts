import { showFirstPicture } from '../base/first-picture.ts';
import { firstPicture } from './cap-theorem.first-picture.ts';

/** Draws the initial state while the element's code is still loading. */
export const show = (element: HTMLElement): Promise<void> => showFirstPicture(element, firstPicture);
