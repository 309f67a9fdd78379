/**
 * A lint rule that keeps imports pointing down the layers. It sees static, dynamic and type imports, but only one file
 * at a time, so `test/quick/sources.test.ts` looks for cycles.
 */
import { posix, relative } from 'node:path';
import { protocolSlugs } from '../build/entries.mjs';
import { root, toPosix } from '../paths.mjs';

const belowElements = ['models', 'scene', 'languages', 'story'];

/** The other folders of `src` that each folder may import. */
const layers = {
  models: [],
  scene: [],
  languages: ['models'],
  story: ['models', 'scene', 'languages'],
  elements: belowElements,
  fences: belowElements,
  loader: [...belowElements, 'elements', 'fences'],
  preview: [...belowElements, 'elements'],
  // A page's reader loads each diagram's concept from its element's folder.
  document: [...belowElements, 'elements', 'fences', 'loader', 'preview'],
  // The Markdown plugins measure their diagrams as `build` does.
  plugins: ['fences', 'document'],
  cli: [...belowElements, 'elements', 'fences', 'loader', 'preview', 'document'],
  editor: [...belowElements, 'elements', 'fences', 'loader', 'preview', 'document'],
  // The block edits a post's text with the editor's functions.
  wordpress: [...belowElements, 'elements', 'fences', 'preview', 'document', 'editor'],
};

/** In these layers, each folder is one concept, except for the one that all concepts share. */
const shared = { models: 'kernel', elements: 'base' };

/** The part of `fences` that replaces code blocks on a page. */
const pageScanner = /^fences\/(page|code-block)\.ts$/;

/** Why `from` must not import `to`, or undefined if it may. Both paths are relative to `src`. */
export function layerViolation(from, to) {
  const [layer, folder] = from.split('/');
  const [target, targetFolder] = to.split('/');
  if (!Object.hasOwn(layers, layer)) return undefined;
  const isBase = /^elements\/(base|attached)\//.test(to);
  if (isBase && pageScanner.test(from)) return undefined;
  if (isBase && ['cli', 'document'].includes(layer))
    return 'The commands run without a page. Move what they need to src/story.';
  // The base classes of charts, sequences, sliders and challenges build on `base`, which must not depend on them.
  if (layer === 'elements' && folder !== 'base' && to.startsWith('elements/attached/')) return undefined;
  // A built-in figure loads the chart or sequence diagram that its source has as a child.
  if (from.endsWith('/figure/figure-strip.ts') && /^elements\/\w+\/ds-(chart|sequence)\.ts$/.test(to)) return undefined;
  if (layer !== target)
    return layers[layer].includes(target)
      ? undefined
      : `src/${layer} must not import src/${target}. Pass the value in, or move the code to a lower layer.`;
  if (targetFolder === 'protocol' && protocolSlugs().includes(folder)) return undefined;
  return layer in shared && targetFolder !== folder && targetFolder !== shared[layer]
    ? `${layer}/${folder} must not import ${layer}/${targetFolder}. Move what both need to ${layer}/${shared[layer]} or a lower layer.`
    : undefined;
}

export const layersRule = {
  meta: { type: 'problem', schema: [] },
  create(context) {
    const from = toPosix(relative(root, context.filename)).replace(/^src\//, '');
    const check = ({ source }) => {
      const path = source?.value ?? source?.quasis?.[0].value.cooked;
      if (!path?.startsWith('.')) return;
      const message = layerViolation(from, posix.join(posix.dirname(from), path));
      if (message) context.report({ node: source, message });
    };
    return {
      ImportDeclaration: check,
      ImportExpression: check,
      ExportNamedDeclaration: check,
      ExportAllDeclaration: check,
      TSImportType: check,
    };
  },
};
