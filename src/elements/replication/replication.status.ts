/** The faults and takeovers that lead the status sentence, with a primary or with peers. */
import { commonFaults } from '../../story/text/faults-in-force.ts';
import { statusSentence } from '../../story/text/status.ts';
import { byKind } from './kinds.ts';
import * as peers from './peers.words.ts';
import type { PeersMoment, ReplicationMoment } from './replication.types.ts';
import { effect } from './replication.words.ts';

function faults(moment: ReplicationMoment) {
  const { state, text, name } = moment;
  const [way = '', factor = 1] = [...state.slowLinks].find(([, each]) => each > 1) ?? [];
  const [from = '', to = ''] = way.split('>');
  const slowLink = {
    action: 'slow',
    ids: way ? [way] : [],
    say: () => text('replication.slow-way', { from: name(from), to: name(to), factor }),
  };
  return [...commonFaults(moment, [...state.servers.values()]), slowLink];
}

function takeover({ state, last }: ReplicationMoment) {
  const failover = last?.('replication.failover');
  if (failover?.node !== state.primary) return undefined;
  return { heirs: [state.primary], old: String(failover.data['from']), timeUs: failover.timeUs };
}

const peerFaults = (moment: PeersMoment) => commonFaults(moment, [...moment.state.peers.values()]);

export const sentence = byKind(
  statusSentence({ faults, takeover, effect }),
  statusSentence({ faults: peerFaults, effect: peers.effect }),
);
