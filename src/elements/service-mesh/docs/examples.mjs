export const main = ['services', 'mtls', 'split', 'retries', 'breaker', 'mode'];

export const examples = [
  {
    title: 'Require mutual TLS',
    attributes: 'mtls="strict" cert-ttl="1h"',
    text: 'The proxy rejects a caller that has no certificate. With `permissive`, it lets that caller in.',
  },
  {
    title: 'Split traffic between versions',
    attributes: 'services="web &gt; reviews" split="v1:80, v2:20"',
    text: '`split` gives each version its share of the calls.',
  },
  {
    title: 'Route by a header',
    attributes: 'match="x-beta=true:v2"',
    text: 'Calls that have the header go to version `v2`.',
  },
  {
    title: 'Retry failed calls',
    attributes: 'retries="3" retry-backoff="50ms" retry-budget="none" timeout="2s"',
    text: 'One host fails, and the proxy hides its errors from the caller by retrying.',
  },
  {
    title: 'Eject a failing host',
    attributes: 'breaker="envoy" outlier-errors="3" outlier-interval="1s" ejection-time="10s" max-ejection="50%"',
    text: 'After three consecutive errors, the proxy stops sending calls to that host.',
  },
  {
    title: 'Inject a delay',
    attributes: 'fault-delay="2s@50%"',
    text: 'The proxy delays about half of the calls, although every host is healthy.',
  },
  {
    title: 'Inject errors',
    attributes: 'fault-abort="503@20%"',
    text: 'The proxy fails about a fifth of the calls, although every host is healthy.',
  },
  {
    title: 'Run without sidecars',
    attributes: 'mode="ambient"',
    text: 'A ztunnel on each machine and one waypoint do the work of the sidecars.',
  },
  {
    title: 'Limit concurrent requests',
    attributes:
      'scenario="none" request-rate="60" max-requests="4" max-pending="2" latency="60ms" jitter="10ms" loss="1%"',
    text: 'Without a story, requests keep arriving. Those that exceed the limits fail immediately.',
  },
];
