/** Finds the role whose colour and shape a word with `data-ds-point` takes on. */
import { PictureBuilder } from '../../scene/picture.ts';
import type { Picture, Role } from '../../scene/picture.ts';
import type { ReadingPlan, StepRequest } from '../markup/reading-plan.ts';
import { momentOf } from '../moment.ts';
import type { Viewing } from '../moment.ts';
import { runInSlices } from '../run/slices.ts';
import { startRun } from '../story.ts';
import type { Story } from '../story.ts';
import type { Naming } from './camera-focus.ts';
import { idsNamed } from './subjects.ts';

/** The role that all of the objects share. Undefined if they differ or have none. */
export function roleOf(target: string, picture: Picture, naming: Naming): Role | undefined {
  const marks = [...picture.nodes, ...picture.packets];
  const roles = idsNamed(target, picture, naming).ids.map((id) => marks.find((mark) => mark.id === id)?.role);
  return new Set(roles).size === 1 ? roles[0] : undefined;
}

/**
 * For each step, the roles of its pointing words' targets. They come from the step's final picture, which is the one
 * its text describes, so a word does not change colour while it is read.
 */
export async function pointedRoles<Config extends object, State>(
  story: Story<Config, State>,
  steps: readonly StepRequest[],
  plan: ReadingPlan,
  { naming, ...viewing }: Viewing & { readonly naming: Naming },
  isWanted: () => boolean,
): Promise<readonly ReadonlyMap<string, Role | undefined>[]> {
  const run = startRun(story);
  const found = steps.map(() => new Map<string, Role | undefined>());
  const inOrder = plan.steps.map(({ restMs }, at) => ({ restMs, at })).sort((a, b) => a.restMs - b.restMs);
  for (const { restMs, at } of inOrder) {
    const step = steps[at]!;
    if (!step.points) continue;
    if (!(await runInSlices(run, restMs, isWanted))) break;
    const builder = new PictureBuilder();
    story.concept.draw(momentOf(story, run, { ...viewing, step }), builder);
    for (const target of step.points) found[at]!.set(target, roleOf(target, builder.picture(), naming));
  }
  return found;
}
