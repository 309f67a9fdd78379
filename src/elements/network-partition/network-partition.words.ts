/** The network's main text: facts, status sentence, readouts and verdicts. */
import type { ModelEvent } from '../../models/kernel/model.ts';
import { hasCuts, isCut, isSevered } from '../../models/kernel/network-state.ts';
import { descends } from '../../models/network-partition/clock.ts';
import { versionsOf } from '../../models/network-partition/stored.ts';
import { canAccept, readouts as readoutsOf, sidesServed } from '../../models/network-partition/readouts.ts';
import type { PartitionNode, PartitionState } from '../../models/network-partition/state.ts';
import { primariesOf } from '../../models/network-partition/state.ts';
import { tilesOf } from '../../models/network-partition/views.ts';
import type { Role } from '../../scene/picture.ts';
import type { Breach, Fact, Sentence } from '../../story/concept.ts';
import { latest } from '../../story/picture/answers.ts';
import { clashesIn } from './stories/intro.ts';
import { partitionScenarios } from './stories/scenarios.ts';
import { storyFacts, withDamage } from '../../story/story-facts.ts';
import { harmFact } from '../../story/text/harm-fact.ts';
import { allOf } from '../../story/text/lists.ts';
import { keyName } from '../../story/text/node-names.ts';
import { keyShown } from './drawing/tiles.ts';
import type { Key, PartitionMoment } from './network-partition.types.ts';
import { isEarlier } from '../../story/reader-actions.ts';
import { experimentSentence } from './network-partition.experiment.ts';
import { naming } from '../../story/text/status.ts';
import type { Effect } from '../../story/text/status.ts';
import { idsOf } from '../../story/text/faults-in-force.ts';

const nodesOf = ({ nodes }: PartitionState): readonly PartitionNode[] => [...nodes.values()];

const explained = ({ text }: PartitionMoment, key: Key<''> & Key<'', '-rest'>): Sentence => ({
  strong: text(`network-partition.${key}`),
  rest: text(`network-partition.${key}-rest`),
});

/** A count for the whole run, of which `event` is the latest. */
const totalFact = (moment: PartitionMoment, key: Key<''>, count: number, role: Role, event?: ModelEvent | null): Fact =>
  harmFact('network-partition', moment, {
    label: moment.text(`network-partition.${key}`),
    count,
    role,
    isEarlier: isEarlier(moment, event),
  });

export const readoutFacts = {
  primaryCount({ state, text }: PartitionMoment): Fact {
    const primaries = primariesOf(state).length;
    return {
      label: text('network-partition.primaries'),
      value: text('{primaries}', { primaries }),
      note: text('network-partition.of', { nodes: state.nodes.size }),
      role: primaries > 1 ? 'warn' : 'text',
    };
  },
  sidesServed: ({ state, text }: PartitionMoment): Fact => ({
    label: text('network-partition.writers'),
    value: text('{count}', { count: sidesServed(state) }),
    note: text('network-partition.of', { nodes: state.clients.size }),
  }),
  conflicts: (moment: PartitionMoment): Fact =>
    totalFact(moment, 'conflicts', moment.state.stats.conflicts, 'warn', moment.last?.('partition.conflict')),
  tokensRefused(moment: PartitionMoment): Fact {
    const refusal = moment.last?.('partition.token', ({ data }) => !data['accepted']);
    return totalFact(moment, 'tokens-refused', moment.state.stats.tokensRefused, 'text', refusal);
  },
  lostUpdates: (moment: PartitionMoment): Fact =>
    totalFact(moment, 'lost', moment.state.stats.lostUpdates, 'fail', latestLoss(moment)),
};

export const usualFacts = (moment: PartitionMoment): readonly Fact[] =>
  (['primaryCount', clashesIn(moment.state.config), 'lostUpdates'] as const).map((name) => readoutFacts[name](moment));

export function facts(moment: PartitionMoment): readonly Fact[] {
  const told = storyFacts(partitionScenarios, moment, readoutFacts);
  return told ? withDamage(moment, told, () => usualFacts(moment)) : usualFacts(moment);
}

/** The sentence for `fencing-token`: which node holds the lock, and which wrongly believes it does. */
function tokenSentence({ state, text, name, nowUs }: PartitionMoment): Effect {
  const { lock, storage } = state;
  const unchecked = state.config.noTokenCheck ? 'unchecked' : undefined;
  const stale = nodesOf(state).find(
    ({ up, volatile }) => up && volatile.role === 'primary' && volatile.epoch < lock.token,
  );
  if (stale !== undefined) {
    const values = {
      name: name(stale.id),
      token: stale.volatile.epoch,
      highest: storage.highest,
      newest: lock.token,
    };
    if (stale.frozen)
      return naming('freeze', [stale.id], {
        strong: text('network-partition.paused', values),
        rest: text('network-partition.paused-rest', values),
      });
    const isRefused = storage.highest > stale.volatile.epoch;
    return {
      strong: text('network-partition.stale-holder', values),
      rest: text(`network-partition.${unchecked ?? (isRefused ? 'stale-holder-rest' : 'stale-taken')}`, values),
    };
  }
  const values = { name: name(lock.holder ?? ''), token: lock.token };
  return lock.leaseEndsUs > nowUs
    ? {
        strong: text('network-partition.holder', values),
        rest: text(`network-partition.${unchecked ?? 'holder-rest'}`),
      }
    : { strong: text('network-partition.free', values), rest: text('network-partition.free-rest') };
}

/** The sentence for a split brain: several nodes accept writes because the old primary never stepped down. */
function splitSentence({ state, text, name }: PartitionMoment, able: readonly PartitionNode[]): Sentence {
  const [old, young] = [...able].sort((a, b) => a.volatile.epoch - b.volatile.epoch);
  const isSilence =
    young!.volatile.suspects.has(old!.id) &&
    !canReach(state, old!.id, young!.id) &&
    !canReach(state, young!.id, old!.id);
  return {
    strong: text('network-partition.split', { count: able.length }),
    rest: isSilence
      ? text('network-partition.split-rest', { old: name(old!.id), young: name(young!.id) })
      : text('network-partition.split-rest-told'),
  };
}

/** Whether messages from one node can currently reach another, directly or indirectly. */
function canReach({ nodes, network }: PartitionState, from: string, to: string): boolean {
  const reached = new Set([from]);
  for (const here of reached)
    for (const { id, up, frozen } of nodes.values()) if (up && !frozen && !isCut(network, here, id)) reached.add(id);
  return reached.has(to);
}

/** The sentence for a single primary that not every node follows. */
function partedSentence(
  moment: PartitionMoment,
  running: readonly PartitionNode[],
  one: PartitionNode,
  policy: Key<'one-side-rest.'>,
): Sentence {
  const { state, text, name } = moment;
  const away = running.filter(({ id }) => isSevered(state, one.id, id));
  const isStillHeard = away.length > 0 && away.every(({ id }) => !isCut(state.network, one.id, id));
  if (policy === 'dual-primary' && isStillHeard)
    return {
      strong: text('network-partition.one-side', { name: name(one.id) }),
      rest: text('network-partition.still-heard'),
    };

  const ms = Math.round(state.config.detectTimeoutUs / 1000);
  return {
    strong: text(`network-partition.${away.length > 0 ? 'one-side' : 'goes-on'}`, { name: name(one.id) }),
    rest: text(`network-partition.${away.length > 0 ? 'one-side-rest' : 'whole-rest'}.${policy}`, { ms }),
  };
}

/**
 * Whether a split brain is ending: from the heal until one primary is left, it has seen every node's writes, and no
 * node holds one that it has discarded. Each of those steps is too short for a sentence of its own.
 */
export function isReconciling(moment: PartitionMoment): boolean {
  const { state } = moment;
  const running = nodesOf(state).filter(({ up, frozen }) => up && !frozen);
  const [one, rival] = running.filter((node) => canAccept(state, node));
  if (state.config.policy !== 'dual-primary' || !one || hasCuts(state)) return false;

  if (rival) return latest(moment, ['fault.heal', 'partition.promote'])?.type === 'fault.heal';
  const isUnseen = ({ durable }: PartitionNode): boolean => !descends(one.durable.store.context, durable.store.context);
  return running.some(isUnseen) || discardedOn(state, running).length > 0;
}

/** The discarded writes that these nodes still hold, because they have not caught up. */
const discardedOn = ({ stats }: PartitionState, nodes: readonly PartitionNode[]): readonly string[] =>
  nodes
    .flatMap(({ durable }) => [...durable.store.keys.values()])
    .flatMap((each) =>
      each.item.type === 'lww-register'
        ? [`${each.item.stamp.actor}:${each.item.stamp.counter}`]
        : versionsOf(each).map(({ id }) => id),
    )
    .filter((id) => stats.lost.has(id));

/** Counts accepted writes that no node holds. */
const countGone = (state: PartitionState): number =>
  state.stats.lostUpdates - new Set(discardedOn(state, nodesOf(state))).size;

/** The number of writes that a wipe or a merge lost. */
const lostIn = ({ data: { lost } }: ModelEvent): number => (Array.isArray(lost) ? lost.length : Number(lost));

const latestLoss = (moment: PartitionMoment): ModelEvent | undefined =>
  latest(moment, ['fault.wipe', 'partition.merge'], (event) => lostIn(event) > 0);

/** The sentence for lost writes, with the cause of the latest loss if the run still remembers it. */
function lostSentence(moment: PartitionMoment, count: number): Sentence {
  const { text } = moment;
  const loss = latestLoss(moment);
  return {
    strong: text(`network-partition.lost-${count === 1 ? 'one' : 'several'}`, { count }),
    rest: loss
      ? text(`network-partition.lost-rest.${loss.type === 'fault.wipe' ? 'wiped' : 'lww'}`, { count: lostIn(loss) })
      : '',
  };
}

/** The sentence for a healed network, describing what the partition left behind. Null if nothing. */
function healedSentence(moment: PartitionMoment, running: readonly PartitionNode[]): Sentence | null {
  const { state, text, last } = moment;
  const key = keyShown(state);
  const isAllThere = state.stats.lostUpdates === 0 && state.witness.wiped === 0;
  const siblings = Math.max(
    ...running.map((node) => tilesOf(node).filter((tile) => tile.key === key && tile.siblings.length > 0).length),
  );
  // Steady writes replace siblings before a sentence about them can be read.
  const isFlowing = state.config.writeRate > 0;
  if (siblings > 1 && !isFlowing)
    return {
      strong: text(`network-partition.${isAllThere ? 'undecided' : 'undecided-now'}`),
      rest: text('network-partition.undecided-rest', { count: siblings, key: keyName(moment.name, key ?? '') }),
    };
  const gone = countGone(state);
  if (gone > 0 && !isEarlier(moment, latestLoss(moment))) return lostSentence(moment, gone);

  const isRecent = (type: string): boolean => Boolean(last?.(type)) && !isEarlier(moment, last?.(type));
  if (isFlowing && state.config.resolve === 'siblings' && isRecent('partition.conflict'))
    return explained(moment, 'conflicted');
  return state.config.resolve === 'crdt' && isRecent('partition.merge') ? explained(moment, 'joined') : null;
}

/** Describes the current state and its cause. */
export function effect(moment: PartitionMoment): Effect {
  const usual = systemSentence(moment);
  return moment.readerActions ? experimentSentence(moment, usual) : usual;
}

function systemSentence(moment: PartitionMoment): Effect {
  const { state, text, name } = moment;
  const { policy, detectTimeoutUs } = state.config;
  const nodes = nodesOf(state);
  const running = nodes.filter(({ up, frozen }) => up && !frozen);
  const nobodyWrites = (strong: Key<''>): Sentence => ({
    strong: text(`network-partition.${strong}`),
    rest: text('network-partition.all-down-rest'),
  });
  if (nodes.every(({ up }) => !up)) return naming('crash', idsOf(nodes), nobodyWrites('all-down'));
  if (running.length === 0) return nobodyWrites('none-runs');
  if (policy === 'fencing-token') return tokenSentence(moment);
  if (isReconciling(moment)) return explained(moment, 'reconciling');
  const able = nodes.filter((node) => canAccept(state, node));
  if (able.length > 1) return splitSentence(moment, able);
  const fenced = nodes.filter(({ fencedBy }) => fencedBy !== null);
  if (fenced.length > 0)
    return naming('crash', idsOf(fenced), {
      strong: text(`network-partition.fenced-${fenced.length === 1 ? 'one' : 'several'}`, {
        names: allOf(
          fenced.map(({ id }) => name(id)),
          text,
        ),
      }),
      rest: text('network-partition.fenced-rest', { count: fenced.length }),
    });
  const isCutNow = running.some((a) => running.some((b) => isCut(state.network, a.id, b.id)));
  // Under the other policies, a takeover follows the first suspicion too soon for a sentence between them.
  if (policy === 'quorum' && isCutNow && running.every(({ volatile }) => volatile.suspects.size === 0))
    return {
      strong: text('network-partition.unnoticed'),
      rest: text('network-partition.unnoticed-rest', { ms: Math.round(detectTimeoutUs / 1000) }),
    };
  const [one] = able;
  if (one === undefined)
    return {
      strong: text('network-partition.nobody'),
      rest: text(
        policy === 'quorum' ? 'network-partition.nobody-rest.quorum' : `network-partition.whole-rest.${policy}`,
      ),
    };
  const healed = isCutNow ? null : healedSentence(moment, running);
  if (healed !== null) return healed;
  const isHeard = !isCutNow && nodes.every((node) => running.includes(node) && node.volatile.primary === one.id);
  return isHeard
    ? {
        strong: text('network-partition.whole', { name: name(one.id) }),
        rest: text(`network-partition.whole-rest.${policy}`),
      }
    : partedSentence(moment, running, one, policy);
}

/** The measures describe each readout. */
export const readouts = ({ state, nowUs }: PartitionMoment) => readoutsOf(state, nowUs);

/** The violations that an author can name in `expect`. */
export function verdicts({ state, text }: PartitionMoment): readonly Breach[] {
  const { conflicts, lostUpdates } = state.stats;
  const able = nodesOf(state)
    .filter((node) => canAccept(state, node))
    .map(({ id }) => id);
  const found: Breach[] = [];
  if (able.length > 1) {
    const message = text('network-partition.verdict.primaries', { count: able.length });
    found.push({ verdict: 'one-primary', message, witness: able });
  }
  if (conflicts > 0)
    found.push({ verdict: 'no-conflict', message: text('network-partition.verdict.conflicts', { count: conflicts }) });
  if (lostUpdates > 0)
    found.push({ verdict: 'no-lost-write', message: text('network-partition.verdict.lost', { count: lostUpdates }) });
  return found;
}
