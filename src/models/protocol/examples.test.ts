/** Runs the scripts of the tutorial's pages in Node. */
import { assert } from '../../../test/assert.ts';
import { differenceOf, excerptOf } from '../../../test/checkpoints.ts';
import { Stream } from '../kernel/random.ts';
import { drawFault, pick } from '../kernel/testing.ts';
import { linearizable } from './history.ts';
import { simulate } from './testing.ts';

async function read(path: string): Promise<string> {
  // A variable keeps bundlers from resolving it.
  const name = 'node:fs';
  const fs = (await import(name)) as { readFileSync(path: URL, encoding: 'utf8'): string };
  return fs.readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');
}

async function definitionIn(page: string): Promise<object> {
  const script = /protocol\.js';(.*)<\/script>/s.exec(await read(`demo/protocols/${page}.html`))![1]!;
  const code = script.replace('defineProtocol(', 'export const [, definition] = Array.of(');
  return ((await import(`data:text/javascript,${encodeURIComponent(code)}`)) as { definition: object }).definition;
}

/**
 * Runs Paxos under random faults, and derives the chosen values from the acceptors' messages rather than the learners.
 */
function shake(definition: object, seed: number, ignoreAccepted = false) {
  const random = Stream.named(seed, 'faults');
  const settings = { nodes: random.integer(3, 5), jitter: pick(random, [0, 100]), ignoreAccepted };
  const run = simulate(definition, settings, seed);
  const nodes = [...run.state.members.keys()];
  for (let step = 0; step < 25; step++) {
    run.act(drawFault(random, { nodes, messages: [...run.state.network.inFlight.keys()] }), 'script');
    run.do(pick(random, ['propose', 'propose', 'recover', 'heal']));
    run.wait(random.integer(1, 400));
  }
  run.do('heal');
  run.do('recover');
  for (const id of nodes) {
    run.do('thaw', id);
    run.do('slow', id, { factor: 1 });
  }
  run.wait(60_000);
  run.do('propose');
  run.wait(60_000);
  const voters = new Map<string, Set<unknown>>();
  for (const { peer, data } of run.events(0, Infinity)) {
    const label = String(data['label']);
    if (data['type'] === 'accepted') voters.set(label, (voters.get(label) ?? new Set()).add(peer));
  }
  const chosen = [...voters].filter(([, { size }]) => size > nodes.length / 2).map(([label]) => label.at(-2));
  return { run, chosen: [...new Set(chosen)] };
}

const seeds = Array.from({ length: 40 }, (_, index) => index + 1);

describe('the protocol examples', () => {
  it('fit in 100 lines (gossip) and 200 lines (Paxos), and the tutorial quotes the gossip page in full', async () => {
    const gossip = await read('demo/protocols/gossip.html');
    assert.ok(gossip.split('\n').length <= 100);
    assert.ok((await read('demo/protocols/paxos.html')).split('\n').length <= 200);
    assert.ok((await read('docs/your-own-protocol.md')).includes(gossip));
  });

  it('have the hashes that version 0.1.0 saved', async () => {
    const [gossip, paxos] = [simulate(await definitionIn('gossip')), simulate(await definitionIn('paxos'))];
    gossip.do('start-rumor');
    paxos.do('propose');
    for (const run of [gossip, paxos]) {
      run.wait(250);
      run.do('crash', 'random');
      run.wait(1000);
    }
    const recorded = [
      {
        hash: '8825d96f9ad8e6a7',
        events: [
          '1 fault.crash, 1 protocol.action, 7 protocol.log, 12 protocol.message, 9 protocol.timer (digest b0964f10)',
          '1200ms protocol.message n5 n8 type=rumor label=rumor',
          '1200ms protocol.log n5 text=n5 hears the rumor.',
        ],
      },
      {
        hash: 'a7479dbe620ea7d2',
        events: [
          '1 fault.crash, 1 protocol.action, 5 protocol.log, 19 protocol.message, 1 protocol.timer (digest 0d9fdaa4)',
          '1164.718ms protocol.message n1 n3 type=accepted label=accepted(4, A)',
          '1164.718ms protocol.log n1 text=n1 learns that A is chosen.',
        ],
      },
    ];
    [gossip, paxos].forEach((run, at) => {
      const difference = differenceOf(recorded[at]!, { hash: run.hash(), events: excerptOf(run.events(0, Infinity)) });
      if (difference) assert.fail(difference);
    });
  });

  it("include the manual's chain protocol, which violates linearizability for some seeds", async () => {
    const code = /^const next = .*?^\}\);/ms.exec(await read('docs/your-own-protocol.md'))![0];
    const source = `export default (linearizable) => { ${code.replace('defineProtocol(', 'return Array.of(')} };`;
    const module = (await import(`data:text/javascript,${encodeURIComponent(source)}`)) as {
      default(check: unknown): object[];
    };
    const states = seeds.map((seed) => {
      const run = simulate(module.default(linearizable)[1], { servers: 6 }, seed);
      for (const action of ['write', 'read', 'read']) {
        run.do(action);
        run.wait(action === 'write' ? 10 : 210);
      }
      return run.state;
    });
    assert.ok(states.every(({ failure, warnings }) => !failure && !warnings));
    assert.ok(states.some(({ violations }) => violations.has('linearizable')));
  });

  it('gossip crosses a partition only after it heals', async () => {
    const run = simulate(await definitionIn('gossip'), { loss: 0.2 });
    run.do('cut', 'n1,n2,n3|n4,n5,n6,n7,n8');
    run.do('start-rumor', 'n1');
    run.wait(20_000);
    assert.equal(run.state.readouts['informed'], 3);
    run.do('heal');
    run.wait(10_000);
    assert.equal(run.state.readouts['informed'], 8);
  });

  it('Paxos chooses one value under random faults, and replays exactly', async () => {
    const paxos = await definitionIn('paxos');
    for (const seed of seeds) {
      const { run, chosen } = shake(paxos, seed);
      const { failure, violations, readouts, members } = run.state;
      assert.deepEqual([failure, violations.size, chosen.length], [null, 0, 1], `seed ${seed}`);
      assert.deepEqual(readouts, { learned: chosen[0], learners: members.size }, `seed ${seed}`);
      const hash = run.hash();
      run.seek(0);
      run.seek(run.endUs);
      assert.equal(run.hash(), hash);
    }
  });

  it('Paxos violates agreement without its value rule, or without durable acceptors', async () => {
    const paxos = await definitionIn('paxos');
    assert.ok(seeds.some((seed) => shake(paxos, seed, true).run.state.violations.has('agreement')));
    assert.ok(seeds.some((seed) => shake({ ...paxos, durable: ['tried', 'learned'] }, seed).chosen.length > 1));
  });
});
