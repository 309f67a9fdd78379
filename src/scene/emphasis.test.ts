import { assert } from '../../test/assert.ts';
import { cameraOf } from './camera.ts';
import { emphasised, faded } from './emphasis.ts';
import { extentOf, focusPose } from './focus.ts';
import { tray } from './kits/tray.ts';
import { layoutLabels } from './layout/labels.ts';
import { channels, defaults } from './palette.ts';
import { PictureBuilder } from './picture.ts';
import type { Picture } from './picture.ts';

/** Three captioned nodes in a row. One has an id that looks like a link between the other two. */
function scene(more: (builder: PictureBuilder) => void = () => undefined): Picture {
  const builder = new PictureBuilder();
  for (const [at, id] of ['web', 'db', 'db-web'].entries())
    builder.node({ id, x: 4 * at - 4, z: 0, role: 'follower', inlay: '', caption: id, badge: 'T1', spoken: '' });
  more(builder);
  return builder.picture();
}

const lit = (picture: Picture, subjects: readonly string[], share = 1): Picture =>
  emphasised(picture, new Set(subjects), extentOf(picture, new Set(subjects))!, share).meant;
const ids = (marks: readonly { readonly id: string }[]): string[] => marks.map(({ id }) => id);
const frame = { width: 760, height: 475, inset: { top: 0, right: 0, bottom: 0, left: 0 } };
const tile = { shape: 'block', width: 0.4, height: 0.2, role: 'client' } as const;

describe('an emphasised subject', () => {
  it("keeps its own marks in full colour at any distance, but dims other nodes' marks that overlap it", () => {
    const own = ['db/lock/bow', 'claim/db/2', 'web-db/lock', 'road/db>db-web/bed'];
    const picture = scene((builder) => {
      const ring = (id: string, z: number, tone = 'text') =>
        builder.paint({ form: 'ring', id, tone, at: { x: 0, z }, radius: 1, width: 0.1 });
      for (const id of [...own, 'far']) ring(id, 3);
      for (const id of ['claim/web/2', 'db-web/lock', 'near']) ring(id, 0);
      ring('crack', 3, 'fail');
    });
    assert.deepEqual(ids(lit(picture, ['db']).paints), [...own, 'near', 'crack']);
  });

  it('includes messages that end next to it, such as at a sidecar', () => {
    const picture = scene((builder) => {
      for (const x of [0.4, 2, 4.4]) {
        const path = { kind: 'line', from: { x: -4, z: 0 }, to: { x, z: 0.6 } } as const;
        builder.packet({ id: `to ${x}`, shape: 'ball', role: 'client', path, share: 0.5, spoken: '' });
      }
    });
    assert.deepEqual(ids(lit(picture, ['db']).packets), ['to 0.4']);
  });

  it('can be a single entry, or a row of tiles whose movement does not move the camera', () => {
    const at = (x: number) =>
      scene((builder) => {
        tray(builder, { id: 'logs/tray', x: 0, z: 2, width: 6, depth: 0.7 });
        builder.solid({ ...tile, id: 'logs/1', x, z: 2 });
        builder.solid({ ...tile, id: 'traces/1', x: 0, z: 1, entry: 'traces:1' });
      });
    assert.deepEqual(ids(lit(at(0), ['db', 'logs']).solids), ['logs/1']);
    assert.deepEqual(ids(lit(at(0), ['traces:1']).solids), ['traces/1']);
    assert.deepEqual(focusPose(at(-2), frame, ['logs'])!.target, focusPose(at(2), frame, ['logs'])!.target);
  });

  it("dims other nodes' arcs in proportion to the transition's progress", () => {
    const arc = { role: 'owner-1', pattern: 'plain', letter: '' } as const;
    const arcs = ['web', 'db'].map((node, at) => ({ ...arc, id: node, node, start: at / 2, end: (at + 1) / 2 }));
    const picture = scene((builder) =>
      builder.ring({ id: 'ring', inner: 2, outer: 3, height: 0.2, tokens: false, arcs }),
    );
    assert.deepEqual(
      lit(picture, ['db'], 0.3).rings[0]!.arcs.map(({ dim = 0 }) => dim),
      [0.3, 0],
    );
  });

  it("keeps another node's label while that node is in view", () => {
    const picture = scene();
    const pose = focusPose(picture, frame, ['web'])!;
    for (let x = 0; x < frame.width; x += 20) {
      const camera = cameraOf({ picture, frame, pose: { ...pose, centre: { ...pose.centre, x } } });
      const text = layoutLabels(picture, camera).texts.find(({ id }) => id === 'db');
      assert.equal(text?.text, camera.project({ x: 0, y: 0, z: 0 }).x <= frame.width ? 'db' : undefined);
    }
  });

  it('gets a ring, unless most nodes are subjects', () => {
    const ringed = (subjects: readonly string[]) =>
      ids(lit(scene(), subjects).nodes.filter(({ selected }) => selected));
    assert.deepEqual(ringed(['db']), ['db']);
    assert.deepEqual(ringed(['db', 'web']), []);
  });

  it('leaves a dimmed leader gold', () => {
    for (const scheme of ['light', 'dark'] as const) {
      const [red, green, blue] = channels(faded(defaults(scheme), 1)['leader-body']!);
      assert.ok(red > 220 && green > 160 && red - blue > 120, `${scheme}: ${red} ${green} ${blue}`);
    }
  });

  it('keeps the plate centred on a stage that it cannot fill', () => {
    const picture = scene((builder) => builder.node({ ...scene().nodes[0]!, id: 'back', x: 0, z: -1.5 }));
    const tall = { ...frame, width: 400, height: 700 };
    const { project } = cameraOf({ picture, frame: tall, pose: focusPose(picture, tall, ['back'])! });
    const [back, front] = [-0.5, 0.5].map((side) => project({ x: 0, y: 0, z: side * picture.plate.depth }).y);
    assert.closeTo(back!, tall.height - front!, 1);
  });
});
