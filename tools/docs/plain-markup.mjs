/** The manifest's `x-markup`: child tags and the attributes of steps, which have no class to declare them. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../paths.mjs';
import { childTags } from './child-tags.mjs';
import { grammarOf } from './grammar.mjs';

const reference = (tag) => readFileSync(join(root, `docs/reference/${tag}.md`), 'utf8');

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
  attributes: [...reference('ds-steps').matchAll(/^\| `(data-ds-[a-z-]+)` +\| (.*?) +\|$/gm)].map(
    ([, name, description]) => ({ name, description }),
  ),
});
