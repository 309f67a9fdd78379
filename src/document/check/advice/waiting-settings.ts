/** Notes a setting that only matters to an action which the story never takes. */
import type { Diagram } from '../../source/diagram.ts';
import { adviceOn, isWritten, writtenName } from './advice.ts';
import type { Advice } from './advice.ts';
import { changesOf } from './changes.ts';
import { rulesOf } from './own-rules.ts';

export function waitingSettings(diagram: Diagram): Advice[] {
  const { waiting = [] } = rulesOf(diagram);

  return waiting
    .filter(({ name, except }) => isWritten(diagram, name) && diagram.settings.get(name) !== except)
    .filter(({ usedBy }) => !usedBy.some(changesOf(diagram)))
    .map(({ name, until, command }) => {
      const cure = `Add an action such as <ds-at time="1s" do="${command}">, or remove ${writtenName(diagram, name)}`;
      return adviceOn(diagram, name, `has no effect until ${until}, which never happens in this story. ${cure}`);
    });
}
