import * as fc from 'fast-check';
import { assert } from '../../../test/assert.ts';
import { decodeReferences, HtmlProblem, lineAt, tagsOf } from './html.ts';

const names = (html: string): string =>
  tagsOf(html)
    .map(({ kind, name }) => (kind === 'end' ? `/${name}` : name))
    .join(' ');
const attributesOf = (html: string): Record<string, string> =>
  Object.fromEntries(tagsOf(html)[0]!.attributes.map(({ name, value }) => [name, value]));

describe('tagsOf', () => {
  it('finds tags and their offsets, ignoring markup in quoted values', () => {
    const html = '<p>a < b <ds-x a="1 > 0" b=\'</ds-x>\' c=d/e F>text</ds-x ></p>';
    const [, tag] = tagsOf(html);
    assert.equal(html.slice(tag!.from, tag!.to), '<ds-x a="1 > 0" b=\'</ds-x>\' c=d/e F>');
    assert.deepEqual(
      tag!.attributes.map(({ name, value }) => [name, value]),
      [
        ['a', '1 > 0'],
        ['b', '</ds-x>'],
        ['c', 'd/e'],
        ['f', ''],
      ],
    );
    assert.equal(names(html), 'p ds-x /ds-x /p');
  });

  it('ignores tags in comments, declarations and raw text', () => {
    assert.equal(names('<!doctype html><!-- <ds-x> --><a><!--><b><!---><i><!-- --!><u><?x <s?>'), 'a b i u');
    assert.equal(
      names('<title><ds-x></title><textarea><ds-x></TEXTAREA ><style><ds-x></style><noscript><ds-x></noscript><b>'),
      'title /title textarea /textarea style /style noscript /noscript b',
    );
    assert.equal(names('<plaintext><ds-x></plaintext>'), 'plaintext');
  });

  it('ends a script where a browser would', () => {
    assert.equal(names('<script>"<ds-x>" </scriptx> </script><b>'), 'script /script b');
    assert.equal(names('<script><!-- <script> </script> <ds-x> --> </script><b>'), 'script /script b');
    assert.equal(names('<script><!-- </script><b>'), 'script /script b');
    assert.equal(names('<script><!--><script></script><b>'), 'script /script b');
  });

  it('handles CDATA sections and the absence of raw text in SVG', () => {
    assert.equal(
      names('<svg><title><ds-x></title><![CDATA[ <b> ]]></svg><![CDATA[ <i> ]]>'),
      'svg title ds-x /title /svg',
    );
    assert.equal(
      names('<svg><foreignObject><style><b></style></foreignObject></svg>'),
      'svg foreignobject style /style /foreignobject /svg',
    );
    assert.equal(names('<svg><p><style><b></style>'), 'svg p style /style');
    assert.equal(names('<svg/><style><b></style>'), 'svg style /style');
  });

  it('resolves character references in attribute values', () => {
    assert.deepEqual(attributesOf('<a x="&amp;&quot;&#233;&#xe9;&eacute;&nope;&amp;eacute;" y=&lt;>'), {
      x: '&"ééé&nope;&eacute;',
      y: '<',
    });
  });

  it('resolves character references in a text, whose < starts no tag', () => {
    assert.deepEqual(['<b>&eacute;&nope;', 'a\r\nb'].map(decodeReferences), ['<b>é&nope;', 'a\r\nb']);
  });

  it('keeps the first of two attributes with the same name', () => {
    assert.deepEqual(attributesOf('<a x=1 X=2>'), { x: '1' });
  });

  it('throws with the offset of an unterminated tag', () => {
    for (const [html, at] of [
      ['<p>\n<ds-x a="1>text', 10],
      ['<p><ds-x ', 3],
      ['<b></b', 3],
    ] as const) {
      const error = assert.throws(() => tagsOf(html), HtmlProblem) as HtmlProblem;
      assert.equal(error.at, at, html);
    }
  });

  it('counts LF, CRLF and CR as line endings', () => {
    assert.equal(lineAt('a\nb\r\nc\rd', 8), 4);
  });

  it('returns ordered, in-bounds tags or throws HtmlProblem for random input', () => {
    const piece = fc.constantFrom(
      '<',
      '>',
      '</',
      '<!--',
      '-->',
      '"',
      "'",
      '=',
      ' ',
      '\n',
      'ds-x',
      'script',
      'svg',
      '<svg>',
      '<style>',
      '</style>',
      '<![CDATA[',
      ']]>',
      '/',
      'a',
      '&amp;',
      '<p a="b">',
      '<script>',
      '</script>',
    );
    fc.assert(
      fc.property(fc.array(piece, { maxLength: 40 }), (pieces) => {
        const html = pieces.join('');
        let tags;
        try {
          tags = tagsOf(html);
        } catch (error) {
          assert.ok(error instanceof HtmlProblem, String(error));
          return;
        }
        let last = 0;
        for (const { from, to } of tags) {
          assert.ok(from >= last && to > from && to <= html.length);
          assert.equal(html[from], '<');
          assert.equal(html[to - 1], '>');
          last = to;
        }
      }),
      { numRuns: 2000 },
    );
  });
});
