/**
 * Quorum calculations for one set of voters, or two during joint consensus. Independent of logs and roles.
 *
 * @see Ongaro and Ousterhout, extended version (2014), §5.2, §5.3; for joint consensus, §6.
 */

/** The outcome of a vote so far. */
export type VoteResult = 'won' | 'lost' | 'pending';

/** Smallest number of voters that is more than half. Four need three: an even count adds no tolerance. */
export function majority(voters: number): number {
  return Math.floor(voters / 2) + 1;
}

/**
 * The highest log index stored on a majority of voters. A leader can commit it if the entry is from its own term. With
 * four voters, three must have the entry. An empty voter set commits everything, so that the missing half of a joint
 * configuration does not block the other.
 *
 * @param voters - Ids of the voters.
 * @param matchIndex - The highest index known to be stored on a voter, including the leader, or 0.
 * @returns 0 if no entry is on a majority, or Infinity if there are no voters.
 * @see §5.3; for the condition on the term, §5.4.2.
 */
export function majorityIndex(voters: readonly string[], matchIndex: (id: string) => number): number {
  const count = voters.length;
  if (count === 0) return Infinity;
  const needed = majority(count);
  const indices = voters.map((voter) => matchIndex(voter));
  // With nine voters at most, counting is faster than sorting.
  let best = 0;
  for (const index of indices) {
    if (index <= best) continue;
    let holders = 0;
    for (const other of indices) if (other >= index) holders += 1;
    if (holders >= needed) best = index;
  }
  return best;
}

/** A vote is won with a majority of yes votes, and lost once that is impossible. `undefined` means no reply yet. */
export function voteResult(voters: readonly string[], vote: (id: string) => boolean | undefined): VoteResult {
  if (voters.length === 0) return 'won';
  const needed = majority(voters.length);
  let yes = 0;
  let open = 0;
  for (const voter of voters) {
    const answer = vote(voter);
    if (answer === undefined) open += 1;
    else if (answer) yes += 1;
  }
  if (yes >= needed) return 'won';
  return yes + open >= needed ? 'pending' : 'lost';
}

/** Like `majorityIndex`, but both halves of a joint configuration must have the entry. An empty half is ignored. */
export function jointIndex(
  incoming: readonly string[],
  outgoing: readonly string[],
  matchIndex: (id: string) => number,
): number {
  const index = majorityIndex(incoming, matchIndex);
  return outgoing.length === 0 ? index : Math.min(index, majorityIndex(outgoing, matchIndex));
}

/** Like `voteResult`, but both halves must be won. Losing either loses the vote. */
export function jointVote(
  incoming: readonly string[],
  outgoing: readonly string[],
  vote: (id: string) => boolean | undefined,
): VoteResult {
  const first = voteResult(incoming, vote);
  const second = voteResult(outgoing, vote);
  if (first === second) return first;
  return first === 'lost' || second === 'lost' ? 'lost' : 'pending';
}
