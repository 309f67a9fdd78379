/** English strings for `<ds-logical-clocks>`. */
import { captions, titles } from './figures/logical-clocks.ts';

export const strings = {
  'logical-clocks.title': 'Logical clocks',
  ...titles,
  ...captions,
  'logical-clocks.node.n1': 'Paris',
  'logical-clocks.node.n2': 'Tokyo',
  'logical-clocks.node.n3': 'Lima',
  'logical-clocks.node.n4': 'Accra',
  'logical-clocks.node.n5': 'Oslo',
  'logical-clocks.node.n6': 'Delhi',
  'logical-clocks.text.cannot-send': '{node} cannot send to {peer}. Choose another node.',
  'logical-clocks.before': 'before {event}',
  'logical-clocks.unrelated': 'concurrent with {event}',
  'logical-clocks.note.path': 'A path leads from A to C, so A happened before C.',
  'logical-clocks.text.send': 'Send',
  'logical-clocks.text.work': 'Work',
  'logical-clocks.text.lamport': 'Lamport {number}',
  'logical-clocks.text.own': 'Own events',
  'logical-clocks.text.others': 'Events of others',
  'logical-clocks.text.message': 'Message',
  'logical-clocks.text.causal-order': 'Causal order',
  'logical-clocks.text.sends': '{node} sends {peer} a message with the timestamps {stamp}.',
  'logical-clocks.text.receives': '{node} receives {other} and moves its clocks to {stamp}.',
  'logical-clocks.text.works': '{node} does some work of its own at {stamp}.',
  'logical-clocks.text.too-low': '{node} stamped an event {stamp}, although {other} happened before it.',
  'logical-clocks.text.down': 'The Lamport clock of {node} stays at {number}. No other clock waits for it.',
  'logical-clocks.text.concurrent': 'The latest events on {node} and {peer} are concurrent.',
  'logical-clocks.text.ordered': 'The latest event on {node} happened before the latest event on {peer}.',
  'logical-clocks.text.rule-1':
    'Each node has a Lamport counter, and a vector with one counter per node. All start at 0.',
  'logical-clocks.text.rule-2':
    'For every event, including a send, a node adds 1 to its Lamport counter and to its own entry in the vector.',
  'logical-clocks.text.rule-3': 'A message carries both timestamps of the event that sent it.',
  'logical-clocks.text.rule-4':
    'A receiver first raises each of its counters to the message’s, if that is higher. Then it counts the event.',
  'logical-clocks.text.rule-5':
    'One event happened before another if, and only if, its vector is lower in some entry and higher in none.',
};
