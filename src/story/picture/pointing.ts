/** Finds the colour and shape that a word with `data-ds-point` takes on. */
import type { Picture, Role } from '../../scene/picture.ts';
import { ROLES } from '../../scene/roles.ts';
import type { ReadingPlan, StepRequest } from '../markup/reading-plan.ts';
import { momentOf } from '../moment.ts';
import type { Viewing } from '../moment.ts';
import { runInSlices } from '../run/slices.ts';
import { startRun } from '../story.ts';
import type { Story } from '../story.ts';
import type { Naming } from './camera-focus.ts';
import { pictureOf } from './picture-of.ts';
import { idsNamed } from './subjects.ts';

export interface Icon {
  readonly role: Role;
  /** The body, unless it is the role's own. */
  readonly body: string | undefined;
}

/** The role and body that all of the objects share. Undefined if their roles differ, or if they have none. */
function iconOf(target: string, picture: Picture, naming: Naming): Icon | undefined {
  const all = [...picture.nodes, ...picture.packets];
  const marks = idsNamed(target, picture, naming).ids.map((id) => all.find((mark) => mark.id === id));
  const [first] = marks;
  if (!first || marks.some((mark) => mark?.role !== first.role)) return undefined;
  const { role, body } = first;
  return { role, body: body !== ROLES[role].form && marks.every((mark) => mark?.body === body) ? body : undefined };
}

/**
 * For each step, the icons of its pointing words' targets. They come from the step's final picture, which is the one
 * its text describes, so a word does not change colour while it is read.
 */
export async function pointedIcons<Config extends object, State>(
  story: Story<Config, State>,
  steps: readonly StepRequest[],
  plan: ReadingPlan,
  { naming, ...viewing }: Viewing & { readonly naming: Naming },
  isWanted: () => boolean,
): Promise<readonly ReadonlyMap<string, Icon | undefined>[]> {
  const run = startRun(story);
  const found = steps.map(() => new Map<string, Icon | undefined>());
  const inOrder = plan.steps.map(({ restMs }, at) => ({ restMs, at })).sort((a, b) => a.restMs - b.restMs);
  for (const { restMs, at } of inOrder) {
    const step = steps[at]!;
    if (!step.points) continue;
    if (!(await runInSlices(run, restMs, isWanted))) break;
    const picture = pictureOf(story.concept, momentOf(story, run, { ...viewing, step }));
    for (const target of step.points) found[at]!.set(target, iconOf(target, picture, naming));
  }
  return found;
}
