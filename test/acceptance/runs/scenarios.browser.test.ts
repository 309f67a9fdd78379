/** Tests `sync`, `until` and `loop` frame by frame, and `expect` on every element. */
import { Page } from '../../../src/elements/base/page/page.ts';
import { HandFrames } from '../../base/frames.ts';
import type { ViolationDetail } from '../../../src/elements/base/events.ts';
import { assert } from '../../assert.ts';
import { conceptOf, modelSlugs } from '../../golden.ts';
import {
  clear,
  elements,
  forgetWarnings,
  frames as realFrames,
  isRepresentative,
  messagesOf,
  put,
  until,
  warningsOf,
} from '../support.ts';
import type { Figure } from '../support.ts';

const frames = new HandFrames();
const page = new Page(document, () => Promise.reject(new Error('no 3D in this test')), frames);

const byHand = elements.map(({ tag, type, node }) => {
  const own = `${tag}-by-hand`;
  const Type = type as unknown as typeof HTMLElement & (new () => HTMLElement);
  customElements.define(
    own,
    class extends Type {
      static page(): Page {
        return page;
      }
    },
  );
  return { tag, own, node };
});

/** How to make each element violate each expectation that it supports. */
const breaches: readonly {
  readonly tag: string;
  readonly verdict: string;
  readonly scenario: string;
  readonly timeMs: number;
  readonly witness?: true;
}[] = [
  { tag: 'ds-cap-theorem', verdict: 'available', scenario: 'default', timeMs: 1000, witness: true },
  { tag: 'ds-cap-theorem', verdict: 'linearizable', scenario: 'dns-lookup', timeMs: 1200, witness: true },
  { tag: 'ds-cap-theorem', verdict: 'no-stale-read', scenario: 'dns-lookup', timeMs: 1200 },
  { tag: 'ds-cap-theorem', verdict: 'no-lost-write', scenario: 'ca-surprise', timeMs: 2100 },
  { tag: 'ds-network-partition', verdict: 'one-primary', scenario: 'default', timeMs: 4000, witness: true },
  { tag: 'ds-network-partition', verdict: 'no-conflict', scenario: 'default', timeMs: 7000 },
  { tag: 'ds-network-partition', verdict: 'no-lost-write', scenario: 'lww-lost-update', timeMs: 7000 },
  { tag: 'ds-replication', verdict: 'no-stale-read', scenario: 'default', timeMs: 350 },
  { tag: 'ds-replication', verdict: 'no-loss', scenario: 'default', timeMs: 850 },
  { tag: 'ds-replication', verdict: 'no-lost-write', scenario: 'default', timeMs: 850 },
  { tag: 'ds-replication', verdict: 'one-primary', scenario: 'default', timeMs: 1600, witness: true },
  { tag: 'ds-message-queue', verdict: 'no-duplicates', scenario: 'at-least-once-duplicate', timeMs: 16000 },
  { tag: 'ds-message-queue', verdict: 'no-loss', scenario: 'at-most-once-loss', timeMs: 6500 },
  { tag: 'ds-message-queue', verdict: 'no-lost-write', scenario: 'at-most-once-loss', timeMs: 6500 },
  { tag: 'ds-message-queue', verdict: 'available', scenario: 'unclean-election', timeMs: 17500, witness: true },
  { tag: 'ds-raft-cluster', verdict: 'one-leader', scenario: 'minority-partition', timeMs: 707, witness: true },
  { tag: 'ds-raft-cluster', verdict: 'no-stale-read', scenario: 'stale-read', timeMs: 1050 },
  { tag: 'ds-load-balancer', verdict: 'available', scenario: 'default', timeMs: 1000, witness: true },
  { tag: 'ds-service-mesh', verdict: 'available', scenario: 'mtls-handshake', timeMs: 850 },
  { tag: 'ds-system', verdict: 'p99<500ms', scenario: 'queue-absorbs', timeMs: 4000, witness: true },
  { tag: 'ds-system', verdict: 'available', scenario: 'queue-absorbs', timeMs: 6500, witness: true },
  { tag: 'ds-system', verdict: 'no-overload', scenario: 'queue-absorbs', timeMs: 7600, witness: true },
  { tag: 'ds-two-phase-commit', verdict: 'no-blocking', scenario: 'default', timeMs: 1000 },
  { tag: 'ds-two-phase-commit', verdict: 'atomic', scenario: 'heuristic-decision', timeMs: 1500 },
];

async function show(markup: string): Promise<(id: string) => Figure> {
  const box = put(markup, 500);
  for (const figure of box.querySelectorAll<Figure>(byHand.map(({ own }) => own).join())) await figure.ready;
  await realFrames(3);
  return (id) => {
    const figure = box.querySelector<Figure>(`#${id}`);
    assert.ok(figure, id);
    return figure;
  };
}

describe('scenarios in markup', () => {
  afterEach(() => {
    clear();
    forgetWarnings();
  });

  for (const { tag, own, node } of byHand.filter(({ tag }) => isRepresentative(tag))) {
    it(`${tag} stays in sync with another through playback, a pause and a seek`, async function () {
      const figure = await show(
        `<${own} id="a" seed="11" view="2d" style="height: 300px"></${own}><${own} id="b" sync="a" seed="12" view="2d" style="height: 300px"></${own}>`,
      );
      const [a, b] = [figure('a'), figure('b')];
      frames.pass(10, 100);
      assert.ok(a.currentTime > 0, 'it runs');
      assert.equal(b.currentTime, a.currentTime);
      assert.equal(b.snapshot().hash, a.snapshot().hash, 'equal attributes, equal runs');
      a.pause();
      a.seek(a.pace * 3);
      assert.equal(b.playing, false);
      assert.equal(b.currentTime, a.currentTime);
    });

    it(`${tag} applies a button's command to both synced diagrams`, async function () {
      const figure = await show(
        `<${own} id="a" paused view="2d" style="height: 300px"></${own}><${own} id="b" sync="a" paused view="2d" style="height: 300px"></${own}><button commandfor="b" command="--crash ${node}"></button>`,
      );
      const [a, b] = [figure('a'), figure('b')];
      a.seek(a.pace * 2);
      document.querySelector<HTMLElement>('button[commandfor=b]')?.click();
      await Promise.resolve();
      assert.ok(
        a.snapshot().actions.some(({ action, target, by }) => action === 'crash' && target === node && by === 'script'),
      );
      a.seek(a.pace * 6);
      assert.equal(b.snapshot().hash, a.snapshot().hash, 'both, at the same time');
      a.seek(a.pace);
      assert.equal(b.snapshot().hash, a.snapshot().hash);
    });

    it(`${tag} stops at the end, or restarts if it loops`, async () => {
      const figure = (
        await show(`<${own} id="a" scenario="default" time="0" view="2d" style="height: 300px"></${own}>`)
      )('a');
      const told: string[] = [];
      for (const name of ['ds-end', 'ds-pause'] as const)
        figure.addEventListener(name, ({ detail }) => told.push(`${name} ${detail.time}`));
      const end = figure.pace;
      figure.until = end;
      frames.pass(18, 100);
      assert.deepEqual(told, [`ds-end ${end}`, `ds-pause ${end}`]);
      const { hash } = figure.snapshot();
      figure.loop = true;
      figure.play();
      frames.pass(38, 100);
      assert.ok(told.length >= 4 && told.slice(2).every((line) => line === `ds-end ${end}`), told.join());
      assert.equal(figure.playing, true);
      figure.pause();
      figure.seek(end);
      assert.equal(figure.snapshot().hash, hash, 'the same run');
    });
  }

  for (const { tag, own } of byHand) {
    it(`${tag} lists the supported expectations when given an unknown one`, async () => {
      const expects = (await conceptOf(tag.slice(3))).expects ?? [];
      const lines = await warningsOf(async () => {
        const figure = (
          await show(`<${own} id="a" paused view="2d" expect="no-ghosts" style="height: 300px"></${own}>`)
        )('a');
        await figure.updateComplete;
        assert.equal(messagesOf(figure).length, 1);
        for (const each of ['expect="no-ghosts"', ...expects])
          assert.ok(messagesOf(figure)[0]?.includes(each), messagesOf(figure)[0]);
        if (expects.length > 0) figure.expect = expects.join();
        else figure.removeAttribute('expect');
        await figure.updateComplete;
        assert.deepEqual(messagesOf(figure), []);
      });
      assert.equal(lines.length, 1);
    });
  }

  // protocols-page.test.ts violates the invariant of each protocol.
  for (const tag of modelSlugs.map((slug) => `ds-${slug}`))
    it(`of ${tag} each have a violation test`, async () => {
      const expects = (await conceptOf(tag.slice(3))).expects ?? [];
      assert.deepEqual(
        breaches
          .filter((breach) => breach.tag === tag)
          .map(({ verdict }) => verdict)
          .sort(),
        [...expects].sort(),
        tag,
      );
    });

  for (const { tag, verdict, scenario, timeMs, witness } of breaches) {
    it(`${tag} emits and displays a violation of ${verdict}`, async function () {
      const figure = (
        await show(
          `<${tag}-by-hand id="a" paused view="2d" time="0" expect="${verdict}" scenario="${scenario}" style="height: 300px"></${tag}-by-hand>`,
        )
      )('a');
      const told: ViolationDetail[] = [];
      figure.addEventListener('ds-violation', ({ detail }) => told.push(detail));
      figure.seek(timeMs);
      await until(() => figure.currentTime === timeMs, 'the moment');
      await figure.updateComplete;
      assert.deepEqual(
        told.map((each) => each.verdict),
        [verdict],
      );
      assert.ok(
        told[0] && told[0].message.length > 8 && !told[0].message.includes('.verdict.') && told[0].time === timeMs,
        JSON.stringify(told[0]),
      );
      assert.equal(told[0].witness !== undefined, witness === true, 'what shows it');
      assert.deepEqual(JSON.parse(JSON.stringify(told[0].witness ?? null)), told[0].witness ?? null, 'plain data');
      assert.ok(
        messagesOf(figure).includes(`Expected ${verdict}: ${told[0]?.message ?? ''}.`),
        messagesOf(figure).join(),
      );
    });
  }
});
