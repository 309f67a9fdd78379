/** English strings for `<ds-swim>`. */
import { captions, titles } from './figures/swim.ts';

export const strings = {
  'swim.title': 'SWIM',
  ...titles,
  ...captions,
  'swim.text.status-unnoticed': 'The group has not noticed yet, and still considers {node} alive.',
  'swim.text.status-wrongly-suspected': '{node} is alive, but is suspected by {nodes}.',
  'swim.text.status-suspected': '{node} is now suspected by {nodes}.',
  'swim.text.status-wrongly-removed':
    '{node} is alive, but has been removed by {nodes}. Here, a removed member cannot rejoin.',
  'swim.text.status-removed': '{node} has been removed by {nodes}.',
  'swim.text.status-alive': 'Every member considers all the others alive.',
  'swim.text.rule-ping': 'In each period, a member pings one other member. It takes them in turn from a shuffled list.',
  'swim.text.rule-indirect':
    'If no ack comes in time, it asks a few others to ping that member and to pass on the ack.',
  'swim.text.rule-suspect': 'If there is still no ack at the end of the period, it marks that member as suspected.',
  'swim.text.rule-refute':
    'A suspect that hears of this announces that it is alive. Unless that arrives in time, it is declared failed.',
  'swim.text.rule-news': 'Such news needs no messages of its own. It travels on the pings, ping requests and acks.',
  'swim.text.refutes': '{node} hears that it is suspected, and refutes it.',
  'swim.text.suspects': '{node} suspects {peer}.',
  'swim.text.declares': '{node} declares that {peer} has failed.',
  'swim.text.asks': '{node} gets no answer from {peer}, and asks others to ping it.',
  'swim.text.reaches': '{node} reaches {peer} through {helper}.',
  'swim.text.mistaken': '{node} suspected {peer}, which had never crashed.',
  'swim.text.failed': '{node} failed',
  'swim.text.running': 'Running',
  'swim.text.removed': 'Removed',
  'swim.text.has-suspects': 'Suspects {nodes}',
  'swim.text.has-removed': 'Removed {nodes}',
  'swim.text.has-reached': 'Reached {node}',
  'swim.text.unsure': 'Is {node} down?',
  'swim.text.ping': 'ping',
  'swim.text.ack': 'ack',
  'swim.text.ping-req': 'ping {node} for me',
  'swim.text.indirect': 'Indirect probe',
  'swim.text.suspicions': 'Suspicions',
  'swim.text.removals': 'Removals',
  'swim.text.accuracy': 'Accuracy',
};
