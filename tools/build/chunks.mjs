/**
 * Which chunk a module belongs to, so that a first picture takes few bytes and at most four requests: `picture` is all that
 * the first picture with the tightest budget, the ring's, shares with anything, `marks` what the others share besides, `base`
 * what elements share when they live. Everything else is left to the bundler: parts of models that only two have, and what a
 * dynamic import() leads to (controls, painter).
 */
import { basename, dirname, join } from 'node:path';
import { root } from '../paths.mjs';
import { moduleOf, previewOf, slugs } from './entries.mjs';

const scene = join(root, 'src/scene/');

/** Modules that an entry needs before it can run, itself included. */
function reached(graph, id, seen = new Set()) {
  if (seen.has(id)) return seen;
  seen.add(id);
  for (const next of graph.getModuleInfo(id)?.importedIds ?? []) reached(graph, next, seen);
  return seen;
}

function chunksOf(graph) {
  const reachedFrom = (pathOf) => slugs().map((slug) => reached(graph, join(root, pathOf(slug))));
  const previews = reachedFrom(previewOf);
  const elements = reachedFrom(moduleOf);
  const entries = new Set(slugs().flatMap((slug) => [join(root, previewOf(slug)), join(root, moduleOf(slug))]));
  const users = (sets, id) => sets.filter((set) => set.has(id)).length;
  const tightest = previews[slugs().indexOf('hash-ring')];
  // Painters and motion take from the scene what pictures are made of.
  const isOfScene = (id) =>
    id.startsWith(scene) &&
    graph.getModuleInfo(id).importers.some((user) => user.startsWith(scene) && users(previews, user) === 0);
  // What only two elements share is not worth a request, and a name in the loader, when it is a few lines.
  const isSmall = (id) => graph.getModuleInfo(id).code.length < 600;
  const isShared = (id) => users(previews, id) > 1 || users(elements, id) > 1 || isOfScene(id);
  return (id) => {
    if (entries.has(id) || !isShared(id)) return null;
    if (tightest.has(id)) return 'picture';
    if (users(previews, id) > 0) return 'marks';
    if (isSmall(id)) return 'base';
    return users(elements, id) > (id.startsWith(scene) ? 1 : 2) ? 'base' : null;
  };
}

let chunkOf = null;

export const manualChunks = (id, graph) => (chunkOf ??= chunksOf(graph))(id);

/** Words of a language say so in their name; an `index` is called after its folder. */
export function chunkName({ name, moduleIds }) {
  const module = moduleIds.at(-1) ?? name;
  const folder = basename(dirname(module));
  const isWords = basename(dirname(dirname(module))) === 'languages';
  return `chunks/${isWords ? `words-${folder}-${name}` : name === 'index' ? folder : name}-[hash].js`;
}
