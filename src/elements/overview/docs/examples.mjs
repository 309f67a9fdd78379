export const main = ['nodes', 'regions', 'replicas', 'mttf', 'mttr'];

export const examples = [
  {
    title: 'Make machines fail more often',
    attributes: 'scenario="none" nodes="36" regions="3" replicas="2" mttf="20s" mttr="5s" request-rate="10"',
    text: 'Each machine fails about every 20 seconds, and each key has two replicas.',
  },
  {
    title: 'Tune the failure detector',
    attributes: 'scenario="none" nodes="16" degree="3" heartbeat="500ms" suspect-after="2s" shop',
    text: 'Each machine sends heartbeats to three neighbours, which suspect it after two seconds of silence.',
  },
  {
    title: 'Slow down the network',
    attributes: 'scenario="none" nodes="16" latency="80ms" jitter="40ms" loss="10%"',
    text: 'Each message takes `latency` plus a random part of `jitter`, and `loss` is the share of messages that never arrive.',
  },
];
