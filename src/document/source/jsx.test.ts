import { assert } from '../../../test/assert.ts';
import { endOfBraces, isComponent, jsxAsHtml, withoutExpressions } from './jsx.ts';

describe('JSX attributes', () => {
  it('keep later offsets unchanged when converted to HTML', () => {
    for (const value of ['""', "''", '"a"', ' 5 ', 'true', 'null']) {
      const source = `<ds-raft-cluster label={${value}} nodes="3"></ds-raft-cluster>`;
      const html = withoutExpressions(source, () => assert.ok(false, value));
      assert.equal(html.indexOf('nodes'), source.indexOf('nodes'), value);
    }
  });

  /** The attributes as HTML with single spaces, and then each computed one with its offset. */
  function converted(attributes: string): string[] {
    const computed: string[] = [];
    const html = withoutExpressions(`<ds-x ${attributes} z>`, (written, at) => computed.push(`${at} ${written}`));
    return [html.replace(/ +/g, ' ').replaceAll('= ', '=').slice('<ds-x '.length, -'z>'.length).trim(), ...computed];
  }

  it('become HTML if they are literals, and are dropped if they are off or belong to React', () => {
    for (const [jsx, html] of Object.entries({
      'a={-1.5} b="{c}"': 'a="-1.5" b="{c}"',
      'a={ `b` }': 'a="b"',
      [`a={'say "hi"'}`]: `a='say "hi"'`,
      'a={true} b={false} c={undefined}': 'a',
      'key={1} style={{ a: "}" }} onClick={go}': '',
    }))
      assert.deepEqual(converted(jsx), [html]);
  });

  it('are dropped and reported if only a running page knows them', () => {
    for (const jsx of ['a={b}', 'a={`${b}`}', 'a={`"\'`}', '{...props}', '{1}'])
      assert.deepEqual(converted(jsx), ['', `6 ${jsx}`]);
  });

  it('stay as they are if their brace is not closed', () => {
    assert.deepEqual(converted('a={1'), ['a={1']);
  });
});

describe('JSX', () => {
  it('ends an expression at its own brace, past strings and comments', () => {
    assert.deepEqual([endOfBraces('{} {{"}"} /* } */} }', 3), endOfBraces('{{}', 0)], [18, -1]);
  });

  it('has components that start with a capital and have both tags', () => {
    const text = '<Tabs></Tabs> <b></b> List<Order> </Item>';
    assert.deepEqual(
      ['Tabs', 'b', 'Order', 'Item'].filter((name) => isComponent(name, text)),
      ['Tabs'],
    );
  });

  it('gets the end tags that a browser needs', () => {
    assert.equal(jsxAsHtml('<ds-gossip nodes={3}/><br/>'), '<ds-gossip nodes="3"></ds-gossip><br/>');
  });
});
