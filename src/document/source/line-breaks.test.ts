import { assert } from '../../../test/assert.ts';
import { withLineBreaks } from './line-breaks.ts';

describe('line breaks', () => {
  const long = `label="${'Words '.repeat(12)}" paused`;

  it('go between the attributes of a long tag, and around the words of a caption', () => {
    const wait = `<ds-at time="1s" when="${'ready or '.repeat(9)}done"></ds-at>`;
    const text = `<ds-gossip ${long}>\n  <ds-note time="1s" when="a>1">It <b>spreads</b>.</ds-note>\n  ${wait}\n</ds-gossip>`;
    const broken = `<ds-gossip
    ${long.replace(' paused', '\n    paused')}>
  <ds-note time="1s" when="a>1">
    It <b>spreads</b>.
  </ds-note>
  ${wait}
</ds-gossip>`;
    assert.deepEqual([withLineBreaks(text), withLineBreaks(broken)], [broken, broken]);
  });

  it('start beyond 80 columns, counting the indentation, and only for several attributes', () => {
    const isBroken = (tag: string): boolean => withLineBreaks(`<div>\n  ${tag}</div>\n</div>`).split('\n').length > 3;
    const tagOf = (length: number, start = '<div id="a" title="'): string => `${start.padEnd(length - 2, 'x')}">`;
    assert.deepEqual([tagOf(78), tagOf(79), tagOf(90, '<div title="')].map(isBroken), [false, true, false]);
  });

  it('are added once to a stand-in, although its element has the same tag', () => {
    const lines = withLineBreaks(`<div data-ds="gossip" ${long}></div>`).split('\n');
    assert.deepEqual(
      lines.map((line) => /[\w-]+/.exec(line)![0]),
      ['div', 'data-ds', 'label', 'paused'],
    );
  });

  it('may split a tag around a block if it is indented, or is a <div>', () => {
    for (const text of [
      `<div ${long}>\n<p>Text</p>\n</div>`,
      `<div>\n  <ds-system ${long}>\n<pre>a</pre>\n</ds-system>\n</div>`,
    ])
      assert.match(withLineBreaks(text), /\n +paused>/);
  });

  it('stay out of short tags, sentences, code, Mermaid and a tag that Markdown needs whole', () => {
    for (const text of [
      '<ds-gossip nodes="3" paused>A rumour.</ds-gossip>',
      `<p>With <ds-slider ${long}>nodes</ds-slider>.</p>`,
      `<pre>\n<b ${long}>Bold</b></pre>`,
      `<ds-system ${long}>\n<pre>graph LR\na --> b</pre>\n</ds-system>`,
      'sequenceDiagram\n<ds-note time="1s">Now</ds-note>',
    ])
      assert.equal(withLineBreaks(text), text);
  });
});
