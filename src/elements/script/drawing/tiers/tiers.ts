/**
 * Assigns a script's participants to tiers, from its text alone. The width of the stage has no say. A tier is a row of
 * cards, or a column on a wide stage. The space between two tiers is a channel, and an arrow that skips a tier runs in a
 * gutter at the side.
 *
 * Participants stand in written order, and share a tier until one talks to someone in it. Numbered peers, such as
 * `Node 1` to `Node 3`, get a tier of their own even if they talk. A `box` starts and ends a tier.
 */
import { groupBy } from '../../../../models/kernel/group-by.ts';
import { memoized } from '../../../../models/kernel/memoized.ts';
import { assignmentsOf } from '../../../../models/script/holdings.ts';
import { scaleOf } from '../../../../models/script/scale.ts';
import type { Script } from '../../../../models/script/script.ts';
import { runsOf } from '../packing.ts';

/** Participants, by their indices in the script. */
export type Tier = readonly number[];

/** The tiers of one box, of several boxes side by side, or of the participants between two boxes. */
interface Section {
  readonly tiers: readonly Tier[];
  /** The sizes of one box's tiers, such as `1,2`. Undefined if nothing may stand beside the section. */
  readonly shape: string | undefined;
}

/** The most participants in a tier: unrelated ones, numbered peers, and members of boxes that stand side by side. */
const mostUnrelated = 3;
const mostPeers = 5;
const mostInBoxes = 4;
/** Peers whose lists are longer get a tier each, so that the lists line up. */
const longestSharedList = 4;

/** For each participant, its name without its number: `Pod` for `Pod A` or `Pod 2`. Undefined if it is not numbered. */
export const stemsOf = memoized(({ participants }: Script) =>
  participants.map(({ name }) => /^(.+?)(?: [A-Z]| ?\d+)$/.exec(name)?.[1]),
);

export const boxOf = ({ participants }: Script, participant: number): number | undefined =>
  participants[participant]?.box;

/** For each participant, those that it exchanges a message with on any branch. */
export const partnersOf = memoized(({ participants, rows }: Script) => {
  const partners = participants.map(() => new Set<number>());
  for (const row of rows) {
    if (row.kind !== 'message' || row.from === row.to) continue;
    partners[row.from]?.add(row.to);
    partners[row.to]?.add(row.from);
  }
  return partners;
});

/** Whether any of some participants exchanges a message with any of the others. */
const talk = (script: Script, some: Tier, others: Tier): boolean =>
  some.some((one) => others.some((other) => partnersOf(script)[one]?.has(other)));

/** The numbered peers that hold a long list under the same name, such as the replicas of a log. */
export const logHoldersOf = memoized((script: Script): ReadonlySet<number> => {
  const lists = assignmentsOf(script).flatMap(({ owner, value }) => {
    const stem = stemsOf(script)[owner];
    if (value.kind !== 'list' || !stem) return [];

    const isLong = value.items.length > longestSharedList || Boolean(scaleOf(value));
    return { owner, key: `${stem}\n${value.name}`, isLong };
  });

  const holders = [...groupBy(lists, ({ key }) => key).values()].flatMap((namesakes) => {
    const owners = new Set(namesakes.map(({ owner }) => owner));
    return owners.size > 1 && namesakes.some(({ isLong }) => isLong) ? [...owners] : [];
  });
  return new Set(holders);
});

const anyHoldsLog = (script: Script, some: Tier): boolean => some.some((each) => logHoldersOf(script).has(each));

/** Participants with the same stem are peers. Two that talk to each other count only if a third talks to both. */
function arePeers(script: Script, namesakes: Tier): boolean {
  if (namesakes.length !== 2) return namesakes.length > 2;
  if (!talk(script, namesakes, namesakes)) return true;
  return partnersOf(script).some((partners) => namesakes.every((each) => partners.has(each)));
}

/** Divides peers evenly among as few tiers as possible. */
function tiersOfPeers(peers: Tier, mostInTier: number): number[][] {
  const tierCount = Math.ceil(peers.length / mostInTier);
  const size = Math.ceil(peers.length / tierCount);
  return runsOf(peers, (peer) => Math.floor(peers.indexOf(peer) / size));
}

/** The tiers of one box, or of the participants between two boxes. */
function tiersIn(script: Script, members: Tier): Tier[] {
  const tiers: Tier[] = [];
  // The last tier, as long as others may join it.
  let open: number[] | undefined;

  for (const namesakes of runsOf(members, (member) => stemsOf(script)[member] ?? member)) {
    const holdLogs = anyHoldsLog(script, namesakes);
    if (holdLogs || arePeers(script, namesakes)) {
      tiers.push(...tiersOfPeers(namesakes, holdLogs ? 1 : mostPeers));
      open = undefined;
      continue;
    }

    for (const participant of namesakes) {
      if (!open || open.length === mostUnrelated || talk(script, open, [participant])) {
        open = [];
        tiers.push(open);
      }
      open.push(participant);
    }
  }
  return tiers;
}

function sectionOf(script: Script, members: Tier): Section {
  const tiers = tiersIn(script, members);
  const isBox = members.some((member) => boxOf(script, member) !== undefined);
  const mayShareTiers = isBox && !anyHoldsLog(script, members);
  return { tiers, shape: mayShareTiers ? tiers.map(({ length }) => length).join() : undefined };
}

/** Equal boxes stand side by side, if no tier gets too full and the messages between them stay within a tier. */
function fitSideBySide(script: Script, left: Section, right: Section): boolean {
  if (right.shape === undefined || right.shape !== left.shape) return false;

  return left.tiers.every((leftTier, leftIndex) =>
    right.tiers.every((rightTier, rightIndex) =>
      leftIndex === rightIndex ? leftTier.length + rightTier.length <= mostInBoxes : !talk(script, leftTier, rightTier),
    ),
  );
}

function sideBySide(left: Section, right: Section): Section {
  return { ...left, tiers: left.tiers.map((tier, at) => tier.concat(right.tiers[at] ?? [])) };
}

/** @param cast - The participants to show, in written order. */
export function tiersOf(script: Script, cast: readonly number[]): Tier[] {
  const sections: Section[] = [];
  for (const members of runsOf(cast, (participant) => boxOf(script, participant))) {
    const section = sectionOf(script, members);
    const previous = sections.at(-1);
    if (previous && fitSideBySide(script, previous, section)) sections.splice(-1, 1, sideBySide(previous, section));
    else sections.push(section);
  }
  return sections.flatMap(({ tiers }) => tiers);
}
