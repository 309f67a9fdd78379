import { layoutAt } from '../../story/picture/breakpoints.ts';
import { settingsOf, showFirstPicture } from '../base/first-picture.ts';
import { isDrawn, isUnread, systemOf } from './description.ts';
import { fitsSmallLayout, hasGraphLayout } from './layout.ts';
import { firstPicture } from './system.first-picture.ts';

/** Draws the initial state while the element's code is still loading. */
export async function show(element: HTMLElement): Promise<void> {
  const { values } = settingsOf(element, firstPicture);
  if (isUnread(values)) await Promise.all([import('./system.late.ts'), import('./graph/index.ts')]);
  const tall = layoutAt(element.clientWidth) === 'phone';
  if (!hasGraphLayout() && (isDrawn(values) || !fitsSmallLayout(systemOf(values).config, tall)))
    await import('./graph/index.ts');
  await showFirstPicture(element, firstPicture);
}
