export const layers = {
  probes: 'Health probes and their latest results: as many as `unhealthy-after`, if they fit.',
  queues: 'Queued requests. With `routes`, requests take three colours in turn, one for each route.',
  slots: 'Requests in service.',
  done: 'The requests that each backend answered while the quickest answered its last three or, at a crashed backend, the last three that failed.',
  shares:
    'Each backend’s load as a percentage: how busy it is or, in the pictures `shares` and `tallies`, its share of the recent requests.',
  algorithm:
    'The name of the algorithm, or the rule that it follows. Where `requests` shows paths, it says whether the balancer sees them.',
};

export const optionalLayers = {
  'pending-probes': 'An empty place for each probe result that a backend does not have yet, up to `unhealthy-after`.',
};

export const pictures = {
  whole: {
    description:
      'Every client, balancer and backend, with the backends’ health, queues and slots. A phone draws more than four clients as one crowd.',
    markup: '<ds-load-balancer picture="whole" scenario="default" time="3s"></ds-load-balancer>',
  },
  load: {
    description: 'How many requests wait and are served at each backend, in a pool of any size.',
    markup: '<ds-load-balancer picture="load" scenario="slow-backend" time="3750ms"></ds-load-balancer>',
  },
  requests: {
    description: 'Which backend each request goes to and why, and which requests each has finished.',
    markup:
      '<ds-load-balancer picture="requests" scenario="none" backends="2" clients="1" capacity="1" request-rate="8" time="3s"><ds-at time="500ms" do="slow b2"></ds-at></ds-load-balancer>',
  },
  queues: {
    description: 'How a queue grows at a backend that gets more than it can serve.',
    markup:
      '<ds-load-balancer picture="queues" scenario="slow-backend" backends="2" clients="1" time="2500ms"></ds-load-balancer>',
  },
  backlog: {
    description: 'How long each queue is, to scale, with a small block for each of up to 100 waiting requests.',
    markup:
      '<ds-load-balancer picture="backlog" scenario="slow-backend" backends="2" clients="1" queue="100" time="4s"></ds-load-balancer>',
  },
  shares: {
    description: 'How the algorithm and the weights divide the requests between the backends.',
    markup:
      '<ds-load-balancer picture="shares" scenario="none" backends="3" clients="1" algorithm="weighted-round-robin" weights="3 2 1" time="5s"></ds-load-balancer>',
  },
  'health-checks': {
    description: 'How failed probes take a backend out of rotation, and good ones bring it back.',
    markup:
      '<ds-load-balancer picture="health-checks" backends="3" clients="1" scenario="default" time="2750ms"></ds-load-balancer>',
  },
  failover: {
    description: 'How the other backends take over the requests of one that has failed, and queue them.',
    markup:
      '<ds-load-balancer picture="failover" backends="3" clients="1" capacity="1" health-timeout="1s" request-rate="12" scenario="default" time="3s"></ds-load-balancer>',
  },
  rotation: {
    description: 'Which backends get requests, and their latest health checks, in a pool of any size.',
    markup: '<ds-load-balancer picture="rotation" backends="5" time="4s"></ds-load-balancer>',
  },
  tallies: {
    description:
      'What each backend has received, in a pool of any size: its share with its weight, open requests, latency or paths, or else the clients that keep to it.',
    markup:
      '<ds-load-balancer picture="tallies" scenario="none" backends="3" algorithm="weighted-round-robin" weights="5 3 1" time="9s"></ds-load-balancer>',
  },
};

export const subjects = {
  'intro-routes':
    'Which paths reach which backends. Without `routes`, the paths `/api` and `/img` are examples. Layer 7 then routes `/img` to the last backend, and `/api` to the others.',
  'intro-affinity':
    'With `sticky`, `ip-hash`, `maglev`, or `keep-alive` at layer 4: the clients of each backend, and which of them move after a crash.',
  'intro-weights':
    'Each backend’s weight and share. Without `algorithm`, it uses weighted round robin. Without `weights`, it uses the example weights 3, 2 and 1.',
  'intro-load':
    'The share that a slow backend gets. Round robin with settings for health checks, retries or draining shows those instead.',
};

export const targets =
  'A target is a client (`c1`, …), a balancer (`m1`, …), a backend (`b1`, …), or a backend role: `crashed`, `draining`, `failing`, `busiest`, `newest` or `random`.';

export const guarantees = {
  available: 'No request fails.',
};

export const events = {
  'lb.request': '`client` (also in `node`) sent request `id` for `path` to balancer `peer`.',
  'lb.pick':
    "Balancer `node` chose `backend` (also in `peer`) for request `id`. `reason` is the algorithm, `'cookie'`, `'connection'` or `'fallback'`.",
  'lb.retry':
    'Balancer `node` retried request `id` on `backend` (also in `peer`). `after` is the backend that failed, which can be the same one.',
  'lb.response': 'Client `node` received HTTP `status` for request `id` from balancer `peer`, after `latency` ms.',
  'lb.queue-full': '`backend` (also in `node`) rejected request `id` from balancer `peer` because its queue was full.',
  'lb.no-backend': 'Balancer `node` had no backend in rotation for request `id` from client `peer`.',
  'lb.drop': 'Request `id` from client `node` to balancer `peer` ended without a response, for the given `reason`.',
  'lb.probe':
    'Balancer `node` finished a health check of `backend` (also in `peer`) after `latency` ms. `ok` is true if it passed.',
  'lb.down':
    'Balancer `node` took `backend` (also in `peer`) out of rotation. `by` is the kind of health check that failed.',
  'lb.up': 'Balancer `node` put `backend` (also in `peer`) back in rotation.',
  'lb.drain': '`backend` (also in `node`) started draining.',
  'lb.fail-probe': '`backend` (also in `node`) will fail its next `count` health checks; −1 means all of them.',
  'lb.algorithm': 'An action switched to `algorithm`.',
};

export const conditions = {
  overloaded: '`request-rate` is more than all backends together could serve at full speed.',
};
