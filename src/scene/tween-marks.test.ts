import { assert } from '../../test/assert.ts';
import { PictureBuilder, type Picture, type SolidMark } from './picture.ts';
import { TWEEN, Tweener } from './tweener.ts';

function holding(solid: Partial<SolidMark> | null): Picture {
  const builder = new PictureBuilder();
  if (solid) builder.solid({ id: 's', shape: 'block', x: 0, z: 0, width: 0.4, height: 0.1, role: 'replica', ...solid });
  builder.paint({ form: 'ring', id: 'r', tone: 'link', at: { x: solid?.x ?? 0, z: 0 }, radius: 1, width: 0.1 });
  return builder.picture();
}

describe('tweening solids and paints', () => {
  it('moves from the old state to the new one, then settles', () => {
    const tweener = new Tweener();
    tweener.next(holding({}), 0);
    assert.ok(!tweener.busy);
    tweener.next(holding({ x: 2, height: 0.3, role: 'primary' }), 100);
    const half = tweener.next(holding({ x: 2, height: 0.3, role: 'primary' }), 100 + TWEEN.presence / 4);
    const { x, height, tween } = half.solids[0]!;
    assert.ok(x > 0 && x < 2 && height > 0.1 && height < 0.3, `${x} ${height}`);
    assert.equal(tween?.from, 'replica');
    const ring = half.paints[0]!;
    assert.ok(ring.form === 'ring' && ring.at.x > 0 && ring.at.x < 2);
    const target = holding({ x: 2, height: 0.3, role: 'primary' });
    assert.deepEqual(tweener.next(target, 100 + TWEEN.presence), target);
    assert.ok(!tweener.busy);
  });

  it('fades new marks in and removed marks out', () => {
    const tweener = new Tweener();
    tweener.next(holding(null), 0);
    assert.ok(tweener.next(holding({}), 10).solids[0]!.tween!.presence < 0.1);
    tweener.next(holding({}), 1000);
    tweener.next(holding(null), 1010);
    const leaving = tweener.next(holding(null), 1010 + TWEEN.presence / 4).solids;
    assert.equal(leaving.length, 1);
    assert.ok(leaving[0]!.tween!.presence < 1);
    assert.equal(tweener.next(holding(null), 1010 + TWEEN.presence).solids.length, 0);
  });

  it('drops a new solid into place with acceleration, including one that replaces an outline', () => {
    for (const before of [null, { finish: 'outline' }] as const) {
      const tweener = new Tweener();
      tweener.next(holding(before), 0);
      const heights = [0, 0.3, 0.6, 0.9, 1].map((share) => {
        const { y = 0 } = tweener.next(holding({}), 10 + share * TWEEN.crash).solids[0]!;
        return y;
      });
      assert.ok(heights[0]! > 0.5 && heights.at(-1) === 0, heights.join(' '));
      const steps = heights.slice(1, 4).map((y, i) => heights[i]! - y);
      assert.ok(steps[0]! < steps[1]! && steps[1]! < steps[2]!, steps.join(' '));
    }
  });

  it('does not lift a falling solid higher when its place changes in every frame', () => {
    const tweener = new Tweener();
    tweener.next(holding(null), 0);
    const heights = Array.from(
      { length: 20 },
      (_, at) => tweener.next(holding({ x: at / 10 }), 10 + 16 * at).solids[0]!.y ?? 0,
    );
    assert.equal(Math.max(...heights), heights[0]);
  });

  it('eases in when a solid gets shorter', () => {
    const tweener = new Tweener();
    tweener.next(holding({ height: 0.3 }), 0);
    tweener.next(holding({ height: 0.1 }), 10);
    const { height } = tweener.next(holding({ height: 0.1 }), 10 + TWEEN.crash / 3).solids[0]!;
    assert.ok(height > 0.25, String(height));
    assert.equal(tweener.next(holding({ height: 0.1 }), 10 + TWEEN.crash).solids[0]!.height, 0.1);
  });

  it('jumps to the target in cut mode', () => {
    const tweener = new Tweener();
    tweener.next(holding({}), 0);
    const target = holding({ x: 2 });
    assert.deepEqual(tweener.next(target, 10, 'cut'), target);
  });
});
