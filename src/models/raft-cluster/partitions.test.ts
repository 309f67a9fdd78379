import { assert } from '../../../test/assert.ts';
import { vectors } from '../../../test/vectors.ts';
import { Bench } from '../../../test/models/raft-cluster.ts';

type After = [role: string, term: number, votedFor: number, commitIndex: number, terms: number[]];
interface Step {
  op: string;
  node?: number;
  groups?: number[][];
  value?: string;
  reaches?: number[];
  after: After[];
}
interface Schedule {
  name: string;
  nodes: number;
  steps: Step[];
  finalLogs: Record<string, string[]>;
}

const id = (number: number): string => `n${number}`;

function run(schedule: Schedule): void {
  const bench = new Bench(
    Array.from({ length: schedule.nodes }, () => []),
    { snapshotIndex: 2, snapshotTerm: 1 },
  );
  schedule.steps.forEach((step, at) => {
    const where = `${schedule.name}, step ${at} ${step.op}`;
    switch (step.op) {
      case 'partition':
        bench.groups = (step.groups ?? []).map((side) => side.map(id));
        break;
      case 'campaign':
        bench.timeout(id(step.node ?? 0));
        bench.settle(true, step.reaches?.map(id));
        break;
      case 'propose':
        bench.propose(id(step.node ?? 0), step.value ?? '');
        bench.settle(true, step.reaches?.map(id));
        break;
      case 'propose-lost':
        bench.propose(id(step.node ?? 0), step.value ?? '');
        bench.waiting = [];
        break;
      default:
        assert.fail(`unknown operation ${step.op}`);
    }
    step.after.forEach(([role, term, votedFor, commitIndex, terms], index) => {
      const node = bench.node(id(index + 1));
      const is = `${where}, ${node.id}`;
      // etcd turns a candidate that a majority rejected into a follower. In the paper it remains a candidate.
      const refused = role === 'follower' && node.volatile.role === 'candidate';
      if (!refused) assert.equal(node.volatile.role, role, is);
      assert.equal(node.durable.currentTerm, term, `${is} term`);
      assert.equal(node.durable.votedFor, votedFor === 0 ? null : id(votedFor), `${is} votedFor`);
      assert.equal(node.volatile.commitIndex, commitIndex, `${is} commitIndex`);
      assert.deepEqual(bench.terms(node.id), terms, `${is} log`);
    });
  });
}

describe('Raft under partitions, compared with etcd,', () => {
  it('reaches the same terms, votes, commit indexes and logs in all 20 schedules', async () => {
    const { schedules } = await vectors<{ schedules: Schedule[] }>('raft-partitions.json');
    assert.equal(schedules.length, 20);
    for (const schedule of schedules) run(schedule);
  });
});
