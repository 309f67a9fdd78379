import { assert } from '../../test/assert.ts';
import { hopPoint, travelled } from './packet-path.ts';
import { onCircle, roundedRectangle, trimmedArc, trimmedLine } from './shapes.ts';

describe('shapes', () => {
  it('keeps the corners of a rounded rectangle within its sides', () => {
    const outline = roundedRectangle(2, 1, 0.3);
    assert.closeTo(Math.max(...outline.map((p) => p.x)), 1, 1e-9);
    assert.closeTo(Math.max(...outline.map((p) => p.z)), 0.5, 1e-9);
    assert.ok(
      outline.every(
        (p) =>
          Math.hypot(Math.abs(p.x) - 0.7, Math.abs(p.z) - 0.2) <= 0.3 + 1e-9 ||
          Math.abs(p.x) <= 0.7 + 1e-9 ||
          Math.abs(p.z) <= 0.2 + 1e-9,
      ),
    );
  });

  it('counts turns clockwise from the back', () => {
    assert.closeTo(onCircle(1, 0).z, -1, 1e-12);
    assert.closeTo(onCircle(1, 0.25).x, 1, 1e-12);
  });

  it('trims arcs at both ends, but keeps most of a short arc', () => {
    const long = trimmedArc(0.1, 0.3);
    assert.ok(long);
    assert.closeTo(long.from - 0.1, 0.0022, 1e-12);
    assert.closeTo(0.3 - long.to, 0.0022, 1e-12);
    const short = trimmedArc(0, 0.001);
    assert.ok(short && short.to - short.from > 0.0007);
    assert.equal(trimmedArc(0.2, 0.2), null);
  });

  it('trims a link, and drops it if nothing is left', () => {
    assert.equal(trimmedLine({ x: 0, z: 0 }, { x: 1, z: 0 }, 0.6), null);
    assert.deepEqual(trimmedLine({ x: 0, z: 0 }, { x: 4, z: 0 }, 1), { from: { x: 1, z: 0 }, to: { x: 3, z: 0 } });
  });

  it('moves a packet at constant speed, slows at the end, and arrives', () => {
    assert.equal(travelled(0), 0);
    assert.closeTo(travelled(1), 1, 1e-12);
    assert.closeTo(travelled(0.4), 2 * travelled(0.2), 1e-12);
    for (let i = 1; i <= 100; i++) assert.ok(travelled(i / 100) > travelled((i - 1) / 100));
    assert.ok(travelled(1) - travelled(0.98) < travelled(0.02));
    assert.ok(hopPoint({ x: 0, z: 0 }, { x: 2, z: 0 }, 0.5).y > hopPoint({ x: 0, z: 0 }, { x: 2, z: 0 }, 0).y);
  });
});
