/** The manifest's `x-markup`: child tags and the attributes of steps, which have no class to declare them. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../paths.mjs';
import { childTags } from './child-tags.mjs';
import { grammarOf } from './grammar.mjs';

const reference = (tag) => readFileSync(join(root, `docs/reference/${tag}.md`), 'utf8');

const ofControlsAndAnswers = {
  'data-ds': 'Stands in for a tag, in editors that strip unknown tags: `raft-cluster` for `<ds-raft-cluster>`.',
  'data-ds-turn': 'On a button, how long the run plays after a press, such as `2s`.',
  'data-ds-alternative': 'On a button, makes its press discard earlier presses.',
  'data-ds-gesture': 'Lets the reader operate a button or slider from the picture, as in `tap n2` or `drag r1`.',
  'data-ds-answer': 'Marks the answer to one outcome of a step’s control.',
  'data-ds-when': 'Conditions, as in a note’s `when`, that select this answer, such as `answered=0`.',
  'data-ds-after': 'The slider values and commands that select this answer, such as `set retries=2`.',
  'data-ds-final': 'On a challenge’s reason, says that no further move can win this attempt.',
  'data-ds-position': 'Marks the words that say, in print, which position of the control an answer is for.',
};

function grammarOfType(type) {
  if (type.startsWith("'")) return { kind: 'enum', words: type.match(/[\w-]+/g) };
  return { kind: type.startsWith('boolean') ? 'boolean' : 'string' };
}

export const plainMarkup = () => ({
  children: Object.entries(childTags).map(([tagName, attributes]) => ({
    tagName,
    summary: /^# .*\n\n([^]*?)\n\n/m.exec(reference(tagName))[1],
    attributes: attributes.map(([name, type, description, fallback, spec]) => ({
      name,
      description,
      ...(fallback && { default: JSON.stringify(fallback) }),
      'x-grammar': spec ? grammarOf(spec) : grammarOfType(type),
    })),
  })),
  attributes: [
    ...[...reference('ds-steps').matchAll(/^\| `(data-ds-[a-z-]+)` +\| (.*?) +\|$/gm)].map((row) => row.slice(1)),
    ...Object.entries(ofControlsAndAnswers),
  ].map(([name, description]) => ({ name, description })),
});
