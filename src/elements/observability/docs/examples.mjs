export const main = ['services', 'focus', 'sampling', 'tail-sampling', 'error-rate'];

export const examples = [
  {
    title: 'Trace your own services',
    attributes: 'services="web &gt; api &gt; cache, db" focus="traces" request-name="Checkout"',
    text: 'An arrow in `services` is a call. The trace shows which span took the time.',
  },
  {
    title: 'Show the metrics',
    attributes: 'focus="metrics"',
    text: 'The metrics show that requests have become slow, and raise an alert.',
  },
  {
    title: 'Show the logs',
    attributes: 'focus="logs" log-format="text"',
    text: 'Text lines have no trace id, so they cannot be matched with a request.',
  },
  {
    title: 'Sample at the start of a request',
    attributes: 'sampling="25%" error-rate="10%"',
    text: 'Head sampling decides before the outcome is known, so it also drops the traces of failed requests.',
  },
  {
    title: 'Sample at the end of a request',
    attributes: 'tail-sampling="errors-and-slow"',
    text: 'The collector sees the whole trace first, and keeps those that failed or were slow.',
  },
  {
    title: 'Add labels to a metric',
    attributes:
      'scenario="none" request-rate="40" labels="route:20, status:5" no-exemplars latency="30ms" jitter="5ms" loss="1%"',
    text: 'Each combination of label values is a time series of its own, and these labels have 100 combinations.',
  },
];
