/** The figures in `src/elements/script/figures`. */
import { execFileSync } from 'node:child_process';
import { holdingsAfter } from '../../src/models/script/holdings.ts';
import { pathOf } from '../../src/models/script/path.ts';
import { readScript } from '../../src/models/script/read.ts';
import { valueText } from '../../src/models/script/values.ts';
import { scriptTexts } from '../../src/story/catalogue/script-texts.ts';
import { assert } from '../assert.ts';

describe('the scripted figure', () => {
  it('texts and catalogue are up to date with their files', () => {
    execFileSync(process.execPath, ['tools/gallery/gallery.mjs', '--catalogue', '--check'], { stdio: 'pipe' });
  });

  for (const [name, text] of scriptTexts)
    it(`${name} tells its story to an ending of its own in each position of its switch`, () => {
      const script = readScript(text);
      assert.deepEqual(script.problems, []);
      assert.match(text, /^sequenceDiagram\n {2}%% ds state auto-pace\n/);
      const branches = script.rows.flatMap((row, at) => (row.kind === 'branch' ? { at, keyword: row.keyword } : []));
      assert.equal(branches.map(({ keyword }) => keyword).join(), 'alt,else');

      const [problem, cure] = branches.map(({ at }) => {
        const path = pathOf(script, { [branches[0]!.at]: at });
        const last = script.rows[path.at(-1)!]!;
        assert.ok(last.kind === 'note' && last.text !== '' && last.within.includes(at), 'it ends on its own caption');
        // Without tags, because a tag only asserts what the values should show.
        const state = holdingsAfter(script, path, path.length).map(
          ({ owner, value }) => `${owner} ${value.name} ${valueText({ ...value, tag: '' })}`,
        );
        return { caption: last.text, state: state.sort().join() };
      });
      assert.ok(problem!.state !== cure!.state, 'the endings differ in state');
      assert.match(cure!.caption, /The (?:cost|catch): /);
    });

  // A caption stays until the next one, so the first step decides whether every stop has one.
  for (const [name, text] of scriptTexts)
    it(`${name} opens on a caption that sets no value`, () => {
      const script = readScript(text);
      const path = pathOf(script, {});
      const first = script.rows[path[0]!]!;
      assert.ok(first.kind === 'note' && first.text !== '', 'its first step is a caption');
      const opening = holdingsAfter(script, path, 0);
      assert.ok(opening.length > 0, 'it has opening values');
      assert.deepEqual(holdingsAfter(script, path, 1), opening);
    });
});
