import { assert } from '../../../test/assert.ts';
import { elementIn, parsePage } from '../../../test/parsed-page.ts';
import type { MarkupElement } from './element.ts';
import {
  diagramIds,
  diagramOf,
  diagramWithId,
  elementWithId,
  idOfDiagram,
  idsIn,
  meansAnother,
  referrersTo,
} from './find-diagram.ts';

/** The tests tell elements apart by their titles. */
const titleOf = (element: MarkupElement | null): string | null => element && (element.getAttribute('title') ?? '');
const ring = (title: string): string => `<ds-hash-ring id="a" title="${title}"></ds-hash-ring>`;
const here = '<button title="here"></button>';

describe('an id', () => {
  const meant = (html: string, id = 'a') => titleOf(elementWithId(elementIn(html, 'button'), id));

  it('means one of our elements rather than a heading with the same id', () => {
    for (const ours of [
      ring('ours'),
      '<ds-chart id="a" title="ours"></ds-chart>',
      '<p data-ds="note" id="a" title="ours"></p>',
      '<my-paxos id="a" title="ours"></my-paxos>',
    ])
      assert.equal(meant(`<h2 id="a"></h2>${ours}<h2 id="a"></h2>${here}`), 'ours', ours);
  });

  it('means the first element if none is ours, and nothing if it is empty or unknown', () => {
    const page = `<h2 id="a" title="first"></h2><h2 id="a"></h2><h2 id=""></h2>${here}`;
    assert.deepEqual([meant(page), meant(page, ''), meant(page, 'b')], ['first', null, null]);
  });

  it('means the diagram in the closest ancestor that has one, as on an index page', () => {
    const page = `<article>${ring('other')}</article><article><p>${here}</p><div>${ring('own')}</div></article>`;
    assert.equal(meant(page), 'own');
  });

  it('means the last diagram before it among equally close ones, or else the first', () => {
    assert.equal(meant(ring('1') + ring('2') + ring('3') + here + ring('4')), '3');
    assert.equal(meant(ring('1') + here + ring('2')), '1');
    assert.equal(meant(here + ring('1') + ring('2')), '1');
  });

  it('is found with a selector in a tree that has no index, such as the DOM', () => {
    const page = Object.assign(parsePage(`<h2 id="a"></h2>${ring('ours')}`), { elementsWithId: undefined });
    assert.equal(titleOf(elementWithId(page, 'a')), 'ours');
  });

  it('may start with #, and leads from a stand-in to its diagram', () => {
    const page = parsePage('<div data-ds="Hash-Ring" id="a"></div><ds-gossip id="b"><p></p></ds-gossip>');
    const diagrams = ['a', '#a', 'b'].map((id) => diagramWithId(page, id)!);
    assert.deepEqual(
      diagrams.map((diagram) => `${diagram.localName} ${idOfDiagram(diagram)}`),
      ['ds-hash-ring a', 'ds-hash-ring a', 'ds-gossip b'],
    );
    assert.equal(diagramWithId(page, 'c'), null);
  });

  it('is not inherited from an ordinary parent', () => {
    assert.equal(idOfDiagram(elementIn('<div id="a"><ds-gossip></ds-gossip></div>', 'ds-gossip')), '');
  });

  it('belongs to another post if that post has a closer diagram with it', () => {
    const button = elementIn(`<article>${ring('other')}</article><article>${ring('own')}${here}</article>`, 'button');
    const diagrams = button.getRootNode().querySelectorAll('ds-hash-ring');
    assert.deepEqual(
      diagrams.map((diagram) => meansAnother(button, diagram)),
      [true, false],
    );
  });

  it('is listed for diagrams and their stand-ins only', () => {
    const others = '<h2 id="c"></h2><ds-chart id="d"></ds-chart><p data-ds="chart" id="e"></p>';
    assert.deepEqual(diagramIds(parsePage(`${ring('')}<div data-ds="gossip" id="b"></div>${others}`)), ['a', 'b']);
  });

  it('is referred to by steps, buttons, companions and followers', () => {
    const references = ['for="b a"', 'sync="#a"', 'commandfor="a"', 'data-ds-for="a"', 'data-ds-sync="a"'];
    const page = parsePage(
      [...references, 'for="ab"', 'for="#"'].map((each) => `<p title='${each}' ${each}></p>`).join(''),
    );
    assert.deepEqual(referrersTo(page, 'a').map(titleOf), references);
    assert.deepEqual(referrersTo(page, ''), []);
  });

  it('counts once in a list, which has at most 16', () => {
    assert.deepEqual(idsIn(' a\tb\na '), ['a', 'b']);
    assert.equal(idsIn([...'abcdefghijklmnopq'].join(' ')).length, 16);
  });
});

describe('the diagram of a child', () => {
  const tagAround = (html: string) => diagramOf(elementIn(html, 'ds-value'))?.localName;

  it('is its closest diagram, or a custom element directly around its note that may still become one', () => {
    for (const [html, tag] of [
      ['<ds-system><ds-gossip><p><ds-value>', 'ds-gossip'],
      ['<my-paxos><ds-value>', 'my-paxos'],
      ['<my-paxos><ds-note><b><ds-value>', 'my-paxos'],
      ['<app-root><p><ds-value>', undefined],
      ['<ds-steps><ds-value>', undefined],
    ] as const)
      assert.equal(tagAround(html), tag, html);
  });

  it('is the host of its shadow root, if that is a diagram', () => {
    const inShadowOf = (host: MarkupElement) =>
      Object.assign(elementIn('<ds-chart>'), { getRootNode: () => ({ host }) });
    const diagram = elementIn('<ds-gossip>');
    assert.equal(diagramOf<MarkupElement>(inShadowOf(diagram)), diagram);
    assert.equal(diagramOf(inShadowOf(elementIn('<div>'))), null);
  });
});
