/** Checks trails against a log that the test keeps itself, from the network of a plain run. */
import { assert } from '../../assert.ts';
import { storyOf } from '../../stories.ts';
import { protocolConcept } from '../../../src/elements/protocol/protocol.concept.ts';
import type { Addressed, Envelope, NetworkState } from '../../../src/models/kernel/network-state.ts';
import { Stream } from '../../../src/models/kernel/random.ts';
import type { TimedAction } from '../../../src/models/kernel/scenario.ts';
import { fitCamera } from '../../../src/scene/camera.ts';
import { nodeBox, overlaps } from '../../../src/scene/layout/boxes.ts';
import { layoutLabels } from '../../../src/scene/layout/labels.ts';
import { momentOf } from '../../../src/story/moment.ts';
import { pictureOf } from '../../../src/story/picture/picture-of.ts';
import { WrittenSettings } from '../../../src/story/settings/settings.ts';
import { specsOf } from '../../../src/story/settings/specs.ts';
import { startRun } from '../../../src/story/story.ts';
import type { Story } from '../../../src/story/story.ts';
import { translator } from '../../../src/story/text/strings.ts';
import { Replay } from '../../../src/story/trail/log.ts';
import { fits, marksOf, stepsAt, withTrail } from '../../../src/story/trail/marks.ts';
import type { Trail } from '../../../src/story/trail/steps.ts';
import { finish, loadRule, Tracer } from '../../../src/story/trail/trace.ts';
import { bareNames } from '../../bare-names.ts';

/** From a list such as `40 write n1 key=x; 500 cut`. */
const actionsOf = (script: string): TimedAction[] =>
  script.split('; ').map((line) => {
    const [time, action = '', ...rest] = line.split(' ');
    const args = Object.fromEntries(rest.filter((word) => word.includes('=')).map((word) => word.split('=')));
    const target = rest.find((word) => !word.includes('='));
    return { timeMs: Number(time), action, args, ...(target && { target }) };
  });

function momentAt(story: Story, ms: number) {
  const run = startRun(story);
  run.seek(ms);
  return momentOf(story, run, { tall: true });
}

const trailAt = async (story: Story, ms: number): Promise<Trail | undefined> =>
  finish(new Tracer(story, (await loadRule(story))!).trace(momentAt(story, ms)));

const wordsOf = (trail: Trail | undefined) =>
  trail && [...trail.steps, trail.result].map(({ text }) => text).join(' / ');

interface Seen extends Envelope<Addressed & { readonly kind: string; readonly entries?: readonly unknown[] }> {
  readonly isLost: boolean;
  readonly isFlying: boolean;
}

/** Every message of a run, found by looking at the network after each event. */
function messagesOf(story: Story, ms: number): Map<string, Seen> {
  const { timeline } = startRun(story);
  const seen = new Map<string, Seen>();
  const network = () => (timeline.state as { network: NetworkState<Seen['message']> }).network;
  const look = (): void => {
    for (const [id, each] of network().inFlight)
      if (!seen.has(id)) seen.set(id, { ...each, isLost: false, isFlying: false });
    for (const each of network().lost) seen.set(each.id, { ...each, isLost: true, isFlying: false });
  };
  look();
  for (const stopMs of [...story.recipe.actions.map(({ timeMs }) => Math.min(timeMs, ms)), ms])
    for (let before = -1; timeline.nowUs < stopMs * 1000 || timeline.handled > before; look()) {
      before = timeline.handled;
      timeline.advance(stopMs * 1000, 1);
    }
  for (const [id, each] of network().inFlight) seen.set(id, { ...each, isLost: false, isFlying: true });
  return seen;
}

function checkTruth(story: Story, ms: number, trail: Trail, where: string): void {
  const seen = messagesOf(story, ms);
  const { steps } = trail;
  assert.ok(steps.length >= 3 && steps.length <= 7 && steps.flatMap(({ arcs }) => arcs).length <= 7, where);
  assert.ok(
    steps.some(({ kind }) => kind === 'lost' || kind === 'unsent'),
    where,
  );
  const run = startRun(story);
  run.seek(ms);
  const events = run.events(0, ms);
  const happened = (timeUs: number, node: string | undefined, type: RegExp): boolean =>
    events.some((event) => event.timeUs === timeUs && event.node === node && type.test(event.type));
  for (const [at, { kind, arcs, timeUs, node, text }] of steps.entries()) {
    const here = `${where}: ${text}`;
    assert.ok(timeUs >= (steps[at - 1]?.timeUs ?? 0) && timeUs <= ms * 1000, here);
    if (node) assert.ok(happened(timeUs, node, kind === 'fault' ? /^fault\.crash$/ : /timeout$|failover$/), here);
    for (const { id, from, to } of arcs) {
      if (id === undefined) {
        const [server, type] = from === 'c1' ? [to, /^replication\.write$/] : [from, /^replication\.confirm$/];
        assert.ok(happened(timeUs, server, type), here);
      } else if (kind === 'unsent') {
        const crashUs = steps.find((step) => step.kind === 'fault' && step.node === from)!.timeUs;
        const actions = story.recipe.actions.filter(
          ({ action, timeMs }) => action !== 'crash' || timeMs * 1000 !== crashUs,
        );
        const would = messagesOf({ ...story, recipe: { ...story.recipe, actions } }, ms).get(id)!;
        assert.deepEqual([would.message.from, would.message.to], [from, to], here);
        assert.ok(would.sentUs >= timeUs && timeUs >= crashUs, here);
        const isLike = ({ message, sentUs }: Seen): boolean =>
          message.from === from && message.to === to && message.kind === would.message.kind && sentUs > crashUs;
        assert.ok(![...seen.values()].some(isLike), here);
      } else {
        const { message, isLost, isFlying, sentUs, lostUs } = seen.get(id)!;
        assert.deepEqual([message.from, message.to, isLost, isFlying], [from, to, kind === 'lost', false], here);
        // A step has the time of its first message.
        const ownUs = isLost ? lostUs! : sentUs;
        assert.ok(text.includes('×') ? ownUs >= timeUs : ownUs === timeUs, here);
      }
    }
  }
}

type Pick = <Item>(items: readonly Item[]) => Item;
type Between = (low: number, high: number) => number;

/** Settings, a script and the time to pause at. */
const randomRuns: Record<string, (pick: Pick, between: Between) => [Record<string, string>, string, number]> = {
  'cap-theorem': (pick, between) => [
    { replicas: pick(['2', '3', '5']), choose: pick(['ap', 'ap', 'ca', 'cp']), readRate: '20', writeRate: '8' },
    `${between(100, 600)} ${pick(['cut', 'cut', 'crash n2'])}; ${between(1200, 3000)} ${pick(['heal', 'recover'])}`,
    between(900, 2000),
  ],
  'raft-cluster': (pick, between) => [
    { nodes: pick(['3', '5', '7']), clientRate: pick(['0', '5']), loss: pick(['0%', '0%', '10%']) },
    `${between(450, 700)} ${pick(['crash', 'crash', 'cut', 'freeze', 'slow'])} leader`,
    between(900, 1500),
  ],
  replication: (pick, between) => {
    const ms = between(600, 1200);
    return [
      { replicas: pick(['1', '2', '3']), writeRate: pick(['10', '30']), latency: pick(['40ms', '150ms']) },
      `${ms} ${pick(['cut p1', 'cut p1', 'slow p1'])}; ${ms + between(1, 300)} crash p1; ${ms + between(310, 600)} promote`,
      ms + 700,
    ];
  },
  'two-phase-commit': (pick, between) => [
    { participants: pick(['2', '3', '5']), transactionRate: '0', timeout: '200ms', loss: pick(['0%', '0%', '10%']) },
    `100 begin item=mug; ${between(120, 175)} ${pick(['crash coordinator', 'crash coordinator', 'cut p1'])}`,
    between(400, 900),
  ],
};

const quiet = { scenario: 'none', jitter: '0' };
const shop = { ...quiet, readRate: '0', writeRate: '0', replicas: '2', choose: 'ap' };
const raft = { ...quiet, nodes: '3', clientRate: '0' };
const copies = { ...quiet, writeRate: '0', replicas: '1', latency: '150ms' };
const commit = { ...quiet, participants: '2', transactionRate: '0' };
const sale = '40 write n1 key=x value=1; 500 cut; 620 write n2 key=x value=0; 1300 read n1 key=x';

// prettier-ignore
const stories: readonly (readonly [string, string, Record<string, string>, string, number, string?])[] = [
  ['a stale read', 'cap-theorem', shop, sale, 1400, 'Write x=0 / Confirmed / Replication: lost / Read x / Response / Stale: x=1'],
  ['an election', 'raft-cluster', raft, '450 crash leader', 800, 'S1 crashes / Heartbeat: never sent / S3 times out / Vote request / Yes vote / New leader'],
  ['a lost write', 'replication', copies, '100 write; 1000 write; 1050 cut p1; 1150 crash p1; 1200 promote', 1300, 'Write 2 / Confirmed / Replication: lost / P crashes / R1 is promoted / Write 2 is lost'],
  ['a lost decision', 'two-phase-commit', commit, '100 begin item=mug; 152 crash coordinator', 900, 'Prepare ×2 / Yes vote ×2 / C1 crashes / Commit ×2: lost / In doubt, lock held'],
  ['an unsent decision', 'two-phase-commit', commit, '100 begin item=mug; 147 crash coordinator', 900, 'Prepare ×2 / Yes vote ×2 / C1 crashes / Decision ×2: never sent / In doubt, lock held'],
  ['a stale read whose copy has since arrived', 'cap-theorem', shop, `${sale}; 1500 heal`, 2500],
  ['a stale read whose copy was only late', 'cap-theorem', shop, '40 write n1 key=x value=1; 500 delay n2>n1 by=2000; 620 write n2 key=x value=0; 1300 read n1 key=x', 1400],
  ['the first election', 'raft-cluster', raft, '0 heal', 400],
  ['an election that an action started', 'raft-cluster', raft, '450 crash leader; 460 timeout n3', 800],
  ['an election before a later fault', 'raft-cluster', raft, '450 crash leader; 790 recover', 800],
  ['a failover that lost nothing', 'replication', copies, '100 write; 600 crash p1; 700 promote', 800],
  ['a commit that has since finished', 'two-phase-commit', commit, '100 begin item=mug; 152 crash coordinator; 900 recover', 1500],
];

describe('the trail', () => {
  for (const [title, slug, written, script, ms, expected] of stories)
    it(`${expected ? 'explains' : 'is not drawn for'} ${title}`, async () => {
      const story = await storyOf(slug, written, actionsOf(script));
      const trail = await trailAt(story, ms);
      assert.equal(wordsOf(trail), expected);
      if (!trail) return;
      checkTruth(story, ms, trail, title);
      const plain = pictureOf(story.concept, momentAt(story, ms));
      const frame = { width: 390, height: 390, inset: { top: 44, right: 0, bottom: 46, left: 0 } };
      const picture = withTrail(plain, marksOf(trail, plain, frame));
      const { texts, hidden } = layoutLabels(picture, fitCamera(picture.plate, frame), { badgesOnly: true });
      assert.ok(fits(trail, plain));
      assert.deepEqual(hidden, []);
      const own = texts.filter(({ id }) => id.startsWith('trail/'));
      const brief = stepsAt(trail, frame.width);
      assert.equal(brief.length, slug === 'two-phase-commit' ? 4 : 3);
      assert.ok(brief.some(({ kind }) => kind === 'lost' || kind === 'unsent'));
      assert.deepEqual(stepsAt(trail, 1200), trail.steps);
      const said = own.map(({ text }) => text.replaceAll('\n', ' '));
      for (const words of [...brief.flatMap(({ text }, at) => [`${at + 1}`, text]), trail.result.text])
        assert.ok(said.includes(words), words);
      const bodies = picture.nodes.map((node) => nodeBox(fitCamera(picture.plate, frame), node));
      assert.ok(own.every((one) => [...texts, ...bodies].every((other) => other === one || !overlaps(one, other))));
    });

  for (const [slug, draw] of Object.entries(randomRuns))
    it(`shows only what happened, in order, in random runs of ${slug}`, async () => {
      const kinds = new Set<string>();
      let found = 0;
      for (let seed = 1; seed <= 40; seed += 1) {
        const random = Stream.named(seed, 'trail');
        const [written, script, ms] = draw(
          (items) => items[random.integer(0, items.length - 1)]!,
          (low, high) => random.integer(low, high),
        );
        const story = await storyOf(slug, { scenario: 'none', seed: String(seed), ...written }, actionsOf(script));
        const [run, replay] = [startRun(story), new Replay(story)];
        run.seek(ms);
        finish(replay.runTo(ms));
        assert.equal(replay.run.timeline.hash(), run.timeline.hash());
        const trail = await trailAt(story, ms);
        if (!trail) continue;
        checkTruth(story, ms, trail, `seed ${seed}`);
        found += 1;
        for (const { kind } of trail.steps) kinds.add(kind);
      }
      assert.ok(found >= 10, `${found} trails`);
      assert.equal(kinds.has('unsent'), slug === 'raft-cluster' || slug === 'two-phase-commit');
    });

  describe('of a protocol', () => {
    const definition = {
      settings: { nodes: 2 },
      init: () => ({ charges: 0 }),
      actions: {
        pay(node: { send(to: string, message: object): void; setTimer(name: string, ms: number): void }) {
          node.send('n2', { type: 'charge' });
          node.setTimer('retry', 500);
        },
      },
      onTimer: (node: { send(to: string, message: object): void }) => node.send('n2', { type: 'charge' }),
      onMessage(
        node: { state: { charges: number }; send(to: string, message: object): void },
        { type }: { type: string },
      ) {
        if (type !== 'charge') return;
        node.state.charges += 1;
        node.send('n1', { type: 'receipt' });
      },
      invariants: { chargedOnce: (nodes: { state: { charges: number } }[]) => nodes[1]!.state.charges < 2 },
    };
    const conceptOf = (trail: unknown) => protocolConcept('my-payment', { ...definition, trail });
    function payment(script: string, concept = conceptOf({ chargedOnce: 'receipt' })): Story {
      const specs = specsOf(concept);
      const recipe = {
        settings: new WrittenSettings(specs).values,
        seed: '1',
        scenario: 'none',
        actions: actionsOf(script),
      };
      return { concept, specs, recipe, text: translator('en'), nameOf: bareNames() } as unknown as Story;
    }

    it('leads from the lost message to the violation', async () => {
      const trail = await trailAt(payment('0 pay n1; 0 drop n2>n1'), 1000);
      assert.equal(wordsOf(trail), 'charge / receipt: lost / n1 times out / charge / Violated: Charged once');
    });

    it('leads to a property of eventually that is still false', async () => {
      const stuck = { ...definition, eventually: { paid: () => false }, trail: { paid: 'receipt' } };
      const story = payment('0 pay n1; 0 drop n1>n2; 0 drop n2>n1', protocolConcept('my-payment', stuck));
      assert.equal(wordsOf(await trailAt(story, 6000)), 'n1 times out / charge / receipt: lost / Violated: Paid');
    });

    it('is not drawn if that message was not lost', async () => {
      assert.equal(await trailAt(payment('0 pay n1'), 1000), undefined);
    });

    it('must name an invariant and a message type', () => {
      assert.throws(() => conceptOf(true), /trail must be an object/);
      assert.throws(() => conceptOf({ chargedTwice: 'receipt' }), /chargedTwice/);
      assert.throws(() => conceptOf({ chargedOnce: 1 }), /trail\.chargedOnce must be the type/);
    });
  });
});
