/** What the mesh, the observability diagram and the queue show five seconds after a reader has acted on a bare tag. */
import type { Action } from '../../../src/models/kernel/model.ts';
import { pictureOf } from '../../../src/story/picture/picture-of.ts';
import { assert } from '../../assert.ts';
import { useIdleObservers } from '../../base/bare-diagram.ts';
import { offersOf, opened, play, press } from './experiments.ts';

const on = (action: string, target: string): Action => ({ action, target });
const set = (name: string, value: string | number): Action => ({ action: 'set', args: { name, value } });

async function tried(slug: string, actions: readonly Action[], attributes = '') {
  const session = await opened(slug, attributes);
  session.playhead.advance(session.figure.span!.endMs);
  for (const action of actions) {
    assert.equal(press(session, action).ok, true);
    play(session, 5);
  }

  const { concept, moment } = session;
  const { strong, rest } = concept.sentence(moment);
  const picture = pictureOf(concept, moment);
  return {
    session,
    sentence: `${strong} ${rest}`,
    node: (id: string) => picture.nodes.find((each) => each.id === id),
    fact: (label: string) => concept.facts(moment).find((each) => each.label === label)?.value,
  };
}

describe('after a reader has acted', () => {
  useIdleObservers();

  for (const [slug, id] of [
    ['service-mesh', 'h2'],
    ['service-mesh', 'p1'],
    ['observability', 'o1'],
    ['message-queue', 'b1'],
  ] as const)
    it(`${slug} shows that ${id} is slow, until its inspector repairs it`, async () => {
      const slow = await tried(slug, [on('slow', id)]);
      assert.equal(slow.node(id)?.strain, 'slow');
      assert.match(slow.sentence, /times as long/);

      const repair = offersOf(slow.session).find(({ action, target }) => action === 'recover' && target === id)!;
      assert.equal((await tried(slug, [on('slow', id), repair])).node(id)!.strain, undefined);
    });

  it('service-mesh has a success rate that follows the retries and the repair', async () => {
    const rate = async (...actions: Action[]) => (await tried('service-mesh', actions)).fact('Success rate')!;
    assert.equal(await rate(on('fail', 'h2')), '100%');
    assert.match(await rate(set('retries', 0), on('fail', 'h2')), /^[3-7]\d/);
    assert.equal(await rate(on('crash', 'h1')), '0%');
    assert.equal(await rate(on('fail', 'h1'), on('recover', 'h1')), '100%');
  });

  it('service-mesh deploys a canary and shows its share', async () => {
    assert.equal((await tried('service-mesh', [set('split', 'v1:50,v2:50')])).node('h4')?.badge, '50%');
  });

  it('service-mesh keeps showing what became of a caller without a certificate', async () => {
    const open = await tried('service-mesh', [set('mtls', 'permissive')]);
    const closed = await tried('service-mesh', [set('mtls', 'permissive'), set('mtls', 'strict')]);
    assert.equal(open.node('o1')!.carries?.body, 'tick');
    assert.equal(closed.node('o1')!.carries, undefined);
  });

  it('service-mesh pushes nothing while its control plane is frozen', async () => {
    const actions = [on('freeze', 'p1'), set('retries', 0)];
    assert.match((await tried('service-mesh', actions)).sentence, /uses configuration 1, but the latest is 2/);
    const { session } = await tried('service-mesh', [...actions, on('thaw', 'p1')]);
    assert.deepEqual(session.readouts['proxyVersions'], { h1: 2, h2: 2, h3: 2 });
  });

  it('observability names both slow services, and the slowest span', async () => {
    assert.match((await tried('observability', [on('slow', 's2')])).sentence, /payment.*database.*takes the most time/);
    const alone = await tried('observability', [on('recover', 's3'), on('slow', 's2')]);
    assert.match(alone.sentence, /payment\W* takes the most time/);
  });

  it('observability counts only the traces of the present sampling', async () => {
    assert.equal((await tried('observability', [set('sampling', 0)], 'picture="whole"')).fact('Traces kept'), '0%');
  });

  it('message-queue says what an added consumer reads, and draws a crashed broker', async () => {
    assert.match((await tried('message-queue', [{ action: 'add-member' }])).sentence, /Consumer 4\W* now reads/);
    assert.equal((await tried('message-queue', [on('crash', 'leader')])).node('b1')?.role, 'crashed');
  });

  it('message-queue does not blame a new guarantee for an earlier duplicate', async () => {
    assert.equal((await tried('message-queue', [])).fact('Duplicates'), '1');
    assert.equal((await tried('message-queue', [set('delivery', 'exactly-once')])).fact('Duplicates'), undefined);
  });

  it('message-queue keeps delivering when acknowledgements are turned off', async () => {
    assert.equal(
      (await tried('message-queue', [set('delivery', 'at-most-once')], 'mode="queue"')).fact('In flight'),
      '0',
    );
  });

  it('message-queue stays without traffic if the reader has stopped it', async () => {
    const { session } = await tried('message-queue', [set('produceRate', 0), { action: 'add-member' }]);
    assert.equal(session.run.settings['produceRate'], 0);
  });
});
