/**
 * Records a run by wrapping its model and reading the network after each step. Nothing is written to the model's state, so the
 * run and its hash are the same with or without a recorder, and diagrams without a sequence pay nothing.
 */
import type { Model, Scheduled, World } from '../../models/kernel/model.ts';
import type { Addressed, Envelope } from '../../models/kernel/network-state.ts';
import type { Lane, Networked, Notation, Remark } from '../../story/notation.ts';
import { isStopped } from './recording.ts';
import type { Interval, Lifeline, Partition, RecordedMessage, RecordedRemark, Recording } from './recording.ts';
import { severedPairs, sidesOf } from './sides.ts';

/** Ends the last interval of a list if it is still open. */
function close(intervals: Interval[], nowUs: number): void {
  const last = intervals.at(-1);
  if (last?.untilUs !== Infinity) return;
  if (last.fromUs === nowUs) intervals.pop();
  else last.untilUs = nowUs;
}

function openOf<Item extends Interval>(intervals: readonly Item[]): Item | undefined {
  const last = intervals.at(-1);
  return last?.untilUs === Infinity ? last : undefined;
}

const fateOf = ({ dueUs, lostUs, reason }: Envelope<Addressed>) => ({ dueUs, untilUs: lostUs ?? dueUs, loss: reason });

export class Recorder implements Recording {
  readonly lifelines = new Map<string, Lifeline>();
  messages: RecordedMessage[] = [];
  partitions: Partition[] = [];
  remarks: RecordedRemark[] = [];
  fromUs = 0;
  untilUs = 0;
  readonly #notation: Notation;
  readonly #inFlight = new Map<string, RecordedMessage>();
  /** The latest message for each exchange key of the notation. */
  readonly #exchanges = new Map<string, RecordedMessage>();
  readonly #openBars = new Map<string | undefined, RecordedRemark>();
  readonly #laneIds = new Map<string, string>();
  #lanes: readonly Lane[] = [];
  #nextId = 1;
  #cuts = '';

  constructor(notation: Notation) {
    this.#notation = notation;
  }

  /** Returns a model that behaves like the given one and reports to this recorder. Its run must only move forwards. */
  wrap<Config>(model: Model<Config, Networked>): Model<Config, Networked> {
    let hasEmitted = false;
    let watched: World;
    return {
      ...model,
      // A run that never seeks backwards needs no keyframes.
      size: () => Infinity,
      create: (config, world) => {
        const emit: World['emit'] = (...event) => {
          hasEmitted = true;
          world.emit(...event);
          this.#readRemark(this.#notation.remark?.(...event), world.nowUs);
        };
        watched = Object.assign(Object.create(world) as World, { emit });
        const state = model.create(config, watched);
        this.#afterAction(state, 0);
        return state;
      },
      handle: (state, event) => {
        hasEmitted = false;
        const due = this.#messageOf(event, state);
        model.handle(state, event, watched);
        // Settle before updating roles, because a message that crashes its receiver has still arrived.
        if (due) this.#settle(due, state);
        if (hasEmitted || !this.#notation.changesRarely) this.#readNodes(state, event.timeUs);
        this.#readSent(state, due);
      },
      act: (state, action, world) => {
        const result = model.act(state, action, watched);
        this.#afterAction(state, world.nowUs);
        return result;
      },
      configure: (state, config, changed, world) => {
        model.configure(state, config, changed, watched);
        this.#afterAction(state, world.nowUs);
      },
    };
  }

  /** Drops everything that ended before a time. */
  forgetBefore(timeUs: number): void {
    const isKept = ({ untilUs }: Interval): boolean => untilUs >= timeUs;
    this.fromUs = timeUs;
    this.messages = this.messages.filter(isKept);
    this.partitions = this.partitions.filter(isKept);
    this.remarks = this.remarks.filter(isKept);
    for (const [key, message] of this.#exchanges) if (!isKept(message)) this.#exchanges.delete(key);
    for (const lifeline of this.lifelines.values()) {
      lifeline.spans = lifeline.spans.filter(isKept);
      lifeline.phases = lifeline.phases.filter(isKept);
      lifeline.timeouts = lifeline.timeouts.filter(isKept);
    }
  }

  markViolation(invariant: string, timeUs: number): void {
    this.#readRemark({ kind: 'alarm', role: 'fail', label: 'violated', values: { invariant } }, timeUs);
  }

  #readRemark(remark: Remark | null | undefined, nowUs: number): void {
    if (!remark) return;
    const isBar = remark.kind === 'bar';
    const begun = isBar && this.#openBars.get(remark.key);
    if (begun) {
      Object.assign(begun, { untilUs: nowUs, result: remark });
      this.#openBars.delete(remark.key);
      return;
    }
    const recorded = { ...remark, fromUs: nowUs, untilUs: isBar ? Infinity : nowUs };
    this.remarks.push(recorded);
    if (isBar) this.#openBars.set(remark.key, recorded);
  }

  #afterAction(state: Networked, nowUs: number): void {
    this.#readNodes(state, nowUs);
    this.#readSent(state);
    for (const message of this.#inFlight.values()) this.#refresh(message, state);
  }

  /** The recorded message that a step is about to deliver or lose. */
  #messageOf({ kind, data }: Scheduled, state: Networked): RecordedMessage | undefined {
    const message = kind.startsWith('network.') ? this.#inFlight.get(String(data)) : undefined;
    if (!message) return undefined;
    this.#refresh(message, state);
    const envelope = this.#notation.restylesOnArrival && !message.loss && state.network.inFlight.get(message.id);
    if (envelope) message.style = this.#notation.message(envelope.message, state) ?? message.style;
    return message;
  }

  /** A message can be delayed, dropped, cut off or unblocked while it is in flight. */
  #refresh(message: RecordedMessage, { network }: Networked): void {
    const envelope = network.inFlight.get(message.id);
    if (envelope) Object.assign(message, fateOf(envelope));
  }

  #settle(message: RecordedMessage, { network }: Networked): void {
    if (network.inFlight.has(message.id)) return;
    this.#inFlight.delete(message.id);
    // Some models discard a message to a crashed node without telling the network. Others reply with a connection error.
    const isIgnored =
      network.nextId === this.#nextId && this.lifelines.get(message.to)?.spans.at(-1)?.role === 'crashed';
    if (isIgnored || network.lost.at(-1)?.id === message.id) message.loss ??= 'down';
  }

  #readSent(state: Networked, cause?: RecordedMessage): void {
    const { network } = state;
    let first: string | undefined;
    for (; this.#nextId < network.nextId; this.#nextId += 1) {
      const envelope = network.inFlight.get(`m${this.#nextId}`);
      const style = envelope && this.#notation.message(envelope.message, state);
      if (!style) continue;
      const { id, sentUs, message } = envelope;
      const from = this.#lifelineAt(message.from);
      const span = from.spans.at(-1);
      const earlier = style.exchange === undefined ? undefined : this.#exchanges.get(style.exchange);
      first ??= id;
      const recorded: RecordedMessage = {
        id,
        from: from.id,
        to: this.#lifelineAt(message.to).id,
        sender: message.from,
        receiver: message.to,
        style,
        exchange: this.#notation.followsRequest ? style.exchange! : ((earlier ?? cause)?.exchange ?? first),
        announces: sentUs > 0 && span?.fromUs === sentUs && span.thick,
        fromUs: sentUs,
        ...fateOf(envelope),
      };
      if (style.exchange !== undefined) this.#exchanges.set(style.exchange, recorded);
      this.messages.push(recorded);
      this.#inFlight.set(id, recorded);
    }
  }

  /** An address that the notation does not list, such as an intruder's, gets a neutral lifeline when it is first used. */
  #lifelineAt(address: string): Lifeline {
    const id = this.#laneIds.get(address) ?? this.#notation.laneOf?.(address) ?? address;
    return this.lifelines.get(id) ?? this.#readLane({ id, role: 'external' }, 0);
  }

  #readNodes(state: Networked, nowUs: number): void {
    const lanes = this.#notation.lanes(state, nowUs);
    for (const lane of lanes) this.#readLane(lane, nowUs);
    this.#lanes.forEach(({ id }, index) => {
      if (lanes[index]?.id === id || lanes.some((lane) => lane.id === id)) return;
      const removed = this.lifelines.get(id)!;
      for (const intervals of [removed.spans, removed.phases, removed.timeouts]) close(intervals, nowUs);
    });
    for (const bar of this.#openBars.values())
      if (bar.untilUs === Infinity && !lanes.some(({ id, role }) => id === bar.lane && role !== 'crashed'))
        bar.untilUs = nowUs;
    this.#lanes = lanes;
    this.#readCuts(state, nowUs);
  }

  #readLane(lane: Lane, nowUs: number): Lifeline {
    const { id, role, label, values, deadlineUs, addresses } = lane;
    let lifeline = this.lifelines.get(id);
    if (!lifeline) this.lifelines.set(id, (lifeline = { id, addresses: [id], spans: [], phases: [], timeouts: [] }));
    if (addresses) {
      lifeline.addresses = addresses;
      for (const address of addresses) this.#laneIds.set(address, id);
    }
    const { spans, timeouts } = lifeline;
    const thick = lane.thick === true && !isStopped(lane);
    const span = openOf(spans);
    if (span?.role !== role || span.thick !== thick || span.values?.['text'] !== values?.['text']) {
      close(spans, nowUs);
      spans.push({ fromUs: nowUs, untilUs: Infinity, role, thick, label, values });
    }
    if (openOf(timeouts)?.deadlineUs !== deadlineUs) {
      close(timeouts, nowUs);
      if (deadlineUs !== undefined) timeouts.push({ fromUs: nowUs, untilUs: Infinity, deadlineUs });
    }
    this.#readPhase(lifeline, lane, nowUs);
    return lifeline;
  }

  #readPhase({ id, phases }: Lifeline, { phase }: Lane, nowUs: number): void {
    const expiry = openOf(phases)?.expiry;
    if (expiry && expiry.timeUs <= nowUs) {
      close(phases, expiry.timeUs);
      this.#readRemark({ kind: 'event', lane: id, role: 'text', label: expiry.label }, expiry.timeUs);
    }
    const open = openOf(phases);
    if (!phase || phase.label !== open?.label || phase.values?.['term'] !== open.values?.['term']) close(phases, nowUs);
    if (!phase || (phase.expiry && phase.expiry.timeUs <= nowUs)) return;
    if (open && open === openOf(phases)) Object.assign(open, phase);
    else phases.push({ ...phase, fromUs: nowUs, untilUs: Infinity });
  }

  #readCuts({ network }: Networked, nowUs: number): void {
    const cuts = [...(network.groups ?? []), ...network.cutLinks].join('|');
    if (cuts === this.#cuts) return;
    this.#cuts = cuts;
    close(this.partitions, nowUs);
    if (cuts !== '')
      this.partitions.push({
        fromUs: nowUs,
        untilUs: Infinity,
        sides: sidesOf(network, this.#lanes),
        severed: severedPairs(network, this.#lanes),
      });
  }
}
