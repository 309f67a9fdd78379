/** Chooses the picture that a copy names. A diagram reports a named picture that cannot show a part of its run. */
import type { Moment } from '../concept.ts';
import { momentOf } from '../moment.ts';
import { askedPicture, choosePicture } from '../picture/choose-picture.ts';
import { runInSlices } from '../run/slices.ts';
import type { ResolvedSettings } from '../settings/resolved-settings.ts';
import { startRun } from '../story.ts';
import type { Story } from '../story.ts';

/** Only an action can take a system beyond a picture's limit. */
async function fitsThroughout(story: Story, settings: ResolvedSettings, picture: string): Promise<boolean> {
  const { limit } = story.concept.pictures[picture]!;
  if (!limit) return true;

  const run = startRun(story);
  for (const { timeMs } of [{ timeMs: 0 }, ...story.recipe.actions]) {
    await runInSlices(run, timeMs);
    if (!limit.fits(momentOf(story, run, { settings, step: { picture } }))) return false;
  }
  return true;
}

/** What to name in place of the picture that a moment asks for. Undefined if that one can show the whole run. */
export async function substitutePicture(
  story: Story,
  settings: ResolvedSettings,
  moment: Moment<unknown>,
): Promise<string | undefined> {
  const asked = askedPicture(story.concept, moment);
  const drawn = choosePicture(story.concept, moment).name;
  if (asked === undefined || (await fitsThroughout(story, settings, asked))) return undefined;

  return (await fitsThroughout(story, settings, drawn)) ? drawn : 'auto';
}
