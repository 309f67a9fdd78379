/** The faults and takeovers that lead the network's status sentence. */
import { canAccept } from '../../models/network-partition/readouts.ts';
import { localClockUs } from '../../models/network-partition/state.ts';
import { commonFaults } from '../../story/text/faults-in-force.ts';
import { statusSentence, succession } from '../../story/text/status.ts';
import type { PartitionMoment } from './network-partition.types.ts';
import { effect, isReconciling } from './network-partition.words.ts';

function faults(moment: PartitionMoment) {
  const { state, nowUs } = moment;
  const nodes = [...state.nodes.values()].map((node) => {
    const skewUs = 1000 * Math.round((localClockUs(node, nowUs) - nowUs) / 1000);
    return { id: node.id, up: node.up, frozen: node.frozen, skewUs };
  });
  const services = Object.entries({ f1: state.fencer, l1: state.lock, s1: state.storage });
  const stopped = services.flatMap(([id, { up }]) => (up ? [] : { id, up, frozen: false }));
  return commonFaults(moment, [...nodes, ...stopped], [...state.clients.keys()]);
}

/** In a split brain, no node has taken over, because the old primary goes on too. */
function takeover(moment: PartitionMoment) {
  const { state } = moment;
  if (isReconciling(moment)) return undefined;

  const [only, rival] = [...state.nodes.values()].filter((node) => canAccept(state, node));
  const holder = state.config.policy === 'fencing-token' ? state.lock.holder : rival ? undefined : only?.id;
  const old = moment.last?.('partition.promote')?.node ?? 'n1';
  // A node has the lock from the moment of the grant, although the message takes a while to reach it.
  if (state.config.policy === 'fencing-token' && holder && holder !== old)
    return { heirs: [holder], old, timeUs: moment.nowUs };

  return succession(moment, 'partition.promote', holder, state.stats.promotions === 1 && 'n1');
}

export const sentence = statusSentence({ faults, takeover, effect });
