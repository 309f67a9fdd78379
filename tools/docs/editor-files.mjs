/** The editor as the static site has it. Its licence notices come from its bundles, so that they miss no package. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { bundleEditor, editorEntries } from '../build/editor.mjs';
import { root } from '../paths.mjs';

const noticesFile = 'THIRD-PARTY.txt';

function noticeOf(folder) {
  const read = (file) => readFileSync(join(root, folder, file), 'utf8').trim();
  const { name, version } = JSON.parse(read('package.json'));
  const files = readdirSync(join(root, folder)).filter((file) => /^(?:licen[cs]e|copying|notice)/i.test(file));
  if (files.length === 0) throw new Error(`The editor bundles ${name}, but ${folder} has no licence file.`);
  return [`## ${name} ${version}`, ...files.sort().map(read)].join('\n\n');
}

export const noticesOf = (folders) => [...new Set(folders.map(noticeOf))].sort().join('\n\n');

/** The text of each file, by its path in the site. */
export async function editorFiles() {
  const [texts, folders] = [new Map(), new Set()];
  const banner = { js: `/*! Licences: see ${noticesFile} */` };
  for (const name of editorEntries()) {
    const { files, packages } = await bundleEditor(name, { minify: true, sourcemap: false, banner });
    for (const [path, { text }] of files) texts.set(path, text);
    for (const folder of packages) folders.add(folder);
  }
  const notices = noticesOf([...folders]);
  return texts.set(
    `demo/editor/${noticesFile}`,
    `# Third-party notices\n\nThe files in this folder include code from the packages below.\n\n${notices}\n`,
  );
}
