/** English strings for `<ds-gossip>`. */
import { captions, titles } from './figures/gossip.ts';

export const strings = {
  'gossip.title': 'Gossip',
  ...titles,
  ...captions,
  'gossip.text.the-rumor': 'the rumor',
  'gossip.text.the-certificate': 'the death certificate',
  'gossip.text.status-none': 'No node has a rumor to spread.',
  'gossip.text.status-stranded': 'No running node has {news}, so no node is passing it on.',
  'gossip.text.status-spreading':
    '{count} of {number} nodes {count|has|have} {news}. The rest can learn it only if a message gets through.',
  'gossip.text.status-except': 'Every node has {news} except {nodes}, which cannot be reached.',
  'gossip.text.status-safe': 'Every node already has {news}, so it is not lost.',
  'gossip.text.status-everywhere': 'Every node has {news}.',
  'gossip.text.rule-start': 'The node that starts a rumor gives it a timestamp.',
  'gossip.text.rule-push':
    'In every round, each node that has the rumor sends it to randomly chosen peers, one by default.',
  'gossip.text.rule-keep':
    'A receiver keeps what it gets unless it already has that or something newer. Then it spreads it too.',
  'gossip.text.rule-delete':
    'To delete the rumor, a node replaces it with a death certificate that has a later timestamp.',
  'gossip.text.rule-certificate':
    'The certificate spreads in the same way, and replaces the rumor wherever the two meet.',
  'gossip.text.starts': '{node} starts a rumor.',
  'gossip.text.hears': '{node} hears the rumor.',
  'gossip.text.deletes': '{node} deletes the rumor.',
  'gossip.text.hears-deleted': '{node} hears that the rumor was deleted.',
  'gossip.text.returned': '{node} deleted the rumor, but got it back.',
  'gossip.text.unaware': 'Unaware',
  'gossip.text.knows': 'Knows',
  'gossip.text.deleted': 'Deleted',
  'gossip.text.rumor': 'Rumor',
  'gossip.repeat': 'Repeat',
  'gossip.text.certificate': 'Death certificate',
  'gossip.text.start-rumor': 'Start rumor',
  'gossip.text.delete-rumor': 'Delete rumor',
  'gossip.text.informed': 'Informed',
  'gossip.text.uninformed': 'Uninformed',
  'gossip.text.certificates': 'Certificates',
  'gossip.text.rounds': 'Rounds',
  'gossip.text.round': 'Round {number}',
  'gossip.text.permanent-deletion': 'Permanent deletion',
};
