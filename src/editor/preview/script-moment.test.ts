import { assert } from '../../../test/assert.ts';
import { stateAfter } from '../../models/script/model.ts';
import type { Story } from '../../story/story.ts';
import { readPost } from '../post/post.ts';
import { scriptMomentOf } from './script-moment.ts';
import { scriptRowAt } from './script-row.ts';

const source = `sequenceDiagram
  Note over A: x = first
  A->>B: Hello
  Note over B: x = second
  alt one
    Note over B: Taken
  else other
    alt near
      Note over B: Skipped
    else far
      loop twice
        Note over B: Nested
        %% unfinished
      end
    end
  end
  break failure
    Note over B: Stopped
  end
  B->>A: Bye`;
const post = readPost(`<p>Intro</p><ds-script state><pre>${source}</pre></ds-script>`);

/** The time for the cursor on a word, and the text of the step that plays then. */
function shownAt(word: string, chosen?: string) {
  const row = scriptRowAt(post, post.figures[0]!, post.text.indexOf(word));
  if (row === undefined) return undefined;
  const actions = chosen ? [{ timeMs: 0, action: 'choose', target: chosen }] : [];
  const story = { recipe: { settings: { source, state: true }, actions } } as unknown as Story;
  const { ms, vary } = scriptMomentOf(story.recipe, row);
  const { script, path } = stateAfter(`${source}\n%% ds state`, (vary?.(story) ?? story).recipe.actions);
  return `${ms} ${script.rows[path[Math.floor(ms / 1000) - 1]!]?.text ?? 'opening'}`;
}

describe('the moment of a script’s line', () => {
  it('is the end of the step that shows it', () =>
    assert.deepEqual(
      ['Intro', 'sequenceDiagram', 'first', 'Hello', 'second', 'Taken'].map((word) => shownAt(word)),
      [undefined, undefined, '0 opening', '1600 Hello', '1600 Hello', '3600 Taken'],
    ));

  it('is on the branches that contain it', () =>
    assert.deepEqual(
      ['Skipped', 'Nested', 'unfinished', 'Stopped', 'Bye'].map((word) => shownAt(word)),
      ['4600 Skipped', '4600 Nested', '4600 Nested', '5600 Stopped', '5600 Bye'],
    ));

  it('keeps the author’s other choices, unless they never reach it', () =>
    assert.deepEqual(
      [shownAt('Taken', 'other'), shownAt('Stopped', 'other'), shownAt('Bye', 'other'), shownAt('Bye', 'failure')],
      ['3600 Taken', '6600 Stopped', '6600 Bye', '5600 Bye'],
    ));
});
