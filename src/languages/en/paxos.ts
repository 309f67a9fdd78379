/** English strings for `<ds-paxos>`. */
import { captions, titles } from './figures/paxos.ts';

export const strings = {
  'paxos.title': 'Paxos',
  'paxos.node.acceptor': 'Acceptor {number}',
  'paxos.node.proposer1': 'Ann',
  'paxos.node.proposer2': 'Ben',
  'paxos.node.proposer3': 'Eva',
  'paxos.node.proposer4': 'Dan',
  'paxos.node.proposer': 'Proposer {number}',
  'paxos.text.idle': 'Idle',
  'paxos.text.agreement': 'Agreement',
  'paxos.text.proposer': 'Proposer',
  'paxos.text.acceptor': 'Acceptor',
  'paxos.text.propose': 'Propose',
  'paxos.text.chosen': 'Chosen',
  'paxos.text.learned': 'Learned',
  'paxos.text.wanted': 'Wanted',
  'paxos.text.and': '{first} and {second}',
  'paxos.text.wants': 'Wants {value}',
  'paxos.text.had-wanted': 'wanted {value}',
  'paxos.text.proposes': 'Proposes {value}',
  'paxos.text.knows': 'Learned {value}',
  'paxos.text.promised': 'Promised {number}',
  'paxos.text.proposal': 'Proposal {number}',
  'paxos.text.proposal-chosen': 'Proposal {number}, chosen',
  'paxos.text.prepare': 'prepare {number}',
  'paxos.text.promise': 'promise {number}',
  'paxos.text.accept': 'accept {value}',
  'paxos.text.accepted': 'accepted {value}',
  'paxos.text.report': 'I accepted {value}',
  'paxos.text.reported': 'reported {value}',
  'paxos.text.phase-1': 'Prepare, promise',
  'paxos.text.phase-2': 'Accept',
  'paxos.text.learn': 'Learn',
  'paxos.text.asks': '{node} wants {value} and asks for promises.',
  'paxos.text.majority': '{node} has a majority of promises and proposes {value}.',
  'paxos.text.learns': '{node} learns that {value} is chosen.',
  'paxos.text.both': 'Both {values} were chosen.',
  'paxos.text.oslo': 'Oslo',
  'paxos.text.lima': 'Lima',
  'paxos.text.list': '{first}, {rest}',
  'paxos.text.stays-chosen':
    'With {count} of {countAll} {countAll|acceptor|acceptors} crashed, no majority remains for a new proposal, but {value} stays chosen.',
  'paxos.text.no-majority':
    'With {count} of {countAll} {countAll|acceptor|acceptors} crashed, no majority remains, so a new proposal must wait for a recovery.',
  'paxos.text.majority-knows':
    'With {count} of {countAll} {countAll|acceptor|acceptors} crashed, a majority remains, and at least one of its members has accepted the chosen value, {value}.',
  'paxos.text.majority-remains':
    'With {count} of {countAll} {countAll|acceptor|acceptors} crashed, a majority remains, which is all that a proposal needs.',
  'paxos.text.proposer-crashed': '{node} has crashed, but the acceptors keep what they promised and accepted.',
  'paxos.text.awaits-promises': '{node} is waiting for promises from a majority of the acceptors.',
  'paxos.text.awaits-votes': '{node} is waiting to hear that a majority has accepted {value}.',
  'paxos.text.is-chosen': '{value} is chosen, because a majority of the acceptors has accepted it.',
  'paxos.text.none-chosen':
    'No value is chosen yet. That takes a majority, which is {count} of {countAll} {countAll|acceptor|acceptors}.',
  'paxos.note.alone-unaware': '{n1} misses that, and tries another value with a higher number.',
  'paxos.note.alone-adopted':
    '{n1} now has a higher proposal number, but must propose the reported value. Once chosen, a value never changes.',
  'paxos.text.rule-1':
    'Prepare: a proposer sends the acceptors a new proposal number, which no other proposer ever uses.',
  'paxos.text.rule-2':
    'Promise: if it is the highest yet, an acceptor promises to reject lower ones and reports what it last accepted.',
  'paxos.text.rule-3':
    'Given a majority of promises, the proposer proposes the highest-numbered reported value, or else its own.',
  'paxos.text.rule-4':
    'Accept: an acceptor accepts the proposal unless it has promised a higher number, and tells the proposers.',
  'paxos.text.rule-5':
    'A value is chosen once a majority has accepted the same proposal. A proposer learns it when a majority says so.',
  ...titles,
  ...captions,
};
