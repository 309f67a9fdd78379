import { assert } from '../../../test/assert.ts';
import { storyOf } from '../../../test/stories.ts';
import type { TimedAction } from '../../models/kernel/scenario.ts';
import { bodies } from '../../models/protocol/types.ts';
import { machineNames } from '../../scene/bodies/names.ts';
import { nodeRadius } from '../../scene/node-body.ts';
import type { PacketMark, Role } from '../../scene/picture.ts';
import { unknownBodies } from '../checks/unknown-bodies.ts';
import { momentOf } from '../moment.ts';
import { startRun } from '../story.ts';
import { inEnglish } from '../text/message.ts';
import { nodeNames } from '../text/node-names.ts';
import { cargoIn, cargoKinds, cargoOf } from './bodies.ts';
import { pictureOf } from './picture-of.ts';

type Written = { readonly [name: string]: string };

async function scene(slug: string, written: Written, actions: readonly TimedAction[] = []) {
  const plain = await storyOf(slug, { scenario: 'none', ...written }, actions);
  const story = { ...plain, nameOf: nodeNames(plain.concept, plain.text, written['names'] ?? '') };
  const run = startRun(story);
  const at = (ms: number) => {
    run.seek(ms);
    return pictureOf(story.concept, momentOf(story, run));
  };
  const nodesWith = (body: string, ms = 0) => at(ms).nodes.flatMap((node) => (node.body === body ? node.id : []));
  return { story, run, at, nodesWith };
}

describe('bodies', () => {
  const shops = async (written: Written) => (await scene('raft-cluster', written)).nodesWith('shop');

  it('chooses by id, name or position, in any case', async () => {
    assert.deepEqual(await shops({ bodies: 'N2 = Shop, n9=shop' }), ['n2']);
    assert.deepEqual(await shops({ names: 'Oslo, New York', bodies: 'new york=shop,' }), ['n2']);
    assert.deepEqual(await shops({ bodies: 'shop, , shop' }), ['n1', 'n3']);
  });

  it('prefers an id to a role, and ignores an unknown body', async () => {
    assert.deepEqual(await shops({ nodes: '3', bodies: 'n1=drums, n2=castle, follower=shop' }), ['n2', 'n3']);
  });

  it('keeps the body of a role through a crash, without giving it to other roles', async () => {
    const crash = [{ timeMs: 1, action: 'crash', target: 'n2' }];
    const after = async (list: string) =>
      (await scene('raft-cluster', { nodes: '3', bodies: list }, crash)).nodesWith('shop', 5);
    assert.deepEqual(await after('follower=shop'), ['n1', 'n2', 'n3']);
    assert.deepEqual(await after('leader=shop'), []);
  });

  for (const [slug, role, target, actions] of [
    ['cap-theorem', 'replica', 'n2', ['freeze', 'crash']],
    ['network-partition', 'replica', 'n2', ['freeze', 'crash']],
    ['load-balancer', 'backend', 'b2', ['drain', 'crash']],
    ['service-mesh', 'service', 'h2', ['fail', 'crash']],
  ] as const)
    it(`keeps the body of a ${role} in ${slug} through each fault`, async () => {
      for (const action of actions) {
        const { at } = await scene(slug, { bodies: `${role}=shop` }, [{ timeMs: 1, action, target }]);
        const [before, after] = [0, 5].map((ms) => at(ms).nodes.find(({ id }) => id === target)!);
        assert.ok(before!.role !== after!.role, action);
        assert.deepEqual([before!.body, after!.body], ['shop', 'shop'], action);
      }
    });

  it('keeps the size of a balancer, a collector and a proxy that crash', async () => {
    for (const [slug, role, written] of [
      ['load-balancer', 'balancer', {}],
      ['observability', 'collector', {}],
      ['service-mesh', 'sidecar', { mode: 'ambient' }],
    ] as const) {
      const before = (await scene(slug, written)).at(0).nodes.find((node) => node.role === role)!;
      const { at } = await scene(slug, written, [{ timeMs: 1, action: 'crash', target: before.id }]);
      const after = at(5).nodes.find(({ id }) => id === before.id)!;
      assert.equal(after.role, 'crashed', slug);
      assert.closeTo(nodeRadius(after), nodeRadius(before), 1e-9, slug);
    }
  });

  it('keeps the short rack of a Raft learner that crashes', async () => {
    const { nodesWith } = await scene('raft-cluster', { nodes: '3', learners: '1' }, [
      { timeMs: 1, action: 'crash', target: 'n4' },
    ]);
    assert.deepEqual(nodesWith('short-rack', 5), ['n4']);
  });

  it('reads the body of a <ds-node>, which leaves the configuration as it is', async () => {
    const system = (more: Written) =>
      scene('system', { flow: 'web > db', parts: JSON.stringify([['node', { name: 'web', ...more }]]) });
    const [plain, shop] = [await system({}), await system({ body: 'Shop' })];
    assert.deepEqual(shop.story.concept.givenBody!(momentOf(shop.story, shop.run), 'web'), 'Shop');
    assert.deepEqual(shop.run.timeline.state, plain.run.timeline.state);
  });

  it('offers protocols the same bodies', () => assert.deepEqual([...bodies], [...machineNames]));
});

describe('cargo', () => {
  const chosen = (cargo: string) => cargoKinds.map((kind) => cargoOf({ settings: { cargo } }, kind));

  it('applies a body without a key to responses and items', () => {
    assert.deepEqual(chosen('mug'), [undefined, 'mug', 'mug']);
    assert.deepEqual(chosen('request=coin, mug, item=receipt'), ['coin', 'mug', 'receipt']);
    assert.deepEqual(chosen('shop'), [undefined, undefined, undefined]);
  });

  it('dresses a request and its answer, and no message between servers', async () => {
    const written = { cargo: 'request=coin, response=mug', readRate: '0', writeRate: '0' };
    const { at } = await scene('cap-theorem', written, [{ timeMs: 1, action: 'write', target: 'n1' }]);
    const seen = new Map<string, string | undefined>();
    for (let ms = 1; ms < 400; ms += 2) for (const { id, body } of at(ms).packets) seen.set(id, body);
    assert.ok(seen.size > 2);
    assert.deepEqual(
      [...seen.values()].filter((body) => body === 'coin' || body === 'mug'),
      ['coin', 'mug'],
    );
  });

  it('never draws a lost record or a dead letter as goods', async () => {
    for (const scenario of ['at-most-once-loss', 'poison-message']) {
      const { story, at } = await scene('message-queue', { scenario, cargo: 'mug' });
      const end = story.concept.scenarios.get(scenario)!.untilMs ?? 20_000;
      const solids = Array.from({ length: 20 }, (_, n) => at((end * n) / 20).solids).flat();
      const failed = solids.filter(({ role, text }) => role === 'fail' && text !== undefined);
      assert.ok(failed.length > 0 && solids.some(({ body }) => body === 'mug'), scenario);
      assert.ok(
        failed.every(({ body }) => body !== 'mug'),
        scenario,
      );
    }
  });

  it('never draws a refusal as goods', () => {
    const toClient = (role: Role, more = {}) => cargoIn({ role, ...more } as PacketMark, false, true);
    assert.deepEqual(
      [toClient('ok'), toClient('fail'), toClient('idle'), toClient('ok', { cargo: 'none' })],
      ['response', undefined, undefined, undefined],
    );
  });
});

describe('unknown bodies', () => {
  it('lists the valid names, and suggests one by spelling or meaning', () => {
    const [typo, synonym, cargo, ...rest] = unknownBodies('n1=shpo, , n2=databse, rack', 'cup').map(inEnglish);
    assert.match(typo!, /^bodies: there is no body “shpo” \(bodies: rack, .*Did you mean shop\?/);
    assert.match(synonym!, /Did you mean drums\?/);
    assert.match(cargo!, /^cargo: there is no body “cup” \(bodies: envelope, .*Did you mean mug\?/);
    assert.deepEqual(rest, []);
  });
});
