/** Describes a scenario's system as an author's own. */
import type { SettingValues } from '../../story/concept.ts';
import { duration } from '../../story/markup/write-markup.ts';
import { partsIn } from './children.ts';
import type { ChildSpec } from './children.ts';
import { isOwnSystem, overlaid, systemOf } from './description.ts';
import { assumedAt } from './metrics.ts';

/** It states the default numbers too, because an author's system shows no metric that rests on an assumption. */
export function spellOut(values: SettingValues): SettingValues {
  if (isOwnSystem(values)) return {};
  const scenario = String(values['scenario']).replace(/^intro$/, 'default');
  const { flow, said } = overlaid(scenario, partsIn(String(values['parts'])));
  const system = systemOf({ ...values, overrides: '' });
  const left = new Set(said);
  const nodes = system.config.nodes.flatMap((part, at): ChildSpec[] => {
    const own = said.find((each) => each[0] === 'node' && each[1]['name']?.toLowerCase() === part.name.toLowerCase());
    if (own) left.delete(own);
    const numbers = { ...part, time: duration(part.timeUs / 1000), think: duration(part.thinkUs / 1000) };
    const assumed = assumedAt(system, part, at).flatMap((name) =>
      name === 'calls' ? [] : [[name, `${numbers[name]}`]],
    );
    const fields = { name: part.name, ...(own?.[1] as object), ...Object.fromEntries(assumed) };
    return own || assumed.length > 0 ? [['node', fields]] : [];
  });
  return { flow, parts: JSON.stringify([...nodes, ...left]) };
}
