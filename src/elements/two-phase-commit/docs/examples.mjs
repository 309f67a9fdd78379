export const main = ['participants', 'protocol', 'abort-share', 'timeout', 'coordinator-replicas'];

export const examples = [
  {
    title: 'Let participants vote no',
    attributes: 'scenario="none" participants="4" transaction-rate="1" abort-share="20%" protocol="presumed-nothing"',
    text: 'If one participant votes no, the whole transaction aborts. With `presumed-nothing`, the abort is logged and acknowledged.',
  },
  {
    title: 'Replicate the coordinator',
    attributes: 'scenario="none" coordinator-replicas="3" timeout="300ms"',
    text: 'Any two of the three coordinators can make progress. Crash one to try it.',
  },
  {
    title: 'Slow down the network',
    attributes: 'scenario="none" latency="80ms" jitter="40ms" loss="5%"',
    text: 'Each message takes `latency` plus a random part of `jitter`, and `loss` is the share of messages that never arrive.',
  },
];
