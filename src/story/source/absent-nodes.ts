/** A story may name a node that one of its actions brings in. If a reader has called that action off, the name is a mistake. */
import type { Moment, SettingValues } from '../concept.ts';
import { choicesIn } from '../picture/bodies.ts';
import type { Story } from '../story.ts';
import { isId } from '../text/node-names.ts';
import { ShownNames } from '../wording/shown-names.ts';

/** `names` and `bodies`, without their items for nodes that none of these moments has. */
export function withoutAbsentNodes(story: Story, values: SettingValues, moments: readonly Moment<unknown>[]) {
  const shown = new ShownNames(story);
  for (const moment of moments) shown.add(moment, story.concept);
  const isAbsent = (item: string): boolean => choicesIn(item).some(([key]) => isId(key) && !shown.mayHave(key));
  const present = (list: unknown): string =>
    String(list)
      .split(',')
      .filter((item) => !isAbsent(item))
      .join()
      .trim();

  return { names: present(values['names']), bodies: present(values['bodies']) };
}
