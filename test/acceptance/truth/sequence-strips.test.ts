/** The bars and events of sequence strips, checked against runs that have no recorder. */
import type { QueueState } from '../../../src/models/message-queue/cluster.ts';
import type { PartitionState } from '../../../src/models/network-partition/state.ts';
import type { ClusterState } from '../../../src/models/raft-cluster/cluster.ts';
import type { TwoPhaseCommitState } from '../../../src/models/two-phase-commit/state.ts';
import { startRun } from '../../../src/story/story.ts';
import { assert } from '../../assert.ts';
import { sheetAtEnd } from '../figures/sequence-defects.ts';
import { positionsOf, sharedFigure } from '../figures/support.ts';

type Claim = (state: never, id: string, nowUs: number) => boolean;

const holdsLease: Claim = ({ lock }: PartitionState, id, nowUs) => lock.holder === id && nowUs < lock.leaseEndsUs;
const isPrimary: Claim = ({ nodes }: PartitionState, id) => nodes.get(id)!.volatile.role === 'primary';
const leads: Claim = ({ members }: ClusterState, id) => members.get(id)!.node.volatile.role === 'leader';
const isLocked: Claim = ({ participants }: TwoPhaseCommitState, id) => Boolean(participants.get(id)?.locks.size);
const never: Claim = () => false;
const hides: Claim = ({ queue }: QueueState, id, nowUs) =>
  id === 'b1' && [...queue.messages.values()].some(({ untilUs }) => nowUs < untilUs);

const cases = [
  ['network-partition', 'lease', 'phase-lease', holdsLease, ['n1 lease-expires 4675', '']],
  [
    'network-partition',
    'fencing-token',
    'phase-lease',
    holdsLease,
    ['n1 lease-expires 4675,s1 rejects-token 7200', 'n1 lease-expires 4675,s1 accepts-token 7200'],
  ],
  ['network-partition', 'split-brain', 'phase-primary', isPrimary, ['', '']],
  ['raft-cluster', 'deposed-leader', 'phase-term', leads, ['n2 steps-down 1612', '']],
  ['raft-cluster', 'tied-votes', 'phase-term', leads, ['all custom-mark 300', '']],
  ['raft-cluster', 'total-order-broadcast', 'phase-term', leads, ['n2 custom-mark 328', 'n2 custom-mark 336']],
  ['two-phase-commit', 'atomic-commit', 'phase-locked', isLocked, ['', 'c1 timeout 500']],
  ['message-queue', 'visibility-timeout', 'phase-hidden', hides, ['b1 timeout 30250', '']],
  ['abd', 'linearizability', 'phase-leader', never, ['n2 custom-mark 1580', '']],
  [
    'chain-replication',
    'head-to-tail',
    'phase-leader',
    never,
    ['all custom-mark 550,all custom-mark 1400', 'all custom-mark 550'],
  ],
] as const;

describe('a sequence strip', () => {
  for (const [slug, name, kind, claim, events] of cases)
    it(`has the bars and events of the run of ${slug} ${name}`, async () => {
      for (const [position, diagram] of (await positionsOf(await sharedFigure(slug, name))).entries()) {
        const { lifelines, remarks, fromUs, untilUs } = (await sheetAtEnd(diagram, 696)).excerpt;
        const { timeline } = startRun(diagram.story);
        const edges = lifelines.flatMap(({ phases }) => phases.flatMap((phase) => [phase.fromUs, phase.untilUs]));
        const times = [fromUs, untilUs, ...edges].flatMap((timeUs) => [timeUs - 1, timeUs]).sort((a, b) => a - b);
        for (const nowUs of times.filter((timeUs) => fromUs <= timeUs && timeUs <= untilUs)) {
          timeline.advance(nowUs);
          for (const { id, phases } of lifelines) {
            const drawn = phases.find((phase) => phase.fromUs <= nowUs && nowUs < phase.untilUs);
            assert.equal(drawn?.label === kind, claim(timeline.state as never, id, nowUs), `${id} at ${nowUs} µs`);
          }
        }
        const marked = remarks
          .filter((remark) => remark.kind === 'event')
          .map((remark) => `${remark.lane ?? 'all'} ${remark.label} ${Math.round(remark.fromUs / 1000)}`);
        assert.equal(marked.join(), events[position]);
      }
    });
});
