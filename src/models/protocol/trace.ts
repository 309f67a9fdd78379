/**
 * Records what each handler of a run reads, changes and sends, by wrapping the protocol and its model. The run and its
 * hash stay the same, and runs that nobody traces pay nothing.
 */
import type { Action, Model, ModelEvent, World } from '../kernel/model.ts';
import type { Envelope } from '../kernel/network-state.ts';
import { copyData } from './data.ts';
import type { Protocol } from './definition.ts';
import { protocolModel } from './model.ts';
import type { Role } from './roles.ts';
import type { Member, Packet, ProtocolConfig, ProtocolState } from './state.ts';

type Data = Member['data'];
type ProtocolModel = Model<ProtocolConfig, ProtocolState>;

/** One call of the model: its start, a queued event, or an action. */
export interface Call {
  readonly timeUs: number;
  /** How many calls came before it at the same time. */
  readonly order: number;
  readonly action?: Action | undefined;
  readonly arrived?: Envelope<Packet> | undefined;
  readonly events: readonly ModelEvent[];
}

/** What a call did to one node. */
export interface Effect {
  readonly node: string;
  readonly before: Data;
  readonly after: Data;
  /** The fields that a handler read before it assigned them. */
  readonly read: ReadonlySet<string>;
  /** The new delay of each timer that was set, in µs, or null for one that was cleared. */
  readonly timers: readonly (readonly [name: string, delayUs: number | null])[];
}

/** A field of a node's state. */
export type Field = readonly [node: string, name: string];

/** A call that ran a handler, applied an action, or violated a guarantee. */
export interface Step extends Call {
  readonly effects: readonly Effect[];
  readonly sent: readonly Envelope<Packet>[];
  /** The guarantees that it violated, each with the fields that its check read. */
  readonly violated: ReadonlyMap<string, readonly Field[]>;
}

/** Wraps a model, and reports each call after it has ended. Rejected actions have no effect, and are left out. */
export function withCalls(model: ProtocolModel, onCall: (call: Call, state: ProtocolState) => void): ProtocolModel {
  let timeUs = 0;
  let order = 0;
  let events: ModelEvent[] = [];
  let watched: World;
  const report = (state: ProtocolState, input?: Pick<Call, 'action' | 'arrived'>): void => {
    if (watched.nowUs !== timeUs) {
      timeUs = watched.nowUs;
      order = 0;
    }
    onCall({ timeUs, order: order++, ...input, events }, state);
    events = [];
  };
  return {
    ...model,
    create(config, world) {
      const emit: World['emit'] = (type, fields, data) => {
        const { node, peer, ...rest } = fields;
        events.push({ timeUs: world.nowUs, seq: 0, type, ...(node && { node }), ...(peer && { peer }), data: rest });
        world.emit(type, fields, data);
      };
      watched = Object.assign(Object.create(world) as World, { emit });
      const state = model.create(config, watched);
      report(state);
      return state;
    },
    handle(state, event) {
      const arrived = event.kind === 'network.deliver' ? state.network.inFlight.get(String(event.data)) : undefined;
      model.handle(state, event, watched);
      report(state, { arrived });
    },
    act(state, action) {
      const result = model.act(state, action, watched);
      if (result.ok) report(state, { action });
      return result;
    },
    configure(state, config, changed) {
      model.configure(state, config, changed, watched);
      report(state, { action: { action: 'set', args: { [changed]: String(config[changed]) } } });
    },
  };
}

/** Reports reads of fields that have not been assigned. It uses accessors, because `structuredClone` rejects a proxy. */
function watchFields(data: Data, onRead: (field: string) => void): Data {
  for (const [field, value] of Object.entries(data))
    Object.defineProperty(data, field, {
      get: () => (onRead(field), value),
      set(next: unknown) {
        Object.defineProperty(data, field, { value: next, writable: true });
      },
    });
  return data;
}

/** The handlers that one node has run in the current call. */
interface Turn {
  readonly before: Data;
  readonly read: Set<string>;
}

type Handler = (node: { readonly id: string; readonly state: Data }, ...rest: unknown[]) => unknown;
type Check = (nodes: { readonly id: string; state: Data }[], run: unknown) => unknown;

class Tracer {
  readonly #turns = new Map<string, Turn>();
  readonly #checked = new Map<string, Field[]>();
  readonly #views = new WeakMap<Data, Data>();
  #checking: Field[] = [];
  #known = new Map<string, Pick<Member, 'data' | 'timers' | 'up' | 'frozen'>>();
  #nextId = 1;
  #hasFailed = false;

  watch(protocol: Protocol): Protocol {
    const { definition, roles } = protocol;
    const checks = (option: 'invariants' | 'eventually'): object => {
      const own = definition[option] ?? {};
      return Object.fromEntries(
        Object.entries(own).map(([name, check]) => [name, this.#check(name, (check as Check).bind(own))]),
      );
    };
    return {
      ...protocol,
      definition: { ...definition, invariants: checks('invariants'), eventually: checks('eventually') } as never,
      roles: new Map([...roles].map(([name, role]) => [name, this.#role(role)])),
    };
  }

  #role({ behavior, actions, ...role }: Role): Role {
    const handlers = (['onStart', 'onMessage', 'onTimer', 'onJoin', 'onLeave'] as const).flatMap((name) =>
      behavior[name] ? [[name, this.#handler(behavior[name], behavior)] as const] : [],
    );
    return {
      ...role,
      behavior: { ...behavior, ...Object.fromEntries(handlers) },
      actions: new Map([...actions].map(([name, own]) => [name, { ...own, run: this.#handler(own.run, own.owner) }])),
    };
  }

  #handler(handler: unknown, owner: unknown): Handler {
    return (node, ...rest) => {
      const before = this.#known.get(node.id)?.data ?? copyData(node.state, 'state', 'frozen');
      const turn = this.#turns.get(node.id) ?? { before, read: new Set() };
      this.#turns.set(node.id, turn);
      let isRunning = true;
      watchFields(node.state, (field) => isRunning && turn.read.add(field));
      const result = (handler as Handler).call(owner, node, ...rest);
      isRunning = false;
      return result;
    };
  }

  #check(name: string, check: Check): Check {
    return (nodes, run) => {
      this.#checked.set(name, (this.#checking = []));
      for (const node of nodes) {
        const { id, state } = node;
        if (!this.#views.has(state))
          this.#views.set(state, Object.freeze(watchFields({ ...state }, (field) => this.#checking.push([id, field]))));
        node.state = this.#views.get(state)!;
      }
      return check(nodes, run);
    };
  }

  #effectOn({ id, data, timers, up, frozen }: Member, { timeUs, events }: Call): Effect[] {
    const turn = this.#turns.get(id);
    const known = this.#known.get(id);
    if (!turn && known?.data === data && known.up === up && known.frozen === frozen) return [];
    this.#known.set(id, { data, timers: new Map(timers), up, frozen });
    const fired = events.find(({ type }) => type === 'protocol.timer')?.data['name'];
    const set = [...timers].filter(
      ([name, { seq, setUs }]) => setUs === timeUs && known?.timers.get(name)?.seq !== seq,
    );
    const cleared = [...(known?.timers.keys() ?? [])].filter((name) => !timers.has(name) && name !== fired);
    return [
      {
        node: id,
        before: turn?.before ?? known?.data ?? data,
        after: data,
        read: turn?.read ?? new Set(),
        timers: [
          ...cleared.map((name) => [name, null] as const),
          ...set.map(([name, { dueUs }]) => [name, dueUs - timeUs] as const),
        ],
      },
    ];
  }

  stepOf(call: Call, { members, network, failure }: ProtocolState): Step | undefined {
    if (this.#hasFailed) return undefined;
    this.#hasFailed = failure !== null;
    const effects = [...members.values()].flatMap((member) => this.#effectOn(member, call));
    const sent: Envelope<Packet>[] = [];
    for (; this.#nextId < network.nextId; this.#nextId += 1) sent.push(network.inFlight.get(`m${this.#nextId}`)!);
    const violated = new Map(
      call.events
        .filter(({ type }) => type === 'protocol.violation')
        .map(({ data }) => [String(data['invariant']), [...this.#checked.get(String(data['invariant']))!]]),
    );
    // A message that reaches a node which is down or frozen runs no handler.
    const arrived = this.#turns.size > 0 ? call.arrived : undefined;
    this.#turns.clear();
    return call.action || effects.length + violated.size > 0
      ? { ...call, arrived, effects, sent, violated }
      : undefined;
  }
}

/** A model that behaves like the protocol's own, and reports each step. Its run must only move forwards. */
export function tracedModel(protocol: Protocol, onStep: (step: Step) => void): ProtocolModel {
  const tracer = new Tracer();
  const model = withCalls(protocolModel(tracer.watch(protocol)), (call, state) => {
    const step = tracer.stepOf(call, state);
    if (step) onStep(step);
  });
  // A run that never seeks backwards needs no keyframes.
  return { ...model, size: () => Infinity };
}
