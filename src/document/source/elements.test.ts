import { assert } from '../../../test/assert.ts';
import { elementIn, parsePage } from '../../../test/parsed-page.ts';
import { parseTree } from './elements.ts';
import { lessThan, linesUp, tagsOf } from './html.ts';

describe('the tree of a page’s source', () => {
  it('matches selectors as a browser does', () => {
    const page = parsePage(`<p id="a" class="one two" lang="en-GB"><b id="b" class="onetwo" lang="EN"></b></p>
      <ds-gossip id="c"></ds-gossip><ds-at id="d"></ds-at><my-tag id="e"></my-tag>`);
    for (const [selector, ids] of Object.entries({
      '*[id]': 'abcde',
      'p, b': 'ab',
      '.two': 'a',
      'b.two': '',
      '[lang=en]': '',
      '[lang=en i]': 'b',
      '[lang^=en]': 'a',
      '[lang^=GB]': '',
      '[class*="e t"]': 'a',
      '[class*=two]': 'ab',
      '[id]:not(p,b)': 'cde',
      '[id]:defined': 'abcd',
    }))
      assert.equal(
        page
          .querySelectorAll(selector)
          .map(({ id }) => id)
          .join(''),
        ids,
        selector,
      );
  });

  it('rejects a selector with a combinator, rather than matching the wrong elements', () => {
    for (const selector of ['p b', 'p>b']) assert.throws(() => parsePage('').querySelector(selector), /Unsupported/);
  });

  it('links each node to its siblings, and has no element above <html>', () => {
    const bold = elementIn('<p>one<b title="a" lang="en">two</b>three<!-- no --></p>', 'b');
    const { previousSibling, nextSibling } = bold;
    assert.deepEqual([previousSibling!.nodeValue, nextSibling!.nodeValue], ['one', 'three']);
    assert.deepEqual([previousSibling!.previousSibling, nextSibling!.nextSibling], [null, null]);
    assert.deepEqual(bold.getAttributeNames(), ['title', 'lang']);
    assert.equal(bold.closest('html')!.parentElement, null);
    const root = bold.getRootNode();
    assert.deepEqual([root.parentElement, root.previousSibling, root.nextSibling], [null, null, null]);
  });

  it('moves a node that is appended elsewhere', () => {
    const [from, moved, to] = parsePage('<p>one<b>two</b></p><p>three</p>').querySelectorAll('p,b');
    to!.append(moved!);
    assert.deepEqual([from!.textContent, to!.textContent], ['one', 'threetwo']);
  });

  it('finds all elements with an id, in order', () => {
    const page = parsePage('<p id="a"><b id="a"></b><i id="b"></i></p>');
    assert.deepEqual(
      ['a', 'c'].map((id) => page.elementsWithId(id).map(({ localName }) => localName)),
      [['p', 'b'], []],
    );
  });

  it('has the content of a template, and a < for text that only looks like a tag', () => {
    assert.equal(elementIn(`<template><b>List${lessThan}Order></b></template>`, 'b').textContent, 'List<Order>');
  });

  it('has an element inside each stand-in, unless a saved page already has it', () => {
    const standIn = '<div data-ds="Gossip" data-ds-nodes="3" data-ds-onclick="a" class="b">';
    const { attributes, textContent, label } = elementIn(`${standIn}Text</div>`, 'ds-gossip');
    assert.deepEqual(
      [attributes, textContent, label],
      [[{ name: 'nodes', value: '3' }], 'Text', '<div data-ds="Gossip">'],
    );
    assert.equal(parsePage(`${standIn} <ds-gossip></ds-gossip></div>`).querySelectorAll('ds-gossip').length, 1);
    assert.equal(parsePage('<div data-ds="button"></div>').querySelector('ds-button'), null);
  });

  it('reads React’s htmlFor as for, but only on a companion', () => {
    const tags = ['<ds-chart htmlFor="a">', '<ds-gossip htmlFor="a">', '<ds-chart>'];
    assert.deepEqual(
      tags.map((html) => elementIn(html).getAttributeNames().join()),
      ['htmlfor,for', 'htmlfor', ''],
    );
    assert.equal(elementIn(tags[0]!).getAttribute('for'), 'a');
  });

  it('closes an element with its own end tag, or in JSX with a slash', () => {
    const html = '<div><div></div><ds-at /><br />Text</i>';
    const shapeOf = (isJsx: boolean) => {
      const root = parseTree(html, tagsOf(html), isJsx);
      return root
        .querySelectorAll('div,ds-at,br')
        .map((each) => `${each.localName} ${each.isClosed} ${each.textContent}`);
    };
    assert.deepEqual(shapeOf(false), ['div false Text', 'div true ', 'ds-at false Text', 'br false ']);
    assert.deepEqual(shapeOf(true), ['div false Text', 'div true ', 'ds-at true ', 'br true ']);
  });
});

describe('the line of an attribute', () => {
  it('is where it was written, with or without a prefix, or else the line of its element', () => {
    const diagram = elementIn('\n<div data-ds="gossip"\ndata-ds-nodes="3"\nid="a"></div>', 'ds-gossip');
    assert.deepEqual([diagram.lineOf('nodes'), diagram.lineOf('id'), diagram.lineOf('seed')], [3, 4, 2]);
  });

  it('is that of the parent for an element that the parser has added', () => {
    const body = elementIn('\n<table>\n<tr></table>', 'tbody');
    assert.deepEqual([body.lineOf('id'), body.getRootNode().line], [2, 1]);
  });

  it('is the %% ds line that it was copied from', () => {
    const chart = ['flowchart LR', 'a[ seed 7 ]', '%% ds seed=3 until=7s', '%% ds SEED=7'].join('\n');
    const diagram = elementIn(`<ds-system seed="7" id="a"><b></b><pre>\n${chart}</pre></ds-system>`);
    assert.deepEqual([diagram.lineOf('id'), diagram.lineOf('until')], [1, 1]);
    assert.equal(elementIn(`<ds-system seed="7"><b></b><pre>\n${chart.replace('=7s', '=2s')}</pre>`).lineOf('seed'), 5);
    assert.equal(elementIn(`<ds-system seed="7"><pre>\n%% ds seed=7</pre>`).lineOf('seed'), 2);
  });

  it('is where it was typed, if a fence has moved its element down', () => {
    const note = elementIn(`\n\n\n<ds-note time="1s" id="a" ${linesUp}="2"></ds-note>`);
    assert.equal(note.place.location!.endLine, 2);
    assert.deepEqual([note.line, note.lineOf('time'), note.getAttributeNames()], [2, 2, ['time', 'id']]);
  });
});
