/** Notes a list with a value for each node that is longer or shorter than the number of nodes. */
import { parseList } from '../../../models/kernel/grammar.ts';
import type { NodeLists } from '../../../story/checks/advice-rules.ts';
import type { Diagram } from '../../source/diagram.ts';
import { adviceOn, counted, isWritten, markupFor } from './advice.ts';
import type { Advice } from './advice.ts';
import { changesOf } from './changes.ts';
import { idleSettings } from './idle-settings.ts';
import { rulesOf } from './own-rules.ts';

function unevenList(diagram: Diagram, name: string, { count, noun, missing }: NodeLists): Advice[] {
  const { settings } = diagram;
  const items = parseList(String(settings.get(name))).value ?? [];
  const nodes = Number(settings.get(count));
  const extra = items.length - nodes;
  if (items.length < 2 || extra === 0 || nodes === 0) return [];

  const isChanged = changesOf(diagram);
  if (isChanged(count) || (extra > 0 && isChanged('add'))) return [];

  const isOne = Math.abs(extra) === 1;
  const last = (what: string): string => `the last ${isOne ? what : counted(Math.abs(extra), what)}`;
  const result =
    extra > 0
      ? `${last('value')} ${isOne ? 'is' : 'are'} not used`
      : `${last(noun)} ${isOne ? 'gets' : 'get'} ${missing ?? items.at(-1)}`;
  const cure = `Write ${markupFor(diagram, count, items.length)}, or one value for each ${noun}`;

  return [adviceOn(diagram, name, `has ${items.length} values for ${counted(nodes, noun)}, so ${result}. ${cure}`)];
}

export function unevenLists(diagram: Diagram): Advice[] {
  const own = rulesOf(diagram).nodeLists;
  if (!own || diagram.problems.length > 0) return [];

  const idle = idleSettings(diagram).map(({ attribute }) => attribute);
  return own.lists
    .filter((name) => isWritten(diagram, name))
    .flatMap((name) => unevenList(diagram, name, own))
    .filter(({ attribute }) => !idle.includes(attribute));
}
