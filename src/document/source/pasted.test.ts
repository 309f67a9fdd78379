import { assert } from '../../../test/assert.ts';
import { findPasted } from './pasted.ts';

const chart = 'graph TD\na --> b';
const script = 'sequenceDiagram\nA->>B: hi';
const gossip = '<ds-gossip></ds-gossip>';
const fenced = (text: string, info = ''): string => `\`\`\`${info}\n${text}\n\`\`\``;

/** For each pasted text, what is kept of it. Undefined means that it has no diagram, or nothing to remove. */
function assertKept(table: readonly (readonly [pasted: string, kept: string | undefined])[]): void {
  for (const [pasted, kept] of table) assert.equal(findPasted(pasted)?.text, kept && `${kept}\n`, pasted);
}

describe('the diagrams in a pasted text', () => {
  it('get fences if one has attributes, or if there are several and not all are tags', () => {
    assertKept([
      [`Here:\n${fenced(chart, 'ds paused')}`, fenced(chart, 'ds paused')],
      [`Here:\n${fenced(gossip, 'html')}\n${fenced(gossip, 'html')}`, `${gossip}\n\n${gossip}`],
      [`Here:\n${fenced(gossip, 'html')}\n${fenced(chart)}`, `${fenced(gossip, 'ds')}\n\n${fenced(chart, 'ds')}`],
    ]);
  });

  it('keep a doubtful last line as it is, unless prose or another diagram follows it', () => {
    assertKept([
      [`Here:\n${script}\n\nWeb app`, `${script}\n\nWeb app`],
      [`${script}\n\nWeb app\n\nThat is all.`, `${script}\n%% Web app`],
      [`${script}\n\nWeb app\n${chart}`, `${fenced(`${script}\n%% Web app`, 'ds')}\n\n${fenced(chart, 'ds')}`],
      [`${script}\n\nWeb app\nB->>A: ok\n\nHope this helps`, `${script}\n\nWeb app\nB->>A: ok`],
    ]);
  });

  it('start with the comments and front matter above their header, but not with a rule or a label', () => {
    assertKept([
      [`Here it is.\n%% The shop\n\n${chart}`, `%% The shop\n\n${chart}`],
      [`Here it is.\n---\nNote: see below\n${chart}`, chart],
      [`Here it is.\ntitle: Shop\n${chart}`, chart],
    ]);
  });

  it('take all of a closed fence only if it holds one diagram and nothing above it', () => {
    assertKept([
      [fenced(`Here it is.\n${chart}\n\nThat is all.`), chart],
      [fenced(`${chart}\n\nThat is all.\n${script}`), `${fenced(chart, 'ds')}\n\n${fenced(script, 'ds')}`],
      [fenced('\na > b\n\nThat is all.\n', 'ds'), 'a > b\n\nThat is all.'],
    ]);
  });

  it('may have an unclear header only at the start of a fence', () => {
    const unclear = 'graph\na --> b';
    assertKept([
      [`Here:\n${fenced(`${unclear}\ngraph`, 'text')}`, `${unclear}\ngraph`],
      [`Here:\n${fenced(`%% The shop\n${unclear}`, 'text')}`, `%% The shop\n${unclear}`],
      [fenced(`Text\n${unclear}`, 'text'), undefined],
      [`${unclear}\n${fenced('go()', 'js')}`, undefined],
    ]);
  });

  it('are Mermaid if the header comes before their tags, and markup if it is inside them', () => {
    const note = '<ds-note time="1s">Hi</ds-note>';
    const system = `<ds-system><pre>\n${chart}\n</pre></ds-system>`;
    assertKept([
      [`Here:\n${chart}\n${note}\n\nThat is all.`, `${chart}\n${note}`],
      [`Here:\n${chart}\n${gossip}`, `${chart}\n${gossip}`],
      [`Here:\n${system}\nThat is all.`, system],
      [`<p data-ds-for="a">Look.</p>\n${chart}`, chart],
      [`a > b\n${note}\n\nThat is all.\n\`\`\``, `a > b\n${note}\n\nThat is all.`],
      [`Write ${gossip} there.`, undefined],
    ]);
  });

  it('are not found where a header is only mentioned, or a fence is empty', () => {
    assertKept([
      ['Start with:\nsequenceDiagram\n\nThen add lines', undefined],
      ['Start with:\nsequenceDiagram\n\nThen write A --> B.', undefined],
      ['Start with:\n---\ntitle: Shop\n---\ngraph TD', undefined],
      [`Here:\n${fenced('', 'ds')}`, undefined],
      ['Here:\nsequenceDiagram\nA->>B: hi.', 'sequenceDiagram\nA->>B: hi.'],
    ]);
  });

  it('are not split by a statement that takes any text', () => {
    assertKept([[`Here:\n${script}\nNote over A: graph TD`, `${script}\nNote over A: graph TD`]]);
  });
});

describe('the problem with a pasted text', () => {
  const problemOf = (...parts: string[]) => findPasted(parts.join('\n\n'))!.problem;

  it('names up to five ranges of lines, or else four and "others"', () => {
    const textWith = (count: number): string => problemOf(...new Array<string>(count).fill(`Next one.\n${chart}`)).text;
    assert.equal(textWith(1), 'Line 1 has text that is not part of the diagram. Remove that text');
    assert.match(textWith(5), /^Lines 1, 5, 9, 13 and 17 have text that is not part of a diagram/);
    assert.match(textWith(6), /^Lines 1, 5, 9, 13 and others have/);
  });
});
