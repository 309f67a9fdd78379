export const main = ['backends', 'algorithm', 'weights', 'sticky', 'layer'];

export const examples = [
  {
    title: 'Give backends different weights',
    attributes: 'backends="3" weights="5 3 1" names="nginx, large, medium, small"',
    text: 'Each backend gets requests in proportion to its weight. Unequal `weights` choose weighted round robin by themselves. The first of the `names` is the balancer’s.',
  },
  {
    title: 'Choose an algorithm',
    attributes: 'backends="3" algorithm="least-connections"',
    text: 'One backend is slow, so it has more open connections and gets fewer new requests.',
  },
  {
    title: 'Keep each client on one backend with sticky sessions',
    attributes: 'sticky clients="6"',
    text: 'A cookie sends each client back to the same backend, until that backend fails.',
  },
  {
    title: 'Route by path',
    attributes: 'routes="/api:b1+b2 /static:b3"',
    text: 'A layer 7 balancer reads the path of each request, and sends it to the backends of the longest matching route.',
  },
  {
    title: 'Balance at layer 4',
    attributes: 'layer="4"',
    text: 'A layer 4 balancer cannot see paths, so every backend gets every kind of request.',
  },
  {
    title: 'Keep connections open',
    attributes: 'layer="4" keep-alive',
    text: 'At layer 4, the balancer chooses a backend once for each connection, and not for each request.',
  },
  {
    title: 'Tune the health checks',
    attributes:
      'scenario="backend-fails" health-path="/ready" health-interval="500ms" health-timeout="200ms" unhealthy-after="2" healthy-after="3" passive-errors="0"',
    text: 'The balancer takes a crashed backend out of rotation after two failed checks. `passive-errors="0"` keeps failed requests from doing that sooner.',
  },
  {
    title: 'Retry failed requests',
    attributes: 'retries="2" retry-backend="same" backoff="200ms" timeout="1s" client-timeout="5s"',
    text: 'With `retry-backend="same"`, the balancer waits for `backoff`, and then tries the same backend again.',
  },
  {
    title: 'Size the backends',
    attributes:
      'scenario="none" request-rate="30" capacity="2 4 8 8" service-time="300ms" queue="8" long-lived="5%" balancers="2"',
    text: 'Without a story, requests keep arriving. A backend processes up to its `capacity` at once, and keeps up to `queue` more waiting.',
  },
  {
    title: 'Drain and warm up backends',
    attributes: 'scenario="rolling-deploy" drain="2s" slow-start="3s"',
    text: '`drain` limits how long a backend may finish its requests, and `slow-start` raises a new backend’s share gradually.',
  },
  {
    title: 'Slow down the network',
    attributes: 'scenario="none" latency="80ms" jitter="40ms" loss="2%"',
    text: 'Each message takes `latency` plus a random part of `jitter`, and `loss` is the share of messages that never arrive.',
  },
];
