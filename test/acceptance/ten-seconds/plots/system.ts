import { partFor } from '../../../../src/models/system/actions/targets.ts';
import { systemReadouts } from '../../../../src/models/system/measures/readouts.ts';
import type { SystemState } from '../../../../src/models/system/state.ts';
import type { Moment } from '../../../../src/story/concept.ts';
import type { Stories } from '../watch.ts';

type At = Moment<SystemState>;

const part = ({ state }: At, name: string) => state.nodes[partFor(state, name)]!;
const read = ({ state, nowUs }: At) => systemReadouts(state, nowUs);
const working = (at: At): boolean => read(at).success === 1;
const crashed = ({ state }: At): boolean => state.nodes.some(({ replicas }) => replicas.some(({ up }) => !up));
const surges = ({ state }: At): boolean => state.nodes.some(({ surge }) => surge > 1);
const isSlow = (at: At, name: string): boolean => part(at, name).replicas[0]!.slow > 1;

export const stories: Stories<SystemState> = {
  bare: { working, event: crashed, consequence: (at) => read(at).success! < 0.9 },
  ordinary: {
    flow: [
      'users > api > redis, postgres',
      'readers > cdn > api > redis, postgres',
      'users > api x3 > db',
      'api > postgres',
      'users > api',
      'users > web > catalog 80% | advice 20%',
      'users > api > kafka > worker > db',
      'flowchart LR\n u[Browser] --> app[Library App] --> a[Loans] & b[Fines] --> db[(PostgreSQL)]',
      'flowchart TD\n users --> lb[Load balancer] --> app1 & app2 --> db[(Orders)]',
    ],
    seed: ['7'],
  },
  figures: {
    'retry-storm': {
      working,
      event: (at) => isSlow(at, 'postgres'),
      consequence: (at) => !isSlow(at, 'postgres') && read(at).success === 0,
    },
    // The overload is the starting point, and the cure is the event.
    'load-shedding': {
      working: (at) => part(at, 'db').isOver,
      event: ({ state }) => state.monitor.parts[1]!.shed > 0,
      consequence: working,
    },
    'thundering-herd': {
      working: ({ state }) => state.open === 100,
      event: (at) => part(at, 'db').meter.full > 50,
      consequence: (at) => part(at, 'db').meter.full > 100,
    },
    'cold-cache': {
      working,
      event: (at) => part(at, 'redis').cache!.size < 50,
      consequence: (at) => part(at, 'postgres').isOver,
    },
    'slow-dependency': { working, event: (at) => isSlow(at, 'reviews'), consequence: (at) => part(at, 'web').isOver },
    breaker: {
      working,
      event: (at) => part(at, 'advice').replicas[0]!.frozenSinceUs !== null,
      consequence: ({ state }) => state.links.some(({ circuit }) => circuit.openUntilUs !== null),
    },
    'queue-absorbs': {
      working,
      event: surges,
      consequence: (at) => part(at, 'packing').meter.full > 100 && part(at, 'orders').inside > 100,
    },
    'rate-limited': { working, event: surges, consequence: (at) => read(at).success! < 0.8 },
    'lost-zone': { working, event: crashed, consequence: (at) => part(at, 'api').isOver },
  },
};
