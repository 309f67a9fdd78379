/** Follows each probe through the messages. Beliefs come from the stored views, never from the picture's records. */
import { isCut } from '../../../../src/models/kernel/network-state.ts';
import type { Packet } from '../../../../src/models/protocol/state.ts';
import type { PhraseValues } from '../../../../src/story/text/strings.ts';
import { arrived, claimsOf, equals, inWords, isUp, protocolOracle, sent } from '../protocol/oracle.ts';
import type { Now } from '../protocol/oracle.ts';

const viewOf = ({ state }: Now, id: string) =>
  state.members.get(id)!.data['view'] as Record<string, { status: string }>;
const running = (now: Now) => [...now.ledger.nodes].filter((id) => isUp(now, id));
const count = (now: Now, wanted: string) =>
  running(now).flatMap((id) => Object.values(viewOf(now, id)).filter(({ status }) => status === wanted)).length;

/** The running members that have not left the group, and that believe this of a member. */
const holding = (now: Now, wanted: string, id: unknown) =>
  inWords(
    running(now).filter(
      (each) => viewOf(now, each)[each]!.status !== 'failed' && viewOf(now, each)[String(id)]!.status === wanted,
    ),
  );
const belief =
  (wanted: string, up: boolean) =>
  ({ node, nodes }: PhraseValues, now: Now) =>
    isUp(now, String(node)) === up && nodes === holding(now, wanted, node);

const probes = (now: Now) => sent(now, 'ping').filter(({ body }) => !body['origin']);
const acksFor = (acks: readonly Packet[], probe: Packet) =>
  acks.filter(({ to, body }) => (body['origin'] ?? to) === probe.from && body['round'] === probe.body['round']);
const answersTo = (now: Now, probe: Packet) =>
  acksFor(arrived(now, 'ack'), probe).filter(({ to }) => to === probe.from);
const isRelayed = (now: Now, probe: Packet) => answersTo(now, probe).some(({ from }) => from !== probe.to);
const hasAsked = (now: Now, probe: Packet) =>
  sent(now, 'ping-req').some(({ from, body }) => from === probe.from && body['round'] === probe.body['round']);

/** A claim about the first member's latest probe of the third. */
const ofProbe = (holds: (now: Now, probe: Packet) => boolean) => (now: Now) => {
  const probe = probes(now)
    .filter(({ from, to }) => from === 'n1' && to === 'n3')
    .at(-1);
  return probe !== undefined && isCut(now.state.network, 'n1', 'n3') && holds(now, probe);
};

export const oracle = protocolOracle({
  invariants: {
    accuracy: (now) =>
      running(now).every(
        (id) =>
          [...now.ledger.nodes].every((other) => viewOf(now, other)[id]!.status === 'alive') ||
          now.ledger.events.some(({ type, node }) => type === 'fault.crash' && node === id),
      ),
  },
  readouts: { suspicions: equals((now) => count(now, 'suspect')), removals: equals((now) => count(now, 'failed')) },
  claims: {
    'swim.text.status-unnoticed': ({ node }, now) =>
      !isUp(now, String(node)) && holding(now, 'suspect', node) + holding(now, 'failed', node) === '',
    'swim.text.status-wrongly-suspected': belief('suspect', true),
    'swim.text.status-suspected': belief('suspect', false),
    'swim.text.status-wrongly-removed': belief('failed', true),
    'swim.text.status-removed': belief('failed', false),
    'swim.text.status-alive': (_, now) => now.ledger.down.size + count(now, 'suspect') + count(now, 'failed') === 0,
    ...claimsOf('swim.note', {
      pings: ofProbe((now, probe) => answersTo(now, probe).length === 0),
      'no-ack': ofProbe((now, probe) => answersTo(now, probe).length === 0 && hasAsked(now, probe)),
      alone: ofProbe((now, probe) => answersTo(now, probe).length === 0 && !hasAsked(now, probe)),
      relays: ofProbe((now, probe) => acksFor(sent(now, 'ack'), probe).some(({ to }) => to !== 'n1')),
      reached: ofProbe((now, probe) => isRelayed(now, probe) && viewOf(now, 'n1')['n3']!.status === 'alive'),
      suspected: (now) => isUp(now, 'n3') && viewOf(now, 'n1')['n3']!.status === 'suspect',
    }),
    ...claimsOf('swim.text', {
      'has-suspects': (now) => count(now, 'suspect') > 0,
      'has-removed': (now) => count(now, 'failed') > 0,
      'has-reached': (now) => probes(now).some((probe) => isRelayed(now, probe)),
      unsure: (now) => probes(now).some((probe) => answersTo(now, probe).length === 0),
    }),
  },
  scripts: [
    {
      settings: { nodes: '3', suspicion: '1' },
      actions: [{ timeMs: 0, action: 'crash', target: 'n2' }],
      untilMs: 3000,
    },
    {
      settings: { nodes: '3', suspicion: '1' },
      actions: [{ timeMs: 0, action: 'freeze', target: 'n2' }],
      untilMs: 3000,
    },
  ],
});
