import { slowTraceUs } from '../../../../src/models/observability/durations.ts';
import type { ObservabilityState } from '../../../../src/models/observability/state.ts';
import type { ChapterClaims, ChapterLabels } from './claims.ts';

export const claims: ChapterClaims = {
  'signals-6': {
    claims: {
      // The slowest checkout in the picture has a trace only without sampling.
      tracesKept: (_, { run, value }) => {
        const { finished, stores } = run.timeline.state as ObservabilityState;
        const slowest = finished.reduce((most, each) => (each.durationUs > most.durationUs ? each : most));
        return slowest.durationUs > slowTraceUs && stores.traces.has(slowest.traceId) === (value === 1);
      },
    },
  },
};

export const labels: ChapterLabels = {
  'signals-slow': [/Paris/, /Checkout 1: 77/, /Checkout 2: 338/],
  'signals-3': [/95% are faster/, /Too slow/, /p95/, /Median/, /logarithmic/],
  'signals-2': [/(?:Stock · [^]*){5}/, /full table scan/],
  'signals-5': [/(trace_id=\w{4})[^]*\1/, /service=Stock/, /msg="slow: full table scan/, /Stock 279/, /Collector/],
  'signals-6': [/A slow request left no trace/],
  'signals-4': [/Checkout 2/],
};
