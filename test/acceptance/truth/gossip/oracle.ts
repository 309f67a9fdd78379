/** Works out what each node knows from the actions and the delivered messages. It never reads a node's data. */
import { claimsOf, equals, getsThrough, inWords, isUp, protocolOracle, runs } from '../protocol/oracle.ts';
import type { Now } from '../protocol/oracle.ts';

interface Version {
  readonly time: number;
  readonly author: number;
  readonly deleted: boolean;
  readonly heardUs?: number;
}

interface Own {
  readonly held: Map<string, Version>;
  readonly retracted: Map<string, Version>;
  /** When each version was really made, by its author and timestamp. */
  readonly startsUs: Map<string, number>;
}

const beats = (a: Version, b?: Version) => !b || a.time > b.time || (a.time === b.time && a.author > b.author);
const informed = ({ ledger }: Now<Own>) => [...ledger.held].filter(([, { deleted }]) => !deleted);
const uninformed = (now: Now<Own>) => now.ledger.nodes.size - informed(now).length;

const holders = ({ ledger }: Now<Own>, news: unknown) =>
  [...ledger.held].flatMap(([id, { deleted }]) => (deleted === (news === 'the death certificate') ? id : []));
const lacking = (now: Now<Own>, news: unknown) =>
  [...now.ledger.nodes].filter((id) => !holders(now, news).includes(id));
const canSpread = (now: Now<Own>, news: unknown) =>
  lacking(now, news).some((to) => holders(now, news).some((from) => getsThrough(now, from, to)));

/** For the readout, which counts from the first node that heard what it holds. */
function rounds({ ledger, state }: Now<Own>): number[] {
  const times = [...ledger.held]
    .filter(([id, { author }]) => id !== `n${author + 1}`)
    .map(([, { heardUs }]) => heardUs! / 1000)
    .sort((a, b) => a - b);
  return times.map((time) => Math.round((time - times[0]!) / Number(state.config['interval'])) + 1);
}

export const oracle = protocolOracle<Own>({
  begin: () => ({ held: new Map(), retracted: new Map(), startsUs: new Map() }),
  note({ held, retracted, startsUs }, { state, nowUs, events, arrived }) {
    for (const { node, data } of events.filter(({ type }) => type === 'protocol.action')) {
      const { id, index, skewUs = 0 } = state.members.get(node!)!;
      const [old, deleted] = [held.get(id), data['action'] === 'delete-rumor'];
      const time = Math.max(nowUs / 1000 + skewUs / 1000, old ? old.time + 1 : -Infinity);
      held.set(id, { time, author: index, deleted });
      startsUs.set(`${index} ${time}`, nowUs);
      if (deleted) retracted.set(id, old!);
      if (deleted && state.config['skipCertificate']) held.delete(id);
    }
    for (const { to, body } of arrived)
      if (beats(body['version'], held.get(to))) held.set(to, { ...body['version'], heardUs: nowUs });
  },
  invariants: {
    permanentDeletion: (now) => informed(now).every(([id, version]) => beats(version, now.ledger.retracted.get(id))),
  },
  readouts: {
    informed: equals((now) => informed(now).length),
    uninformed: equals(uninformed),
    certificates: equals((now) => now.ledger.held.size - informed(now).length),
    rounds: equals((now) => rounds(now).at(-1) ?? 0),
  },
  claims: {
    'gossip.text.status-none': (_, { ledger }) => ledger.held.size === 0,
    'gossip.text.status-stranded': ({ news }, now) =>
      holders(now, news).length > 0 && !holders(now, news).some((id) => runs(now, id)),
    'gossip.text.status-spreading': ({ count, number, news }, now) =>
      count === holders(now, news).length && Number(number) === now.ledger.nodes.size && canSpread(now, news),
    'gossip.text.status-except': ({ news, nodes }, now) =>
      nodes === inWords(lacking(now, news)) && !canSpread(now, news),
    'gossip.text.status-safe': ({ news }, now) => lacking(now, news).length === 0,
    'gossip.text.status-everywhere': ({ news }, now) => lacking(now, news).length === 0,
    'gossip.repeat': (_, { state, ledger }) =>
      [...state.network.inFlight.values()].some(
        ({ message }) => !beats(message.body['version'], ledger.held.get(message.to)),
      ),
    'gossip.text.round': ({ number }, now) =>
      informed(now).some(([, { author, time, heardUs = NaN }]) => {
        const roundUs = 1000 * Number(now.state.config['interval']);
        const endUs = now.ledger.startsUs.get(`${author} ${time}`)! + Number(number) * roundUs;
        return heardUs > endUs - roundUs && heardUs <= endUs;
      }),
    ...claimsOf<Own>('gossip.note', {
      starts: (now) => informed(now).length === 1,
      spreads: (now) => informed(now).length > 1,
      'source-down': (now) =>
        !isUp(now, 'n1') && informed(now).some(([id, { author }]) => author === 0 && isUp(now, id)),
      everywhere: (now) => uninformed(now) === 0,
      faster: (now) => uninformed(now) === 0 && now.state.config['fanout'] === 2,
    }),
  },
  scripts: [
    ...['false', 'true'].map((skipCertificate) => ({
      settings: { nodes: '3', skipCertificate },
      actions: [
        { timeMs: 0, action: 'start-rumor', target: 'n1' },
        { timeMs: 500, action: 'delete-rumor', target: 'n1' },
      ],
      untilMs: 1500,
    })),
    {
      settings: { nodes: '3' },
      actions: [
        { timeMs: 0, action: 'crash', target: 'n3' },
        { timeMs: 0, action: 'start-rumor', target: 'n1' },
        { timeMs: 10, action: 'crash', target: 'n1' },
        { timeMs: 20, action: 'recover', target: 'n1' },
        { timeMs: 1500, action: 'recover', target: 'n3' },
        { timeMs: 3000, action: 'crash', target: 'n1' },
      ],
      untilMs: 3100,
    },
  ],
});
