/** Decides whether a script gets tiers, or seats along an aisle. */
import { memoized } from '../../../models/kernel/memoized.ts';
import type { Script } from '../../../models/script/script.ts';
import { sumBy } from './packing.ts';
import { partnersOf, tiersOf } from './tiers/tiers.ts';

/** A cast of up to this size always gets tiers. */
const smallCast = 5;
/** Beyond any of these, tiers are too tall or too tangled to read. */
const most = { participants: 12, tiers: 5, skips: 3 };

/** Counts the pairs that talk across a tier, and whose arrows therefore go around the side. */
function countSkips(script: Script, tiers: readonly (readonly number[])[]): number {
  const tierOf = (participant: number): number => tiers.findIndex((tier) => tier.includes(participant));
  return sumBy(
    partnersOf(script),
    (partners, participant) => [...partners].filter((other) => tierOf(other) > tierOf(participant) + 1).length,
  );
}

/** Whether a cast is too large for tiers. Only tiers can show state, so a script with state keeps them. */
export const needsSeats = memoized((script: Script): boolean => {
  const { participants, rows } = script;
  const showsState = rows.some((row) => 'values' in row || 'fate' in row);
  if (participants.length <= smallCast || showsState) return false;

  const tiers = tiersOf(script, [...participants.keys()]);
  return participants.length > most.participants || tiers.length > most.tiers || countSkips(script, tiers) > most.skips;
});
