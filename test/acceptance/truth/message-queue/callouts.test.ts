/** Checks the callout about a skipped or repeated record against the bookmark's positions, as read from the state. */
import { Stream } from '../../../../src/models/kernel/random.ts';
import { pick } from '../../../../src/models/kernel/testing.ts';
import type { QueueState } from '../../../../src/models/message-queue/cluster.ts';
import { momentOf } from '../../../../src/story/moment.ts';
import { pictureOf } from '../../../../src/story/picture/picture-of.ts';
import { startRun } from '../../../../src/story/story.ts';
import { parse } from 'parse5';
import { assert } from '../../../assert.ts';
import { diagramsIn, readDiagram } from '../../guide/page.ts';

const close = `scenario="none" brokers="1" replication-factor="1" min-insync-replicas="1" producers="1" partitions="1"
  groups="A:1@earliest" produce-rate="0.7" process-time="700ms" session-timeout="1s" names="g1-1=Email"`;

describe('the callout of a close-up stream', () => {
  it('says only what happened to the bookmark, in random runs', async () => {
    const seen = new Set<string>();
    for (let seed = 1; seed <= 24; seed += 1) {
      const commit = ['before', 'after', 'auto'][seed % 3]!;
      const markup = `<ds-message-queue id="close" ${close} commit="${commit}" seed="${seed}"></ds-message-queue>`;
      const { story } = await readDiagram(diagramsIn(parse(markup))[0]!);
      const [run, random] = [startRun(story), Stream.named(seed, 'reader')];
      const bookmark = (): number => (run.timeline.state as QueueState).groups.get('A')!.committed.get(0) ?? 0;
      const times = (offset: number): number => {
        let count = 0;
        momentOf(story, run).last!('mq.processed', ({ data }) => (count += Number(data['offset'] === offset)) < 0);
        return count;
      };
      const truths = new Set<string>();
      for (let step = 1; step <= 60; step += 1) {
        run.seek(step * 410);
        const [before, { up }] = [bookmark(), (run.timeline.state as QueueState).members.get('g1-1')!];
        const action = pick(
          random,
          up ? ['crash', 'crash', 'seek-offset', ...Array<string>(14).fill('')] : ['recover', 'recover', 'seek-offset'],
        );
        if (action === 'seek-offset') run.act({ action, args: { offset: Math.max(0, before - 2) } }, 'user');
        else if (action) run.act({ action, target: 'g1-1' }, 'user');
        if (bookmark() < before) truths.add(`Email’s offset was reset to ${bookmark()}`);
        for (let offset = 0; action === 'crash' && offset < 30; offset += 1) {
          if (offset < before) truths.add(`Email committed record ${offset}, then crashed`);
          else if (times(offset) > 0 || offset === before)
            truths.add(`Email crashed before committing record ${offset}`);
        }
        const said = pictureOf(story.concept, momentOf(story, run)).labels.find(({ id }) => id === 'cause')?.text;
        if (said === undefined) continue;
        const where = `seed ${seed}, step ${step}: ${said}`;
        assert.ok(truths.has(said), where);
        const offset = Number(/\d+/.exec(said));
        const isWaiting = !(run.timeline.state as QueueState).members.get('g1-1')!.up && bookmark() === offset;
        if (said.includes('before committing')) assert.ok(times(offset) > 1 || isWaiting, where);
        seen.add(said.replace(/\d+/, 'n'));
      }
    }
    assert.equal(seen.size, 3);
  });
});

/** @param overrides - Attributes that replace those of the close-up. */
async function closeUp(attributes: string, overrides = '') {
  const markup = `<ds-message-queue id="close" ${overrides} ${close} ${attributes}>`;
  const { story } = await readDiagram(diagramsIn(parse(markup))[0]!);
  const run = startRun(story);
  return { run, moment: () => momentOf(story, run), picture: () => pictureOf(story.concept, momentOf(story, run)) };
}

describe('a close-up stream', () => {
  it('outlines only results that were saved with the bookmark, in random runs', async () => {
    let outlined = 0;
    for (let seed = 1; seed <= 8; seed += 1) {
      const { run, moment, picture } = await closeUp(`delivery="exactly-once" picture="transaction" seed="${seed}"`);
      const random = Stream.named(seed, 'reader');
      for (let step = 1; step <= 60; step += 1) {
        run.seek(step * 410);
        const state = run.timeline.state as QueueState;
        if (!state.members.get('g1-1')!.up) run.act({ action: 'recover', target: 'g1-1' }, 'user');
        else if (random.next() < 0.05) run.act({ action: 'crash', target: 'g1-1' }, 'user');
        const { paints, solids } = picture();
        const outline = paints.find(({ id }) => id === 'transaction/tint');
        if (outline?.form !== 'area') continue;
        const xs = outline.points.map(({ x }) => x);
        const [left, right] = [Math.min(...xs), Math.max(...xs)];
        const inside = solids.filter(({ id, x }) => /^P1\/\d+$/.test(id) && x > left && x < right);
        const { timeUs, data } = moment().last!('mq.processed')!;
        let together = 0;
        moment().last!('mq.processed', (event) => (together += Number(event.timeUs === timeUs)) < 0);
        const where = `seed ${seed}, step ${step}`;
        assert.equal(state.groups.get('A')!.committed.get(0), Number(data['offset']) + 1, where);
        // Some of them may have scrolled out of view.
        assert.ok(inside.length > 0 && inside.length <= together, where);
        outlined += 1;
      }
    }
    assert.ok(outlined > 50);
  });

  it('labels the result of a crashed consumer, and keeps it beside the one that is committed later', async () => {
    const { run, picture } = await closeUp(
      'delivery="exactly-once" picture="transaction" show="aborted"',
      'produce-rate="0"',
    );
    const said = () => picture().labels.flatMap(({ id, text }) => (id.startsWith('results/') ? text : []));
    const results = () =>
      picture().solids.flatMap(({ id, body, text }) => (/^P1\/\d+$/.test(id) ? `${body} ${text}` : []));
    run.seek(3000);
    run.act({ action: 'produce' }, 'user');
    while (results().length === 0 && run.nowMs < 10_000) run.seek(run.nowMs + 50);
    run.act({ action: 'crash', target: 'g1-1' }, 'user');
    assert.deepEqual(said(), ['Uncommitted']);

    run.act({ action: 'recover', target: 'g1-1' }, 'user');
    run.seek(20_000);
    assert.deepEqual(said(), ['Aborted']);
    assert.deepEqual(results(), ['missing 0', 'record 0']);
  });

  it('says what each crash left of the last record, in random runs', async () => {
    const seen = new Set<string>();
    for (let seed = 1; seed <= 12; seed += 1) {
      const { run, picture } = await closeUp(`delivery="exactly-once" picture="crashes" seed="${seed}"`);
      const random = Stream.named(seed, 'reader');
      const state = () => run.timeline.state as QueueState;
      const bookmark = (): number => state().groups.get('A')!.committed.get(0) ?? 0;
      const titles = () => picture().labels.flatMap(({ id, text }) => (id.endsWith('/title') ? [text] : []));
      const truths: string[] = [];
      for (let round = 0; round < 6; round += 1) {
        let taken: number | undefined;
        for (
          let ticks = random.integer(0, 60);
          taken === undefined || ticks > 0;
          ticks -= Number(taken !== undefined)
        ) {
          run.seek(run.nowMs + 100);
          taken = state().members.get('g1-1')!.working?.record.offset ?? taken;
        }
        const wasSaved = bookmark() > taken;
        run.act({ action: 'crash', target: 'g1-1' }, 'user');
        run.seek(run.nowMs + 2000);
        const isSaved = bookmark() > taken;
        assert.equal(state().ledger.processed, bookmark());
        truths.push(
          `${wasSaved ? 'After' : isSaved ? 'During' : 'Before'} the commit: ${isSaved ? 'both count' : 'neither counts'}`,
        );
        assert.deepEqual(titles(), truths.slice(-2), `seed ${seed}, crash ${round}`);
        seen.add(truths.at(-1)!);
        run.act({ action: 'recover', target: 'g1-1' }, 'user');
      }
    }
    assert.equal(seen.size, 3);
  });

  it('blames no crash for a record that a rewind brings back', async () => {
    for (const attributes of ['picture="replay"', 'delivery="exactly-once" picture="transaction"']) {
      const { run, picture } = await closeUp(`${attributes} seed="1"`);
      const said = () => picture().labels.find(({ id }) => id === 'cause')?.text ?? '';
      run.seek(6000);
      assert.ok((run.timeline.state as QueueState).groups.get('A')!.committed.get(0)! > 0);
      run.act({ action: 'crash', target: 'g1-1' }, 'user');
      run.act({ action: 'seek-offset', args: { offset: 0 } }, 'user');
      for (let ms = 6000; ms < 10_000; ms += 100) {
        run.seek(ms);
        assert.ok(!/crashed.* 0/.test(said()), `${said()} at ${ms} ms`);
        if (ms === 6500) run.act({ action: 'recover', target: 'g1-1' }, 'user');
      }
    }
  });

  it('can hide the results of a consumer that has no transactions', async () => {
    for (const hide of ['none', 'results']) {
      const { run, picture } = await closeUp(`picture="transaction" hide="${hide}"`);
      run.seek(6000);
      assert.equal(
        picture().solids.some(({ id }) => id.includes('/result/')),
        hide === 'none',
      );
    }
  });

  it('counts the attempts at a record that keeps failing, and stops once it is skipped', async () => {
    const { run, moment, picture } = await closeUp('picture="delivery" max-deliveries="1000"');
    const said = () => picture().labels.find(({ id }) => id === 'g1-1/attempts')?.text;
    run.seek(4000);
    assert.equal(said(), undefined);
    run.act({ action: 'produce', args: { value: 'poison' } }, 'user');
    run.seek(12_000);
    const { attempt, offset } = moment().last!('mq.delivered')!.data;
    assert.equal(said(), `Tried ${Number(attempt)} times`);
    run.act({ action: 'seek-offset', args: { offset: Number(offset) + 1 } }, 'user');
    run.seek(16_000);
    assert.equal(said(), undefined);
  });
});

describe('the acknowledgements of the brokers', () => {
  for (const acks of ['all', '1', '0'])
    it(`are drawn in flight, and are reported only once they have arrived, with acks=${acks}`, async () => {
      const endings = new Set<string>();
      for (let crashMs = 3100; crashMs < 5000; crashMs += 200) {
        const { run, picture } = await closeUp(
          `acks="${acks}" picture="brokers" show="acks"`,
          'brokers="3" replication-factor="3" produce-rate="0"',
        );
        const said = (broker: string) => picture().labels.find(({ id }) => id === `P0/${broker}/ack`)?.text ?? '';
        const arrivalsMs = new Map<string, number>();
        let sends = 0;
        run.seek(3000);
        run.act({ action: 'produce' }, 'user');
        for (let ms = 3000; ms < 12_000; ms += 100) {
          run.seek(ms);
          if (ms === crashMs) run.act({ action: 'crash', target: 'b1' }, 'user');
          const where = `a crash at ${crashMs} ms, seen at ${ms} ms`;
          for (const { id, message, dueUs } of (run.timeline.state as QueueState).network.inFlight.values()) {
            if (message.kind === 'produce') sends = message.attempt;
            if (message.kind === 'produce-reply' && !message.error) arrivalsMs.set(message.from, dueUs / 1000);
            const isDrawn = () => picture().packets.some((packet) => packet.id === id);
            if (message.kind.startsWith('produce')) assert.ok(isDrawn(), where);
          }
          for (const broker of ['b1', 'b2']) {
            const words = said(broker);
            const hasArrived = (arrivalsMs.get(broker) ?? Infinity) <= ms;
            if (/Acknowledged|No ack/.test(words)) assert.equal(words.includes('Acknowledged'), hasArrived, where);
            if (words.includes('Sent again')) assert.ok(sends > 1, where);
          }
        }
        endings.add(`${said('b1')}|${said('b2')}`);
      }
      if (acks === '0') assert.deepEqual([...endings], ['|']);
      else assert.ok(endings.has('Acknowledged|'));
      assert.equal(endings.has('No ack|Sent again\nAcknowledged'), acks === 'all');
    });
});

describe('the ending of a queue or stream', () => {
  const endings: readonly (readonly [attributes: string, ms: number, ...words: string[]])[] = [
    ['scenario="at-most-once" delivery="at-least-once"', 8000, 'Consumer crashed before committing record 2'],
    [
      'scenario="poison-pill" max-deliveries="5"',
      8000,
      'Consumer failed on record 3, and set it aside',
      'Dead letters: 1',
    ],
    ['scenario="event-replay"', 11_400, 'Consumer B joined later, and started at 0'],
    [
      'scenario="event-replay" groups="A:1@earliest,B:0@latest"',
      11_400,
      'Consumer B joined at the end, and has read nothing',
    ],
    [
      'scenario="exactly-once-processing"',
      13_000,
      'Consumer crashed and retried record 0, but saved it once',
      'Results',
    ],
    ['scenario="exactly-once-processing" delivery="at-least-once" commit="auto"', 13_000, '1 duplicate', 'Results'],
    ['scenario="redelivery"', 2200, 'Message 0 redelivered to Consumer 2', 'No ack'],
    ['scenario="redelivery" delivery="at-most-once"', 2200, 'Consumer 1 crashed and lost 2 messages'],
    ['scenario="visibility-timeout" visibility-timeout="120s"', 50_100, 'Processed (message 0)'],
  ];
  for (const [attributes, ms, ...words] of endings)
    it(`keeps its cause with ${attributes}`, async () => {
      const { story } = await readDiagram(diagramsIn(parse(`<ds-message-queue id="any" ${attributes}>`))[0]!);
      const run = startRun(story);
      run.seek(ms);
      const said = pictureOf(story.concept, momentOf(story, run)).labels.map(({ text }) => text);
      for (const each of words) assert.ok(said.includes(each), `${each} is not in ${said.join('; ')}`);
    });
});
