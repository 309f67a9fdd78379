/**
 * Gives each action of an inspector a place that it keeps while the inspector is open. A button gives way only to its
 * opposite, such as Crash to Restart. Any other that no longer applies is disabled, so nothing moves under the pointer.
 */
import type { ListedAction } from './action-spec.ts';
import type { StringId } from '../languages/words.ts';
import type { Field } from './text/format.ts';

export interface ActionPlace {
  readonly spec: ListedAction;
  readonly label: StringId;
  /** Whether the action applies now. */
  readonly isOffered: boolean;
}

/** By the name of the place, in the order in which they appeared. */
export type ActionPlaces = ReadonlyMap<string, ActionPlace>;

/** The places of every node's first row. */
const firstRow: readonly string[] = ['power', 'health'];
const rareFaults: readonly string[] = ['freeze', 'skew', 'wipe'];
/** How many facts about a node are in sight. */
const mostFacts = 4;

/** The place of each action that shares one with its opposite. A cure takes precedence over a further fault. */
function sharedPlaces(offered: readonly string[]): ReadonlyMap<string | undefined, string> {
  const power = ['crash', 'recover'].find((action) => offered.includes(action));
  const health = ['thaw', 'repair', 'recover', 'slow'].find((action) => action !== power && offered.includes(action));
  const link = ['heal', 'cut'].find((action) => offered.includes(action));
  return new Map([
    [power, 'power'],
    [health, 'health'],
    [link, 'link'],
  ]);
}

/**
 * @param before - The places that this inspector has had so far.
 * @param offered - The actions that apply now.
 */
export function placeActions(
  before: ActionPlaces,
  offered: readonly string[],
  specs: readonly ListedAction[],
): ActionPlaces {
  const specOf = (action: string) => specs.find((spec) => spec.action === action);
  const places = new Map([...before].map(([name, place]) => [name, { ...place, isOffered: false }]));

  const shared = sharedPlaces(offered);
  for (const spec of offered.flatMap((action) => specOf(action) ?? [])) {
    const name = shared.get(spec.action) ?? spec.action;
    // `recover` restarts a node that is down, and repairs one that runs.
    const label = name === 'power' && spec.action === 'recover' ? 'action.restart' : spec.label;
    places.set(name, { spec, label, isOffered: true });
  }

  // A node that is down cannot be slowed yet, but the place is held for when it has restarted.
  const slow = specOf('slow');
  if (slow && shared.get('recover') === 'power' && !places.has('health'))
    places.set('health', { spec: slow, label: slow.label, isOffered: false });
  return places;
}

/** Sorts the places into the first row, the node's other main actions, and the rare ones, which are folded away. */
export function rowsOf(places: ActionPlaces): Record<'first' | 'main' | 'rare', readonly ActionPlace[]> {
  const others = [...places].filter(([name]) => !firstRow.includes(name)).map(([, place]) => place);
  // Slow down is among these while a cure has its place.
  const isRare = ({ spec }: ActionPlace): boolean =>
    places.has('power') && (spec.isRare ?? [...rareFaults, 'slow'].includes(spec.action));

  return {
    first: firstRow.flatMap((name) => places.get(name) ?? []),
    main: others.filter((place) => !isRare(place)),
    rare: others.filter(isRare),
  };
}

/** The fields that are in sight, and those that are folded away. A message or an entry is selected for all of its facts. */
export function splitFields(fields: readonly Field[], kind: string): Record<'facts' | 'details', readonly Field[]> {
  const facts = fields.filter(({ isRaw }) => !isRaw).slice(0, kind === 'node' ? mostFacts : undefined);
  return { facts, details: fields.filter((field) => !facts.includes(field)) };
}
