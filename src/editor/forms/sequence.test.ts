import fc from 'fast-check';
import { assert } from '../../../test/assert.ts';
import { applyEdits } from '../post/edits.ts';
import { readPost } from '../post/post.ts';
import { collapsed } from './passage.ts';
import { reword, sectionsOf } from './wordings.ts';

function fieldsOf(text: string) {
  const post = readPost(text);
  return sectionsOf(post, post.figures[0]!)[0]!.wordings;
}

function typed(text: string, at: number, words: string): string {
  const result = reword(fieldsOf(text)[at]!, words);
  return typeof result === 'string' ? result : applyEdits(text, result);
}

const sequence =
  'sequenceDiagram\n  A->>B: Hi; B->>A: Hi\n  loop Daily\n  Note over A,B: One<br/>two #hearts; three\n  end';

describe('the words of a sequence diagram', () => {
  it('has a field for each message, note and label', () => {
    assert.deepEqual(
      fieldsOf(sequence).map(({ label }) => label),
      ['A to B', 'B to A', 'Label of “loop”', 'Note on A and B'],
    );
  });

  it('keeps line breaks and entities', () => {
    assert.equal(typed(sequence, 3, 'One two ♥ four'), sequence.replace('three', 'four'));
  });

  it('reads back whatever is typed, and changes no other field', () => {
    const forms = fc.constantFrom(
      sequence,
      `<ds-script><pre>\n${sequence.replaceAll('>>', '&gt;&gt;')}</pre></ds-script>`,
      `\`\`\`ds\n${sequence}\n\`\`\``.replace(/^/gm, '> '),
    );
    fc.assert(
      fc.property(forms, fc.nat(3), fc.string().map(collapsed).filter(Boolean), (text, at, words) => {
        assert.deepEqual(
          fieldsOf(typed(text, at, words)).map((field) => field.text),
          fieldsOf(text).map((field, index) => (index === at ? words : field.text)),
        );
      }),
      { seed: 1, numRuns: 200 },
    );
  });
});
