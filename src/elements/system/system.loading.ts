import { layoutAt } from '../../story/picture/breakpoints.ts';
import { nextTask } from '../../story/run/slices.ts';
import { settingsOf } from '../../story/opening.ts';
import { showFirstPicture } from '../base/first-picture.ts';
import { isDrawn, isUnread, systemOf } from './description.ts';
import { fitsSmallLayout, hasGraphLayout } from './drawing/layout.ts';
import { firstPicture } from './system.first-picture.ts';

/** Draws the initial state while the element's code is still loading. */
export async function show(element: HTMLElement): Promise<void> {
  const { values } = settingsOf(element, firstPicture);
  if (isUnread(values)) await Promise.all([import('./system.late.ts'), import('./graph/index.ts')]);
  const { config } = systemOf(values);
  // Parsing, layout and drawing all run for the first time, so each gets a task of its own.
  await nextTask();
  const tall = layoutAt(element.clientWidth) === 'phone';
  if (!hasGraphLayout() && (isDrawn(values) || !fitsSmallLayout(config, tall))) await import('./graph/index.ts');
  else await nextTask();
  await showFirstPicture(element, firstPicture);
}
