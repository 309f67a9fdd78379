/**
 * The modules that `npm run figures` writes. The generator runs the diagrams, which import them, so its bundle gets
 * blank ones instead. It then works even if they are missing or have merge conflicts.
 */
import { join } from 'node:path';
import { root } from '../paths.mjs';
import { bundleForNode } from '../serve/bundler.mjs';
import { figureSlugs, scenarioNames } from './files.mjs';

export const scenariosPath = (slug) => `src/elements/${slug}/stories/figures.ts`;
export const stringsPath = (slug) => `src/languages/en/figures/${slug}.ts`;
export const summariesPath = 'src/story/source/summaries.ts';
export const rehearsalsPath = 'src/story/figure/rehearsals.ts';
export const stripsPath = 'src/loader/strips.ts';
export const cataloguePath = 'src/story/catalogue/entries.ts';
export const scriptTextsPath = 'src/story/catalogue/script-texts.ts';

/** Elements derive other scenarios from their figures as they load, so each name must exist. */
const blankScenarios = (slug) => `
  const figure = { settings: {}, actions: [], readouts: [], captions: [] };
  const scenario = { settings: {}, actions: [], figure };
  export const figures = Object.fromEntries(${JSON.stringify(scenarioNames(slug))}.map((name) => [name, scenario]));`;

/** @param slugs - The elements whose scenarios and strings are blank too. */
const blankOutputs = (slugs) => ({
  name: 'blank-outputs',
  setup(bundler) {
    const blanks = new Map(
      [
        [summariesPath, 'export const summaries = {};'],
        [stripsPath, 'export const strips = [];'],
        [cataloguePath, 'export const entries = [];'],
        ...slugs.flatMap((slug) => [
          [scenariosPath(slug), blankScenarios(slug)],
          [stringsPath(slug), 'export const titles = {}, captions = {};'],
        ]),
      ].map(([path, text]) => [join(root, path), text]),
    );
    bundler.onResolve({ filter: /^\..*\b(figures|summaries|entries|strips)\b/ }, ({ path, resolveDir }) => {
      const file = join(resolveDir, path);
      return blanks.has(file) ? { path: file, namespace: 'blank' } : null;
    });
    bundler.onLoad({ filter: /./, namespace: 'blank' }, ({ path }) => ({ contents: blanks.get(path) }));
  },
});

/** The URL of a bundle of `compile.js`. Further esbuild plugins see the modules that are not replaced. */
export const bundleCompiler = (...plugins) =>
  bundleForNode('tools/figures/compile.js', [blankOutputs(figureSlugs()), ...plugins]);

/** The same for `rehearse.js`. It plays the scenarios that were just written, but loads no rehearsals. */
export const bundleRehearser = (...plugins) =>
  bundleForNode('tools/figures/rehearse.js', [blankOutputs([]), ...plugins]);
