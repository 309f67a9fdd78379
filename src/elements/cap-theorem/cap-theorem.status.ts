/** The faults that lead the store's status sentence. */
import { commonFaults, idsOf } from '../../story/text/faults-in-force.ts';
import { statusSentence } from '../../story/text/status.ts';
import type { CapMoment } from './cap-theorem.types.ts';
import { effect } from './cap-theorem.words.ts';

function faults(moment: CapMoment) {
  const { replicas, clients } = moment.state;
  const nodes = [...replicas.values()].map(({ id, up, frozen, clockOffsetUs }) => ({
    id,
    up,
    frozen,
    skewUs: clockOffsetUs,
  }));
  return commonFaults(moment, nodes, idsOf(clients));
}

export const sentence = statusSentence({ faults, effect });
