/** English strings for `<ds-pbft>`. */
import { captions, titles } from './figures/pbft.ts';

export const strings = {
  'pbft.title': 'PBFT',
  'pbft.node.client1': 'Ann',
  'pbft.node.client2': 'Ben',
  'pbft.node.client3': 'Eva',
  'pbft.node.client': 'Client {number}',
  'pbft.primary': 'Primary',
  'pbft.backup': 'Backup {number}',
  'pbft.text.idle': 'Idle',
  'pbft.text.client': 'Client',
  'pbft.text.agreement': 'Agreement',
  'pbft.text.replica': 'Replica',
  'pbft.text.append': 'Append',
  'pbft.text.appending': 'Appending {value}',
  'pbft.text.call': 'append({value})',
  'pbft.text.call-result': 'append({value}) → {number}',
  'pbft.text.position': 'Confirmed {value}',
  'pbft.text.liar': 'Liar',
  'pbft.text.votes': '{number} of {count} votes',
  'pbft.text.backup': 'Backup',
  'pbft.text.matching-votes': 'Matching votes',
  'pbft.text.ignored-votes': 'Votes (unused)',
  'pbft.text.accepted': 'Accepted',
  'pbft.text.committed': 'Committed',
  'pbft.text.commits': 'Commits {value}',
  'pbft.text.not-committed': 'Not committed',
  'pbft.text.pre-prepare': 'Pre-prepare',
  'pbft.text.prepare': 'Prepare',
  'pbft.text.commit': 'Commit',
  'pbft.text.lie': 'Lie',
  'pbft.text.commit-message': 'commit',
  'pbft.text.reply': 'reply #{number}',
  'pbft.text.enough': '{node} has enough matching replies: {value} is entry {number}.',
  'pbft.text.differ': '{node} committed {value} as number {number}, but {peer} committed {other}.',
  'pbft.text.traffic': 'Request, reply',
  'pbft.text.request': 'request {value}',
  'pbft.text.order': 'pre-prepare {value}',
  'pbft.text.vote': 'prepare {value}',
  'pbft.text.no-quorum':
    'With {count} of {countAll} replicas crashed, no quorum of {countNeeded} remains, so no new request can commit.',
  'pbft.text.no-primary':
    'The primary has crashed, so no new request gets a sequence number. PBFT would replace it in a view change, which this model leaves out.',
  'pbft.text.needs-liar':
    'With {count} of {countAll} replicas crashed, a quorum of {countNeeded} remains, but it depends on the vote of the liar.',
  'pbft.text.quorum-remains':
    'With {count} of {countAll} replicas crashed, enough honest replicas remain for a quorum of {countNeeded}.',
  'pbft.text.client-crashed': '{node} has crashed, but only replicas count towards a quorum.',
  'pbft.text.awaits-replies':
    '{node} is waiting for {count} matching replies, so that at least one is from an honest replica.',
  'pbft.text.at-rest':
    'No client is waiting. A request commits only with a quorum, which is {count} of {countAll} replicas.',
  'pbft.text.rule-1': 'Of 3f + 1 replicas, up to f may lie. The client sends its request to all of them.',
  'pbft.text.rule-2': 'Pre-prepare: the primary gives the request the next sequence number, and tells the backups.',
  'pbft.text.rule-3': 'Prepare: a backup accepts only one request for each number, and tells all other replicas which.',
  'pbft.text.rule-4':
    'Commit: with the pre-prepare and 2f matching prepares, a replica sends a commit, then waits until it has 2f + 1.',
  'pbft.text.rule-5':
    'Replicas execute committed requests in order, and reply. The client waits for f + 1 matching replies.',
  ...titles,
  ...captions,
};
