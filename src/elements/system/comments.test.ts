import { assert } from '../../../test/assert.ts';
import { uncommented } from './comments.ts';
import { systemOf } from './description.ts';
import './system.late.ts';

const configOf = (flow: string) => systemOf({ flow, parts: '', overrides: '', scenario: 'none' }).config;

describe('The description of a system without its comments', () => {
  const commented = [
    'users > api %% secret\napi > db // secret\n# secret',
    'flowchart LR %% secret\n  a --> b %% A "secret (\n  b --> c; %% secret\n  // secret\n  # secret',
    'flowchart LR\n  subgraph eu [Europe] %% secret\n    a --- b %% secret --> c\n  end %% secret',
    '%% secret\napi[Shop API] --> db[(Orders)]',
  ];
  for (const text of commented)
    it(`is the same system for ${JSON.stringify(text)}`, () => {
      const bare = uncommented.flow(text);
      assert.ok(!bare.includes('secret'), bare);
      assert.deepEqual(configOf(bare), configOf(text));
      assert.equal(uncommented.flow(bare), bare);
    });

  it('keeps directives, corrections, the marker and labels', () => {
    const text = [
      '%%{init: {\n"theme": "dark"\n}}%%',
      'flowchart LR',
      '%% ds fault="crash a"',
      '%% <ds-node name="a" kind="cache"></ds-node>',
      'a["Step # 1 %% of 2"] -->|50 %% more| b[50 %% less]',
      'b -- 50 %% more --> c',
    ].join('\n');
    assert.equal(uncommented.flow(text), text);
  });
});
