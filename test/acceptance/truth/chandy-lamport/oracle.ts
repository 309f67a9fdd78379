/** Rebuilds each snapshot from the order in which transfers and markers left and reached each branch. */
import type { Packet } from '../../../../src/models/protocol/state.ts';
import type { PhraseValues } from '../../../../src/story/text/strings.ts';
import { arrived, claimsOf, equals, getsThrough, protocolOracle, runs, sent } from '../protocol/oracle.ts';
import type { Now } from '../protocol/oracle.ts';

/** A message that left or reached `node`. */
type Entry = Packet & { readonly node: string };

interface Own {
  readonly journal: Entry[];
}

const sum = (amounts: readonly number[]) => amounts.reduce((total, each) => total + each, 0);
const netOf = (entries: readonly Entry[]) =>
  sum(entries.map(({ node, to, body }) => (body['amount'] ?? 0) * (node === to ? 1 : -1)));
const moneyOf = ({ ledger }: Now<Own>) => 100 * ledger.nodes.size;
const skips = ({ state }: Now<Own>) => state.config['skipChannels'] === true;
const numbersOf = (now: Now<Own>): number[] => [...new Set(sent(now, 'marker').map(({ body }) => body['number']))];

function partOf({ ledger }: Now<Own>, id: string, number: number) {
  const own = ledger.journal.filter(({ node }) => node === id);
  const markerOf = (sender: string) => own.findIndex(({ from, body }) => from === sender && body['number'] === number);
  const cut = markerOf(id);
  if (cut < 0) return undefined;
  return {
    balance: 100 + netOf(own.slice(0, cut)),
    late: own.filter(({ from }, at) => at > cut && (markerOf(from) < 0 || at < markerOf(from))),
    wasAsked: own.slice(0, cut).some(({ body }) => body['number'] >= number),
    isDone: [...ledger.nodes].every((each) => markerOf(each) >= 0),
  };
}

const partsOf = (now: Now<Own>, id: string) => numbersOf(now).flatMap((number) => partOf(now, id, number) ?? []);
const totalsOf = (now: Now<Own>): number[] =>
  numbersOf(now)
    .map((number) => [...now.ledger.nodes].map((id) => partOf(now, id, number)))
    .filter((parts) => parts.every((part) => part?.isDone))
    .map((parts) => sum(parts.map((part) => part!.balance + (skips(now) ? 0 : netOf(part!.late)))));
const cameLate = (now: Now<Own>) =>
  partsOf(now, 'n1').some(({ late }) => late.some(({ from, body }) => from === 'n2' && body['amount'] > 0));
const latestOf = (now: Now<Own>): number => Math.max(...numbersOf(now));

/** What has become of the latest snapshot's marker from `peer` to `node`. */
function markerOn({ node, peer }: PhraseValues, now: Now<Own>) {
  const isIt = ({ from, to, body }: Packet) => from === peer && to === node && body['number'] === latestOf(now);
  if (!sent(now, 'marker').some(isIt)) return 'unsent';
  if (arrived(now, 'marker').some(isIt)) return 'arrived';
  const { inFlight, waiting } = now.state.network;
  return [...inFlight.values(), ...[...waiting.values()].flat()].some(({ message }) => isIt(message))
    ? 'travelling'
    : 'lost';
}

export const oracle = protocolOracle<Own>({
  begin: () => ({ journal: [] }),
  note({ journal }, step) {
    const unseen = step.sent.filter((packet) => !journal.some(({ body }) => body === packet.body));
    const departures = [...new Set(unseen)].map((packet) => ({ ...packet, node: packet.from }));
    // A thaw delivers several messages in one step, so each marker's answers go right after it.
    for (const packet of step.arrived) {
      journal.push({ ...packet, node: packet.to });
      while (departures[0]?.node === packet.to && departures[0].body['number'] <= packet.body['number'])
        journal.push(departures.shift()!);
    }
    journal.push(...departures);
  },
  invariants: { conservation: (now) => totalsOf(now).every((total) => total === moneyOf(now)) },
  readouts: {
    inBranches: equals((now) => moneyOf(now) + netOf(now.ledger.journal)),
    inSnapshot: equals((now) => totalsOf(now).at(-1) ?? null),
  },
  claims: {
    'chandy-lamport.text.down': ({ node }, now) => !runs(now, node),
    'chandy-lamport.text.cut': ({ node, peer }, now) => !getsThrough(now, peer, node),
    'chandy-lamport.text.unfinished': (values, now) => markerOn(values, now) === 'travelling',
    'chandy-lamport.text.lost': (values, now) => markerOn(values, now) === 'lost',
    ...claimsOf<Own>('chandy-lamport', {
      recorded: (now) => numbersOf(now).length > 0,
      missed: (now) =>
        skips(now) && [...now.ledger.nodes].some((id) => partsOf(now, id).some(({ late }) => netOf(late) > 0)),
      'note.moving': (now) => netOf(now.ledger.journal) < 0,
      'note.starts': (now) => partsOf(now, 'n1').length > 0,
      'note.follows': (now) => partsOf(now, 'n2').some(({ wasAsked }) => wasAsked),
      'note.in-flight': (now) => cameLate(now) && !skips(now),
      'note.ignored': (now) => cameLate(now) && skips(now),
      'note.complete': (now) => totalsOf(now).at(-1) === moneyOf(now),
      'note.short': (now) => cameLate(now) && skips(now) && totalsOf(now).at(-1)! < moneyOf(now),
      'text.finished': (now) => [...now.ledger.nodes].every((id) => partOf(now, id, latestOf(now))?.isDone),
    }),
  },
});
