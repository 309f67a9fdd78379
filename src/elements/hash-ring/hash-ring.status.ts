/** The faults that lead the ring's status sentence. */
import { serverId } from '../../models/hash-ring/state.ts';
import type { Sentence } from '../../story/concept.ts';
import { commonFaults } from '../../story/text/faults-in-force.ts';
import { withNodeNames } from '../../story/text/names.ts';
import { statusSentence } from '../../story/text/status.ts';
import type { RingMoment } from './hash-ring.types.ts';
import { effect } from './hash-ring.words.ts';
import { serverWords } from './named-keys.ts';

function faults(moment: RingMoment) {
  const servers = moment.state.servers.map(({ number, up }) => ({ id: serverId(number), up, frozen: false }));
  return commonFaults({ ...moment, state: {} }, servers);
}

export function sentence(moment: RingMoment): Sentence {
  // A sentence about a fault or a repair cannot start with a lone letter.
  const name = withNodeNames(moment.name, (id) => serverWords(moment, Number(id.slice(1))));
  return statusSentence({ faults, effect: (at) => effect({ ...at, name: moment.name }) })({ ...moment, name });
}
