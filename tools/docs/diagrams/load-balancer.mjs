import { networkActions } from './shared.mjs';

export const actions = {
  'request(path, count, client)':
    'Sends `count` requests (1–100; default 1) for `path` from the target or `client`. The default client is random.',
  'add(name)': 'Adds a backend with an optional `name`. The pool holds up to 16.',
  remove: 'Removes the target backend, or the newest one. It drains first if the `drain` attribute is set.',
  drain: 'Stops sending new requests to the target backend.',
  'fail-probe(count)': 'Makes the target fail its next `count` health checks, or all of them until it recovers.',
  'set-algorithm(algorithm, value)':
    'Switches to `algorithm`, which takes the same values as the attribute. `value` is an alias.',
  'nat(clients)': 'Puts the first `clients` clients behind one IP address. Defaults to half of them.',
  'warm-up(ms)':
    'Makes backends start four times slower and reach full speed after `ms` milliseconds (up to an hour; default 4,000).',
  ...networkActions({
    delayMs: 200,
    slow: 'Multiplies a backend’s service time, or a balancer’s message latency, by `factor` (above 0, up to 1,000; default 4).',
    recover: 'Also cancels `drain` and `fail-probe`.',
  }),
};

export const layers = {
  probes: 'Health probes and their results.',
  queues: 'Queued requests. With `routes`, requests take three colours in turn, one for each route.',
  slots: 'Requests in service.',
  done: 'The requests that each backend answered while the quickest answered its last three or, at a crashed backend, the last three that failed. They need a cropped picture without `probes` and `slots`, in which single requests are slow enough to follow.',
  shares:
    'How busy each backend is, as a percentage, if there is room. A cropped picture with up to three backends and four clients shows its share of the requests instead.',
  algorithm:
    'The name of the algorithm. A cropped picture says what round robin or least connections does instead, while no other setting affects the choice.',
};

export const targets =
  'A target is a client (`c1`, …), a balancer (`m1`, …), a backend (`b1`, …), or a backend role: `crashed`, `draining`, `failing`, `busiest`, `newest` or `random`.';

export const guarantees = {
  available: 'No request fails.',
};

export const events = {
  'lb.request': '`client` (also in `node`) sent request `id` for `path` to balancer `peer`.',
  'lb.pick':
    "Balancer `node` chose `backend` (also in `peer`) for request `id`. `reason` is the algorithm, `'cookie'` or `'fallback'`.",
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
