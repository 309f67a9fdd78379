/** The clock, load and log of one run of an experiment. Times are in ms. */
import { setTimeout } from 'node:timers/promises';

export const sleep = (ms) => setTimeout(Math.max(0, ms));

/** The MINSTD generator. */
export function randomNumbers(seed) {
  let state = ((Math.imul(seed + 1, 2654435761) >>> 0) % 2147483646) + 1;
  const next = () => (state = (state * 48271) % 2147483647) / 2147483647;
  for (let skipped = 0; skipped < 20; skipped++) next();
  return { next, exponential: (mean) => -mean * Math.log(next()) };
}

export const quantile = (values, share) =>
  values.length === 0
    ? null
    : Math.round(values.toSorted((a, b) => a - b)[Math.min(values.length - 1, Math.floor(share * values.length))]);

/** Calls `read` for each sample time, and returns a list of values for each readout. */
export function series(untilMs, everyMs, read) {
  const samples = Array.from({ length: untilMs / everyMs }, (_, at) => read((at + 1) * everyMs));
  const columns = Object.keys(samples[0]).map((name) => [name, samples.map((sample) => sample[name])]);
  return { everyMs, readouts: Object.fromEntries(columns) };
}

export class Trial {
  milestones = [];
  /** How late each request was sent. */
  lateness = [];
  #zero = null;

  /** -1 until `start()`. */
  get now() {
    return this.#zero === null ? -1 : performance.now() - this.#zero;
  }

  until(ms) {
    return sleep(ms - this.now);
  }

  log(type) {
    this.milestones.push({ time: Math.round(this.now), type });
  }

  /**
   * Starts the clock, and resolves when every fault has been applied.
   *
   * @param faults - `[time, action, argument]` for each fault.
   * @param actions - The function for each action.
   */
  start(faults, actions) {
    this.#zero = performance.now();
    const applied = faults.map(async ([ms, action, argument]) => {
      await this.until(ms);
      this.log(action);
      await actions[action](argument);
    });
    return Promise.all(applied);
  }

  /** Calls `send` at `rate` per second: as a Poisson process if there is a seed, and otherwise evenly. */
  async arrivals({ rate, untilMs, seed }, send) {
    const gap = seed === undefined ? (mean) => mean : randomNumbers(seed).exponential;
    for (let due = gap(1000 / rate); due < untilMs; due += gap(1000 / rate)) {
      if (due > this.now) await this.until(due);
      this.lateness.push(this.now - due);
      void send();
    }
    await this.until(untilMs);
  }

  result(untilMs, everyMs, read) {
    return { milestones: this.milestones, lateness: this.lateness, ...series(untilMs, everyMs, read) };
  }
}
