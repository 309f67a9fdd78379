/** Rebuilds what each node delivers from the arrivals, with lists of causes in place of vectors. */
import type { PhraseValues } from '../../../../src/story/text/strings.ts';
import { arrived, claimsOf, equals, getsThrough, protocolOracle, runs, sent } from '../protocol/oracle.ts';
import type { Now } from '../protocol/oracle.ts';

interface Own {
  /** What the sender of each message had delivered. */
  readonly causes: Map<string, string[]>;
  readonly logs: Record<string, string[]>;
  hasHeld: boolean;
}

const receivedBy = (now: Now<Own>, id: string): string[] => [
  ...new Set(arrived(now, 'post').flatMap(({ to, body }) => (to === id ? body['name'] : []))),
];
const heldBy = (now: Now<Own>, id: string) =>
  receivedBy(now, id).filter((name) => !now.ledger.logs[id]!.includes(name));
const orderIn = (names: readonly string[] = []) => names.filter((name) => /^[AB]1$/.test(name)).join();
const asks = ({ ledger }: Now<Own>) => ledger.causes.has('A1');
const replies = ({ ledger }: Now<Own>) => ledger.causes.get('B1')?.includes('A1') === true;
const overtakes = (now: Now<Own>) => replies(now) && orderIn(receivedBy(now, 'n3')).startsWith('B1');
const isReversed = (now: Now<Own>, id = 'n3') => replies(now) && orderIn(now.ledger.logs[id]).startsWith('B1');
const ownOrderIn = (names: readonly string[] = []) => names.filter((name) => /^A[12]$/.test(name)).join();
const followsUp = ({ ledger }: Now<Own>) => ledger.causes.get('A2')?.includes('A1') === true;
const passes = (now: Now<Own>) => ownOrderIn(receivedBy(now, 'n2')).startsWith('A2');
const isSwapped = ({ ledger }: Now<Own>, id = 'n2') => ownOrderIn(ledger.logs[id]).startsWith('A2');

/** Each message that was sent to a node and has not reached it. */
const gapsIn = (now: Now<Own>) =>
  sent(now, 'post').filter(({ to, body }) => !receivedBy(now, to).includes(body['name']));
const lacks = ({ node, peer, post }: PhraseValues, now: Now<Own>) =>
  gapsIn(now).some(({ from, to, body }) => from === node && to === peer && body['name'] === post);

const statusClaims: Record<string, (values: PhraseValues, now: Now<Own>) => boolean> = {
  'causal-broadcast.text.stranded': (values, now) =>
    lacks(values, now) && !getsThrough(now, values['node'], values['peer']),
  'causal-broadcast.text.pending': lacks,
  'causal-broadcast.text.down': ({ node }, now) => !runs(now, node) && gapsIn(now).every(({ from }) => from !== node),
  'causal-broadcast.text.holding': ({ node, post }, now) => heldBy(now, String(node)).includes(String(post)),
  'causal-broadcast.text.all-delivered': (_, { ledger }) =>
    Object.values(ledger.logs).every(({ length }) => length === ledger.causes.size),
};

export const oracle = protocolOracle<Own>({
  begin: ({ members }) => ({
    causes: new Map(),
    logs: Object.fromEntries([...members.keys()].map((id) => [id, []])),
    hasHeld: false,
  }),
  note(ledger, { state, action, sent: posts }) {
    const { causes, logs } = ledger;
    if (action?.action === 'broadcast') {
      const { from, body } = posts[0]!;
      causes.set(body['name'], [...logs[from]!]);
      logs[from]!.push(body['name']);
    }
    for (const [id, log] of Object.entries(logs)) {
      const held = () => heldBy({ ledger } as Now<Own>, id);
      const isReady = (name: string) =>
        state.config['skipBuffer'] || causes.get(name)!.every((each) => log.includes(each));
      while (held().some(isReady)) log.push(held().find(isReady)!);
      ledger.hasHeld ||= held().length > 0;
    }
  },
  invariants: {
    causalDelivery: ({ ledger: { logs, causes } }) =>
      Object.values(logs).every((log) =>
        log.every((name, at) => causes.get(name)!.every((cause) => log.slice(0, at).includes(cause))),
      ),
  },
  readouts: {
    held: equals((now) => [...now.ledger.nodes].flatMap((id) => heldBy(now, id)).length),
    'delivered.<node>': equals(({ ledger }, id) => ledger.logs[id]!.slice(-8).join(', ') || 'nothing'),
  },
  claims: {
    ...statusClaims,
    ...claimsOf<Own>('causal-broadcast', {
      question: asks,
      reply: replies,
      'too-early': (now) => [...now.ledger.nodes].some((id) => isReversed(now, id) || isSwapped(now, id)),
      'follow-up': followsUp,
      'text.held-back': ({ ledger }) => ledger.hasHeld,
      'note.asks': asks,
      'note.replies': replies,
      'note.overtakes': (now) => overtakes(now) && !isReversed(now),
      'note.at-once': (now) => overtakes(now) && isReversed(now),
      'note.in-order': (now) => overtakes(now) && orderIn(now.ledger.logs['n3']) === 'A1,B1',
      'note.reversed': (now) => isReversed(now) && !now.ledger.hasHeld,
      'note.follows-up': followsUp,
      'note.passes': (now) => passes(now) && !isSwapped(now),
      'note.shown-first': (now) => passes(now) && isSwapped(now),
      'note.as-sent': (now) => passes(now) && ownOrderIn(now.ledger.logs['n2']) === 'A1,A2',
      'note.swapped': (now) => isSwapped(now) && !now.ledger.hasHeld,
    }),
  },
});
