import { assert } from '../../../../test/assert.ts';
import { sanitize } from './sanitize.ts';

describe('the preview’s sanitizer', () => {
  for (const tag of ['html', 'body'])
    it(`reports a handler on <${tag}>`, () => {
      assert.deepEqual(sanitize(`<p>a</p><${tag} onmouseover="run()">`).leftOut, ['event handlers']);
    });

  it('reports a javascript: link as a script', () => {
    assert.deepEqual(sanitize('<a href=" Java&#9;Script:run()">a</a>').leftOut, ['scripts']);
  });

  it('does not allow an SVG element because an unknown HTML tag has its name', () => {
    const { body } = sanitize('<set></set><use></use><token></token><svg><set/><use/></svg>');
    assert.equal(body.querySelector('svg')!.children.length, 0);
    assert.ok(body.querySelector('token'));
  });
});
