/**
 * Counts the triangles in a 3D picture without a GPU. Small devices and office laptops can draw 30,000 within a frame.
 */
import { assert } from '../../assert.ts';
import { layersOf } from '../../../src/scene/ground/layers.ts';
import { drawFace } from '../../../src/scene/webgl/land.ts';
import { defaults } from '../../../src/scene/palette.ts';
import { addFloors, addStanding } from '../../../src/scene/webgl/marks.ts';
import type { Add } from '../../../src/scene/webgl/marks.ts';
import { Pieces } from '../../../src/scene/webgl/geometry-cache.ts';
import { SolidStore } from '../../../src/scene/webgl/solid-store.ts';
import { conceptOf, slugs } from '../../golden.ts';
import { moments } from './moments.ts';
import type { Seen } from './moments.ts';

const solids = new SolidStore();

/** Counts the triangles of floors, bodies and overlays in the light theme, where bodies have outlines. */
function trianglesOf({ picture, camera }: Seen): number {
  const pieces = new Pieces((name) => solids.reachOf(name));
  pieces.begin(camera, true);
  const context = { camera, colours: defaults('light'), scheme: 'light' } as const;
  const add: Add = (kind, marks, draw) => {
    for (const mark of marks) pieces.add(`${kind} ${mark.id}`, mark, (targets) => draw(targets, mark));
  };
  const shot = { picture, frame: camera.frame, ...context };
  add('ground', layersOf(shot, camera), ({ floor }, { faces }) => faces().forEach((face) => drawFace(floor, face)));
  addFloors({ picture, context }, add);
  addStanding({ picture, context }, add);
  pieces.end();
  const { floor, overlay, bodies } = pieces.within({ left: -1e5, top: -1e5, right: 1e5, bottom: 1e5 });
  const corners = [
    ...[...floor, ...overlay].map(({ indices }) => indices.length),
    ...bodies.map(({ name }) => solids.of(name).getIndex()!.count),
  ];
  return corners.reduce((sum, count) => sum + count, 0) / 3;
}

describe('3D pictures', () => {
  it('have at most 30,000 triangles in each default scenario', async () => {
    for (const slug of slugs)
      for (const seen of moments(await conceptOf(slug), { scenario: 'default', seed: '1', count: 3 }, [1200])) {
        const triangles = trianglesOf(seen);
        assert.ok(triangles > 500 && triangles <= 30_000, `${seen.where}: ${triangles} triangles`);
      }
  });
});
