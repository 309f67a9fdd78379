/** English strings for `<ds-chord>`. */
import { captions, titles } from './figures/chord.ts';

export const strings = {
  'chord.title': 'Chord',
  ...titles,
  ...captions,
  'chord.node.node': 'Node {number}',
  'chord.text.status-gap':
    'The ring is broken after {node}, so lookups can fail. This model leaves out the successor lists that repair it.',
  'chord.text.status-no-detour': 'Lookups can fail, because this model does not route around a fault.',
  'chord.text.status-incomplete': 'The ring is incomplete: {node} does not have {peer} as its successor.',
  'chord.text.status-waiting': '{node} is waiting to learn who owns key {number}. Here, a lost lookup is not retried.',
  'chord.text.status-whole': 'Every node knows its successor, so the nodes form one ring.',
  'chord.text.rule-ring':
    'Nodes and keys have IDs on a ring, here from 0 to 31. A key belongs to the first node at or after it.',
  'chord.text.rule-fingers':
    'A node’s fingers point to the owners of its own ID plus 1, 2, 4, 8 and 16. The first is its successor.',
  'chord.text.rule-lookup':
    'A node answers a lookup if its successor owns the key. Otherwise it asks its last finger before the key.',
  'chord.text.rule-join':
    'A new node asks any member to look up its successor. Every node regularly looks up one of its fingers again.',
  'chord.text.rule-stabilize':
    'A node regularly asks for its successor’s predecessor, adopts it if it is closer, and notifies its successor.',
  'chord.text.looks-up': '{node} looks up key {number}.',
  'chord.text.learns': '{node} learns that key {number} belongs to {owner}, after {count} {count|hop|hops}.',
  'chord.text.takes-successor': '{node} takes {peer} as its successor.',
  'chord.text.changes-successor': '{node} changes its successor to {peer}.',
  'chord.text.takes-predecessor': '{node} takes {peer} as its predecessor.',
  'chord.text.joins': '{node} joins with the identifier {number}.',
  'chord.text.skips': '{node} took {peer} as its successor, which skips {skipped}.',
  'chord.text.question': 'Who has {number}?',
  'chord.text.answer': '{node} has it',
  'chord.text.key': 'Key {number}',
  'chord.text.find': 'find',
  'chord.text.found': 'found',
  'chord.text.stabilize': 'stabilize',
  'chord.text.predecessor': 'predecessor',
  'chord.text.notify': 'notify',
  'chord.text.joining': 'Joining',
  'chord.text.fingers': 'Fingers',
  'chord.text.lookup': 'Lookup',
  'chord.text.members': 'Members',
  'chord.text.correct-successors': 'Correct successors',
  'chord.text.owner': 'Owner',
  'chord.text.hops': 'Hops',
  'chord.text.ring-order': 'Ring order',
  'chord.text.id': 'ID {number}',
};
