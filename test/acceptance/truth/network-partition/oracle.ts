/**
 * Checks partition claims against which nodes can accept writes, what each stores, and whether confirmed writes
 * survive.
 */
import type { Message } from '../../../../src/models/network-partition/messages.ts';
import type { PartitionNode, PartitionState } from '../../../../src/models/network-partition/state.ts';
import { localClockUs } from '../../../../src/models/network-partition/state.ts';
import { isCut } from '../../../../src/models/kernel/network-state.ts';
import { firstWords, liveWords } from '../../../../src/languages/en/network-partition.ts';
import { beginLock, lockClaims, noteLock } from './lock.ts';
import type { Lock } from './lock.ts';
import { beginTotals, noteTotals, readouts } from './readouts.ts';
import type { Totals } from './readouts.ts';
import type { Claim, Oracle, Seen } from '../support/oracle.ts';
import { part } from '../support/oracle.ts';
import { is } from '../support/tally.ts';

/** A write that a node accepted, in true time and by the node's clock. */
interface Accepted {
  readonly key: string;
  readonly value: string;
  readonly node: string;
  readonly client: string;
  readonly timeUs: number;
  readonly stampUs: number;
  /** Its vector clock, such as `n1:2 n3:1`. */
  readonly clock: string;
}

interface Ledger {
  readonly accepted: Accepted[];
  /** Who asked for a node to be powered off, and who had whom powered off, as `n1` and `n1>n2`. */
  readonly fences: Set<string>;
  /** Writes that a primary confirmed, such as `n1:3`. */
  readonly done: Set<string>;
  /** Confirmed writes that disappeared without a causal successor. */
  readonly gone: Set<string>;
  /** The version ids that each node held after the previous step, by node and key. */
  readonly before: Map<string, readonly string[]>;
  wasCut: boolean;
  hadSuspects: boolean;
  hadSiblings: boolean;
  /** The clients that have sent a write. */
  readonly writers: Set<string>;
  /** The highest fencing token that storage has accepted. */
  token: number;
  readonly lock: Lock;
  readonly totals: Totals;
}

type Sight = Pick<Seen<PartitionState, Ledger>, 'state' | 'ledger'>;
type Checked = Claim<PartitionState, Ledger>;

const nodes = ({ state }: Sight): readonly PartitionNode[] => [...state.nodes.values()];
const runs = ({ up, frozen }: PartitionNode): boolean => up && !frozen;
const running = (seen: Sight): readonly PartitionNode[] => nodes(seen).filter(runs);
const apart = ({ state: { network } }: Sight, a: string, b: string): boolean =>
  isCut(network, a, b) || isCut(network, b, a);

/** Whether the node would confirm a write now, barring further faults. */
function takesWrites(seen: Sight, node: PartitionNode): boolean {
  if (!runs(node) || node.volatile.role !== 'primary') return false;
  const { config, storage, network } = seen.state;
  if (config.policy === 'fencing-token')
    return (
      storage.up &&
      !isCut(network, node.id, 's1') &&
      !isCut(network, 's1', node.id) &&
      (config.noTokenCheck === true || node.volatile.epoch >= seen.ledger.token)
    );
  if (config.policy !== 'quorum') return true;
  const behind = running(seen).filter(
    ({ id, durable }) =>
      durable.voter && durable.promised <= node.volatile.epoch && (id === node.id || !apart(seen, id, node.id)),
  );
  return behind.length > nodes(seen).length / 2;
}
const takers = (seen: Sight): readonly string[] =>
  nodes(seen)
    .filter((node) => takesWrites(seen, node))
    .map(({ id }) => id);

const idsIn = (text: unknown): readonly string[] => String(text).match(/n\d+/g) ?? [];
const isParted = (seen: Sight): boolean =>
  running(seen).some((a) => running(seen).some((b) => a !== b && isCut(seen.state.network, a.id, b.id)));
const isWhole = ({ state: { network } }: Sight): boolean => network.cutLinks.size === 0;
const suspected = (seen: Sight): boolean => running(seen).some(({ volatile }) => volatile.suspects.size > 0);
const valuesOf = ({ durable }: PartitionNode, key: string): string => {
  const item = durable.store.keys.get(key)?.item;
  if (item === undefined) return '';
  if (item.type === 'versions')
    return item.versions
      .map(({ value }) => value)
      .sort()
      .join(' ');
  return JSON.stringify(item);
};
const holding = (seen: Sight, value: string, key = 'x'): readonly PartitionNode[] =>
  nodes(seen).filter((node) => valuesOf(node, key).split(' ').includes(value));
const allHold =
  (values: string, key = 'x'): Checked =>
  (_, seen) =>
    nodes(seen).every((node) => valuesOf(node, key) === values);

/** Whether the last write's clock counts all that the one before it does. */
function sawPrevious({ ledger }: Sight): boolean {
  const [first, second] = ledger.accepted
    .slice(-2)
    .map(({ clock }) => new Map(clock.split(' ').map((count) => count.split(':') as [string, string])));
  return !!second && [...first!].every(([actor, count]) => Number(second.get(actor) ?? 0) >= Number(count));
}

const policy =
  (...chosen: readonly string[]): Checked =>
  (_, { state }) =>
    chosen.includes(state.config.policy);
const both =
  (...claims: readonly Checked[]): Checked =>
  (values, seen, event) =>
    claims.every((claim) => claim(values, seen, event) === true);
const one: Checked = (_, seen) => takers(seen).length === 1;
const several: Checked = (_, seen) => takers(seen).length > 1;
const whole: Checked = (_, seen) => isWhole(seen);
const calm: Checked = (_, seen) => isWhole(seen) && running(seen).length === nodes(seen).length;
const cutAs =
  (...kinds: readonly string[]): Checked =>
  (_, seen) =>
    !isWhole(seen) && kinds.includes(seen.state.wall?.kind ?? '');
const flaps: Checked = (_, { state }) => state.flapping !== null;
const firstSideFollows: Checked = (_, seen) =>
  nodes(seen).every(
    ({ id, volatile }) => seen.state.wall?.sides[0]?.includes(id) !== true || volatile.role !== 'primary',
  );

const isGone = ({ ledger }: Sight, count: number): boolean => ledger.gone.size >= count;

/** Records confirmed writes that are in no store, unless a node that held them overwrote them. */
function noteGone({ done, gone, before }: Ledger, { nodes: all }: PartitionState): void {
  const held = new Set<string>();
  for (const { id: node, durable } of all.values())
    for (const [key, { item }] of durable.store.keys) {
      const ids = item.type === 'versions' ? item.versions.map(({ id }) => id) : [];
      const place = `${node} ${key}`;
      const had = before.get(place) ?? [];
      const isOwn = ids.some((id) => !had.includes(id) && id.split(/[.:]/)[0] === node);
      if (isOwn) for (const id of had) done.delete(id);
      before.set(place, ids);
      for (const id of ids) held.add(id);
    }
  for (const dot of done) if (!held.has(dot)) gone.add(dot);
}

const lock: Checked = (_, { state, nowUs }) => state.lock.leaseEndsUs > nowUs;
const believes: Checked = ({ name, token }, { state }) => {
  const node = state.nodes.get(String(name));
  return node?.up === true && node.volatile.role === 'primary' && node.volatile.epoch === token;
};

const resolve =
  (rule: string): Checked =>
  (_, { state }) =>
    state.config.resolve === rule;
const healed = both(whole, (_, { ledger }) => ledger.wasCut);
const nodeOf = ({ state }: Sight, id: string): PartitionNode => state.nodes.get(id)!;
const writeOf = ({ ledger }: Sight, value: string) => ledger.accepted.find((write) => write.value === value);
const inCart = (seen: Sight, id: string, item: string): boolean => valuesOf(nodeOf(seen, id), 'cart').includes(item);
const wins = (kept: string, lost: string, key = 'price'): Checked =>
  both(
    resolve('lww'),
    (_, seen) =>
      holding(seen, kept, key).length > 0 &&
      writeOf(seen, kept)!.stampUs >= writeOf(seen, lost)!.stampUs &&
      !seen.ledger.totals.writes.counts(0),
  );
const clocksAgree: Checked = (_, seen) =>
  nodes(seen).every((node) => localClockUs(node, seen.nowUs) === localClockUs(nodeOf(seen, 'n1'), seen.nowUs));
const vector =
  (id: string, value: string, clock: string): Checked =>
  (_, seen) => {
    const item = nodeOf(seen, id).durable.store.keys.get('price')?.item;
    return (
      item?.type === 'versions' && item.versions.some((each) => each.value === value && String(each.clock) === clock)
    );
  };
const takesFirstForDead: Checked = (_, seen) => nodeOf(seen, 'n2').volatile.suspects.has('n1');
/** How many running nodes each running node reaches, in ascending order. */
const votes = (seen: Sight): readonly number[] =>
  running(seen)
    .map((a) => running(seen).filter((b) => !apart(seen, a.id, b.id)).length)
    .sort();
/** Whether every node holds exactly this many of the last two writes. */
const keeps =
  (count: number): Checked =>
  (_, seen) =>
    nodes(seen).every(
      (node) =>
        seen.ledger.accepted.slice(-2).filter(({ key, value }) => holding(seen, value, key).includes(node)).length ===
        count,
    );
const replying =
  (reason: string): Checked =>
  (_, { state: { network } }) =>
    [...network.inFlight.values(), ...network.lost].some(
      ({ message }) => message.kind === 'client-reply' && message.reason === reason,
    );

const crdt = (...types: readonly string[]): Checked =>
  both(resolve('crdt'), (_, { state }) => types.includes(state.config.crdt));
const lasts =
  (usOf: (config: PartitionState['config']) => number): Checked =>
  ({ amount, unit }, { state }) =>
    Math.round(Number(amount) * (unit === 's' ? 1e6 : 1000)) === usOf(state.config);
const family = (start: string, words: string, claimOf: (word: string) => Checked) =>
  Object.fromEntries(words.split(' ').map((word) => [`network-partition.${start}${word}`, claimOf(word)]));

/** The subtitle, and the captions that state a mechanism. */
const settingClaims: { readonly [id: string]: Checked } = {
  ...family('with.', 'dual-primary quorum stonith fencing-token', policy),
  ...family('with.', 'lww siblings app', resolve),
  ...family(
    'with.',
    'one-way partial flapping',
    (kind) =>
      (_, { state }) =>
        state.config.kind === kind,
  ),
  ...family('note.with-', 'dual-primary quorum stonith', policy),
  ...family('note.with-', 'lww siblings app', resolve),
  ...family('note.with-', 'g-counter pn-counter or-set lww-register', crdt),
  'network-partition.with.nodes': (values, seen) => values['nodes'] === nodes(seen).length,
  'network-partition.with.unchecked': lockClaims['network-partition.unchecked']!,
  'network-partition.with.crdt': ({ type }, seen) => crdt(String(type).toLowerCase())({}, seen, null),
  'network-partition.with.lease': lasts(({ leaseUs }) => leaseUs),
  'network-partition.with.skew': lasts(({ clockSkewUs: all }) =>
    Math.max(...all.flatMap((a) => all.map((b) => a - b))),
  ),
  'network-partition.with.timeout': lasts(({ detectTimeoutUs }) => detectTimeoutUs),
  'network-partition.with.latency': lasts(({ latencyUs }) => latencyUs),
  'network-partition.with.loss': ({ percent }, { state }) => percent === 100 * state.config.loss,
  'network-partition.note.times-out': ({ seconds }, { state }) =>
    Math.round(Number(seconds) * 1e6) === state.config.detectTimeoutUs,
};

const firstResigned: Checked = (_, seen) => !seen.ledger.totals.primaries.has('n1');
const lostNone: Checked = (_, { ledger }) => ledger.totals.writes.counts(0);
const hadTwoWriters: Checked = (_, { ledger }) => new Set(ledger.accepted.map(({ node }) => node)).size > 1;
const merged = both(calm, hadTwoWriters);

/** What becomes of the old primary, and of concurrent writes. */
const storyClaims: { readonly [id: string]: Checked } = {
  'network-partition.note.cut-one-way': cutAs('one-way'),
  'network-partition.note.cut-partly': cutAs('partial'),
  'network-partition.note.each-writes': (_, { state, ledger }) => ledger.writers.size === state.clients.size,
  'network-partition.note.both-accept': both(several, cutAs('full')),
  'network-partition.note.brief': both(healed, (_, { ledger }) => !ledger.hadSuspects),
  'network-partition.note.one-writer': both(one, (_, { ledger }) => ledger.wasCut),
  'network-partition.note.no-writer': (_, seen) => takers(seen).length === 0,
  'network-partition.note.unstopped': both(policy('dual-primary'), several),
  'network-partition.note.gave-way': both(firstResigned, (_, seen) =>
    takers(seen).some((id) => isCut(seen.state.network, 'n1', id)),
  ),
  'network-partition.note.outvoted': both(policy('quorum'), one, firstResigned),
  'network-partition.note.holds-on': both(policy('quorum'), cutAs('full'), (_, seen) => takers(seen).join() === 'n1'),
  'network-partition.note.tie': both(
    firstResigned,
    (_, seen) => takers(seen).length === 0 && votes(seen).every((count) => 2 * count <= nodes(seen).length),
  ),
  'network-partition.note.powered-off': both(one, (_, seen) =>
    nodes(seen).some(({ id, up }) => !up && nodes(seen).some((by) => seen.ledger.fences.has(`${by.id}>${id}`))),
  ),
  'network-partition.note.caught-up': both(healed, one, lostNone),
  'network-partition.note.kept-both': both(merged, resolve('siblings'), (_, { ledger }) => ledger.hadSiblings),
  'network-partition.note.kept-later': both(merged, (_, seen) =>
    seen.state.config.resolve === 'crdt' ? seen.state.config.crdt === 'lww-register' : isGone(seen, 1),
  ),
  'network-partition.note.kept-older': both(merged, ({ first, second }, seen) => {
    const [older, newer] = seen.ledger.accepted.slice(-2);
    return (
      older!.node === first &&
      newer!.node === second &&
      older!.stampUs >= newer!.stampUs &&
      holding(seen, newer!.value).length === 0
    );
  }),
  'network-partition.note.kept-sum': both(merged, crdt('g-counter', 'pn-counter'), lostNone),
  'network-partition.note.kept-union': both(merged, crdt('or-set'), lostNone),
  'network-partition.note.kept-merged': both(merged, resolve('app'), lostNone),
};

/** Message kinds are names. `answers.ts` and `labels.ts` check the others, for each node and each message. */
const labels = Object.keys({ ...firstWords, ...liveWords }).filter((id) => /\.(message|follow)\./.test(id));

/** Whether the primary has seen every write that a running node has. */
function hasSeenAll(seen: Sight): boolean {
  const own = new Map(seen.state.nodes.get(takers(seen)[0]!)!.durable.store.context);
  return running(seen).every(({ durable }) =>
    durable.store.context.every(([actor, count]) => count <= (own.get(actor) ?? 0)),
  );
}

export const oracle: Oracle<PartitionState, Ledger> = {
  begin: (state) => ({
    accepted: [],
    fences: new Set(),
    done: new Set(),
    gone: new Set(),
    before: new Map(),
    wasCut: false,
    hadSuspects: false,
    hadSiblings: false,
    writers: new Set(),
    token: 1,
    lock: beginLock(state),
    totals: beginTotals(state),
  }),
  note(ledger, step) {
    const { state, events, nowUs } = step;
    for (const { kind, from } of step.sent as readonly Message[]) if (kind === 'fence-request') ledger.fences.add(from);
    ledger.wasCut ||= state.network.cutLinks.size > 0;
    for (const { type, node: id = '', peer = '', data } of events) {
      if (type === 'partition.fence' && data['ok'] === true) ledger.fences.add(`${data['by']}>${id}`);
      if (data['accepted'] !== true) continue;
      if (type === 'partition.token') ledger.token = Math.max(ledger.token, Number(data['token']));
      const node = state.nodes.get(id);
      if (type !== 'partition.write' || node === undefined) continue;
      ledger.accepted.push({
        key: String(data['key']),
        value: String(data['value']),
        node: id,
        client: peer,
        timeUs: nowUs,
        stampUs: localClockUs(node, nowUs),
        clock: String(data['clock']),
      });
      const { incarnation } = node.durable;
      const actor = incarnation === 0 ? id : `${id}.${incarnation}`;
      const dot = String(data['clock'])
        .split(/[ ,]+/)
        .find((each) => each.startsWith(`${actor}:`));
      if (dot !== undefined) ledger.done.add(dot);
    }
    noteLock(ledger.lock, step);
    noteGone(ledger, state);
    ledger.hadSiblings ||= [...ledger.before.values()].some((ids) => ids.length > 1);
    const seen = { state, ledger };
    ledger.hadSuspects ||= suspected(seen);
    for (const { kind, from } of step.sent as readonly Message[])
      if (kind === 'client-request') ledger.writers.add(from);
    const able = takers(seen);
    noteTotals(ledger.totals, step, (client) => able.some((id) => !apart(seen, client, id)));
  },
  claims: {
    ...lockClaims,
    ...settingClaims,
    ...storyClaims,
    'network-partition.all-down': (_, seen) => nodes(seen).every(({ up }) => !up),
    'network-partition.none-runs': (_, seen) => running(seen).length === 0,
    'network-partition.all-down-rest': (_, seen) => takers(seen).length === 0,
    'network-partition.split': ({ count }, seen) => takers(seen).length === count,
    'network-partition.two-primaries': ({ count }, seen) => takers(seen).length === count,
    'network-partition.split-rest': ({ old, young }, seen) =>
      idsIn(`${old} ${young}`).every((id) => takers(seen).includes(id)) &&
      apart(seen, String(old), String(young)) &&
      seen.state.nodes.get(String(young))!.volatile.suspects.has(String(old)),
    'network-partition.split-rest-told': several,
    'network-partition.fenced-one': ({ names }, { state }) =>
      idsIn(names).length === 1 && idsIn(names).every((id) => state.nodes.get(id)?.up === false),
    'network-partition.fenced-several': ({ names }, { state }) =>
      idsIn(names).length > 1 && idsIn(names).every((id) => state.nodes.get(id)?.up === false),
    'network-partition.fenced-rest': (_, seen) => takers(seen).length <= 1,
    'network-partition.unnoticed': (_, seen) => isParted(seen) && !suspected(seen),
    'network-partition.unnoticed-rest': ({ ms }, { state }) =>
      Math.abs(state.config.detectTimeoutUs / 1000 - Number(ms)) <= 0.5,
    'network-partition.nobody': (_, seen) => takers(seen).length === 0,
    'network-partition.nobody-rest.quorum': policy('quorum'),
    'network-partition.one-side': ({ name }, seen) => takers(seen).join() === name,
    'network-partition.goes-on': ({ name }, seen) => takers(seen).join() === name,
    'fault.now.took-over': ({ names, old }, seen) =>
      old !== names &&
      (seen.state.config.policy === 'fencing-token'
        ? seen.state.lock.holder === names && seen.state.lock.token > 1
        : takers(seen).join() === names && seen.state.nodes.get(String(names))!.volatile.epoch !== 1),
    'network-partition.one-side-rest.dual-primary': ({ ms }, seen) =>
      Math.abs(seen.state.config.detectTimeoutUs / 1000 - Number(ms)) <= 0.5 &&
      running(seen).some(({ id }) => isCut(seen.state.network, takers(seen)[0]!, id)),
    'network-partition.still-heard': (_, seen) =>
      isParted(seen) && running(seen).every(({ id }) => !isCut(seen.state.network, takers(seen)[0]!, id)),
    'network-partition.reconciling': (_, seen) =>
      !isParted(seen) &&
      (takers(seen).length > 1 ||
        new Set(running(seen).map(({ durable }) => JSON.stringify(durable.store.context))).size > 1),
    'network-partition.reconciling-rest': policy('dual-primary'),
    'network-partition.conflicted': (_, { ledger }) => ledger.hadSiblings,
    'network-partition.conflicted-rest': (_, { state }) => state.config.resolve === 'siblings',
    'network-partition.one-side-rest.quorum': both(policy('quorum'), (_, seen) => isParted(seen), one),
    'network-partition.one-side-rest.stonith': both(policy('stonith'), (_, seen) => isParted(seen), one),
    'network-partition.undecided': (_, seen) => !isGone(seen, 1),
    'network-partition.undecided-now': (_, seen) =>
      nodes(seen).some((node) => [...node.durable.store.keys.keys()].some((key) => valuesOf(node, key).includes(' '))),
    'network-partition.undecided-rest': ({ count, key }, seen) =>
      nodes(seen).some(({ durable }) => {
        const item = durable.store.keys.get(String(key))?.item;
        return item?.type === 'versions' && item.versions.length === count;
      }),
    'network-partition.lost-one': (_, seen) => seen.state.config.resolve === 'crdt' || isGone(seen, 1),
    'network-partition.lost-several': ({ count }, seen) =>
      seen.state.config.resolve === 'crdt' || isGone(seen, Math.min(2, Number(count))),
    'network-partition.lost-rest.lww': (_, { state: { config } }) =>
      config.resolve === 'lww' || (config.resolve === 'crdt' && config.crdt === 'lww-register'),
    'network-partition.lost-rest.wiped': (_, seen) => nodes(seen).some(({ durable }) => durable.incarnation > 0),
    'network-partition.joined': (_, seen) => hasSeenAll(seen),
    'network-partition.joined-rest': (_, { state }) => state.config.resolve === 'crdt',
    'network-partition.whole': ({ name }, seen) =>
      takers(seen).join() === name &&
      nodes(seen).every(
        (node) =>
          runs(node) &&
          !isCut(seen.state.network, String(name), node.id) &&
          (node.id === name || (!node.volatile.suspects.has(String(name)) && node.volatile.primary === name)),
      ),
    'network-partition.whole-rest.dual-primary': policy('dual-primary'),
    'network-partition.whole-rest.quorum': policy('quorum'),
    'network-partition.whole-rest.stonith': policy('stonith'),
    'network-partition.holder': both(
      lock,
      ({ name, token }, { state }) => state.lock.holder === name && state.lock.token === token,
    ),
    'network-partition.holder-rest': both(policy('fencing-token'), (_, { state }) => !state.config.noTokenCheck),
    'network-partition.free': (_, { state, nowUs }) => state.lock.leaseEndsUs <= nowUs,
    'network-partition.free-rest': policy('fencing-token'),
    'network-partition.paused': both(believes, ({ name }, { state }) => state.nodes.get(String(name))!.frozen),
    'network-partition.paused-rest': ({ token, newest }, { state }) =>
      state.lock.token === newest && Number(newest) > Number(token),
    'network-partition.stale-holder': both(believes, ({ token }, { state }) => state.lock.token > Number(token)),
    'network-partition.stale-holder-rest': ({ token, highest }, { ledger }) =>
      ledger.token === highest && Number(token) < ledger.token,
    'network-partition.stale-taken': ({ token }, { ledger }) => Number(token) >= ledger.token,
    'network-partition.subtitle': whole,
    'network-partition.subtitle-parted': (_, seen) => !isWhole(seen),
    'network-partition.subtitle-split': ({ primaries }, seen) =>
      nodes(seen).filter(({ up, volatile }) => up && volatile.role === 'primary').length === primaries,
    'network-partition.subtitle-none': (_, seen) => takers(seen).length === 0,
    'network-partition.kind.full': cutAs('full'),
    'network-partition.kind.one-way': cutAs('one-way'),
    'network-partition.one-direction': ({ from, to }, seen) => {
      const [first, second, ...others] = nodes(seen).map(({ id }) => id);
      const isForward = isCut(seen.state.network, first!, second!);
      const isNamedWrongly = from === (isForward ? 'Server 2' : 'Server 1') || from === to;
      return others.length === 0 && isForward !== isCut(seen.state.network, second!, first!) && !isNamedWrongly;
    },
    'network-partition.kind.partial': cutAs('partial'),
    'network-partition.kind.flapping': cutAs('flapping'),
    'network-partition.reason.no-primary': part,
    'network-partition.reason.no-quorum': (_, { state }, event) =>
      state.nodes.get(event?.node ?? '')?.volatile.role !== 'primary',
    'network-partition.reason.minority': (_, seen, event) => {
      const { volatile } = seen.state.nodes.get(event!.node!)!;
      return 2 * (1 + volatile.heardUs.size - volatile.suspects.size) <= nodes(seen).length;
    },
    'network-partition.reason.unconfirmed': part,
    'network-partition.reason.lower-token': (_, { ledger, state }, event) =>
      ledger.token > 1 && state.nodes.has(event?.node ?? ''),
    'network-partition.reason.not-there': part,
    'network-partition.reason.only-grows': part,
    'network-partition.reason.too-many-keys': part,
    'network-partition.reason.lease-expired': (_, { state, nowUs }, event) => {
      const node = state.nodes.get(event!.node!)!;
      return localClockUs(node, nowUs) >= node.volatile.leaseEndsLocalUs;
    },
    'network-partition.reason.newer-epoch': part,
    'network-partition.say.parted': (_, seen) => !isWhole(seen),
    'network-partition.say.whole': whole,
    'network-partition.say.lifted': (_, seen) => !isWhole(seen),
    'network-partition.say.vanished': part,
    'network-partition.say.suspect': ({ by, node }, { state }) =>
      state.nodes.get(String(by))!.volatile.suspects.has(String(node)),
    'network-partition.say.promote': (_, { state }, event) =>
      state.nodes.get(event!.node!)!.volatile.role === 'primary',
    'network-partition.say.promote-token': ({ epoch }, { state }) => state.lock.token >= Number(epoch),
    'network-partition.say.step-down': (_, { state }, event) =>
      state.nodes.get(event!.node!)!.volatile.role !== 'primary',
    'network-partition.say.write': part,
    'network-partition.say.refused': (_, _seen, event) => event!.data['reason'] !== 'unconfirmed',
    'network-partition.say.unconfirmed': (_, _seen, event) => event!.data['reason'] === 'unconfirmed',
    'network-partition.say.fence': (_, { state }, event) => state.nodes.get(event!.node!)?.up === false,
    'network-partition.say.fence-manual': (_, { state }, event) => state.nodes.get(event!.node!)?.up === false,
    'network-partition.say.fence-late': ({ by }, { state }) => state.nodes.get(String(by))?.up === false,
    'network-partition.say.token': ({ token }, { ledger }) =>
      ledger.lock.writes.some((write) => write.accepted && write.token === token),
    'network-partition.say.token-refused': ({ highest }, { ledger }) => ledger.token === highest,
    'network-partition.say.conflict': part,
    'network-partition.say.merge': part,
    'network-partition.say.merge-lost': part,
    'network-partition.say.crash': part,
    'network-partition.say.freeze': (_, { state }, event) => state.nodes.get(event!.node!)?.frozen === true,
    'network-partition.say.full-speed': (_, { state }, event) => !state.network.slow.has(event?.node ?? ''),
    'network-partition.say.slow': part,
    'network-partition.note.agree': both(
      calm,
      one,
      (_, seen) => holding(seen, '2').length + holding(seen, '3').length === 0,
    ),
    'network-partition.note.wall': (_, seen) => !isWhole(seen),
    'network-partition.note.split-brain': both(several, (_, seen) => !isWhole(seen)),
    'network-partition.note.both-sides': both(
      several,
      (_, seen) => holding(seen, '2').length > 0 && holding(seen, '3').length > 0,
    ),
    'network-partition.note.healed': both(
      whole,
      (_, seen) => holding(seen, '2').length > 0 && holding(seen, '3').length > 0,
    ),
    'network-partition.note.who-wins': allHold('2 3'),
    'network-partition.note.majority': policy('quorum'),
    'network-partition.note.minority-stops': both(firstSideFollows, cutAs('full')),
    'network-partition.note.majority-goes-on': (_, seen) =>
      takers(seen).length === 1 &&
      nodes(seen).length === 5 &&
      nodes(seen).filter(({ id }) => !apart(seen, id, takers(seen)[0]!)).length <= 3,
    'network-partition.note.minority-learns': both(calm, policy('quorum')),
    'network-partition.note.race': both(policy('stonith'), (_, seen) => !isWhole(seen) && nodes(seen).length === 4),
    'network-partition.note.one-side': both(one, (_, seen) => running(seen).length < nodes(seen).length),
    'network-partition.note.back': both(calm, one),
    'network-partition.note.holder': both(lock, (_, { state }) => state.lock.holder === 'n1' && state.lock.token === 1),
    'network-partition.note.pause': (_, { state }) => state.nodes.get('n1')!.frozen,
    'network-partition.note.lease-ends': (_, { state }) => state.lock.token === 2 && state.lock.holder !== 'n1',
    'network-partition.note.second-holder': (_, { ledger }) => ledger.token === 2,
    'network-partition.note.comes-back': (_, { ledger, state }) => ledger.token > 1 && state.stats.tokensRefused > 0,
    'network-partition.note.slow-clock': (_, seen) =>
      nodes(seen).every((node, at) => localClockUs(node, seen.nowUs) - seen.nowUs === (at < 2 ? 0 : -2_000_000)),
    'network-partition.note.first-write': (_, seen) => holding(seen, '2').length > 0,
    'network-partition.note.later-write': (_, seen) => holding(seen, '3').length > 0,
    'network-partition.note.lost': both(calm, allHold('2'), (_, seen) => isGone(seen, 1)),
    'network-partition.note.clocks': (_, { state }) => state.config.resolve === 'siblings',
    'network-partition.note.clocks-part': (_, seen) => !isWhole(seen),
    'network-partition.note.siblings': (_, seen) => nodes(seen).every((node) => valuesOf(node, 'x').includes(' ')),
    'network-partition.note.seen-both': (_, seen) => nodes(seen).some((node) => valuesOf(node, 'x') === '5'),
    'network-partition.note.one-cart': (_, { state }) =>
      state.config.resolve === 'crdt' && state.config.crdt === 'or-set',
    'network-partition.note.two-carts': (_, seen) => !isWhole(seen),
    'network-partition.note.join': calm,
    'network-partition.note.add-wins': (_, seen) =>
      nodes(seen).every((node) => valuesOf(node, 'cart').includes('milk')),
    'network-partition.note.deaf': cutAs('one-way'),
    'network-partition.note.hears-its-successor': both(cutAs('one-way'), firstSideFollows),
    'network-partition.note.no-way-to-ask': both(
      cutAs('one-way'),
      (_, { state }) => state.nodes.get(state.wall!.sides[0]![0]!)!.volatile.primary !== null,
    ),
    'network-partition.note.whole-again': whole,
    'network-partition.note.bridge': cutAs('partial'),
    'network-partition.note.deposed': cutAs('partial'),
    'network-partition.note.to-and-fro': cutAs('partial'),
    'network-partition.note.settles': both(calm, one),
    'network-partition.note.down': flaps,
    'network-partition.note.up': both(flaps, (_, { state }) => state.wall === null),
    'network-partition.note.again': flaps,
    'network-partition.note.stays': both(calm, one),
    'network-partition.note.one-primary': both(calm, one),
    'network-partition.note.silence': cutAs('full'),
    'network-partition.note.uneven': cutAs('one-way', 'partial'),
    'network-partition.note.two-primaries': both(several, cutAs('full')),
    'network-partition.note.disagree': (_, seen) =>
      new Set(takers(seen).map((id) => valuesOf(seen.state.nodes.get(id)!, 'price'))).size === 2,
    'network-partition.note.needs-majority': both(
      policy('quorum'),
      cutAs('full'),
      (_, seen) => takers(seen).length < 2,
    ),
    'network-partition.note.fenced': (_, seen) => nodes(seen).some(({ up }) => !up),
    'network-partition.note.needs-lock': policy('fencing-token'),
    'network-partition.note.conflict': both(
      whole,
      (_, { state, ledger }) => state.config.resolve === 'siblings' && ledger.hadSiblings,
    ),
    'network-partition.note.one-lost': both(whole, (_, seen) => seen.state.config.resolve === 'lww' && isGone(seen, 1)),
    'network-partition.note.older-wins': both(allHold('€12', 'price'), (_, seen) => isGone(seen, 1)),
    'network-partition.note.merged': both(
      calm,
      (_, { state, ledger }) => ledger.wasCut && state.config.resolve === 'crdt',
    ),
    'network-partition.note.heartbeats': calm,
    'network-partition.note.dead-or-cut': cutAs('full'),
    'network-partition.note.reconnected': healed,
    'network-partition.note.split-loses': both(
      whole,
      wins('€8', '€12'),
      (_, seen) => writeOf(seen, '€8')!.node !== writeOf(seen, '€12')!.node,
    ),
    'network-partition.note.none-lost': both(
      policy('quorum'),
      (_, { ledger: { totals } }) =>
        totals.writes.counts(0) && totals.sides.some(({ refused, timedOut }) => refused + timedOut > 0),
    ),
    'network-partition.note.sends-none': (_, seen) => !nodeOf(seen, 'n1').up,
    'network-partition.note.wrong-guess': both(
      takesFirstForDead,
      (_, seen) => runs(nodeOf(seen, 'n1')) && apart(seen, 'n1', 'n2'),
    ),
    'network-partition.note.right-guess': both(
      takesFirstForDead,
      (_, seen) => !nodeOf(seen, 'n1').up && takers(seen).includes('n2'),
    ),
    'network-partition.note.stamps': resolve('lww'),
    'network-partition.note.two-prices': (_, seen) =>
      valuesOf(nodeOf(seen, 'n1'), 'price') !== valuesOf(nodeOf(seen, 'n2'), 'price'),
    'network-partition.note.later-wins': wins('€8', '€12'),
    'network-partition.note.other-wins': wins('€12', '€8'),
    'network-partition.note.runs-ahead': (_, seen) =>
      localClockUs(nodeOf(seen, 'n1'), seen.nowUs) > localClockUs(nodeOf(seen, 'n2'), seen.nowUs),
    'network-partition.note.same-time': clocksAgree,
    'network-partition.note.newer-wins': both(
      clocksAgree,
      wins('€8', '€12'),
      (_, seen) => writeOf(seen, '€8')!.timeUs > writeOf(seen, '€12')!.timeUs,
    ),
    'network-partition.note.vectors': resolve('siblings'),
    'network-partition.note.first-vector': vector('n1', '12', 'n1,1'),
    'network-partition.note.second-vector': vector('n2', '8', 'n2,1'),
    'network-partition.note.concurrent': both(allHold('12 8', 'price'), (_, { ledger }) =>
      ledger.totals.conflicts.includes(true),
    ),
    'network-partition.note.descends': both(
      vector('n2', '8', 'n1,1,n2,1'),
      (_, seen) => writeOf(seen, '12')?.node === 'n1' && !seen.ledger.hadSiblings,
    ),
    'network-partition.note.cart-set': both(resolve('crdt'), (_, { state }) => state.config.crdt === 'or-set'),
    'network-partition.note.cart-value': resolve('lww'),
    'network-partition.note.has-mug': (_, seen) => !isWhole(seen) && inCart(seen, 'n1', 'mug'),
    'network-partition.note.has-tea': (_, seen) => inCart(seen, 'n2', 'tea') && !inCart(seen, 'n2', 'mug'),
    'network-partition.note.both-items': both(resolve('crdt'), (_, seen) =>
      nodes(seen).every(({ id }) => inCart(seen, id, 'mug') && inCart(seen, id, 'tea')),
    ),
    'network-partition.note.one-item': wins('tea', 'mug', 'cart'),
    'network-partition.note.asks-fence': (_, seen) => nodes(seen).some(({ id }) => seen.ledger.fences.has(id)),
    'network-partition.note.peer-off': (_, seen) =>
      ['n1>n2', 'n2>n1'].some((pair) => seen.ledger.fences.has(pair) && !nodeOf(seen, pair.slice(3)).up) &&
      nodes(seen).length === 2,
    'network-partition.note.unfenced': both(policy('dual-primary'), several, cutAs('full')),
    'network-partition.note.majority-leads': both(
      policy('quorum'),
      one,
      (_, seen) => votes(seen).join() === '1,2,2' && seen.ledger.totals.primaries.size === 1,
    ),
    'network-partition.note.no-majority': both(
      policy('quorum'),
      (_, seen) => votes(seen).join() === '1,1' && seen.ledger.totals.primaries.size === 0,
    ),
    // The words in the pictures.
    ...Object.fromEntries(labels.map((id) => [id, part])),
    'network-partition.message-spoken': part,
    'network-partition.really': part,
    'network-partition.stamped': part,
    'network-partition.before-merge': part,
    'network-partition.no-value': (_, seen) => {
      const keys = nodes(seen).flatMap(({ durable }) => [...durable.store.keys.keys()]);
      return keys.length === 0 || nodes(seen).some((node) => keys.some((key) => valuesOf(node, key) === ''));
    },
    'network-partition.after-merge': ({ key }, seen) =>
      new Set(nodes(seen).map((node) => valuesOf(node, String(key)))).size === 1,
    'network-partition.spoken': ({ keys, suspects }, seen) =>
      nodes(seen).some(
        ({ durable, volatile }) => durable.store.keys.size === keys && volatile.suspects.size === suspects,
      ),
    'network-partition.spoken-client': ({ count }, { ledger }) =>
      ledger.totals.sides.some(({ open }) => open.size === count),
    'network-partition.seam': (_, { state, ledger }) => ledger.wasCut && state.wall === null,
    'network-partition.fenced': (_, seen) =>
      nodes(seen).some(({ id, up }) => !up && [...seen.ledger.fences].some((each) => each.endsWith(`>${id}`))),
    'network-partition.unsure': ({ name }, seen) =>
      running(seen).some(
        ({ id, volatile }) =>
          id !== name &&
          volatile.primary === name &&
          (apart(seen, id, String(name)) ||
            seen.nowUs - volatile.heardPrimaryUs > seen.state.config.detectTimeoutUs / 4),
      ),
    'network-partition.votes': ({ count, total }, seen) =>
      nodes(seen).length === total && (count === 0 || votes(seen).includes(Number(count))),
    'network-partition.dropped': (_, { state, ledger }) =>
      state.network.lost.length > 0 || !ledger.totals.writes.counts(0),
    'network-partition.siblings': ({ count }, { ledger }) =>
      [...ledger.before.values()].some(({ length }) => length === count),
    'network-partition.unconfirmed': ({ value }, seen) =>
      writeOf(seen, String(value)) === undefined &&
      nodes(seen).some((node) => [...node.durable.store.keys.keys()].some((key) => valuesOf(node, key) === value)),
    'network-partition.stays': (...sight) => keeps(1)(...sight) || keeps(2)(...sight),
    'network-partition.replaced': keeps(1),
    'network-partition.cause.descends': (_, seen) =>
      !seen.ledger.hadSiblings &&
      sawPrevious(seen) &&
      holding(seen, seen.ledger.accepted.at(-1)!.value, 'price').length === nodes(seen).length,
    'network-partition.goes': keeps(1),
    'network-partition.cause.concurrent': (_, { ledger }) => ledger.totals.conflicts.at(-1) === true,
    'network-partition.cause.later-wins': (values, seen) =>
      wins(seen.ledger.accepted.at(-1)!.value, seen.ledger.accepted.at(-2)!.value, seen.ledger.accepted.at(-1)!.key)(
        values,
        seen,
        null,
      ),
    'network-partition.cause.fast': ({ name, time }, { ledger }) =>
      ledger.accepted.some(
        ({ client, timeUs, stampUs }) => client === name && time === `${(stampUs - timeUs) / 1e6} seconds`,
      ),
    'network-partition.refused.no-primary': replying('no-primary'),
    'network-partition.refused.no-quorum': replying('no-quorum'),
    'network-partition.refused.unconfirmed': replying('unconfirmed'),
    'network-partition.refused.not-there': replying('not-there'),
  },
  verdicts: {
    'one-primary': (seen) => takers(seen).length > 1,
  },
  readouts: {
    ...readouts,
    highestToken: is(({ state, ledger }) => (state.config.policy === 'fencing-token' ? ledger.token : null)),
  },
  ids: {
    '<n>': ({ ledger }) => ledger.totals.sides.map((_, at) => at),
    '<key>': ({ ledger }) => [...new Set([...ledger.totals.stores.values()].flatMap(({ keys }) => [...keys.keys()]))],
  },
  facts: {
    'Clients that can write': ({ value }, seen) =>
      Number(value) ===
      [...seen.state.clients.keys()].filter((client) => takers(seen).some((id) => !apart(seen, client, id))).length,
    'Tokens rejected': ({ value }, { ledger }) => Number(value) === ledger.totals.tokensRefused,
  },
  // The minority's client is refused, and sends nothing after the heal.
  scripts: [
    {
      settings: { nodes: '3', partition: '1|2', policy: 'quorum', writeRate: '0', partitionAt: '1s', healAt: '4s' },
      actions: [{ timeMs: 3000, action: 'write', target: 'n1' }],
      untilMs: 5000,
    },
  ],
  settings: { partition: ['1|3', '2|2', '2|3', 'n1,n3|n2,n4'], clockSkew: ['0', '0 0 -2s -2s', '0 500ms'] },
  actions: (state) => {
    const ids = [...state.nodes.keys()];
    // Resume a paused lock holder with its clock set back.
    if (state.config.policy === 'fencing-token' && state.nodes.get('n1')!.frozen)
      return [
        { action: 'skew', target: 'n1', args: { by: -20_000 } },
        { action: 'thaw', target: 'n1' },
      ];
    return [
      { action: 'cut', args: { kind: 'one-way' } },
      ...ids.map((target) => ({ action: 'fence', target })),
      ...ids.map((target) => ({ action: 'freeze', target })),
      { action: 'thaw', target: 'frozen' },
      { action: 'recover' },
      { action: 'cut', target: 'n1-l1' },
    ];
  },
};
