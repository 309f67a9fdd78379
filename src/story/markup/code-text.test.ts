import { assert } from '../../../test/assert.ts';
import { elementIn } from '../../../test/parsed-page.ts';
import { codeText, mermaidText } from './code-text.ts';

describe('the text of a code block', () => {
  const textOf = (html: string): string => codeText(elementIn(`<div>${html}</div>`), '\n');

  it('has one newline for each line, however the highlighter ends its lines', () => {
    for (const html of [
      '<span>a</span><span>1</span>\nb\n',
      'a1<br>b<br>',
      '<div>a1</div><div>b</div>',
      '<ol><li>a1\n</li><li>b\n</li></ol>',
      '<div>a1<br>b</div>\n',
    ])
      assert.equal(textOf(html), 'a1\nb\n', html);
  });

  it('leaves out buttons and line numbers, but not a wrapper that looks like them', () => {
    assert.equal(textOf('<button>Copy</button><span class="ln">1</span>a<span aria-hidden="true">sh</span>'), 'a');
    assert.equal(textOf('<span class="copy-wrapper"><code>a</code></span>'), 'a');
  });

  it('keeps a <br> in a Mermaid label, unless it ends a line', () => {
    for (const [html, text] of [
      ['graph LR\na[one<br>two]', 'graph LR\na[one<br/>two]'],
      ['graph LR<br>\na[one<br>two]', 'graph LR\na[one<br/>two]'],
      ['\n\ngraph LR<br>a\n', '\ngraph LR\na\n'],
    ] as const)
      assert.equal(mermaidText(elementIn(`<pre>${html}</pre>`)), text, html);
  });
});
