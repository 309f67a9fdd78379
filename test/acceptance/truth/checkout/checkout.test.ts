/** Checks the checkout's captions against the messages that its nodes sent, in runs with random faults. */
import { parse } from 'parse5';
import { checkoutScenarios } from '../../../../src/elements/checkout/stories/scenarios.ts';
import { Stream } from '../../../../src/models/kernel/random.ts';
import { scenarioFor } from '../../../../src/models/kernel/scenario.ts';
import { pick } from '../../../../src/models/kernel/testing.ts';
import type { ProtocolState } from '../../../../src/models/protocol/state.ts';
import type { ProtocolMessage } from '../../../../src/models/protocol/types.ts';
import { captionIndex } from '../../../../src/story/text/choose-caption.ts';
import { conditionsOf } from '../../../../src/story/figure/conditions.ts';
import { momentOf } from '../../../../src/story/moment.ts';
import { pictureOf } from '../../../../src/story/picture/picture-of.ts';
import { startRun } from '../../../../src/story/story.ts';
import { noteAt } from '../../../../src/story/text/choose-caption.ts';
import { assert } from '../../../assert.ts';
import { open, positionsOf } from '../../figures/support.ts';
import { diagramsIn, readDiagram } from '../../guide/page.ts';

function truthsOf(sent: readonly ProtocolMessage[], { members, config }: ProtocolState) {
  const of = (type: string) => sent.filter((each) => each.type === type);
  const charges = new Set(of('paid').map(({ key }, at): unknown => key ?? at)).size;
  const [isUp, hasOutbox] = [members.get('n1')!.up, config['keepNote'] === 'outbox'];
  return {
    charges,
    notes: {
      asks: isUp,
      'reply-lost': charges > 0,
      unknown: of('charge').length > Number(config['retries']),
      twice: charges === 2,
      once: charges === 1 && of('paid').length > 1,
      half: charges > 0 && of('reserved').length === 0 && !members.get('n3')!.up,
      noted: hasOutbox,
      kept: hasOutbox && !isUp,
      resumed: hasOutbox && isUp,
      steps: isUp,
      declined: of('declined').length > 0 && of('reserved').length > 0,
      undone: of('released').length > 0 && charges === 0,
      again: of('charge').length === 2,
      remembers: charges === 1 && of('paid').length > 1,
      'no-retry': charges === 1 && of('charge').length === 1,
      'request-lost': of('charge').length > 0 && charges === 0,
      'charged-unknown': charges > 0,
      'uncharged-unknown': charges === 0,
      'two-writes': isUp,
      'stock-down': !members.get('n3')!.up,
      'paid-for-nothing': charges > 0 && of('reserved').length === 0,
      'in-memory': !hasOutbox && isUp,
      wiped: !hasOutbox,
      'never-charged': !hasOutbox && sent.length === 0,
      delivered: hasOutbox && charges > 0,
      'left-held': of('reserved').length > 0 && of('released').length === 0,
    } as Record<string, boolean>,
  };
}

describe('<ds-checkout>', () => {
  it('counts its charges correctly, and shows only true captions', async () => {
    const random = Stream.named(1, 'reader');
    const seen = new Set<string>();
    for (const [name, scenario] of checkoutScenarios)
      for (const more of ['', 'key="try"', 'key="none"', 'keep-note="memory"', 'on-failure="stop"', 'retries="0"']) {
        const { story } = await readDiagram(diagramsIn(parse(`<ds-checkout id="any" scenario="${name}" ${more}>`))[0]!);
        const [run, sent] = [startRun(story), new Map<string, ProtocolMessage>()];
        const conditions = conditionsOf(story.concept);
        const captions = (scenario.figure?.captions ?? []).map((each) => ({ untilMs: Infinity, ...each }));
        for (let ms = 10; ms < 1600; ms += 25) {
          run.seek(ms);
          const [moment, state] = [momentOf(story, run), run.timeline.state as ProtocolState];
          for (const { id, message } of [...state.network.inFlight.values(), ...state.network.lost])
            sent.set(id, message.body);
          const { charges, notes } = truthsOf([...sent.values()], state);
          const note = (
            captions[captionIndex(captions, conditions, moment)] ??
            noteAt(scenarioFor(story.concept, story.recipe), story.concept.captions, moment)
          )?.text;
          const where = `${name} ${more}, ${ms} ms: ${note}`;
          assert.equal(state.readouts['charges'], charges, where);
          assert.ok(!state.failure && (!note || notes[note.split('.')[2]!]), where);
          if (note) seen.add(note);
          if (more && random.chance(0.05))
            run.act({ action: pick(random, ['crash', 'recover']), target: pick(random, ['n1', 'n2', 'n3']) }, 'user');
        }
      }
    assert.equal(seen.size, 25);
  });

  it('gives a reader’s order its own charge, and the steps of the story’s order', async () => {
    const endings = {
      'idempotency-key': { paid: 3, charges: 3 },
      outbox: { paid: 3, charges: 3 },
      'dual-write': { withoutMug: 3, charges: 3 },
      saga: { paid: 2, charges: 2, held: 2 },
    };
    for (const [name, ending] of Object.entries(endings)) {
      const { story } = await readDiagram(diagramsIn(parse(`<ds-checkout id="any" scenario="${name}">`))[0]!);
      const [run, spec] = [startRun(story), story.concept.actions.find(({ action }) => action === 'order')!];
      for (const ms of [2000, 2001]) {
        run.seek(ms);
        run.act({ action: 'order', args: spec.controlArgs!(run.timeline.state) }, 'user');
      }
      run.seek(5000);
      const moment = momentOf(story, run);
      const readouts = story.concept.readouts(moment);
      assert.deepEqual(readouts, { ...readouts, ...ending }, name);
      assert.ok(!JSON.stringify(pictureOf(story.concept, moment)).includes('no new charge'), name);
    }
  });

  it('keeps a trace of the message that met a crash', async () => {
    for (const [place, trace] of Object.entries({ outbox: 'Sent', memory: 'Lost' })) {
      const markup = `<ds-checkout id="any" scenario="outbox" keep-note="${place}">`;
      const { story } = await readDiagram(diagramsIn(parse(markup))[0]!);
      const run = startRun(story);
      run.seek(1100);
      assert.ok(pictureOf(story.concept, momentOf(story, run)).labels.some(({ text }) => text === trace));
    }
  });

  it('tells of a crash if the bare tag has an outbox, and its switch loses the message', async () => {
    const positions = await positionsOf(await open('<ds-checkout keep-note="outbox"></ds-checkout>'));
    const [kept, lost] = positions.map(({ rehearsal }) => rehearsal!.beats.at(-1)!.text);
    assert.match(kept!, /survived a crash/);
    assert.match(lost!, /the order stays unpaid/);
  });

  for (const [attributes, actions, said] of [
    ['keep-note="outbox"', 'order; crash n1', 'Shop is down. The outbox of Shop still holds 1 message.'],
    [
      '',
      'order; crash n1',
      'Shop is down. The latest order stays marked as unpaid, because Shop lost its message in a crash.',
    ],
    ['', 'crash n1', 'Shop is down. Shop cannot take orders.'],
    ['', 'order; freeze n1', 'Shop is frozen. Shop cannot take orders.'],
    [
      'retries="5"',
      'order; crash n2',
      'Bank is down. Shop cannot see the fault, and is waiting for a reply from Bank.',
    ],
    ['', 'crash n2', 'Bank is down. No card can be charged without Bank.'],
    ['', 'cut n1-n2', 'Shop is cut off from Bank. No card can be charged without Bank.'],
    ['', 'crash n3', 'Stock is down. No mug can be reserved or released without Stock.'],
    ['retries="5"', 'order; drop n1>n2 count=5', 'Shop is waiting for a reply from Bank.'],
    [
      '',
      'order; cut n1-n2',
      'Shop is cut off from Bank. Shop has stopped waiting, and cannot tell whether the latest order was charged.',
    ],
    [
      '',
      'order reserve=after; cut n1-n3',
      'Shop is cut off from Stock. Shop has stopped waiting for Stock, so the latest order is unfinished.',
    ],
    ['retries="1"', 'order; drop n2>n1', 'Shop has saved 1 order, and Bank has made 2 charges.'],
  ])
    it(`says “${said}”`, async () => {
      const { story } = await open(
        `<ds-checkout scenario="none" ${attributes}><ds-at time="0s" do="${actions}"></ds-at></ds-checkout>`,
      );
      const run = startRun(story);
      run.seek(1500);
      const { strong, rest } = story.concept.sentence(momentOf(story, run));
      assert.equal(`${strong} ${rest}`.slice(0, said!.length), said);
    });

  it('refuses to add or remove a node', async () => {
    const run = startRun((await readDiagram(diagramsIn(parse('<ds-checkout id="any">'))[0]!)).story);
    for (const action of [{ action: 'join' }, { action: 'leave', target: 'n2' }])
      assert.match(JSON.stringify(run.act(action, 'user')), /fixed set of nodes/);
  });

  it('does not draw two orders without a key as a retry', async () => {
    const markup = `<ds-checkout id="any" scenario="none" picture="tries" key="none">
      <ds-at time="0s" do="order; order number=8"></ds-at></ds-checkout>`;
    const { story } = await readDiagram(diagramsIn(parse(markup))[0]!);
    const run = startRun(story);
    run.seek(1000);
    const { labels } = pictureOf(story.concept, momentOf(story, run));
    assert.deepEqual(
      labels.flatMap(({ text }) => text.match(/^Try.*/) ?? []),
      ['Try 1', 'Try 1'],
    );
    assert.equal(labels.find(({ id }) => id === 'key-null/title')!.role, 'text');
  });

  it('draws each request that reached the bank, and a coin for each one that it charged', async () => {
    for (let seed = 1; seed <= 12; seed += 1) {
      const markup = `<ds-checkout id="any" scenario="none" picture="tries" key="order" retries="3" loss="0.4" seed="${seed}">
        <ds-at time="0s" do="order key=none; order number=8"></ds-at></ds-checkout>`;
      const { story } = await readDiagram(diagramsIn(parse(markup))[0]!);
      const [run, replies] = [startRun(story), new Map<string, unknown>()];
      for (let ms = 10; ms < 2500; ms += 50) {
        run.seek(ms);
        const { inFlight, lost } = (run.timeline.state as ProtocolState).network;
        for (const { id, message } of [...inFlight.values(), ...lost])
          if (message.body.type === 'paid') replies.set(id, message.body['key']);
        const { solids, labels } = pictureOf(story.concept, momentOf(story, run));
        for (const key of [null, 'order 8']) {
          const requests = [...replies.values()].filter((each) => each === key).length;
          const charges = key ? Math.min(1, requests) : requests;
          const count = (body: string) =>
            solids.filter((solid) => solid.id.startsWith(`key-${key}/`) && solid.body === body).length;
          const said = labels.find(({ id }) => id === `key-${key}/title`)?.text.match(/(\d) charges?$/)?.[1] ?? 0;
          assert.deepEqual(
            [count('envelope'), count('coin'), Number(said)],
            [requests, charges, charges],
            `seed ${seed}`,
          );
        }
      }
    }
  });
});
