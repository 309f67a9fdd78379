/** How `<ds-sequence>` draws two-phase commit: a lifeline is thick while its participant holds a lock. */
import type { Coordinator, Message, Participant, TwoPhaseCommitState } from '../../models/two-phase-commit/state.ts';
import { roleWhileUp } from '../../story/notation.ts';
import type { Lane, MessageStyle, Notation } from '../../story/notation.ts';

function coordinatorLane(coordinator: Coordinator, hasStandby: boolean): Lane {
  const role = roleWhileUp(coordinator, coordinator.role === 'leader' ? 'acting-primary' : 'primary');
  const phase = hasStandby && ({ role, label: 'phase-leader' } as const);
  return { id: coordinator.id, role, ...(role === 'acting-primary' && { label: 'leads', phase }) };
}

const participantLane = (participant: Participant): Lane => ({
  id: participant.id,
  role: roleWhileUp(participant, participant.inDoubt.size > 0 ? 'warn' : 'replica'),
  thick: participant.locks.size > 0,
  phase: participant.locks.size > 0 && { role: 'replica', label: 'phase-locked' },
});

function styleOf(message: Message, { coordinators }: TwoPhaseCommitState): MessageStyle {
  switch (message.kind) {
    case 'prepare':
      return { role: 'primary', weight: 'story', label: 'prepare' };
    case 'vote':
      return message.yes
        ? { role: 'ok', weight: 'story', label: 'yes', caption: 'say-yes' }
        : { role: 'fail', weight: 'story', label: 'no', caption: 'say-no' };
    case 'decision':
      return { role: message.decision === 'commit' ? 'ok' : 'fail', weight: 'story', label: message.decision };
    case 'inquiry':
      return { role: 'warn', weight: 'story', label: 'inquiry' };
    case 'ack':
      return { role: 'idle', weight: 'story', label: 'ack' };
    case 'campaign':
      return { role: 'primary', weight: 'story', label: 'campaign' };
    case 'promise':
      return { role: 'primary', weight: 'story', label: 'promise' };
    case 'store': {
      // The same message serves as a heartbeat.
      const isNews = coordinators.get(message.from)!.untold.size > 0;
      return { role: 'primary', weight: isNews ? 'story' : 'routine', label: 'replicate' };
    }
    case 'stored':
      return { role: 'primary', weight: 'routine', label: 'ack' };
  }
}

export const notation: Notation<TwoPhaseCommitState, Message> = {
  types: 'prepare yes no commit abort inquiry ack campaign promise replicate',
  lanes: ({ coordinators, participants }) => [
    ...[...coordinators.values()].map((each) => coordinatorLane(each, coordinators.size > 1)),
    ...[...participants.values()].map(participantLane),
  ],
  message: styleOf,
  remark: (type, { node: lane, reason }) =>
    type === 'tpc.decide' && reason === 'timeout' ? { kind: 'event', lane, role: 'text', label: 'timeout' } : null,
  thickMeans: 'thick-lock',
};
