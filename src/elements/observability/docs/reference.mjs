export const subjects = {
  'intro-sampling':
    'Which of the normal, slow and failed requests keep their trace. Without `error-rate`, 10% fail. A `focus` on logs or metrics comes first.',
  'intro-focus':
    'What that signal reveals about a slow service: a warning, a latency alert, or the span that took the time.',
};

export const layers = {
  logs: 'The lane of log lines.',
  lines: 'The text of the latest log lines.',
  metrics: 'The lane of measurements, the p95, its histogram and alerts.',
  histogram: 'The histogram of latencies.',
  traces: 'The lane of traces and the waterfall.',
  waterfall: 'The spans of the followed trace, under the lane of traces. A span is pale while it waits for its calls.',
  columns: 'The pages, pins and blocks that stand for the latest requests in each lane.',
  durations: 'A bar for each of the last two requests.',
  collector: 'The collector and the telemetry on its way there.',
  culprit:
    'What gives the root cause away: its ring, its time, its outlined span, its log line and, in `whole`, the callout after a fault.',
};

export const optionalLayers = {
  'open-spans':
    'The waterfall follows the latest request, and its spans grow while the services work. Its time axis is at least 300 ms long, so a fast request has short bars. Use it for requests that come one at a time.',
};

export const pictures = {
  whole: {
    description:
      'Each request leaves logs, metrics and a trace, which a collector gathers and the trace’s id ties together.',
    markup: '<ds-observability picture="whole" scenario="default" time="1200ms"></ds-observability>',
  },
  requests: {
    description: 'From outside, you see how long each request takes, but not why.',
    markup:
      '<ds-observability picture="requests" services="shop,payment,stock" scenario="none" request-rate="0" time="1s"><ds-at time="0s" do="request"></ds-at><ds-at time="400ms" do="slow stock factor=12"></ds-at><ds-at time="420ms" do="request"></ds-at></ds-observability>',
  },
  metrics: {
    description: 'A histogram of requests with their median and p95. An alert fires when the p95 is too high.',
    markup: '<ds-observability picture="metrics" scenario="default" time="1500ms"></ds-observability>',
  },
  logs: {
    description: 'Most log lines say that all is well, and the one that matters scrolls by among them.',
    markup: '<ds-observability picture="logs" scenario="default" time="900ms"></ds-observability>',
  },
  traces: {
    description: 'The spans of one trace show in which service a request spent its time.',
    markup: '<ds-observability picture="traces" scenario="default" time="1200ms"></ds-observability>',
  },
  correlation: {
    description: 'A search for the id of a slow trace finds the log line that gives the cause.',
    markup: '<ds-observability picture="correlation" scenario="default" time="1200ms"></ds-observability>',
  },
  sampling: {
    description: 'Sampling keeps some traces, and drops the rest. Each bar is a request, as high as its duration.',
    markup: '<ds-observability picture="sampling" sampling="0.25" scenario="none" time="1900ms"></ds-observability>',
  },
  diagnosis: {
    description: 'The services and the signals in `focus`, with the root cause left for the reader to find.',
    markup:
      '<ds-observability picture="diagnosis" focus="metrics" scenario="default" time="1200ms"></ds-observability>',
  },
  signals: {
    description: 'A fault in one service, the collector, and how each signal in `focus` reveals the fault.',
    markup: '<ds-observability picture="signals" time="2500ms"></ds-observability>',
  },
  verdicts: {
    description:
      'Which of the normal, slow and failed requests have kept their trace. If a reader changes anything but the sampling, it becomes `signals`.',
    markup: '<ds-observability picture="verdicts" sampling="25%" time="5s"></ds-observability>',
  },
  warning: {
    description: 'The services and their latest log lines, with the last warning kept in view.',
    markup: '<ds-observability picture="warning" focus="logs" time="2200ms"></ds-observability>',
  },
  diary: {
    description: 'The last five log lines of one service: the selected one, or else the last.',
    markup:
      '<ds-observability picture="diary" services="shop,payment,stock" scenario="none" time="1200ms"></ds-observability>',
  },
  cause: {
    description: 'A slow trace and the structured log line that explains it have the same trace id.',
    markup: '<ds-observability picture="cause" scenario="distributed-tracing" time="1200ms"></ds-observability>',
  },
  findings: {
    description: 'What each signal says, in words: a log line, the p95, and the spans of a slow trace.',
    markup: '<ds-observability picture="findings" scenario="tail-latency" time="3s"></ds-observability>',
  },
};

export const targets =
  'A target is a service’s id (`s1`, …) or name, the `collector` (`o1`), or a service role: `crashed`, `failing`, `slow`, `last` or `random`.';

export const events = {
  'obs.log': 'Service `node` logged `body` with `severity`. JSON logs include `traceId` and `spanId`.',
  'obs.metric':
    'The collector received `value` from service `node` for the metric with this `name`, `kind` and `labels`.',
  'obs.span':
    'Service `node` finished span `spanId` of `traceId`, with a `name` and `status`. `start` and `end` are in ms. A root span has no `parentSpanId`.',
  'obs.sampled-out': '`node` discarded the trace `traceId`. `by` is the kind of sampling.',
  'obs.propagation-lost': '`service` (also in `node`) received a call without its trace context.',
  'obs.alert': 'The alert `name` started or stopped `firing`. `node` is the first service.',
  'obs.fail': '`service` (also in `node`) now fails this `share` of its requests.',
};
