/** Notes a setting that counts on more nodes than the diagram has. */
import type { Diagram } from '../../source/diagram.ts';
import { adviceOn, counted, isWritten, markupFor } from './advice.ts';
import type { Advice } from './advice.ts';
import { changesOf } from './changes.ts';
import { rulesOf } from './own-rules.ts';

export function tooFewNodes(diagram: Diagram): Advice[] {
  const { settings } = diagram;
  const { needs = [] } = rulesOf(diagram);
  const written = needs.filter(({ name }) => isWritten(diagram, name));

  return written.flatMap(({ name, count, noun, needed, result }) => {
    const wanted = needed(String(settings.get(name)));
    const actual = Number(settings.get(count));
    if (wanted <= actual || [count, 'add'].some(changesOf(diagram))) return [];

    const shortage = `needs ${counted(wanted, noun)}, but the diagram has ${actual}`;
    return adviceOn(diagram, name, `${shortage}, so ${result}. Write ${markupFor(diagram, count, wanted)}`);
  });
}
