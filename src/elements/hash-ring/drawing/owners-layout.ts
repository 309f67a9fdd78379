/** The layout of a ring that shows why each server owns what it does. */
import { schemeOf } from '../../../models/hash-ring/state.ts';
import type { ArcMark, Floor, LabelMark, Priority } from '../../../scene/picture.ts';
import { adds, includes } from '../../../story/picture/layers.ts';
import { readersWalk } from '../hash-ring.free-play.ts';
import type { RingMoment } from '../hash-ring.types.ts';
import { countZ } from './moved.ts';
import { letteredPattern } from './racks.ts';
import { at, keyHeadroom, radii, ringLayout } from './ring.ts';
import type { RingLayout } from './ring.ts';
import { takenIn } from './taken.ts';
import type { Taken } from './taken.ts';
import { pinned } from './tokens.ts';
import { widestName } from './roomy-places.ts';

/** With more, keys are dots, tokens have no pins, and the names of arcs would crowd the ring. */
const most = { largeKeys: 16, pins: 12, names: 3 };

interface Named extends Taken {
  readonly place: Floor;
  readonly side: LabelMark['side'];
}

export interface OwnersLayout extends RingLayout {
  /** Whether the ring explains where keys go. Only one with tokens can. */
  readonly hasCauses: boolean;
  readonly hasLargeKeys: boolean;
  readonly pins: readonly ArcMark[];
  /** The arcs that changed hands, and the band that marks them. */
  readonly taken: readonly Taken[];
  readonly rim: { readonly radius: number; readonly opacity: number };
  /** Those that get their heir's name, because several would melt into the rest of the ring. */
  readonly slices: readonly Taken[];
  /** A few long ones, which get their earlier owner's name. */
  readonly names: readonly Named[];
  readonly nameRank: Priority;
  /** Where the number of moved keys stands, if anywhere. */
  readonly countZ: number | undefined;
}

function namesOf(taken: readonly Taken[], hasLargeKeys: boolean): Named[] {
  const longest = [...taken].sort((a, b) => b.to - b.from - (a.to - a.from));
  // Each pair of owners is named once before any is repeated, or one server might seem to get everything.
  const firsts = longest.filter(
    (arc) => arc === longest.find(({ server, heir }) => server === arc.server && heir === arc.heir),
  );
  return [...new Set([...firsts, ...longest])].slice(0, most.names).map((arc) => {
    const turn = (arc.from + arc.to) / 2;
    const { x, z } = at(turn, radii.plate + (taken.length === 1 ? 0.7 : 0.3));
    if (taken.length > 1) return { ...arc, place: { x, z }, side: z > 0 ? 'below' : 'above' };
    // Inside the ring there is room only at the front and the back, and only one arc can be meant.
    if (Math.abs(at(turn, 1).z) <= 0.55) return { ...arc, place: { x, z }, side: 'above' };
    const [across, inset] = hasLargeKeys ? [0.2, 0.95] : [0.3, 0.55];
    const place = { x: across * x, z: Math.sign(z) * (radii.inner - inset - 0.1 * Math.abs(x)) };
    return { ...arc, place, side: 'centre' };
  });
}

/** The labels of an earlier change would compete with the answer to a reader's lookup. */
const hasChanges = (moment: RingMoment): boolean => includes(moment, 'changes') && !readersWalk(moment);

/** Racks outside the ring, or long names in full, leave no room to name the arcs. */
const isCrowded = (moment: RingMoment, { first }: RingLayout, taken: readonly Taken[]): boolean =>
  !!first.flanks || (taken.length > 1 && adds(moment, 'full-names') && widestName(moment) > 40);

/** Full names with their shares fill the ring, unless the racks stand outside. */
function roomyCountZ(moment: RingMoment, { flanks, isRoomy, rows }: RingLayout['first']): number | undefined {
  if (flanks) return 0;
  return adds(moment, 'full-names') && (includes(moment, 'shares') || (isRoomy && rows > 1))
    ? radii.plate + 0.7
    : undefined;
}

/** Among many arcs, the named ones are only examples. The names of servers and keys come first. */
const nameRankOf = ({ hasNames }: RingLayout, taken: readonly Taken[]): Priority =>
  taken.length > 1 && (hasNames || taken.length > most.names) ? 'note' : 'fact';

export function ownersLayout(moment: RingMoment): OwnersLayout {
  const { state } = moment;
  const ring = ringLayout(moment, letteredPattern(moment));
  const { flanks } = ring.first;
  const hasKeys = includes(moment, 'keys');
  const hasCauses = includes(moment, 'cause') && schemeOf(state).tokens;
  const hasLargeKeys = hasCauses && hasKeys && !flanks && state.placement.owners.length <= most.largeKeys;
  const pins = pinned(moment, ring.arcs, most.pins);
  const taken = hasCauses && hasChanges(moment) ? takenIn(state) : [];
  // Without keys that move, even a single arc has to say where a crashed server's share went.
  const fewest = !hasKeys && state.lastChange?.kind === 'crash' ? 1 : 2;
  const slices = pins.length > 0 && taken.length >= fewest ? taken : [];
  const names = isCrowded(moment, ring, taken) ? [] : namesOf(taken, hasLargeKeys);
  // The count gives way to the name of an arc that changed hands.
  const isBackTaken = names.slice(0, 1).some(({ place }) => place.z < 0);
  const nameRank = nameRankOf(ring, taken);
  const shared = { ...ring, hasCauses, hasLargeKeys, pins, taken, slices, names, nameRank };
  const ownZ = roomyCountZ(moment, ring.first);
  if (!hasLargeKeys)
    // The rim is pale enough for the keys on it to show.
    return {
      ...shared,
      rim: { radius: radii.rail, opacity: hasKeys ? 0.45 : 1 },
      countZ: ownZ ?? countZ(moment, isBackTaken),
    };
  // Large keys need the outside, and can be counted by eye.
  const rim = { radius: radii.inner - 0.2, opacity: 1 };
  // The callout of a crash has the count.
  const hasCount = ownZ === undefined && !isBackTaken && state.lastChange?.kind !== 'crash';
  return { ...shared, headroom: keyHeadroom, rim, countZ: hasCount ? countZ(moment) : undefined };
}
