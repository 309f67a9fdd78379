import type { HashRingState } from '../../../../src/models/hash-ring/state.ts';
import type { ServiceMeshState } from '../../../../src/models/service-mesh/state.ts';
import type { StoryRun } from '../../../../src/story/story.ts';
import { describeClauses } from './clause-truth.ts';

const latestAnswerOfHostA = ({ timeline }: StoryRun) => (timeline.state as ServiceMeshState).results.get('h2')!.at(-1)!;

function keysUnderway({ timeline, nowMs }: StoryRun) {
  const nowUs = nowMs * 1000;
  return (timeline.state as HashRingState).handOvers.filter(({ startUs, endUs }) => startUs < nowUs && nowUs < endUs);
}

describeClauses(['observability', 'mesh', 'hashing', 'balancing'], {
  'mesh-3': {
    'fails every call': {
      event: 'mesh.retry h1',
      when: 'ejectedHosts=none',
      shows: (_, run) => !latestAnswerOfHostA(run).ok,
    },
    'ejects Host A': { event: 'mesh.eject h1', when: 'ejectedHosts=h2' },
  },
  'mesh-return': {
    'ejection time ends': { event: 'mesh.return h1', when: 'ejectedHosts=none' },
    'whether it has recovered': { shows: (_, run) => latestAnswerOfHostA(run).ok },
  },
  'ring-modulo-add': {
    'you add a server': { event: 'ring.join s4', when: 'servers=4' },
    'must move': { shows: (_, run) => keysUnderway(run).length > 0 },
    'in the dashed box': { when: 'lastMove.count>0', shows: (_, run) => keysUnderway(run).length === 0 },
  },
  'ring-3': {
    'Server D joins': { event: 'ring.join s4' },
    'move to Server D': { shows: (_, run) => keysUnderway(run).some(({ to }) => to === 4) },
  },
  'balance-3': {
    crashes: { event: 'fault.crash b2' },
    'a regular probe': { shows: ({ packets }) => packets.some(({ label }) => label === 'probe') },
    'out of rotation': { event: 'lb.down m1', when: 'health.b2=DOWN' },
  },
});
