import { followedIn } from '../../../../src/elements/observability/drawing/columns.ts';
import { recentMetrics } from '../../../../src/models/observability/alerts.ts';
import type { ObservabilityState } from '../../../../src/models/observability/state.ts';
import { subjectPlots } from '../../../../src/elements/observability/stories/plots.ts';
import { outcomes, verdictsOn } from '../../../../src/models/observability/verdicts.ts';
import { rootCauseOf } from '../../../../src/models/observability/views.ts';
import type { Moment } from '../../../../src/story/concept.ts';
import type { Stories } from '../watch.ts';

type At = Moment<ObservabilityState>;

const working = ({ state }: At): boolean => state.finished.length > 0 && state.stores.logs.length > 0;
const alerts = ({ state }: At): boolean => state.alerts.some(({ name, firing }) => firing && name === 'HighLatency');
const slows = ({ last }: At): boolean => Boolean(last!('fault.slow'));

function blamesLast({ state }: At): boolean {
  const trace = followedIn(state, null)?.trace;
  return !!trace && rootCauseOf(trace)?.service === `s${state.services.size}`;
}

/** Sampling may miss every slow request, but the logs do not. */
const findsCause = (at: At): boolean =>
  at.state.config.sampling < 1 ? at.state.stores.logs.some(({ severity }) => severity === 'WARN') : blamesLast(at);

const isOnSampling = ({ settings }: At): boolean => settings['scenario'] === 'intro-sampling';
const hasEveryOutcome = ({ state }: At): boolean => outcomes.every((each) => verdictsOn(state, each).length > 0);

/** Whether a request that was listed since the opening has lost its trace. */
function dropsAnother({ state, settings }: At): boolean {
  const openUs = 1000 * subjectPlots['intro-sampling'].fit(settings).openMs;
  return state.finished.some(({ atUs, traceId }) => atUs > openUs && !state.stores.traces.has(traceId));
}

export const stories: Stories<ObservabilityState> = {
  bare: {
    working,
    event: (at) => (isOnSampling(at) ? dropsAnother(at) : slows(at)),
    consequence: (at) => (isOnSampling(at) ? hasEveryOutcome(at) : alerts(at) && findsCause(at)),
  },
  ordinary: {
    services: ['app,db', 'web,api,db', 'web,auth,search,orders,db,cache'],
    focus: ['logs', 'metrics', 'traces'],
    'request-rate': ['5', '50'],
    'error-rate': ['2%'],
    sampling: ['10%', '50%'],
    'tail-sampling': ['errors-and-slow'],
    'log-format': ['text'],
    latency: ['5ms', '30ms'],
    names: ['Paris,Perth'],
    seed: ['2', '7'],
  },
  figures: {
    'distributed-tracing': { working, event: slows, consequence: blamesLast },
    'correlation-id': {
      working,
      event: blamesLast,
      consequence: ({ state }) => followedIn(state, null)!.logs.some(({ body }) => body.includes('full table scan')),
    },
    'tail-latency': { working, event: alerts, consequence: ({ state }) => recentMetrics(state).p50! < 150 },
    'trace-sampling': {
      working,
      event: ({ state }) => state.finished.at(-1)!.sampled,
      consequence: ({ state }) => state.finished.some(({ sampled, durationUs }) => !sampled && durationUs > 300_000),
    },
  },
};
