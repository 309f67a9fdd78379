import { assert } from '../../../test/assert.ts';
import { crowdingOf, Tracks } from './tracks.ts';

const line = (from: number, to: number) => [
  { x: from, y: 0 },
  { x: to, y: 200 },
];

describe('the tracks of routes', () => {
  it('let a line cross another route, but not run along it', () => {
    const tracks = new Tracks();
    tracks.set(0, line(100, 100));
    assert.ok(tracks.merges(1, line(98, 104)));
    assert.ok(!tracks.merges(1, line(0, 200)), 'a crossing');
    assert.ok(!tracks.merges(1, line(107, 107)), 'a parallel line');
    assert.ok(!tracks.merges(0, line(100, 100)), 'its own route');
  });

  it('are crowded only where routes meet', () => {
    const isShared = crowdingOf([line(100, 100), line(0, 200)]);
    assert.deepEqual(
      [20, 100, 180].map((y) => isShared({ x: 100, y })),
      [false, true, false],
    );
  });
});
