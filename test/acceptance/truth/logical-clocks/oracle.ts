/** Rebuilds happens-before from actions and arrivals. A Lamport time is the length of the longest chain to an event. */
import type { Packet } from '../../../../src/models/protocol/state.ts';
import { claimsOf, equals, protocolOracle, runs } from '../protocol/oracle.ts';
import type { Now } from '../protocol/oracle.ts';

interface Event {
  readonly node: string;
  readonly sent: Packet | undefined;
  readonly previous: Event | undefined;
  readonly cause: Event | undefined;
  /** Without the event itself. */
  readonly past: ReadonlySet<Event>;
  readonly time: number;
}

interface Own {
  readonly all: Event[];
}

const lastOn = ({ all }: Own, id: string) => all.filter(({ node }) => node === id).at(-1);
const local = ({ ledger }: Now<Own>) => ledger.all.filter(({ sent, cause }) => !sent && !cause);
const named = (now: Now<Own>, letter: string) => local(now)[letter.charCodeAt(0) - 65]!;
const isBefore = (now: Now<Own>, a: string, b: string) => named(now, b).past.has(named(now, a));
const areConcurrent = (now: Now<Own>, a: string, b: string) => !isBefore(now, a, b) && !isBefore(now, b, a);
const isOrdered = ({ ledger }: Now<Own>) =>
  ledger.all.every(({ past, time }) => [...past].every((each) => each.time < time));
const gotThree = ({ ledger }: Now<Own>, stamp: number) =>
  ledger.all.some(
    ({ node, cause, previous, time }) => node === 'n2' && cause?.time === 3 && previous?.time === 1 && time === stamp,
  );

const leads = ({ ledger }: Now<Own>, from: unknown, to: unknown) =>
  lastOn(ledger, String(to))!.past.has(lastOn(ledger, String(from))!);

function vectorOf({ ledger, state }: Now<Own>, id: string): number[] {
  const last = lastOn(ledger, id);
  const known = (last ? [last, ...last.past] : []).filter(({ node }) => node === id || !state.config['skipMerge']);
  return [...ledger.nodes].map((each) => known.filter(({ node }) => node === each).length);
}

export const oracle = protocolOracle<Own>({
  begin: () => ({ all: [] }),
  note(ledger, { state, action, arrived, sent }) {
    const add = (node: string, own?: Packet, cause?: Event): void => {
      const previous = lastOn(ledger, node);
      const past = new Set([previous, cause].flatMap((each) => (each ? [each, ...each.past] : [])));
      const time = 1 + Math.max(previous?.time ?? 0, state.config['skipMerge'] ? 0 : (cause?.time ?? 0));
      ledger.all.push({ node, sent: own, previous, cause, past, time });
    };
    if (action?.action === 'work') add(ledger.actions.at(-1)!.node);
    if (action?.action === 'send' && sent[0]) add(sent[0].from, sent[0]);
    for (const packet of arrived)
      add(
        packet.to,
        undefined,
        ledger.all.find((each) => each.sent === packet),
      );
  },
  // Without merging, the first arrival gets a vector that lacks its cause.
  invariants: { causalOrder: ({ state, ledger }) => !state.config['skipMerge'] || ledger.arrived.length === 0 },
  readouts: {
    'lamport.<node>': equals(({ ledger }, id) => lastOn(ledger, id)?.time ?? 0),
    'vector.<node>': equals((now, id) => `[${vectorOf(now, id)}]`),
  },
  claims: {
    'logical-clocks.text.down': ({ node, number }, now) =>
      !runs(now, node) && Number(number) === (lastOn(now.ledger, String(node))?.time ?? 0),
    'logical-clocks.text.concurrent': ({ node, peer }, now) =>
      node !== peer && !leads(now, node, peer) && !leads(now, peer, node),
    'logical-clocks.text.ordered': ({ node, peer }, now) => leads(now, node, peer),
    'logical-clocks.before': ({ event }, now) => local(now).some((each) => named(now, String(event)).past.has(each)),
    'logical-clocks.unrelated': ({ event }, now) =>
      local(now)
        .slice(0, -1)
        .some((each) => !named(now, String(event)).past.has(each)),
    ...claimsOf<Own>('logical-clocks.note', {
      counts: ({ ledger }) => ledger.all.length > 0,
      carries: ({ ledger }) => ledger.all.every(({ sent, time }) => !sent || sent.body['lamport'] === time),
      jumps: (now) => gotThree(now, 4),
      lags: (now) => gotThree(now, 2),
      ordered: isOrdered,
      backwards: ({ ledger }) => ledger.all.some(({ cause, time }) => cause && time < cause.time),
      apart: ({ ledger }) => ledger.all.length > 0,
      tells: ({ ledger }) => ledger.sent.length > 0,
      arrived: (now) => lastOn(now.ledger, 'n2')!.past.has(named(now, 'A')),
      path: (now) => isBefore(now, 'A', 'C'),
      concurrent: (now) => areConcurrent(now, 'B', 'C'),
      partial: (now) => isBefore(now, 'B', 'C') && areConcurrent(now, 'A', 'B'),
    }),
  },
});
