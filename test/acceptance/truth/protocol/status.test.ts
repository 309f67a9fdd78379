/** What a protocol's `status` returns is the diagram's sentence, and the truth tests judge it like any other. */
import { builtInProtocol } from '../../../../src/elements/protocol/built-in.ts';
import { simulate } from '../../../../src/models/protocol/testing.ts';
import type { ProtocolStatusRun, Untyped } from '../../../../src/models/protocol/types.ts';
import { assert } from '../../../assert.ts';
import { learnWords, playScript } from '../support/verify.ts';
import type { AnyConcept, AnyOracle } from '../support/verify.ts';
import { isUp, protocolOracle } from './oracle.ts';
import type { Now } from './oracle.ts';

const silent = { init: () => ({}), onMessage() {} };
const definition = {
  ...silent,
  status(nodes: Untyped[]) {
    const crashed = nodes.find(({ up }) => !up);
    return crashed && `${crashed.id} is missing.`;
  },
};
const countMessages = (_: unknown, { messages }: Untyped) => `${messages.length} in flight.`;
const template = { 'roll-call.text.missing': '{node} is missing.' };
const honest = { 'roll-call.text.missing': ({ node }: Untyped, now: Now) => !isUp(now, node) };

/** Returns a function that plays the actions on `n2`, and gives the sentence after them. */
async function player(changes: { own?: object; strings?: Untyped; claims?: Untyped } = {}) {
  const { own = definition, strings = template, claims = honest } = changes;
  const concept = await learnWords(builtInProtocol('roll-call', { definition: own, strings }) as unknown as AnyConcept);
  const oracle = protocolOracle({ claims }) as AnyOracle;
  return (...names: string[]): string => {
    const actions = names.map((action, at) => ({ timeMs: at + 1, action, target: 'n2' }));
    const { strong, rest } = concept.sentence(playScript(concept, oracle, { settings: {}, actions, untilMs: 10 }));
    return `${strong} ${rest}`.trim();
  };
}

describe('the status of a protocol', () => {
  it('follows the fault for as long as it returns a sentence', async () => {
    const play = await player();
    assert.equal(play('crash'), 'n2 is down. n2 is missing.');
    assert.match(play('crash', 'recover'), /nodes are running/);
  });

  it('stays whole, however long it is', async () => {
    const long = `${'This sentence is long. '.repeat(11)}It ends here.`;
    const play = await player({
      own: { ...silent, status: () => long },
      strings: { 'roll-call.text.long': long },
      claims: { 'roll-call.text.long': () => true },
    });
    assert.equal(play('crash'), `n2 is down. ${long}`);
  });

  it('sees which nodes are running, and which can reach each other', () => {
    const status = (nodes: Untyped[], { isRunning, reaches }: ProtocolStatusRun) =>
      nodes.map(({ id, peers }) => (isRunning(id) ? peers.filter((to: string) => reaches(id, to)) : '-')).join(' ');
    const run = simulate({ ...silent, status }, { nodes: 3 });
    const after = (action: string, target?: string) => run.do(action, target) && run.state.status;

    assert.equal(after('cut', 'n1>n2'), 'n3 n1,n3 n1,n2');
    assert.equal(after('freeze', 'n3'), ' n1 -');
    assert.equal(after('heal'), 'n2 n1 -');
    assert.equal(after('crash', 'n1'), '-  -');
  });

  it('is not part of the hash of a run', () => {
    const hashOf = (own: object): string => {
      const run = simulate(own);
      run.do('crash', 'n2');
      return run.hash();
    };
    assert.equal(hashOf(definition), hashOf(silent));
    assert.equal(hashOf({ ...silent, status: countMessages }), hashOf(silent));
  });

  it('follows the loss of a message', async () => {
    const own = {
      ...silent,
      onStart: (node: Untyped) => node.send(node.peers, { type: 'hello' }),
      messageLabel: () => ({ background: true }),
      status: countMessages,
    };
    const strings = { 'roll-call.text.flying': '{count} in flight.' };
    const claims = {
      'roll-call.text.flying': ({ count }: Untyped, now: Now) => count === now.state.network.inFlight.size,
    };
    const concept = await learnWords(
      builtInProtocol('roll-call', { definition: own, strings }) as unknown as AnyConcept,
    );
    const script = { settings: { loss: '100%' }, actions: [], untilMs: 500 };
    assert.equal(
      concept.sentence(playScript(concept, protocolOracle({ claims }) as AnyOracle, script)).strong,
      '0 in flight.',
    );
  });

  it('fails the truth test if it is false', async () => {
    const play = await player({ own: { ...silent, status: () => 'n1 is missing.' } });
    assert.throws(() => play('crash'), /“n1 is missing.” \(roll-call.text.missing\) is not true/);
  });

  it('fails the truth test if it has no claim', async () => {
    const play = await player({ claims: {} });
    assert.throws(() => play('crash'), /no oracle checks this sentence/);
  });

  it('fails the truth test if it has no template', async () => {
    const play = await player({ strings: {} });
    assert.throws(() => play('crash'), /no template translates this sentence/);
  });
});
