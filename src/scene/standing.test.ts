import { assert } from '../../test/assert.ts';
import { PictureBuilder } from './picture.ts';
import type { Picture } from './picture.ts';
import { keepStanding } from './standing.ts';

function scene(places: Record<string, number>): Picture {
  const builder = new PictureBuilder();
  for (const [id, x] of Object.entries(places))
    builder.node({ id, role: 'follower', x, z: 0, inlay: id, caption: '', spoken: '' });
  builder.link({ id: 'a-b', from: { x: 0, z: 0 }, to: { x: 2, z: 0 }, state: 'idle', role: 'idle' });
  return builder.picture();
}

describe('what stands in a picture', () => {
  const before = scene({ a: 0, b: 2, c: 4 });

  it('keeps its identity, also if its place in the list changes', () => {
    const kept = keepStanding(before, scene({ b: 3, c: 4 }));
    assert.equal(kept.plate, before.plate);
    assert.equal(kept.links, before.links);
    assert.equal(kept.nodes[1], before.nodes[2]);
  });

  it('never hides a mark that moves, joins, leaves or changes its turn', () => {
    const changes: Record<string, number>[] = [
      { a: 1, b: 2, c: 4 },
      { a: 0, b: 2, c: 4, d: 6 },
      { a: 0, b: 2 },
      { c: 4, b: 2, a: 0 },
    ];
    for (const places of changes) assert.deepEqual(keepStanding(before, scene(places)), scene(places));
  });
});
