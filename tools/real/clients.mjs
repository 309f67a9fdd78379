/** HTTP clients with timeouts and retries. */
import http from 'node:http';
import { host } from './processes.mjs';
import { quantile, randomNumbers, sleep } from './trial.mjs';

/** Resolves to the status, `timeout` or `error`. Without an agent, each request opens a connection. */
export const get = ({ port, path, timeoutMs, agent = false }) =>
  new Promise((resolve) => {
    const finish = (outcome) => {
      clearTimeout(timer);
      resolve(outcome);
    };
    const request = http.get({ host, port, path, agent }, (response) => finish(response.resume().statusCode));
    request.on('error', () => finish('error'));
    const timer = setTimeout(() => {
      finish('timeout');
      request.destroy();
    }, timeoutMs);
  });

/** The period that the recent readouts cover, as in `<ds-system>`. */
export const recentMs = 2000;

/** Sends open-loop load until the end of the trial. Resolves to a function that returns the readouts at a time. */
export async function sendLoad(trial, options) {
  const { seed, untilMs, timeoutMs = 10_000, retries = 0, backoffMs = 100, hasJitter, path = () => '/' } = options;
  const random = randomNumbers(seed + 500);
  const requests = [];
  const attempts = [];
  await trial.arrivals(options, async () => {
    const request = { from: trial.now, to: Infinity, path: path() };
    requests.push(request);
    for (let retry = 0; ; retry++) {
      attempts.push(trial.now);
      request.status = await get({ ...options, path: request.path, timeoutMs });
      if (request.status === 200 || retry >= retries || trial.now > untilMs) break;
      await sleep(backoffMs * 2 ** retry * (hasJitter ? random.next() : 1));
    }
    request.to = trial.now;
  });
  return (time) => {
    const latency = ({ from, to }) => to - from;
    const ended = requests.filter(({ to }) => to <= time);
    const succeeded = ended.filter(({ status }) => status === 200).sort((a, b) => a.to - b.to);
    const recent = ended.filter(({ to }) => to > time - recentMs).map(latency);
    // `<ds-load-balancer>` reports the latency of its last 512 responses.
    const last = succeeded.slice(-512).map(latency);
    return {
      ok: succeeded.length,
      bad: ended.length - succeeded.length,
      offered: attempts.filter((at) => at <= time && at > time - recentMs).length / (recentMs / 1000),
      p50: quantile(recent, 0.5),
      p99: quantile(recent, 0.99),
      p50of512: quantile(last, 0.5),
      p99of512: quantile(last, 0.99),
    };
  };
}
