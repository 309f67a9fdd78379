import { assert } from '../../../../test/assert.ts';
import { play, scenarioSystem, systemOf } from '../../../../test/models/two-phase-commit.ts';
import type { System } from '../../../../test/models/two-phase-commit.ts';
import type { Picture } from '../../../scene/picture.ts';
import { PictureBuilder } from '../../../scene/picture.ts';
import { addDefaults, translator } from '../../../story/text/strings.ts';
import { drawMarks } from '../../../story/picture/picture-of.ts';
import { concept } from '../two-phase-commit.concept.ts';
import { onlyNodes } from '../../../story/text/names.ts';

addDefaults('en', concept.strings);

function pictureOf({ state, nowUs }: System, tall = false, settings = {}): Picture {
  const builder = new PictureBuilder();
  drawMarks(
    concept,
    {
      state,
      nowUs,
      tall,
      usPerViewingMs: 100,
      name: onlyNodes(),
      text: translator('en'),
      selected: null,
      settings,
    },
    builder,
  );
  return builder.picture();
}

describe('the two-phase commit picture', () => {
  it('draws a packet for every message in flight, with unique ids', () => {
    const system = scenarioSystem('default');
    for (const ms of [110, 135, 160, 180, 1740]) {
      play(system, ms);
      const { packets } = pictureOf(system);
      const inFlight = [...system.state.network.inFlight.keys()];
      assert.ok(inFlight.length > 0 && inFlight.every((id) => packets.some((packet) => packet.id === id)), `${ms} ms`);
      assert.equal(new Set(packets.map(({ id }) => id)).size, packets.length);
    }
  });

  it('shows an earlier outcome only with the name of its transaction', () => {
    const system = scenarioSystem('default');
    let ms = 0;
    while (system.state.transactions.size < 2) play(system, (ms += 5));
    const captionOf = (tall: boolean) => pictureOf(system, tall).nodes.find(({ id }) => id === 'p1')!.caption;
    assert.deepEqual([false, true].map(captionOf), ['t1 committed', 'Ready']);
  });

  it('shows a lock on prepared participants, and marks those in doubt', () => {
    const system = scenarioSystem('default');
    const seen = (ms: number): readonly unknown[] => {
      play(system, ms);
      const { nodes, solids } = pictureOf(system);
      const participants = nodes.filter(({ id }) => id.startsWith('p'));
      const { caption, role, carries } = participants[0]!;
      return [caption, role, solids.some(({ id }) => id === 'p1/lock'), carries?.body];
    };
    assert.deepEqual(seen(50), ['Ready', 'replica', false, undefined]);
    assert.deepEqual(seen(130), ['t1 prepared', 'replica', true, undefined]);
    assert.deepEqual(seen(400), ['t1 committed', 'replica', false, 'commit-sign']);
    assert.deepEqual(seen(1000), ['t2 in doubt', 'warn', true, 'doubt-sign']);
    assert.deepEqual(seen(1900), ['t2 aborted', 'replica', false, 'abort-sign']);
  });

  it('shows a decision on disk through a crash, but not that of an earlier transaction', () => {
    const decisionAfter = (scenario: string, ms: number) => {
      const system = scenarioSystem(scenario);
      play(system, ms);
      return pictureOf(system).solids.find(({ id }) => id === 'c1/decision')?.role;
    };
    assert.deepEqual(
      [130, 186, 530, 1000].map((ms) => decisionAfter('default', ms)),
      [undefined, 'ok', undefined, undefined],
    );
    assert.equal(decisionAfter('coordinator-crash', 600), 'ok');
  });

  it('shows each row with its lock, and a yes only once it is on disk', () => {
    const system = scenarioSystem('default');
    const seen = (ms: number, node = 'p1'): string => {
      play(system, ms);
      const { solids } = pictureOf(system, true, { picture: 'locks', cargo: 'key, ticket' });
      return solids.flatMap((solid) => (solid.node === node ? [solid.text ?? solid.body] : [])).join(' ');
    };
    assert.deepEqual(
      [seen(50), seen(122), seen(130), seen(130, 'p2'), seen(400), seen(400, 'c1'), seen(1900)],
      ['', 'padlock key', 'padlock key Yes', 'padlock ticket Yes', 'key open-padlock', 'Commit', 'key ruled-out Yes'],
    );
  });

  it('keeps one to eight participants apart and on the plate, in both layouts', () => {
    for (const tall of [false, true])
      for (let participants = 1; participants <= 8; participants += 1) {
        const { nodes: all, plate } = pictureOf(systemOf({ participants, coordinatorReplicas: '3' }), tall);
        for (const [at, a] of all.entries()) {
          assert.ok(Math.abs(a.x) < plate.width / 2 - 0.6 && Math.abs(a.z) < plate.depth / 2 - 0.6);
          for (const b of all.slice(at + 1)) assert.ok(Math.hypot(a.x - b.x, a.z - b.z) > 1.7, `${participants}`);
        }
      }
  });
});
