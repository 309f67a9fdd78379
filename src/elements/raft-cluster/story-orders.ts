/** The commands that a story's client has sent, whatever their words. */
import { eventsOf } from '../../story/past-events.ts';
import type { RaftMoment } from './raft-cluster.types.ts';

/** In the order of sending, without those of `client-rate`. */
export function ordersOf(moment: Pick<RaftMoment, 'state' | 'last'>): string[] {
  const { client, config } = moment.state;
  const ended = eventsOf(moment, 'raft.client').map(({ timeUs, data }) => ({
    op: data['op'],
    command: String(data['value']),
    sentUs: timeUs - Math.round(1000 * Number(data['latency'])),
  }));
  return [...ended, ...client.outstanding.values()]
    .filter(({ op, command }) => op === 'write' && !(config.clientRate > 0 && /^x=\d+$/.test(command)))
    .sort((a, b) => a.sentUs - b.sentUs)
    .map(({ command }) => command);
}
