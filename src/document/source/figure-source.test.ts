import { assert } from '../../../test/assert.ts';
import { FakeMachine } from '../../cli/testing.ts';
import { BadAttribute } from '../../story/checks/bad-attribute.ts';
import { builtInFigures, fullName, sourceOf } from './figure-source.ts';
import { drawStrip, enclosingOf } from './figure-strip.ts';
import { readPage } from './page.ts';

const named = (name: string) => builtInFigures.find((figure) => fullName(figure) === name)!;

describe('a built-in figure', () => {
  it('goes by its scenario or its script, and an introduction by its element', () => {
    const script = builtInFigures.find(({ slug }) => slug === 'script')!;
    assert.deepEqual(
      [named('hash-ring/key-lookup').name, named('hash-ring/intro').name, script.name, fullName(script)],
      ['key-lookup', 'hash-ring', script.script, `script/${script.script}`],
    );
    const names = builtInFigures.map(fullName);
    assert.equal(new Set(names).size, names.length);
  });

  it('has markup or Mermaid text as its source', async () => {
    assert.match(await sourceOf(named('two-phase-commit/atomic-commit')), /^<ds-two-phase-commit [^]*<ds-note /);
    assert.match(await sourceOf(builtInFigures.find(({ script }) => script)!), /^sequenceDiagram$/m);
  });
});

describe('the strip of a figure', () => {
  async function open(attributes: string, content = '') {
    const html = `<ds-two-phase-commit ${attributes}>${content}</ds-two-phase-commit>`;
    const { diagrams, views } = await readPage('a.html', new FakeMachine({ 'a.html': html }));
    return { diagram: [...diagrams.values()][0]!, own: views[0] };
  }

  const figure = 'scenario="atomic-commit"';

  it('covers the span of the figure', async () => {
    const { diagram } = await open(figure);
    const { readouts, marks: _marks, ...span } = enclosingOf(diagram)!;
    assert.deepEqual([span, readouts.length > 0], [diagram.span, true]);
    assert.match(JSON.stringify(await drawStrip(diagram, 640, span.endMs)), /Prepare/i);
  });

  it('is not drawn if it is hidden or replaced, or if the diagram is not a figure', async () => {
    const plain = await open('scenario="none" until="1s"');
    for (const { diagram } of [plain, await open(`${figure} hide="strip"`), await open(figure, '<p slot="strip"></p>')])
      assert.equal(await drawStrip(diagram, 640, 0), null);
    assert.equal(enclosingOf(plain.diagram), undefined);
  });

  it('may be the author’s own, and then a bad attribute is the result', async () => {
    const { diagram, own } = await open(figure, '<ds-chart name="unknown"></ds-chart>');
    assert.ok((await drawStrip(diagram, 640, 0, own)) instanceof BadAttribute);
  });
});
