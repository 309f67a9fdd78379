/** Shows the last membership change: circles each moved key, and counts them as they arrive. */
import { keysAt } from '../../../models/hash-ring/moves.ts';
import type { MoveReport } from '../../../models/hash-ring/moves.ts';
import { turnOf } from '../../../models/hash-ring/state.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { shows } from '../../../story/picture/layers.ts';
import { isReadersChange, isRehashed, readersWalk } from '../hash-ring.free-play.ts';
import type { RingMoment } from '../hash-ring.types.ts';
import { flightsOf, isEmpty } from './flights.ts';
import { ownerRole } from './racks.ts';
import { radii } from './ring.ts';

/** The keys that moved when a server last joined or left, or the reader changed a setting, if keys are drawn. */
function moveOf(moment: RingMoment) {
  const { lastChange, lastMove } = moment.state;
  // Beside the answer to a lookup, the count would seem to be its result.
  if (!lastChange || isEmpty(moment.state) || !shows(moment, 'keys') || readersWalk(moment)) return null;
  return lastChange.kind !== 'rebuild' || (isReadersChange(moment) && !isRehashed(moment)) ? lastMove : null;
}

export function circleMoved(moment: RingMoment, picture: PictureBuilder): void {
  const { handOvers, placement } = moment.state;
  // The model only keeps a sample of a large move, and circling just those keys would understate it.
  if (handOvers.length !== moveOf(moment)?.count) return;
  for (const { key, to } of handOvers) {
    const turn = turnOf(placement.positions[key]!);
    picture.trace({ id: `moved-${key}`, radius: radii.rail, from: turn, to: turn, role: ownerRole(to), rings: 'from' });
  }
}

/** The count stands inside the ring, unless the racks fill it. */
export const countZ = ({ state }: RingMoment, isInFront = false): number =>
  state.servers.length > 6 ? radii.plate + 0.6 : isInFront ? 2.05 : -2.05;

type Count = `hash-ring.moved${'' | '-short' | '-or-modulo'}`;

function countLabel(moment: RingMoment, z: number, final: Count) {
  const { state, nowUs, text } = moment;
  const move = moveOf(moment);
  if (!move) return null;
  const count = move.count - flightsOf(state).filter(({ endUs }) => nowUs < endUs).length;
  // The readouts already give the final number of keys moved, so a running count needs other words.
  const words =
    count < move.count
      ? text('hash-ring.arriving', { count, moving: move.count })
      : text(final, { count, keys: keysAt(move), modulo: byModulo(move) });
  return { id: 'moved', at: { x: 0, y: 0, z }, text: words, role: 'text', priority: 'note', side: 'centre' } as const;
}

export function drawCount(
  moment: RingMoment,
  z: number,
  picture: PictureBuilder,
  final: Count = 'hash-ring.moved',
): void {
  const label = countLabel(moment, z, final);
  if (label) picture.label({ ...label, ground: 'plain', strong: true });
}

/** Hash mod N is an alternative only for a change of servers. */
export const isComparable = ({ state }: RingMoment): boolean =>
  state.config.algorithm !== 'modulo' && state.lastChange?.kind !== 'rebuild';

/** How many keys hash mod N would have moved. */
const byModulo = (move: MoveReport): number => Math.round(move.modulo * keysAt(move));

/** Writes the number of keys that moved, beside that of hash mod N, at a height above the far edge. */
export function drawSavings(moment: RingMoment, y: number, picture: PictureBuilder): void {
  const move = moveOf(moment);
  if (!move || moment.state.lastChange?.kind === 'rebuild') return;
  const text = moment.text('hash-ring.moved-or-modulo', {
    count: move.count,
    keys: keysAt(move),
    modulo: byModulo(move),
  });
  const look = { role: 'text', priority: 'fact', side: 'centre', ground: 'plain', strong: true, sure: true } as const;
  picture.label({ id: 'savings', at: { x: 0, y, z: -radii.plate }, text, ...look });
}

/** A small count, beside the number that hash mod N would have moved. */
export function drawComparedCount(moment: RingMoment, picture: PictureBuilder): void {
  const { state, tall, text } = moment;
  const label = countLabel(moment, countZ(moment), tall ? 'hash-ring.moved-short' : 'hash-ring.moved');
  if (!label) return;
  const modulo = text('{count}', { count: byModulo(state.lastMove!) });
  const badge = isComparable(moment) && { badge: `mod N: ${modulo}` };
  picture.label({ ...label, ...badge, ground: 'pill', small: true });
}
