import { assert } from '../../../test/assert.ts';
import { FramebufferCache } from './framebuffer-cache.ts';

describe('FramebufferCache', () => {
  it('keeps pictures that fit its pixel budget, and evicts the older one when they do not', () => {
    const gl = Object.assign(document.createElement('canvas'), { width: 32, height: 32 }).getContext('webgl2')!;
    const kept = new FramebufferCache(gl, 1000);
    const [one, other] = [{}, {}];
    assert.equal(kept.has(one, 20, 20), false, 'new');
    assert.equal(kept.has(one, 20, 20), true);
    assert.equal(kept.has(one, 20, 25), false, 'of another size');
    assert.equal(kept.has(other, 20, 20), false);
    assert.equal(kept.has(one, 20, 25), true, 'room for both');
    assert.equal(kept.has(other, 30, 30), false);
    assert.equal(kept.has(one, 20, 25), false, 'gave way');
    assert.equal(gl.getError(), gl.NO_ERROR);
    kept.dispose();
    gl.getExtension('WEBGL_lose_context')!.loseContext();
  });
});
