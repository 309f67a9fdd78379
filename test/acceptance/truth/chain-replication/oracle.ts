/** Judges the chain by its clients' calls and the master's announcements. */
import {
  areLinked,
  arrived,
  claimsOf,
  equals,
  getsThrough,
  inWords,
  isUp,
  protocolOracle,
  runs,
  sent,
} from '../protocol/oracle.ts';
import type { Now } from '../protocol/oracle.ts';
import { hasEnded, lastRead, linearizability, readsOf, writesOf } from '../protocol/register-log.ts';

const serversOf = ({ state }: Now) =>
  [...state.members.values()].flatMap(({ id, role }) => (role === 'server' ? id : []));
const chainOf = (now: Now) => (sent(now, 'chain').at(-1)?.body['chain'] as string[] | undefined) ?? serversOf(now);
const onlyTailReplies = (now: Now) =>
  sent(now, 'reply').every(({ from, body }) => !body['value'] || from === serversOf(now).at(-1));
const stuck = (now: Now) =>
  writesOf(now).filter(
    ({ value }) =>
      !arrived(now, 'update').some(({ to, body }) => to === chainOf(now).at(-1) && body['value'] === value),
  );

const masterOf = ({ ledger }: Now) => [...ledger.nodes].at(-1)!;
const hasCrashed = ({ ledger }: Now, id: string) =>
  ledger.events.some(({ type, node }) => type === 'fault.crash' && node === id);
const removed = (now: Now) => serversOf(now).filter((id) => !chainOf(now).includes(id));
const isWorking = (now: Now) => chainOf(now).every((id) => !hasCrashed(now, id) && runs(now, id));
const leads = (now: Now, head: unknown, tail: unknown) =>
  isWorking(now) && head === chainOf(now)[0] && tail === chainOf(now).at(-1);

/** According to the last chain that the server has heard of. */
function successorOf(now: Now, id: string): string | undefined {
  const heard = arrived(now, 'chain').filter(({ to }) => to === id);
  const chain = (heard.at(-1)?.body['chain'] as string[] | undefined) ?? serversOf(now);
  return chain[chain.indexOf(id) + 1];
}

/** The server is in the chain, and no write that began after its crash has been confirmed. */
function blocks(now: Now, id: string): boolean {
  const { events } = now.ledger;
  const crashAt = events.findIndex(({ type, node }) => type === 'fault.crash' && node === id);
  const later = events
    .slice(crashAt)
    .filter(({ type, data }) => type === 'protocol.action' && data['action'] === 'write');
  const writes = writesOf(now);
  return crashAt >= 0 && chainOf(now).includes(id) && !writes.slice(writes.length - later.length).some(hasEnded);
}

export const oracle = protocolOracle({
  events: 80,
  invariants: { linearizability },
  readouts: { lastRead: equals(lastRead), chainLength: equals((now) => chainOf(now).length) },
  claims: {
    'fault.now.took-over': ({ names, old }, now) =>
      removed(now).includes(String(old)) && [chainOf(now)[0], chainOf(now).at(-1)].includes(String(names)),
    'chain-replication.text.status-lost': (_, now) => chainOf(now).every((id) => hasCrashed(now, id)),
    'chain-replication.text.status-broken': ({ node }, now) => blocks(now, String(node)) && runs(now, masterOf(now)),
    'chain-replication.text.status-unrepaired': ({ node }, now) =>
      blocks(now, String(node)) && !runs(now, masterOf(now)),
    'chain-replication.text.status-paused': ({ node }, now) => chainOf(now).includes(String(node)) && !runs(now, node),
    'chain-replication.text.status-severed': ({ node, peer }, now) =>
      chainOf(now).includes(String(node)) && successorOf(now, String(node)) === peer && !getsThrough(now, node, peer),
    'chain-replication.text.status-stranded': ({ nodes }, now) =>
      String(nodes)
        .split(' and ')
        .every((id) => !areLinked(now, id, chainOf(now)[0]) || !areLinked(now, id, chainOf(now).at(-1))),
    'chain-replication.text.status-no-master': (_, now) => !runs(now, masterOf(now)),
    'chain-replication.text.status-mistaken': ({ node }, now) =>
      removed(now).includes(String(node)) && !hasCrashed(now, String(node)),
    'chain-replication.text.status-single': ({ node }, now) => leads(now, node, node),
    'chain-replication.text.status-whole': ({ head, tail }, now) => leads(now, head, tail) && removed(now).length === 0,
    'chain-replication.text.status-shortened': ({ nodes, head, tail }, now) =>
      leads(now, head, tail) && nodes === inWords(removed(now)),
    ...claimsOf('chain-replication.note', {
      delayed: (now) => stuck(now).length > 0 && sent(now, 'update').length > arrived(now, 'update').length,
      repaired: (now) => removed(now).length > 0 && writesOf(now).every(hasEnded),
      copied: (now) =>
        serversOf(now)
          .slice(1)
          .every((id) => arrived(now, 'update').filter(({ to }) => to === id).length >= writesOf(now).length),
      intact: (now) => chainOf(now).every((id) => isUp(now, id)),
      blocked: (now) => chainOf(now).some((id) => !isUp(now, id)) && stuck(now).length > 0,
      tail: (now) =>
        onlyTailReplies(now) && stuck(now).every(({ value }) => readsOf(now).every((read) => read.value !== value)),
      any: (now) => now.state.config['readAnywhere'] === true && stuck(now).length > 0,
      bypassed: (now) => serversOf(now).some((id) => !isUp(now, id) && !chainOf(now).includes(id)),
      finished: (now) => writesOf(now).every(hasEnded) && linearizability(now) && !now.state.config['readAnywhere'],
      'went-back'(now) {
        const ages = readsOf(now).flatMap(({ node, value }) =>
          node === 'n2' ? writesOf(now).findIndex((write) => write.value === value) : [],
        );
        return ages[1]! < ages[0]!;
      },
    }),
  },
  scripts: [
    ['crash n4', 'crash n6', 'recover n6', 'crash n3', 'crash n5'],
    ['crash n6', 'recover n6', 'freeze n4'],
  ].map((steps) => ({
    settings: {},
    actions: steps.map((step, at) => {
      const [action, target] = step.split(' ');
      return { timeMs: [0, 1200, 1300, 1400, 3000][at]!, action: action!, target };
    }),
    untilMs: 3100,
  })),
});
