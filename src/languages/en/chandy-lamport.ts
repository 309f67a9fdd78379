/** English strings for `<ds-chandy-lamport>`. */
import { captions, titles } from './figures/chandy-lamport.ts';

export const strings = {
  'chandy-lamport.title': 'Chandy–Lamport snapshot',
  ...titles,
  ...captions,
  'chandy-lamport.node.n1': 'Paris',
  'chandy-lamport.node.n2': 'Tokyo',
  'chandy-lamport.node.n3': 'Lima',
  'chandy-lamport.node.n4': 'Accra',
  'chandy-lamport.node.n5': 'Oslo',
  'chandy-lamport.node.n6': 'Delhi',
  'chandy-lamport.text.cannot-send': '{node} cannot send to {peer}. Choose another node.',
  'chandy-lamport.recorded': 'Recorded',
  'chandy-lamport.missed': 'Not recorded',
  'chandy-lamport.text.marker': 'marker',
  'chandy-lamport.text.transfer': 'Transfer',
  'chandy-lamport.text.take-snapshot': 'Take snapshot',
  'chandy-lamport.text.balance': 'Marker, balance',
  'chandy-lamport.text.channel': 'Recorded channel',
  'chandy-lamport.text.in-branches': 'In branches',
  'chandy-lamport.text.in-snapshot': 'In snapshot',
  'chandy-lamport.text.conservation': 'Conservation',
  'chandy-lamport.text.sends': '{node} sends ${number} to {peer}.',
  'chandy-lamport.text.records': '{node} records {amount} and sends markers.',
  'chandy-lamport.text.in-flight': '{node} records that {amount} was in flight from {peer}.',
  'chandy-lamport.text.wrong': 'The snapshot adds up to {amount}, but the bank has {total}.',
  'chandy-lamport.text.lost': 'The marker from {peer} to {node} was lost, so the latest snapshot can never finish.',
  'chandy-lamport.text.down': 'A new snapshot needs a marker from every branch, so it cannot finish without {node}.',
  'chandy-lamport.text.cut': 'A new snapshot cannot finish, because it needs a marker from {peer} to {node}.',
  'chandy-lamport.text.unfinished':
    'The latest snapshot is not finished, because {node} has yet to receive the marker from {peer}.',
  'chandy-lamport.text.finished': 'The latest snapshot is finished, because a marker has arrived on every channel.',
  'chandy-lamport.text.rule-1': 'Any node can start a snapshot by recording its own state.',
  'chandy-lamport.text.rule-2':
    'After recording, a node sends a marker on each outgoing channel, before it sends anything else.',
  'chandy-lamport.text.rule-3': 'A node that receives a marker and has not recorded its state yet does so at once.',
  'chandy-lamport.text.rule-4':
    'The state of a channel is what arrives on it after the receiver has recorded, and before the marker.',
  'chandy-lamport.text.rule-5':
    'The snapshot is complete when every node has received a marker on each incoming channel.',
};
