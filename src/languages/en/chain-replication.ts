/** English strings for `<ds-chain-replication>`. */
import { captions, titles } from './figures/chain-replication.ts';

export const strings = {
  'chain-replication.title': 'Chain replication',
  'chain-replication.node.server': 'Server {number}',
  'chain-replication.node.master': 'Master',
  'chain-replication.node.client1': 'Ann',
  'chain-replication.node.client2': 'Ben',
  'chain-replication.text.idle': 'Idle',
  'chain-replication.text.client': 'Client',
  'chain-replication.text.write': 'Write',
  'chain-replication.text.read': 'Read',
  'chain-replication.text.writing': 'Writing {value}',
  'chain-replication.text.reading': 'Reading',
  'chain-replication.text.wrote': 'Wrote {value}',
  'chain-replication.text.result': 'Read {value}',
  'chain-replication.text.write-call': 'write({value})',
  'chain-replication.text.read-call': 'read',
  'chain-replication.text.read-result': 'read → {value}',
  'chain-replication.text.last-read': 'Last read',
  'chain-replication.text.linearizability': 'Linearizability',
  'chain-replication.text.no-order': 'No single order explains {list}.',
  'chain-replication.text.then': '{first}, then {rest}',
  'chain-replication.text.server': 'Server',
  'chain-replication.text.master': 'Master',
  'chain-replication.text.head': 'Head',
  'chain-replication.text.middle': 'Middle',
  'chain-replication.text.tail': 'Tail',
  'chain-replication.text.alone': 'Head, Tail',
  'chain-replication.text.out': 'Out',
  'chain-replication.text.pending': 'Pending write',
  'chain-replication.text.confirmed': 'Confirmed',
  'chain-replication.text.length': 'Chain length',
  'chain-replication.text.write-message': 'write {value}',
  'chain-replication.text.update': 'update {value}',
  'chain-replication.text.reply': 'reply',
  'chain-replication.text.reply-value': 'reply {value}',
  'chain-replication.text.ack': 'ack',
  'chain-replication.text.chain': 'chain',
  'chain-replication.text.heartbeat': 'heartbeat',
  'chain-replication.text.reads': '{node} reads {value} from {peer}.',
  'chain-replication.text.confirms': '{node} confirms the write to {peer}.',
  'chain-replication.text.removes': 'The master removes {node} from the chain.',
  'chain-replication.text.call-by': 'n{number} {call}',
  'chain-replication.text.status-lost': 'No server in the chain has its log any more, so the data is lost.',
  'chain-replication.text.status-broken':
    'No new write can finish until the master removes {node}, which has lost its log.',
  'chain-replication.text.status-unrepaired': 'No new write can finish, because the master cannot remove {node}.',
  'chain-replication.text.status-paused': 'New writes must wait for {node}.',
  'chain-replication.text.status-severed': 'New writes must wait, because {node} cannot pass them on to {peer}.',
  'chain-replication.text.status-stranded':
    'Requests from {nodes} can go unanswered, because a client needs both ends of the chain.',
  'chain-replication.text.status-no-master':
    'Without the master, a server that fails cannot be removed from the chain.',
  'chain-replication.text.status-mistaken':
    'Here, the master relies on heartbeats, so it removed {node}, which had not crashed.',
  'chain-replication.text.status-single': 'Only {node} is left in the chain, so it is both the head and the tail.',
  'chain-replication.text.status-whole': 'The chain leads from its head, {head}, to its tail, {tail}.',
  'chain-replication.text.status-shortened':
    'The master has removed {nodes}. The head is {head}, and the tail is {tail}.',
  'chain-replication.text.rule-1': 'The servers form a chain. Clients send writes to the head, and reads to the tail.',
  'chain-replication.text.rule-2':
    'A server applies a write and passes it to its successor. The write stays pending until it is acknowledged.',
  'chain-replication.text.rule-3':
    'The tail confirms the write to the client, and sends an acknowledgement back up the chain.',
  'chain-replication.text.rule-4':
    'A master removes a server that has failed, and tells the servers and the clients the new chain.',
  'chain-replication.text.rule-5':
    'A server with a new successor sends it the pending writes. One that becomes the tail confirms them.',
  ...titles,
  ...captions,
};
