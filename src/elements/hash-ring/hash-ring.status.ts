/** The faults that lead the ring's status sentence. */
import { serverId } from '../../models/hash-ring/state.ts';
import { commonFaults } from '../../story/text/faults-in-force.ts';
import { withNodeNames } from '../../story/text/names.ts';
import { statusSentence } from '../../story/text/status.ts';
import type { RingMoment } from './hash-ring.types.ts';
import { effect } from './hash-ring.words.ts';
import { serverWords } from './named-keys.ts';

function faults(moment: RingMoment) {
  const servers = moment.state.servers.map(({ number, up }) => ({ id: serverId(number), up, frozen: false }));
  // A sentence cannot start with a lone letter.
  const name = withNodeNames(moment.name, (id) => serverWords(moment, Number(id.slice(1))));
  return commonFaults({ ...moment, name, state: {} }, servers);
}

export const sentence = statusSentence({ faults, effect });
