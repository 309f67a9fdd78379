import type { Concept, Moment } from '../concept.ts';
import { bodyChooser } from './bodies.ts';
import { isSparse, shows } from './layers.ts';
import { pictureOf } from './picture-of.ts';

/** The legend's entries, without those for hidden layers and for roles that only hidden nodes have. */
export function legendOf<Config extends object, State>(concept: Concept<Config, State>, moment: Moment<State>) {
  const entries = concept.legend(moment);
  const chosen = bodyChooser(concept, moment);
  const withBody = (entry: (typeof entries)[number]): typeof entry => {
    const shape = !entry.shape && chosen?.({ id: '', role: entry.role });
    return shape ? { ...entry, shape } : entry;
  };
  if (!isSparse(moment)) return entries.map(withBody);
  const rolesWith = (hide: string) =>
    new Set(pictureOf(concept, { ...moment, settings: { ...moment.settings, hide } }).nodes.map(({ role }) => role));
  const [all, shown] = [rolesWith(''), rolesWith(String(moment.settings['hide']))];
  return entries
    .filter(({ role, shape, line, layer }) =>
      layer ? shows(moment, layer) : Boolean(shape ?? line) || shown.has(role) || !all.has(role),
    )
    .map(withBody);
}
