/**
 * Simulates message transport on plain data: latency, jitter, loss, one-way and two-way cuts, slow and frozen nodes,
 * and dropped or delayed messages. A message on a cut link is lost at the midpoint, where the diagram draws the wall,
 * so it still arrives if the cut heals before then.
 *
 * A model keeps a `NetworkState`, sends with `send`, and passes events of kind `network.deliver` and `network.lose` to
 * `arrive` and `lose`.
 */
import type { ActionResult, World } from './model.ts';
import type { Addressed, Envelope, MessageRule, NetworkState } from './network-state.ts';
import { isCut, messageType } from './network-state.ts';
import { refused } from './refusal.ts';
import { renewed } from './renewed.ts';

export type { Addressed, Envelope, LossReason, NetworkState } from './network-state.ts';
export { copyNetwork, createNetwork, isCut } from './network-state.ts';

export interface NetworkSettings {
  /** One-way latency in µs. */
  readonly latencyUs: number;
  /** Maximum random extra delay in µs, uniformly distributed. */
  readonly jitterUs: number;
  /** The fraction of messages lost, 0–1. */
  readonly loss: number;
}

const keptLost = 48;
const renewEvery = 2048;

const halfWay = (envelope: { readonly sentUs: number; readonly dueUs: number }): number =>
  envelope.sentUs + Math.floor((envelope.dueUs - envelope.sentUs) / 2);

const streams = new Map<string, Map<string, string>>();

/** Returns the name of a link's random stream. Building it for each message makes Raft and a system 17% slower. */
function streamOf(from: string, to: string): string {
  let known = streams.get(from);
  if (known === undefined) streams.set(from, (known = new Map<string, string>()));
  let name = known.get(to);
  if (name === undefined) known.set(to, (name = `network ${from}>${to}`));
  return name;
}

const lastDigits = Array.from({ length: 100 }, (_, number) => `${number}`.padStart(2, '0'));

let latest = { hundreds: 0, text: '' };

/** Returns `m${number}` without V8's number-to-string cache, which keeps ids alive and makes Raft 11% slower. */
function idOf(number: number): string {
  if (number < 100) return `m${number}`;
  const hundreds = Math.floor(number / 100);
  if (hundreds !== latest.hundreds) latest = { hundreds, text: `m${hundreds}` };
  return latest.text + lastDigits[number % 100]!;
}

/**
 * Sends a message. It always draws from the random stream, so changing a setting does not shift later draws.
 *
 * @param stream - By default, each link has its own.
 */
export function send<Message extends Addressed>(
  network: NetworkState<Message>,
  settings: NetworkSettings,
  message: Message,
  world: World,
  stream?: string,
): Envelope<Message> {
  const { from, to } = message;
  const random = world.random(stream ?? streamOf(from, to));
  const jitter = random.next();
  const isLost = random.chance(settings.loss);
  const lostAt = random.next();
  const { slow } = network;
  const factor = slow.size === 0 ? 1 : Math.max(slow.get(from) ?? 1, slow.get(to) ?? 1);
  const delayUs = Math.max(1, Math.round((settings.latencyUs + jitter * settings.jitterUs) * factor));
  let envelope: Envelope<Message> = {
    id: idOf(network.nextId),
    message,
    sentUs: world.nowUs,
    dueUs: world.nowUs + delayUs,
    lostUs: null,
    reason: null,
  };
  // Without this, a system is 24% slower. It starts with the first message, for the reason in `renewed.ts`.
  if (network.nextId % renewEvery === 1) network.inFlight = renewed(network.inFlight);
  network.nextId += 1;
  if (isLost)
    envelope = {
      ...envelope,
      lostUs: world.nowUs + Math.max(1, Math.floor(delayUs * (0.2 + 0.6 * lostAt))),
      reason: 'loss',
    };
  else if (isCut(network, from, to))
    envelope = { ...envelope, lostUs: Math.max(world.nowUs, halfWay(envelope)), reason: 'cut' };
  network.inFlight.set(envelope.id, envelope);
  if (envelope.lostUs === null) world.schedule(delayUs, 'network.deliver', envelope.id);
  else world.schedule(envelope.lostUs - world.nowUs, 'network.lose', envelope.id);
  if (network.rules === undefined) return envelope;
  const { id } = envelope;
  keepRules(
    network,
    network.rules.map((rule) => applyRule(network, rule, network.inFlight.get(id)!, world)),
  );
  return network.inFlight.get(id)!;
}

function keepRules(network: NetworkState<Addressed>, rules: readonly MessageRule[]): void {
  const waiting = rules.filter(({ count }) => count > 0);
  network.rules = waiting.length > 0 ? waiting : undefined;
}

/** Applies a rule to one message, and returns what is left of the rule. Messages that will be lost anyway do not count. */
function applyRule<Message extends Addressed>(
  network: NetworkState<Message>,
  rule: MessageRule,
  envelope: Envelope<Message>,
  world: World,
): MessageRule {
  const { id, message, lostUs, dueUs } = envelope;
  if (rule.count === 0 || lostUs !== null || !rule.links.includes(`${message.from}>${message.to}`)) return rule;
  const type = messageType(message);
  if (rule.type !== undefined && rule.type.toLowerCase() !== type?.toLowerCase())
    return type === undefined || rule.otherTypes.includes(type)
      ? rule
      : { ...rule, otherTypes: [...rule.otherTypes, type] };
  if (rule.skip > 0) return { ...rule, skip: rule.skip - 1 };
  if (rule.byUs === null) {
    // It travels halfway first, so that readers see which message it was.
    replace(network, { ...envelope, lostUs: Math.max(world.nowUs, halfWay(envelope)), reason: 'dropped' }, world);
    world.emit('fault.drop', { message: id });
  } else {
    replace(network, { ...envelope, dueUs: dueUs + rule.byUs }, world);
    world.emit('fault.delay', { message: id, by: rule.byUs / 1000 });
  }
  return { ...rule, count: rule.count - 1, hasActed: true };
}

/** Removes the rules that are still waiting for messages on a link. */
export function cancelRules(network: NetworkState<Addressed>, target: string): void {
  keepRules(network, network.rules?.filter((rule) => rule.target !== target) ?? []);
}

/** Applies a rule to the messages in flight, oldest first, and then to those that are sent later. */
export function addRule<Message extends Addressed>(
  network: NetworkState<Message>,
  rule: MessageRule,
  world: World,
): void {
  let rest = rule;
  for (const envelope of [...network.inFlight.values()]) rest = applyRule(network, rest, envelope, world);
  keepRules(network, [...(network.rules ?? []), rest]);
}

function replace<Message extends Addressed>(
  network: NetworkState<Message>,
  envelope: Envelope<Message>,
  world: World,
): void {
  network.inFlight.set(envelope.id, envelope);
  if (envelope.lostUs === null)
    world.schedule(Math.max(0, envelope.dueUs - world.nowUs), 'network.deliver', envelope.id);
  else world.schedule(Math.max(0, envelope.lostUs - world.nowUs), 'network.lose', envelope.id);
}

function remember<Message extends Addressed>(network: NetworkState<Message>, envelope: Envelope<Message>): void {
  network.lost.push(envelope);
  if (network.lost.length > keptLost) network.lost.shift();
}

/** Removes a due message from the network. Returns null if it has since been delayed or marked as lost. */
export function arrive<Message extends Addressed>(
  network: NetworkState<Message>,
  id: string,
  world: World,
): Envelope<Message> | null {
  const envelope = network.inFlight.get(id);
  if (!envelope || envelope.lostUs !== null || envelope.dueUs > world.nowUs) return null;
  network.inFlight.delete(id);
  return envelope;
}

/** Drops a message at its scheduled time. Returns null if it is no longer marked as lost. */
export function lose<Message extends Addressed>(
  network: NetworkState<Message>,
  id: string,
  world: World,
): Envelope<Message> | null {
  const envelope = network.inFlight.get(id);
  if (!envelope || envelope.lostUs === null || envelope.lostUs > world.nowUs) return null;
  network.inFlight.delete(id);
  remember(network, envelope);
  return envelope;
}

/** Drops a message that arrived at a crashed node. */
export function loseOnArrival<Message extends Addressed>(
  network: NetworkState<Message>,
  envelope: Envelope<Message>,
  world: World,
): void {
  remember(network, { ...envelope, lostUs: world.nowUs, reason: 'down' });
}

/** Buffers a message for a frozen node. */
export function hold<Message extends Addressed>(network: NetworkState<Message>, envelope: Envelope<Message>): void {
  const waiting = network.waiting.get(envelope.message.to) ?? [];
  waiting.push(envelope);
  network.waiting.set(envelope.message.to, waiting);
}

/** Delivers a resumed node's held messages immediately, in order. */
export function release<Message extends Addressed>(network: NetworkState<Message>, node: string, world: World): void {
  for (const envelope of network.waiting.get(node) ?? []) replace(network, { ...envelope, dueUs: world.nowUs }, world);
  network.waiting.delete(node);
}

/** Discards the held messages of a node that crashed while frozen. */
export function forget<Message extends Addressed>(network: NetworkState<Message>, node: string, world: World): void {
  for (const envelope of network.waiting.get(node) ?? []) loseOnArrival(network, envelope, world);
  network.waiting.delete(node);
}

/** Marks or unmarks messages as lost after the cuts change. Messages past the midpoint are unaffected. */
function applyCuts<Message extends Addressed>(network: NetworkState<Message>, world: World): void {
  for (const envelope of [...network.inFlight.values()]) {
    const { from, to } = envelope.message;
    const middle = halfWay(envelope);
    if (middle <= world.nowUs || envelope.reason === 'loss' || envelope.reason === 'dropped') continue;
    const cut = isCut(network, from, to);
    if (cut && envelope.lostUs === null) replace(network, { ...envelope, lostUs: middle, reason: 'cut' }, world);
    else if (!cut && envelope.lostUs !== null) replace(network, { ...envelope, lostUs: null, reason: null }, world);
  }
}

/** Partitions the network, replacing any earlier partition. */
export function cutGroups<Message extends Addressed>(
  network: NetworkState<Message>,
  groups: readonly (readonly string[])[],
  world: World,
): void {
  network.groups = groups;
  applyCuts(network, world);
}

/** Cuts `n1-n2` in both directions or `n1>n2` in one. Existing cuts remain. */
export function cutLink<Message extends Addressed>(network: NetworkState<Message>, link: string, world: World): void {
  for (const direction of directions(link)) network.cutLinks.add(direction);
  applyCuts(network, world);
}

/** Restores one link, or the whole network. */
export function heal<Message extends Addressed>(
  network: NetworkState<Message>,
  link: string | null,
  world: World,
): void {
  if (link === null) {
    network.groups = null;
    network.cutLinks.clear();
  } else {
    for (const direction of directions(link)) network.cutLinks.delete(direction);
  }
  applyCuts(network, world);
}

/** The directions in a link id, or an empty list if it is not a link. */
export function directions(link: string): readonly string[] {
  const [, from, way, to] = /^([a-z]\w*(?:-\d+)?)([->])([a-z]\w*(?:-\d+)?)$/.exec(link) ?? [];
  if (from === undefined || to === undefined || from === to) return [];
  return way === '>' ? [`${from}>${to}`] : [`${from}>${to}`, `${to}>${from}`];
}

/** Drops one message at its current position. */
export function dropMessage<Message extends Addressed>(
  network: NetworkState<Message>,
  id: string,
  world: World,
): ActionResult {
  const envelope = network.inFlight.get(id);
  if (!envelope) return refused('refusal.not-in-flight', { id });
  replace(network, { ...envelope, lostUs: world.nowUs, reason: 'dropped' }, world);
  return { ok: true };
}

/** Delays one message that is in flight. */
export function delayMessage<Message extends Addressed>(
  network: NetworkState<Message>,
  id: string,
  byUs: number,
  world: World,
): ActionResult {
  const envelope = network.inFlight.get(id);
  if (!envelope) return refused('refusal.not-in-flight', { id });
  if (envelope.lostUs !== null) return refused('refusal.already-lost', { id });
  if (!Number.isSafeInteger(byUs) || byUs <= 0) return refused('refusal.invalid-delay');
  replace(network, { ...envelope, dueUs: envelope.dueUs + byUs }, world);
  return { ok: true };
}
