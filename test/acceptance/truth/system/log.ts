/**
 * A raw log of every request, call and event in a system, built from its jobs, calls and packets. It never reads the
 * model's counters.
 */
import type { ModelEvent } from '../../../../src/models/kernel/model.ts';
import type { LinkConfig, NodeConfig, SystemConfig } from '../../../../src/models/system/config.ts';
import type { Call, Job, Message, SystemState } from '../../../../src/models/system/state.ts';
import { watchMap } from './watch-map.ts';

/** A timestamp and the preceding half-second mark, which determines the windows that it belongs to. */
export interface Stamp {
  readonly atUs: number;
  readonly markUs: number;
}

/**
 * Why a part responded: on admission, on displacement, from its queue, after its own work, after its calls, or by
 * crashing.
 */
type Origin = 'door' | 'displaced' | 'queue' | 'work' | 'callee' | 'crash';

export interface LoggedCall extends Call {
  readonly to: number;
  /** The settings of its link when it was sent. */
  readonly policy: LinkConfig;
  readonly sent: Stamp;
  readonly isHedge: boolean;
  arrived?: Stamp;
  /** The callee's response, whether or not it reached the caller. */
  response?: Stamp & { readonly status: number; readonly hit: boolean; origin: Origin };
  ended?: Stamp;
  /** The result that the caller saw. It closes a call when the other copy of a hedge wins, or when it crashes. */
  result?: number | 'expired' | 'closed';
}

export interface LoggedJob {
  job: Job;
  /** The part's settings as of the job's last update. */
  part: NodeConfig;
  started?: Stamp & { readonly isShallowProbe: boolean };
  wasParked?: true;
  /** When it stopped working, and the settings at that time. */
  worked?: Stamp & { readonly part: NodeConfig };
  ended?: Stamp;
}

export interface LoggedRequest {
  readonly node: number;
  readonly asked: Stamp;
  readonly calls: LoggedCall[];
  /** The link settings at the time that each step was reached. */
  readonly steps: (readonly LinkConfig[])[];
  ended?: Stamp;
  isAnswered?: boolean;
}

/** Time integrals for each part: busy workers, total workers, CPU utilization and running replicas. */
export type Areas = readonly { busy: number; able: number; cpu: number; up: number }[];

const hasWorker = ({ phase, internal }: Job, { kind }: NodeConfig): boolean =>
  phase === 'working' ||
  (phase === 'calling' && internal !== 'dependency' && !['clients', 'cache', 'queue'].includes(kind));

export class RequestLog {
  readonly requests = new Map<number, LoggedRequest>();
  readonly calls = new Map<number, LoggedCall>();
  readonly jobs = new Map<number, LoggedJob>();
  readonly events: ModelEvent[] = [];
  /** Every configuration that the run has had. */
  readonly configs: SystemConfig[] = [];
  /** The areas and each part's waiting job count at each mark. */
  readonly marks = new Map<number, { readonly areas: Areas; readonly waiting: readonly number[] }>();
  /** For each part, the last time at which it had no replica, or one that refused connections. */
  readonly refusedUs: number[];
  /** The time of the latest action, fault or change of settings. */
  changedUs = -1;
  readonly #state: SystemState;
  readonly #changes: (() => void)[] = [];
  readonly #attempts = new Map<string, number>();
  readonly #busy: number[];
  readonly #waiting: number[];
  /** By part and replica. */
  readonly #working: number[][];
  readonly #areas: Areas;
  #rates: Areas = [];
  #delivered: Message | undefined;
  #responses: LoggedCall[] = [];
  #now: Stamp = { atUs: 0, markUs: 0 };

  constructor(state: SystemState) {
    this.#state = state;
    const zeros = (): number[] => state.nodes.map(() => 0);
    [this.#busy, this.#waiting, this.refusedUs] = [zeros(), zeros(), zeros().fill(-1)];
    this.#working = state.nodes.map(() => []);
    this.#areas = state.nodes.map(() => ({ busy: 0, able: 0, cpu: 0, up: 0 }));
    watchMap(state, 'jobs', (map) =>
      this.#watch(
        map,
        (job) => this.#jobChanged(job),
        (job) => this.#jobEnded(job),
      ),
    );
    watchMap(state, 'calls', (map) =>
      this.#watch(
        map,
        (call) => this.#callSent(call),
        (call) => this.#callEnded(call),
      ),
    );
    watchMap(state.network, 'inFlight', (map) =>
      this.#watch(
        map,
        ({ message }) => this.#packetSent(message),
        ({ message, lostUs }) => {
          if (lostUs === null) this.#packetArrived(message);
        },
      ),
    );
    this.update(0, []);
  }

  /** Call after every event and action. */
  update(nowUs: number, events: readonly ModelEvent[], hasActed = false): void {
    const { config, marks } = this.#state;
    const markUs = marks.at(-1)!.atUs;
    this.#accrue(this.#areas, nowUs);
    this.#now = { atUs: nowUs, markUs };
    this.#delivered = undefined;
    this.#responses = [];
    for (const change of this.#changes.splice(0)) change();
    this.events.push(...events);
    // A crash or removal closes connections. Any other 502 is relayed from a callee.
    for (const { response } of this.#responses)
      if (response!.status === 502 && (hasActed || events.some(({ type }) => /kill|autoscale/.test(type))))
        response!.origin = 'crash';
    if (config !== this.configs.at(-1)) this.configs.push(config);
    if (hasActed || events.some(({ type }) => !/request|overload|relief/.test(type))) this.changedUs = nowUs;
    if (!this.marks.has(markUs)) this.marks.set(markUs, { areas: this.areasAt(nowUs), waiting: [...this.#waiting] });
    this.#measure();
  }

  areasAt(nowUs: number): Areas {
    const areas = this.#areas.map((area) => ({ ...area }));
    this.#accrue(areas, nowUs);
    return areas;
  }

  #accrue(areas: Areas, nowUs: number): void {
    const elapsed = nowUs - this.#now.atUs;
    this.#rates.forEach(({ busy, able, cpu, up }, at) => {
      const area = areas[at]!;
      area.busy += busy * elapsed;
      area.able += able * elapsed;
      area.cpu += cpu * elapsed;
      area.up += up * elapsed;
      if (this.refusedUs[at] === this.#now.atUs) this.refusedUs[at] = nowUs;
    });
  }

  #measure(): void {
    this.#rates = this.#state.config.nodes.map(({ workers, cores, replicas }, at) => {
      let [up, cpu, refuses] = [0, 0, replicas === 0];
      for (const replica of this.#state.nodes[at]!.replicas) {
        if (replica.isLeaving) continue;
        refuses ||= !replica.up || replica.life?.isEjected === true;
        if (!replica.up) continue;
        up += 1;
        if (replica.frozenSinceUs === null)
          cpu += Math.min(1, (this.#working[at]![replica.at] ?? 0) / (cores || workers));
      }
      if (refuses) this.refusedUs[at] = this.#now.atUs;
      else if (this.refusedUs[at] === this.#now.atUs) this.refusedUs[at] -= 0.5;
      return { busy: this.#busy[at]!, able: Math.max(this.#busy[at]!, up * workers), cpu, up };
    });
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

  #count(logged: LoggedJob, change: 1 | -1): void {
    const { job, part } = logged;
    const working = this.#working[job.node]!;
    if (hasWorker(job, part)) this.#busy[job.node]! += change;
    if (job.phase === 'parked') logged.wasParked = true;
    if (job.phase === 'waiting') this.#waiting[job.node]! += change;
    if (job.phase === 'working') working[job.replica] = (working[job.replica] ?? 0) + change;
  }

  #jobChanged(job: Job): void {
    const { nodes, links } = this.#state.config;
    const part = nodes[job.node]!;
    const known = this.jobs.get(job.id);
    if (known) this.#count(known, -1);
    const logged = Object.assign(known ?? {}, { job, part }) as LoggedJob;
    this.jobs.set(job.id, logged);
    this.#count(logged, 1);
    if (job.phase === 'working')
      logged.started ??= { isShallowProbe: job.internal === 'probe' && part.healthCheck !== 'deep', ...this.#now };
    else if (logged.started) logged.worked ??= { part, ...this.#now };
    if (part.kind !== 'clients') return;
    if (!known) this.requests.set(job.id, { node: job.node, asked: this.#now, calls: [], steps: [] });
    // A new request is at step 0 even if it goes on to skip that step.
    if (known || part.steps[0]?.share === undefined) this.requests.get(job.id)!.steps[job.step] ??= links;
  }

  #jobEnded({ id, node }: Job): void {
    const logged = this.jobs.get(id)!;
    const { nodes } = this.#state.config;
    this.#count(logged, -1);
    logged.ended = this.#now;
    if (logged.started) logged.worked ??= { part: nodes[node]!, ...this.#now };
    const request = this.requests.get(id);
    if (request === undefined) return;
    const isDone = ({ link }: { readonly link: number }, step: number): boolean => {
      const policy = request.steps[step]?.[link];
      const successes = request.calls.filter((call) => call.link === link && call.result === 200);
      return policy !== undefined && (policy.kind === 'optional' || successes.length >= policy.fanOut);
    };
    request.ended = this.#now;
    request.isAnswered = nodes[node]!.steps.every(({ choices, share }, step) =>
      choices.every(
        (options) => (share !== undefined && !request.steps[step]) || options.some((option) => isDone(option, step)),
      ),
    );
  }

  #callSent(call: Call): void {
    const policy = this.#state.config.links[call.link]!;
    const attempt = `${call.by} ${call.link} ${call.rank} ${call.attempt}`;
    const isHedge = call.by > 0 && this.#attempts.has(attempt);
    // In Node 20, an object that starts with a spread gets a shape of its own, which makes every scan of the log slow.
    const logged = { to: policy.to, policy, sent: this.#now, isHedge, ...call };
    this.#attempts.set(attempt, call.id);
    this.calls.set(call.id, logged);
    this.requests.get(call.by)?.calls.push(logged);
  }

  #callEnded({ id }: Call): void {
    const call = this.calls.get(id)!;
    const answer = this.#delivered?.call.id === id ? this.#delivered.answer : undefined;
    call.ended = this.#now;
    call.result = answer ?? (this.#now.atUs - call.sentUs >= call.policy.timeoutUs ? 'expired' : 'closed');
  }

  #packetArrived(message: Message): void {
    this.#delivered = message;
    // A frozen replica buffers the packet, which arrives again when it resumes.
    const call = this.calls.get(message.call.id)!;
    if (message.answer === undefined && this.#state.nodes[call.to]!.replicas[call.replica]!.frozenSinceUs === null)
      call.arrived = this.#now;
  }

  #packetSent({ call: { id }, answer: status, hit = false }: Message): void {
    const call = this.calls.get(id)!;
    if (status === undefined || call.response) return;
    const phase = this.jobs.get(id)?.job.phase;
    const isArrival = this.#delivered !== undefined && this.#delivered.answer === undefined;
    const origins = {
      waiting: isArrival ? 'displaced' : 'queue',
      working: 'work',
      calling: 'callee',
      parked: 'callee',
    } as const;
    call.response = { status, hit, origin: phase === undefined ? 'door' : origins[phase], ...this.#now };
    this.#responses.push(call);
  }
}
