/** A raw log of every request and call in a system, taken from its jobs, calls and packets. It reads no counter of the model. */
import type { Call, Job, Message, SystemState } from '../../../src/models/system/state.ts';

export interface LoggedCall extends Call {
  readonly to: number;
  /** The callee's response, whether or not it reached the caller. */
  response?: { readonly atUs: number; readonly status: number; readonly origin: 'door' | 'work' | 'callee' };
  arrivedUs?: number;
  endedUs?: number;
  /** What the caller saw. */
  result?: number | 'expired';
}

export interface LoggedRequest {
  readonly node: number;
  readonly askedUs: number;
  /** Its latest call on each link. */
  readonly calls: Map<number, LoggedCall>;
  endedUs?: number;
  outcome?: 'answered' | 'timeout' | 'failed';
}

export class RequestLog {
  readonly requests = new Map<number, LoggedRequest>();
  readonly calls = new Map<number, LoggedCall>();
  readonly #state: SystemState;
  readonly #jobs = new Map<number, Job>();
  readonly #changes: (() => void)[] = [];
  #delivered: Message | undefined;
  #nowUs = 0;

  constructor(state: SystemState) {
    this.#state = state;
    this.#watch(
      state.jobs,
      (job) => this.#jobChanged(job),
      (job) => this.#jobEnded(job),
    );
    this.#watch(
      state.calls,
      (call) => this.#callSent(call),
      (call) => this.#callEnded(call),
    );
    this.#watch(
      state.network.inFlight,
      ({ message }) => this.#packetSent(message),
      ({ message, lostUs }) => {
        if (lostUs === null) this.#delivered = message;
      },
    );
  }

  /** Call after every event and action. */
  update(nowUs: number): void {
    this.#nowUs = nowUs;
    this.#delivered = undefined;
    for (const change of this.#changes.splice(0)) change();
  }

  /** Comparing states would miss a request that starts and ends within one event. */
  #watch<Key, Value>(map: Map<Key, Value>, onSet: (value: Value) => void, onDelete: (value: Value) => void): void {
    const [set, remove] = [map.set.bind(map), map.delete.bind(map)];
    map.set = (key, value) => {
      this.#changes.push(() => onSet(value));
      return set(key, value);
    };
    map.delete = (key) => {
      const value = map.get(key);
      if (value !== undefined) this.#changes.push(() => onDelete(value));
      return remove(key);
    };
  }

  #jobChanged(job: Job): void {
    this.#jobs.set(job.id, job);
    if (job.call !== null) this.calls.get(job.id)!.arrivedUs ??= this.#nowUs;
    else if (!this.requests.has(job.id))
      this.requests.set(job.id, { node: job.node, askedUs: this.#nowUs, calls: new Map() });
  }

  #jobEnded({ id, node }: Job): void {
    const request = this.requests.get(id);
    if (request === undefined) return;
    const isAnswered = this.#state.config.nodes[node]!.steps.every(({ choices }) =>
      choices.every((options) => options.some(({ link }) => request.calls.get(link)?.result === 200)),
    );
    const isTimeout = [...request.calls.values()].some(
      ({ result, endedUs }) => endedUs === this.#nowUs && (result === 'expired' || result === 504),
    );
    request.endedUs = this.#nowUs;
    request.outcome = isAnswered ? 'answered' : isTimeout ? 'timeout' : 'failed';
  }

  #callSent(call: Call): void {
    const logged = { ...call, to: this.#state.config.links[call.link]!.to };
    this.calls.set(call.id, logged);
    this.requests.get(call.by)?.calls.set(call.link, logged);
  }

  #callEnded({ id }: Call): void {
    const result = this.#delivered?.call.id === id ? this.#delivered.answer : 'expired';
    Object.assign(this.calls.get(id)!, { endedUs: this.#nowUs, result });
  }

  #packetSent({ call: { id }, answer: status }: Message): void {
    if (status === undefined) return;
    const call = this.calls.get(id)!;
    const phase = this.#jobs.get(id)?.phase;
    call.arrivedUs ??= this.#nowUs;
    call.response ??= {
      atUs: this.#nowUs,
      status,
      origin: phase === undefined ? 'door' : phase === 'working' ? 'work' : 'callee',
    };
  }
}
