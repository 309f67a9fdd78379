import { networkActions } from './shared.mjs';

export const actions = {
  'fail-region(region)': 'Crashes every machine in `region` (default 1). Each one recovers independently.',
  request: 'Sends one request.',
  'capacity(requests)':
    'Makes a machine crash if it gets more than `requests` requests between two heartbeats (up to 60,000; 0 means no limit).',
  ...networkActions({
    delayMs: 1000,
    slow: 'Multiplies the latency of the target’s messages by `factor` (1–1,000; default 4).',
    cut: 'Isolates the first region by default.',
  }),
};

export const layers = {
  names: 'The name under each island.',
  heartbeats: 'The rings around machines: a pulse for each heartbeat, and a dashed ring for a suspected crash.',
};

export const targets =
  'A target is a machine (`n1`, …), `random`, `crashed` or `suspected`. With `shop`, the shop’s machine is `shop`: it can crash, recover, freeze and thaw.';

export const events = {
  'overview.crash': 'Machine `node` failed.',
  'overview.recover': 'Machine `node` was repaired.',
  'overview.suspect': 'The machine in `by` suspects that `node` has failed. `wrong` is true if it is actually running.',
  'overview.clear': 'The machine in `by` no longer suspects `node`.',
  'overview.request': 'Request `id` ended after visiting the machines in `path`. `ok` is true if it was served.',
  'overview.order': 'It was the turn of `customer`, a number, at the shop `node`. `ok` is true if they got a mug.',
};

/** The model recognises these only to explain why they do not apply. */
export const rejectedActions = ['wipe', 'skew'];
