/** Checks the replicated register against the client history, the stored values and probe requests. */

import type { CapState } from '../../../../src/models/cap-theorem/state.ts';

import type { Action } from '../../../../src/models/kernel/model.ts';
import { isCut } from '../../../../src/models/kernel/network-state.ts';
import { pick } from '../../../../src/models/kernel/testing.ts';
import { firstWords, liveWords } from '../../../../src/languages/en/cap-theorem.ts';
import { begin, note } from './ledger.ts';
import type { Asked, Ledger } from './ledger.ts';
import { counted, indexes, isConsistent, readouts } from './readouts.ts';
import { claims as setClaims, shared } from './sets.ts';
import type { Claim, Oracle, ReadoutCheck, Seen } from '../support/oracle.ts';
import { part } from '../support/oracle.ts';

type Sight = Seen<CapState, Ledger>;
type Checked = Claim<CapState, Ledger>;

const nodes = ({ state }: Sight) => [...state.replicas.values()];
const running = (seen: Sight): readonly string[] =>
  nodes(seen)
    .filter(({ up, frozen }) => up && !frozen)
    .map(({ id }) => id);
const isParted = ({ state: { network } }: Sight): boolean => network.groups !== null || network.cutLinks.size > 0;
const idsIn = (text: unknown): readonly string[] => String(text).match(/n\d+/g) ?? [];
const valuesOf = ({ state }: Sight, key: string): string =>
  [...state.replicas.values()]
    .map(({ copies }) => (copies.get(key) ?? []).map(({ value }) => value).join('|'))
    .join(' ');

/** The number of running nodes that a node can reach in both directions, including itself. */
const reach = (seen: Sight, id: string): number =>
  running(seen).filter(
    (other) => other === id || (!isCut(seen.state.network, id, other) && !isCut(seen.state.network, other, id)),
  ).length;

/**
 * Whether each node answers a probe, with random loss, background traffic and scheduled faults off. Leaves out the nodes
 * that no client reaches.
 */
function answers(seen: Sight, ids: readonly string[], op: 'read' | 'write'): readonly boolean[] {
  // Claims about reads refer to key x, or to the only key in use. A failed read puts no key in use.
  const asked = new Set(
    [...seen.ledger.asked.values()]
      .filter((each) => each.op === 'write' || each.outcome === 'ok')
      .map((each) => each.key),
  );
  const key = asked.size === 0 || asked.has('x') ? 'x' : [...asked][0]!;
  const set = (name: string, value: string | number): Action => ({ action: 'set', args: { name, value } });
  const events = seen.tryOut(
    [
      set('loss', 0),
      set('readRate', 0),
      set('writeRate', 0),
      set('timeout', '20s'),
      set('partitionAt', 'never'),
      set('healAt', 'never'),
      ...ids.map((node) => ({ action: op, args: { node, key } })),
    ],
    4000,
  );
  const requests = (wanted: string) => events.flatMap(({ type, data }) => (type === wanted ? [data['request']] : []));
  const answered = requests('cap.response');
  return requests('cap.request').map((request) => answered.includes(request));
}

/** Whether every node would answer every operation. Skipped if a node is slowed, since probes may time out. */
const allAnswer = (seen: Sight, ids: readonly string[], ops: readonly ('read' | 'write')[]): boolean =>
  seen.state.network.slow.size > 0 || ops.every((op) => !answers(seen, ids, op).includes(false));
const allRefuse = (seen: Sight, ids: readonly string[], ops: readonly ('read' | 'write')[]): boolean =>
  ids.length > 0 && ops.every((op) => !answers(seen, ids, op).includes(true));

const ended = ({ ledger }: Sight): readonly Asked[] => ledger.ended;

const wasTold: Checked = (_, { ledger }, event) => {
  const asked = ledger.asked.get(Number(event?.data['request']));
  return asked?.outcome === 'ok' && asked.node === event?.node;
};

/** Whether the value read was overwritten by a write that was confirmed before the read began. */
const isStale = ({ ledger }: Sight, request: unknown): boolean => {
  const read = ledger.asked.get(Number(request));
  const source = ledger.asked.get(read?.writes[0] ?? -1);
  return [...ledger.asked.values()].some(
    ({ op, key, outcome, endedUs, sentUs, id }) =>
      op === 'write' &&
      key === read?.key &&
      id !== source?.id &&
      outcome === 'ok' &&
      endedUs! < read.sentUs &&
      sentUs > (source?.sentUs ?? -1),
  );
};

const quorums: Checked = ({ read, write, copies }, { state }) =>
  read === state.readQuorum && write === state.writeQuorum && copies === state.replicas.size;
const holds =
  (key: string, values: string): Checked =>
  (_, seen) =>
    valuesOf(seen, key) === values;
const both =
  (...claims: readonly Checked[]): Checked =>
  (values, seen, event) =>
    claims.every((claim) => claim(values, seen, event) === true);
const cut: Checked = (_, seen) => isParted(seen);
const whole: Checked = (_, seen) => !isParted(seen);
const corner =
  (chosen: string): Checked =>
  (_, { state }) =>
    state.corner === chosen;
const overlapping: Checked = (_, { state }) => state.readQuorum + state.writeQuorum > state.replicas.size;
/** Whether a running node suspects another. With `isMutual`, they must suspect each other. */
const suspects = (seen: Sight, isMutual = false): boolean =>
  running(seen).some((one) =>
    running(seen).some(
      (other) =>
        seen.state.replicas.get(one)!.suspects.has(other) &&
        (!isMutual || seen.state.replicas.get(other)!.suspects.has(one)),
    ),
  );
const everybodyAnswers: Checked = (_, seen) => allAnswer(seen, running(seen), ['read', 'write']);
const isolated =
  (...ids: readonly string[]): Checked =>
  (_, seen) =>
    allRefuse(seen, ids, ['read', 'write']);
const lost =
  (cause: 'lww' | 'order' | 'wiped'): Checked =>
  (_, { ledger }) =>
    ledger.causes.has(cause);
const copies =
  (count: number): Checked =>
  (_, seen) =>
    nodes(seen).length === count;
const everybodyRefuses: Checked = (_, seen) => allRefuse(seen, running(seen), ['read', 'write']);
const requests = ({ ledger }: Sight): readonly Asked[] => [...ledger.asked.values()];
const answeredReads = (seen: Sight) => requests(seen).filter(({ op, outcome }) => op === 'read' && outcome === 'ok');
const offersSold: Checked = (_, seen) =>
  valuesOf(seen, 'mugs') === '1 0' &&
  answeredReads(seen).some(({ id, node, value }) => node === 'n1' && value === '1' && isStale(seen, id));
const hasFailed: Checked = (_, seen) => counted(seen).some(({ outcome }) => outcome !== 'ok');
/** Whether a replica holds something else than one of the others that match. */
const differs = (seen: Sight, id: string, matches = (_other: string) => true): boolean =>
  requests(seen).some(({ key }) => {
    const writesOn = (node: string) =>
      String(
        seen.state.replicas
          .get(node)!
          .copies.get(key)
          ?.map(({ writes }) => writes),
      );
    return nodes(seen).some((other) => matches(other.id) && writesOn(other.id) !== writesOn(id));
  });
const replying =
  (reason: string): Checked =>
  (_, { state: { network } }) =>
    [...network.inFlight.values(), ...network.lost].some(
      ({ message }) => message.kind === 'client-reply' && message.reason === reason,
    );

const canMiss: Checked = (_, { ledger: { choice, config } }) => choice.read + choice.write <= config.replicas;

const answeredStale: Checked = ({ replica }, seen) =>
  answeredReads(seen).some(({ id, node }) => node === replica && isStale(seen, id));

const showsReadout =
  (name: string) =>
  ({ value }: { readonly value: string }, seen: Sight) =>
    (readouts[name] as ReadoutCheck<CapState, Ledger>)(Number(value), seen);

/** Message kinds are names. `answers.ts` and `labels.ts` check the others, for each client and each message. */
const labels = Object.keys({ ...firstWords, ...liveWords }).filter((id) => /\.(kind|follow)\./.test(id));

export const oracle: Oracle<CapState, Ledger> = {
  begin,
  note,
  quotesWritten: true,
  claims: {
    'cap-theorem.yes': part,
    'cap-theorem.no': part,
    'cap-theorem.not-always': part,
    'cap-theorem.all-down': (_, seen) => nodes(seen).every(({ up }) => !up),
    'cap-theorem.none-runs': (_, seen) => running(seen).length === 0,
    'cap-theorem.all-down-rest': (_, seen) => running(seen).length === 0,
    'cap-theorem.cannot-decide': (_, { ledger }) => ledger.hasRepeats,
    'cap-theorem.one': (_, seen) => nodes(seen).length === 1 && running(seen).length === 1,
    'cap-theorem.one-rest': (_, seen) =>
      isConsistent(seen) !== false && ended(seen).every(({ outcome, counts }) => outcome === 'ok' || !counts),
    'cap-theorem.one-clients': (_, seen) =>
      isConsistent(seen) !== true || ended(seen).some(({ outcome }) => outcome !== 'ok'),
    'cap-theorem.whole.cp': both(whole, everybodyAnswers, (_, seen) => running(seen).length === nodes(seen).length),
    'cap-theorem.whole-now.cp': both(whole, everybodyAnswers),
    'cap-theorem.agree': ({ entry }, seen) => {
      const [key = '', values] = String(entry).split('=');
      const heldBy = (id: string) => seen.state.replicas.get(id)!.copies.get(key) ?? [];
      return running(seen).every(
        (id) =>
          heldBy(id)
            .map(({ value }) => value)
            .join(' | ') === values,
      );
    },
    'cap-theorem.failed': (_, { ledger }) =>
      [...ledger.asked.values()].some(({ outcome }) => outcome && outcome !== 'ok'),
    'cap-theorem.too-slow': part,
    'cap-theorem.whole-rest.cp': quorums,
    'cap-theorem.whole.ap': both(corner('ap'), everybodyAnswers, (_, { state }) => state.readQuorum === 1),
    'cap-theorem.whole-rest.ap': both(corner('ap'), whole),
    'cap-theorem.whole.ca': both(corner('ca'), (_, seen) => !suspects(seen)),
    'cap-theorem.ca-fewer': both(corner('ca'), (_, seen) => running(seen).length < seen.state.replicas.size),
    'cap-theorem.whole-rest.ca': both(corner('ca'), whole),
    'cap-theorem.no-overlap': both(
      quorums,
      (_, { state }) => state.readQuorum + state.writeQuorum <= state.replicas.size,
    ),
    'cap-theorem.no-overlap-rest': (values, seen, event) => overlapping(values, seen, event) === false,
    'cap-theorem.overlap': both(quorums, overlapping),
    'cap-theorem.overlap-broken': both(overlapping, (_, seen) => isConsistent(seen) !== true),
    'cap-theorem.no-write-back': (_, { state }) => state.config.noWriteBack === true,
    'cap-theorem.no-write-back-broken': (_, { state }) => state.config.noWriteBack === true,
    'cap-theorem.lost': ({ lost: count }, { ledger }) =>
      [...ledger.givenUp].filter((write) => ledger.asked.get(write)?.outcome === 'ok').length >= Number(count) ||
      ledger.causes.has('wiped'),
    'cap-theorem.lost-rest.lww': lost('lww'),
    'cap-theorem.lost-rest.order': lost('order'),
    'cap-theorem.lost-rest.wiped': lost('wiped'),
    'cap-theorem.cp-all': ({ names }, seen) => allRefuse(seen, idsIn(names), ['read', 'write']),
    'cap-theorem.cp-reads': ({ names }, seen) => allRefuse(seen, idsIn(names), ['read']),
    'cap-theorem.cp-writes': ({ names }, seen) => allRefuse(seen, idsIn(names), ['write']),
    'cap-theorem.cp-rest': ({ name, reach: said, needed }, seen) =>
      reach(seen, String(name)) === said && Number(needed) > Number(said),
    'cap-theorem.cp-rest-some': ({ name, reach: said }, seen) => reach(seen, String(name)) === said,
    'cap-theorem.cp-correct': both(overlapping, (_, seen) => isConsistent(seen) !== false),
    'cap-theorem.cp-write-back': (_, { state }) =>
      state.config.noWriteBack !== true && state.writeQuorum > state.readQuorum,
    'cap-theorem.cp-both': both(everybodyAnswers, (_, { state }) => state.network.groups !== null),
    'cap-theorem.cp-both-rest': both(
      quorums,
      (_, { state }) => state.readQuorum + state.writeQuorum <= state.replicas.size,
    ),
    'cap-theorem.cp-still': both(cut, everybodyAnswers),
    'cap-theorem.cp-still-rest': both(quorums, overlapping),
    'cap-theorem.cp-enough': both(everybodyAnswers, ({ running: count }, seen) => running(seen).length === count),
    'cap-theorem.ap-silent': both(cut, everybodyAnswers),
    'cap-theorem.ap-silent-rest': corner('ap'),
    'cap-theorem.ap-stale': both(cut, everybodyAnswers, (_, seen) => isConsistent(seen) !== true),
    'cap-theorem.ap-stale-rest': (_, seen) => isConsistent(seen) !== true,
    'cap-theorem.ap-parted': both(cut, everybodyAnswers),
    'cap-theorem.ap-parted-rest': (_, seen) => isConsistent(seen) !== true,
    'cap-theorem.ap-waits': both(corner('ap'), quorums),
    'cap-theorem.ap-waits-rest': everybodyAnswers,
    'cap-theorem.ap-unanswered': ({ count, asked }, seen) =>
      counted(seen).length === asked && counted(seen).filter(({ outcome }) => outcome !== 'ok').length === count,
    'cap-theorem.ap-unanswered-rest': part,
    'cap-theorem.ca-silent': both(corner('ca'), cut),
    'cap-theorem.ca-silent-rest': both(corner('ca'), cut, (_, seen) => !suspects(seen)),
    'cap-theorem.ca-parted': (_, seen) => suspects(seen, true),
    'cap-theorem.ca-suspects': (_, seen) => suspects(seen),
    'cap-theorem.ca-alone': (_, seen) => suspects(seen),
    'cap-theorem.ca-contradict': both(
      (_, seen) => suspects(seen),
      (_, seen) => isConsistent(seen) !== true,
    ),
    'cap-theorem.ca-disagree': both(whole, (_, seen) => suspects(seen)),
    'cap-theorem.ca-disagree-rest': whole,
    'cap-theorem.subtitle-one': (_, seen) => nodes(seen).length === 1,
    'cap-theorem.subtitle': both(whole, ({ copies }, seen) => nodes(seen).length === copies),
    'cap-theorem.subtitle-cut': both(cut, ({ copies }, seen) => nodes(seen).length === copies),
    'cap-theorem.reason.no-read-quorum': part,
    'cap-theorem.reason.no-write-quorum': part,
    'cap-theorem.reason.write-back': part,
    'cap-theorem.reason.down': (_, { state }, event) => event === null || state.replicas.has(event.node ?? ''),
    'cap-theorem.reason.timed-out': part,
    'cap-theorem.say.partition': cut,
    'cap-theorem.say.whole': whole,
    'cap-theorem.say.request-read': part,
    'cap-theorem.say.request-write': part,
    'cap-theorem.say.written': wasTold,
    'cap-theorem.say.read': wasTold,
    'cap-theorem.say.read-stale': both(wasTold, (_, seen, event) => isStale(seen, event?.data['request'])),
    'cap-theorem.say.refused-read': (_, { ledger }, event) =>
      ledger.asked.get(Number(event?.data['request']))?.outcome !== 'ok',
    'cap-theorem.say.refused-write': (_, { ledger }, event) =>
      ledger.asked.get(Number(event?.data['request']))?.outcome === 'never',
    'cap-theorem.say.unknown-write': (_, { ledger }, event) =>
      ledger.asked.get(Number(event?.data['request']))?.outcome === 'unknown',
    'cap-theorem.say.conflict': (_, { state }, event) => state.replicas.has(event?.node ?? ''),
    'cap-theorem.say.resolved': ({ kept }, { state }, event) =>
      (state.replicas.get(event?.node ?? '')?.copies.get(String(event?.data['key'])) ?? []).some(
        ({ value }) => value === String(kept),
      ),
    'cap-theorem.say.merged': part,
    'cap-theorem.say.verdict-both': (_, seen) => isConsistent(seen) !== false,
    'cap-theorem.say.verdict-not-available': (_, seen) => ended(seen).some(({ outcome }) => outcome !== 'ok'),
    'cap-theorem.say.verdict-not-consistent': (_, seen) => isConsistent(seen) !== true,
    'cap-theorem.say.verdict-neither': (_, seen) => isConsistent(seen) !== true,
    'cap-theorem.say.crash': (_, { state }, event) => state.replicas.get(event?.node ?? '')?.up === false,
    'cap-theorem.say.recover': (_, { state }, event) => state.replicas.get(event?.node ?? '')?.up === true,
    'cap-theorem.say.full-speed': (_, { state }, event) => !state.network.slow.has(event?.node ?? ''),
    'cap-theorem.say.slow': part,
    'cap-theorem.note.together': both(whole, (_, seen) => running(seen).length === nodes(seen).length),
    'cap-theorem.note.cut': cut,
    'cap-theorem.note.choice': cut,
    'cap-theorem.note.healed': both(whole, (_, { ledger }) => ledger.wasCut),
    'cap-theorem.note.balance': holds('balance', '100 100 100'),
    'cap-theorem.note.withdrawn': both(cut, holds('balance', '100 20 20')),
    'cap-theorem.note.error-not-old': both(isolated('n1'), holds('balance', '100 20 20')),
    'cap-theorem.note.balance-healed': both(whole, holds('balance', '20 20 20')),
    'cap-theorem.note.address': holds('www', '192.0.2.1 192.0.2.1 192.0.2.1'),
    'cap-theorem.note.address-moves': both(cut, holds('www', '192.0.2.1 192.0.2.7 192.0.2.7')),
    'cap-theorem.note.old-but-answered': (_, { ledger }) =>
      [...ledger.asked.values()].some(({ node, op, outcome }) => node === 'n1' && op === 'read' && outcome === 'ok'),
    'cap-theorem.note.address-healed': holds('www', '192.0.2.7 192.0.2.7 192.0.2.7'),
    'cap-theorem.note.minority': isolated('n1', 'n2'),
    'cap-theorem.note.majority': (_, seen) => allAnswer(seen, ['n3', 'n4', 'n5'], ['read', 'write']),
    'cap-theorem.note.quorum-waits': both(whole, corner('cp')),
    'cap-theorem.note.nearest-answers': corner('ap'),
    'cap-theorem.note.promise': both(whole, corner('ca')),
    'cap-theorem.note.silence': both(cut, corner('ca')),
    'cap-theorem.note.both-go-on': both(cut, (_, seen) => suspects(seen, true)),
    'cap-theorem.note.one-is-lost': (_, { ledger }) => ledger.givenUp.size > 0,
    'cap-theorem.note.one-of-three': (_, { state }) => state.readQuorum + state.writeQuorum === 2,
    'cap-theorem.note.misses': holds('x', '2 1 1'),
    'cap-theorem.note.two-of-three': (_, { state }) => state.readQuorum + state.writeQuorum === 4,
    'cap-theorem.note.meets': isolated('n1'),
    'cap-theorem.note.unfinished': holds('x', '2 1 1'),
    'cap-theorem.note.seen': holds('x', '2 1 1'),
    'cap-theorem.note.unseen': (_, seen) => isConsistent(seen) !== true,
    'cap-theorem.note.written-back': both(isolated('n1'), holds('x', '3 2 2')),
    'cap-theorem.note.single': (_, seen) => nodes(seen).length === 1,
    'cap-theorem.note.down': both((_, seen) => nodes(seen).length === 1, isolated('n1')),
    'cap-theorem.note.cut-off': cut,
    'cap-theorem.note.rejects': both(corner('cp'), ({ replica }, seen) =>
      allRefuse(seen, [String(replica)], ['read', 'write']),
    ),
    'cap-theorem.note.stale': answeredStale,
    'cap-theorem.note.chooses-cp': corner('cp'),
    'cap-theorem.note.small-quorums': canMiss,
    'cap-theorem.note.lacks-quorum': both(canMiss, ({ replica }, seen) =>
      allRefuse(seen, [String(replica)], ['read', 'write']),
    ),
    'cap-theorem.setting.can-miss': canMiss,
    'cap-theorem.short': ({ names }, seen) =>
      allRefuse(seen, idsIn(names), ['read']) || allRefuse(seen, idsIn(names), ['write']),
    'cap-theorem.note.chooses-ap': corner('ap'),
    'cap-theorem.note.one-side-serves': both(
      corner('cp'),
      ({ replica, other }, seen) =>
        allRefuse(seen, [String(replica)], ['read', 'write']) && allAnswer(seen, [String(other)], ['read', 'write']),
    ),
    'cap-theorem.note.no-side-serves': both(cut, corner('cp'), (_, seen) =>
      allRefuse(
        seen,
        nodes(seen).map(({ id }) => id),
        ['read', 'write'],
      ),
    ),
    'cap-theorem.note.one-quorum-left': ({ replica }, seen) =>
      [seen.ledger.choice.read, seen.ledger.choice.write].filter((needed) => reach(seen, String(replica)) >= needed)
        .length === 1,
    'cap-theorem.note.both-sides-serve': both(cut, corner('ap'), everybodyAnswers, answeredStale),
    'cap-theorem.note.ca-fails': both(cut, corner('ca'), answeredStale),
    'cap-theorem.note.may-conflict': corner('ap'),
    'cap-theorem.note.sides-write': both(cut, everybodyAnswers),
    'cap-theorem.note.ends-lww': both(lost('lww'), (_, { ledger }) =>
      [...ledger.givenUp].some((write) => ledger.asked.get(write)?.outcome === 'ok'),
    ),
    'cap-theorem.chosen': ({ corner: said }, { ledger }) => ledger.choice.corner.toUpperCase() === said,
    'cap-theorem.setting.quorums': quorums,
    'cap-theorem.setting.no-write-back': (_, { state }) => state.config.noWriteBack === true,
    'cap-theorem.setting.latency': ({ ms }, { state }) => state.config.latencyUs / 1000 === ms,
    'cap-theorem.setting.heals': ({ seconds }, { state }) => state.config.healAtUs! / 1e6 === seconds,
    'cap-theorem.note.misses-write': both(cut, holds('mugs', '1 0')),
    'cap-theorem.note.carries-on': (_, seen) =>
      nodes(seen).length === 3 && allAnswer(seen, ['n2', 'n3'], ['read', 'write']),
    'cap-theorem.note.lesson': (_, seen) => nodes(seen).length > 1,
    'cap-theorem.note.no-stand-in': both(copies(1), (_, seen) => !nodes(seen)[0]!.up),
    'cap-theorem.note.outage': both(copies(1), isolated('n1')),
    'cap-theorem.note.restarted': both(
      copies(1),
      everybodyAnswers,
      (_, { ledger }) => ledger.runsSinceUs.get('n1')! > 0,
    ),
    'cap-theorem.note.offers-sold': offersSold,
    'cap-theorem.note.caught-up': both(corner('ap'), holds('mugs', '0 0'), (_, seen) =>
      answeredReads(seen).some(({ node, value }) => node === 'n1' && value === '0'),
    ),
    'cap-theorem.note.none-confirms': both(cut, everybodyRefuses),
    'cap-theorem.note.stays-consistent': both(
      cut,
      copies(2),
      corner('cp'),
      everybodyRefuses,
      (_, seen) => isConsistent(seen) !== false,
    ),
    'cap-theorem.note.stays-available': both(
      cut,
      corner('ap'),
      offersSold,
      (_, seen) => isConsistent(seen) !== true && requests(seen).every(({ reason }) => reason === null),
    ),
    'cap-theorem.note.majority-serves': both(copies(3), isolated('n1'), (_, seen) =>
      allAnswer(seen, ['n2', 'n3'], ['read', 'write']),
    ),
    'cap-theorem.note.needs-all': both(
      copies(3),
      everybodyRefuses,
      (_, seen) => seen.ledger.choice.write === 3 && running(seen).some((id) => reach(seen, id) === 2),
    ),
    // The words in the pictures.
    ...Object.fromEntries(labels.map((id) => [id, part])),
    ...setClaims,
    'cap-theorem.message-spoken': part,
    'cap-theorem.spoken.c': part,
    'cap-theorem.spoken.p': part,
    'cap-theorem.spoken.a': ({ asked, answered }, seen) =>
      counted(seen).length === asked && counted(seen).filter(({ outcome }) => outcome === 'ok').length === answered,
    'cap-theorem.spoken-copy': ({ reached, copies: count }, seen) =>
      nodes(seen).length === count &&
      nodes(seen).some(({ id }) => reach(seen, id) === reached || !running(seen).includes(id)),
    'cap-theorem.spoken-client': ({ count }, seen) =>
      seen.state.clients.some(
        ({ id }) => requests(seen).filter(({ client, endedUs }) => client === id && endedUs === null).length === count,
      ),
    'cap-theorem.partition.now': cut,
    'cap-theorem.partition.none': whole,
    'cap-theorem.holds.c': (_, seen) => isConsistent(seen) !== false,
    'cap-theorem.given-up.c': (_, seen) => isConsistent(seen) !== true,
    'cap-theorem.no-stale-read': (_, { ledger }) => ledger.staleReads.count === 0,
    'cap-theorem.holds.a': (_, seen) => counted(seen).every(({ outcome }) => outcome === 'ok'),
    'cap-theorem.given-up.a': both(cut, hasFailed),
    'cap-theorem.available-again': both(whole, hasFailed),
    'cap-theorem.was-unavailable': both(whole, hasFailed),
    'cap-theorem.old': (_, seen) => differs(seen, 'n1') || answeredReads(seen).some(({ id }) => isStale(seen, id)),
    'cap-theorem.dropped': (_, { state: { network } }) =>
      [...network.lost, ...network.inFlight.values()].some(({ lostUs }) => lostUs !== null),
    'cap-theorem.discarded': ({ write }, seen) =>
      requests(seen).some(({ id, key, value }) => seen.ledger.givenUp.has(id) && write === `${key}=${value}`),
    'cap-theorem.cause.cut': cut,
    'cap-theorem.cause.behind': ({ name }, seen) =>
      differs(seen, String(name), (other) => isCut(seen.state.network, other, String(name))),
    'cap-theorem.harm.rejected': both(cut, (_, seen) => ended(seen).some(({ outcome }) => outcome === 'never')),
    'cap-theorem.harm.stale': both(cut, ({ entry }, seen) =>
      answeredReads(seen).some(({ id, value }) => isStale(seen, id) && (!value || String(entry).includes(value))),
    ),
    'cap-theorem.refused.down': replying('down'),
    'cap-theorem.refused.no-read-quorum': replying('no-read-quorum'),
    'cap-theorem.refused.no-write-quorum': replying('no-write-quorum'),
  },
  verdicts: {
    available: (seen) => ended(seen).some(({ outcome, counts }) => outcome !== 'ok' && counts),
  },
  readouts,
  ids: indexes,
  facts: {
    'Replicas in both sets': ({ value }, seen) => value === String(shared(seen) ?? '–'),
    'Stale reads': showsReadout('staleReads'),
    Conflicts: showsReadout('conflicts'),
    'Writes lost': showsReadout('lostWrites'),
    Consistent: ({ value }, seen) => {
      const consistent = isConsistent(seen);
      return consistent === null || value === (!consistent ? 'no' : counted(seen).length > 0 ? 'yes' : '–');
    },
    Available: ({ value }, seen) =>
      running(seen).length === 0 || counted(seen).length === 0
        ? value === '–'
        : value ===
          (counted(seen).every(({ outcome }) => outcome === 'ok') ? 'yes' : isParted(seen) ? 'no' : 'not always'),
  },
  settings: { partition: ['n1|n2,n3', 'n1,n2|n3'] },
  actions: (state, random) => [
    { action: 'choose', target: pick(random, ['cp', 'ap', 'ca']) },
    {
      action: 'quorum',
      args: { read: random.integer(1, state.replicas.size), write: random.integer(1, state.replicas.size) },
    },
    { action: 'set', args: { name: 'noWriteBack', value: random.chance(0.5) } },
    { action: 'write', args: { to: pick(random, ['n1', 'n1,last']) } },
    { action: 'read', args: { from: 'last' } },
  ],
};
