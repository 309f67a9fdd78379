/** Decides which participants appear on one branch of a script. The others get no card while that branch plays. */
import { holdingsAfter } from '../../../../models/script/holdings.ts';
import type { Script } from '../../../../models/script/script.ts';
import { boxOf, stemsOf } from './tiers.ts';

/** Whether a message or a note in one of these rows names a participant. */
function isNamedIn({ rows }: Script, someRows: readonly number[], participant: number): boolean {
  return someRows.some((at) => {
    const row = rows[at];
    return row && 'from' in row && (row.from === participant || row.to === participant);
  });
}

/** Whether two participants are in the same box, or are numbered with the same stem. */
function belongTogether(script: Script, one: number, other: number): boolean {
  const box = boxOf(script, one);
  const stem = stemsOf(script)[one];
  return (box !== undefined && box === boxOf(script, other)) || (stem !== undefined && stem === stemsOf(script)[other]);
}

/** The participants that appear on a branch, which is given by the rows that it plays. */
export function castOn(script: Script, path: readonly number[]): number[] {
  const everyone = [...script.participants.keys()];
  const active = everyone.filter((participant) => isNamedIn(script, path, participant));
  const holdingsByStep = Array.from({ length: path.length + 1 }, (_, step) => holdingsAfter(script, path, step));
  const finalHoldings = holdingsAfter(script, path, path.length);

  // A participant does not exist while its status is `none`, or before a message creates it.
  const neverExists = (participant: number): boolean =>
    script.participants[participant]?.createdBy !== undefined ||
    holdingsByStep.every((holdings) =>
      holdings.some(({ owner, value }) => owner === participant && value.kind === 'status' && !value.text),
    );

  return everyone.filter((participant) => {
    if (active.includes(participant)) return true;
    if (neverExists(participant)) return false;

    const holdsValue = finalHoldings.some(({ owner, peer }) => owner === participant || peer === participant);
    const isIdleOnEveryBranch = !isNamedIn(script, [...script.rows.keys()], participant);
    const isBesideActivePeer = active.some((other) => belongTogether(script, participant, other));
    return holdsValue || isIdleOnEveryBranch || isBesideActivePeer;
  });
}
