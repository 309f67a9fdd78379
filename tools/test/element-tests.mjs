/** Finds the files for `npm test -- --only raft-cluster`. `test/selection.ts` then picks the tests in the shared ones. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../paths.mjs';
import { needsRealModules, testsForNode } from './files.mjs';

/** The slug in a tag, a path or a string. Some slugs are also ordinary words. */
const inCode = (slug) => `ds-${slug}\\b|['"/]${slug}(?![\\w -]|\\.html)`;

/** Browser tests use these to test what all diagrams share. */
const usualExamples = ['raft-cluster', 'hash-ring'];

const loopsOverAll = /\b(?:\w*[sS]lugs|elements)[).\]]/;
const hasSlugInTitle = /\$\{[^}]*\b(?:slug|tag)/;

/**
 * @returns `own`, the files whose tests all run, `shared`, those in which some may concern the element, and the patterns
 * that select those by title and by code.
 */
export function testsOf(slug, files) {
  const mention = new RegExp(inCode(slug));
  const [own, shared] = [[], []];
  for (const file of files.filter((each) => !needsRealModules(each))) {
    const text = readFileSync(join(root, file), 'utf8');
    const isSweep = loopsOverAll.test(text);
    // These are about the diagrams that they use, often through a helper. Elsewhere, a diagram is usually an example.
    const isAboutDiagrams = file.startsWith('test/acceptance/') && testsForNode.includes(file) && !isSweep;
    if (file.includes(`/${slug}`) || (isAboutDiagrams && mention.test(text))) own.push(file);
    else if (isSweep || hasSlugInTitle.test(text) || mention.test(text)) shared.push(file);
  }
  // The bundler may add a number to a name.
  const loop = '\\bof (?:slugs|elements)\\d*\\b';
  const code = `${inCode(slug)}|${loop}`;
  const title = `(?:ds-|(?<![\\w-]))${slug}(?![\\w-])`;
  return { own, shared, title, code, browserCode: usualExamples.includes(slug) ? loop : code };
}
