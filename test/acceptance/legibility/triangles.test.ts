/**
 * Counts the triangles in a 3D picture without a GPU. Small devices and office laptops can draw 30,000 within a frame.
 */
import { drawMarks } from '../../../src/story/picture/picture-of.ts';
import { assert } from '../../assert.ts';
import { assertCasesExist, assertNoneBut } from '../../exceptions.ts';
import { landLayers } from '../../../src/scene/ground/land.ts';
import { floorLayers } from '../../../src/scene/ground/layers.ts';
import { drawFace } from '../../../src/scene/webgl/land.ts';
import { defaults } from '../../../src/scene/palette.ts';
import { addAreas, addFloors, addStanding, addWalls, partOf } from '../../../src/scene/webgl/marks.ts';
import type { Add } from '../../../src/scene/webgl/marks.ts';
import { Pieces } from '../../../src/scene/webgl/geometry-cache.ts';
import { SolidStore } from '../../../src/scene/webgl/solid-store.ts';
import '../../../src/elements/system/graph/index.ts';
import { concept as system } from '../../../src/elements/system/system.concept.ts';
import { at, momentAt } from '../../../src/elements/system/testing.ts';
import { chartSize } from '../../../src/scene/chart-view.ts';
import { PictureBuilder } from '../../../src/scene/picture.ts';
import { conceptOf, slugs } from '../../golden.ts';
import { moments, seenAt, stageAt } from './moments.ts';
import type { Seen } from './moments.ts';

const solids = new SolidStore();

/** The floor, the overlay, a ring and the faded edge take one draw call each, and so does each kind of body. */
function costOf({ picture, camera }: Seen): { triangles: number; calls: number } {
  const pieces = new Pieces((name) => solids.reachOf(name));
  pieces.begin(camera, true);
  const context = { camera, colours: defaults('light'), scheme: 'light' } as const;
  const add: Add = (kind, marks, draw) => {
    for (const mark of marks) pieces.add(`${kind} ${mark.id}`, mark, (targets) => draw(targets, mark));
  };
  const shot = { picture, frame: camera.frame, ...context };
  add(
    'ground',
    [...floorLayers(shot, camera), ...landLayers(shot.picture, shot.colours, camera)],
    ({ floor }, { faces }) => faces().forEach((face) => drawFace(floor, face, camera)),
  );
  for (const addMarks of [addAreas, addWalls, addFloors, addStanding])
    addMarks(partOf(picture, context), add, picture.islands);
  pieces.end();
  const { floor, overlay, bodies } = pieces.within({ left: -1e5, top: -1e5, right: 1e5, bottom: 1e5 });
  const corners = [
    ...[...floor, ...overlay].map(({ indices }) => indices.length),
    ...bodies.map(({ name }) => solids.of(name).getIndex()!.count),
  ];
  return {
    triangles: corners.reduce((sum, count) => sum + count, 0) / 3,
    calls: 4 + new Set(bodies.map(({ name }) => name)).size,
  };
}

/** The scenarios whose own picture has only one or two plain nodes. */
const sparse: Record<string, string[]> = {
  'chandy-lamport': ['default', 'distributed-snapshot'],
  'logical-clocks': ['round-trip'],
};

describe('3D pictures', () => {
  for (const slug of slugs)
    it(`have at most 30,000 triangles and 40 draw calls in each scenario of ${slug}`, async () => {
      const concept = await conceptOf(slug);
      const belowUsual: string[] = [];
      for (const scenario of concept.scenarios.keys()) {
        const sample = { scenario, seed: '1', count: scenario === 'default' ? 3 : 1 };
        for (const picture of ['whole', undefined])
          for (const seen of moments(concept, { ...sample, ...(picture && { picture }) }, [1200])) {
            const { triangles, calls } = costOf(seen);
            // The minimum shows that the bodies of nodes are counted. A scenario's own picture may be a chart without any.
            const nodeCount = seen.picture.nodes.length;
            const usual = picture === 'whole' || nodeCount > 0 ? 500 : 0;
            const least = picture ? usual : Math.min(usual, 200 * nodeCount);
            if (triangles <= usual) belowUsual.push(scenario);
            assert.ok(triangles > least && triangles <= 30_000, `${seen.where}: ${triangles} triangles`);
            assert.ok(calls <= 40, `${seen.where}: ${calls} draw calls`);
          }
      }
      assertNoneBut(belowUsual, sparse[slug]);
    });

  it('are excused as sparse only in diagrams that exist', () => assertCasesExist(sparse, slugs));

  it('have at most 30,000 triangles and 40 draw calls in a busy system of 48 parts', () => {
    const teams = [...'abcdefghi'].map(
      (team) => `gateway > ${team} api > ${team} cache, ${team} db, ${team} queue; ${team} queue > ${team} worker`,
    );
    const moment = momentAt(1, {
      flow: ['users > cdn > gateway', ...teams].join('; '),
      actions: [{ ...at(0, 'surge'), args: { factor: 12 } }],
    });
    const builder = new PictureBuilder();
    drawMarks(system, { ...moment, room: { width: 880, height: Infinity } } as never, builder);
    const picture = builder.picture();
    assert.equal(picture.nodes.length, 48);
    const stage = stageAt(1200);
    const height = stage.inset.top + chartSize(picture.plate).height;
    const { triangles, calls } = costOf(seenAt(picture, 1200, 'system', { ...stage, height }));
    assert.ok(triangles <= 30_000 && calls <= 40, `${triangles} triangles, ${calls} draw calls`);
  });
});
