/** English strings for `<ds-causal-broadcast>`. */
import { captions, titles } from './figures/causal-broadcast.ts';

export const strings = {
  'causal-broadcast.title': 'Causal broadcast',
  ...titles,
  ...captions,
  'causal-broadcast.node.n1': 'Alex',
  'causal-broadcast.node.n2': 'Bea',
  'causal-broadcast.node.n3': 'Cleo',
  'causal-broadcast.node.n4': 'Dan',
  'causal-broadcast.node.n5': 'Eva',
  'causal-broadcast.node.n6': 'Finn',
  'causal-broadcast.question': 'Question',
  'causal-broadcast.reply': 'Reply',
  'causal-broadcast.follow-up': 'Follow-up',
  'causal-broadcast.too-early': 'Too early',
  'causal-broadcast.text.broadcast': 'Broadcast',
  'causal-broadcast.text.held-back': 'Held back',
  'causal-broadcast.text.held': 'Held',
  'causal-broadcast.text.delivered': 'Delivered',
  'causal-broadcast.text.nothing': 'nothing',
  'causal-broadcast.text.ack': 'ack',
  'causal-broadcast.text.causal-delivery': 'Causal delivery',
  'causal-broadcast.text.waits': '{post} waits',
  'causal-broadcast.text.broadcasts': '{node} broadcasts {post}.',
  'causal-broadcast.text.delivers': '{node} delivers {post}.',
  'causal-broadcast.text.then': '{post}, then {other}',
  'causal-broadcast.text.holds': '{node} holds {post} back: a message is missing.',
  'causal-broadcast.text.early': '{node} delivered {post} before {other}, which it depends on.',
  'causal-broadcast.text.stranded':
    '{peer} lacks message {post}. Only {node} can send it again, because this model leaves out relaying.',
  'causal-broadcast.text.down': 'No node lacks a message from {node}, so no delivery waits for that node.',
  'causal-broadcast.text.holding': '{node} holds message {post} back until its causes have arrived.',
  'causal-broadcast.text.pending': '{peer} has not received message {post} yet, so {node} keeps it to send it again.',
  'causal-broadcast.text.all-delivered': 'Every node has delivered every message.',
  'causal-broadcast.text.rule-1': 'Each node has a vector that counts the messages it has delivered from each sender.',
  'causal-broadcast.text.rule-2':
    'To broadcast, a node sends the message with a copy of its vector, and then delivers it to itself.',
  'causal-broadcast.text.rule-3':
    'A receiver acknowledges the message, and puts it in a buffer unless it is a duplicate.',
  'causal-broadcast.text.rule-4':
    'A buffered message is delivered as soon as no entry of its vector is higher than the receiver’s.',
  'causal-broadcast.text.rule-5': 'The sender repeats the message to each node until that node has acknowledged it.',
};
