/** Notes a written mechanism that the story never puts to use, and names a scenario that does. */
import type { Diagram } from '../../source/diagram.ts';
import { adviceOn, isWritten } from './advice.ts';
import type { Advice } from './advice.ts';
import { changesOf } from './changes.ts';
import { rulesOf } from './own-rules.ts';

export function unusedMechanisms(diagram: Diagram): Advice[] {
  const { settings } = diagram;
  const { mechanisms = [] } = rulesOf(diagram);

  return mechanisms
    .filter(({ name }) => isWritten(diagram, name))
    .filter(({ name, values, usedBy }) => values.includes(settings.get(name)) && !usedBy.some(changesOf(diagram)))
    .map(({ name, because, scenario }) => {
      const cure = `Write scenario="${scenario}" for a story that uses it`;
      return adviceOn(diagram, name, `is not used by this story, because ${because}. ${cure}`);
    });
}
