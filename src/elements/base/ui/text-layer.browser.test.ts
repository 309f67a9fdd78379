import { assert } from '../../../../test/assert.ts';
import { TextLayer } from './text-layer.ts';
import type { PlacedText } from '../stage/stage-shell.ts';

describe('the text layer', () => {
  const text = (key: string, more: Partial<PlacedText> = {}): PlacedText => ({
    key,
    kind: 'plain',
    text: key,
    role: 'leader',
    x: 100,
    y: 50,
    left: 80,
    size: 13,
    weight: 500,
    tone: 'text',
    ...more,
  });

  it('reuses an element while its key stays the same', () => {
    const container = document.createElement('div');
    const layer = new TextLayer(container);
    layer.update([text('a', { badge: 'T4' }), text('b')]);
    const [a, b] = container.children;
    assert.equal(container.textContent, 'aT4b');
    layer.update([text('b', { x: 130 }), text('a', { badge: 'T5' })]);
    assert.ok(container.children[0] === a && container.children[1] === b, 'same elements, not reordered');
    assert.equal(container.textContent, 'aT5b');
    layer.update([text('b')]);
    assert.equal(container.textContent, 'b');
  });

  it('keeps a text off the sides, but does not pull a distant one onto the stage', () => {
    const container = document.body.appendChild(document.createElement('div'));
    container.style.cssText = 'position: fixed; left: 0; width: 300px; container-type: inline-size';
    new TextLayer(container).update([
      text('left', { x: 45 }),
      text('right', { x: 255 }),
      text('callout', { kind: 'callout', x: 0 }),
      text('gone', { x: -100 }),
    ]);
    const [left, right, callout, gone] = [...container.querySelectorAll('span')].map((each) => {
      Object.assign(each.style, { position: 'absolute', left: '0', width: '100px' });
      return each.getBoundingClientRect();
    });
    container.remove();
    assert.deepEqual([left!.left, right!.right, callout!.left].map(Math.round), [4, 296, 4]);
    assert.ok(gone!.right < 0);
  });

  it('keeps a caption between the name and the badge, whichever comes first', () => {
    const container = document.createElement('div');
    const layer = new TextLayer(container);
    layer.update([text('B2', { badge: '×3' })]);
    layer.update([text('B2', { caption: ' slow', badge: '×3' })]);
    assert.equal(container.textContent, 'B2 slow×3');
    layer.update([text('B2', { caption: ' slow' })]);
    layer.update([text('B2', { caption: ' slow', badge: '×4' })]);
    assert.equal(container.textContent, 'B2 slow×4');
  });

  it('writes to an element only when something changed', async () => {
    const container = document.createElement('div');
    const layer = new TextLayer(container);
    layer.update([text('a'), text('b')]);
    const written: MutationRecord[] = [];
    const observer = new MutationObserver((records) => void written.push(...records));
    observer.observe(container, { subtree: true, attributes: true, childList: true, characterData: true });
    layer.update([text('a'), text('b', { x: 101 })]);
    await Promise.resolve();
    assert.deepEqual(
      written.map((record) => record.attributeName),
      ['style'],
    );
    observer.disconnect();
  });

  it('draws a leader line below the labels, and removes it when no longer needed', () => {
    const container = document.createElement('div');
    const layer = new TextLayer(container);
    const leader = { from: { x: 100, y: 60 }, to: { x: 100, y: 90 } };
    layer.update([text('a'), text('b', { leader })]);
    assert.equal(container.firstElementChild?.tagName, 'I');
    layer.update([text('a'), text('b')]);
    assert.equal(container.querySelector('i'), null);
    layer.update([text('b', { leader })]);
    layer.dispose();
    assert.equal(container.childElementCount, 0);
  });
});
