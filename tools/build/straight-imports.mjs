/**
 * The folders of `src/elements/base` have an `index.ts` that names what others may import from them. What is built or served
 * imports straight from the files behind it: no page loads a file for its name alone, and first pictures stay small.
 */
import { readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { toPosix } from '../paths.mjs';

const statement = /^(import|export) \{([^}]*)\} from ["'](\.[^"']*\/index\.(?:ts|js))["'];?/gm;
const isFolderIndex = (file) => /\/elements\/base\/[a-z]+\/index\.(ts|js)$/.test(toPosix(file));
const namesIn = (list) => list.split(',').flatMap((name) => name.trim() || []);

/** Which file each name of a folder comes from. */
function filesBehind(index) {
  const given = readFileSync(index, 'utf8').matchAll(/^export \{([^}]*)\} from ["'](\.[^"']*)["']/gm);
  return new Map(
    [...given].flatMap(([, names, file]) => namesIn(names).map((name) => [name, join(dirname(index), file)])),
  );
}

/** The code of a module with imports of folders replaced by imports of their files, on as many lines. */
export function straighten(code, id) {
  return code.replace(statement, (whole, verb, list, source) => {
    const index = join(dirname(id), source);
    if (!isFolderIndex(index)) return whole;
    const files = filesBehind(index);
    const straight = namesIn(list)
      .filter((name) => !name.startsWith('type '))
      .map((name) => {
        const file = files.get(name.split(' as ')[0]);
        if (!file) throw new Error(`${index} does not export ${name}, which ${id} imports.`);
        const path = toPosix(relative(dirname(id), file));
        return `${verb} { ${name} } from '${path.startsWith('.') ? path : `./${path}`}';`;
      });
    return straight.join(' ') + '\n'.repeat(whole.split('\n').length - 1);
  });
}
