/**
 * Assigns modules to chunks, so that a first picture needs few bytes and at most four requests. `picture` has the
 * shared modules of the smallest first picture (the hash ring), `marks` the other first pictures'
 * shared modules, and `base` those of the live elements. `faults` has the part of that which `<ds-script>` never uses,
 * mostly the actions, sentences and cracks of simulated faults, and `systems` the part that protocols do not use either.
 * The bundler decides the rest: model code that only two elements share, and dynamic imports (controls, painter).
 */
import { basename, dirname, join } from 'node:path';
import { root } from '../paths.mjs';
import { hashMark } from './build-names.mjs';
import { fences, firstPictureOf, loadingOf, moduleOf, firstPictureSlugs, protocolSlugs } from './entries.mjs';

const scene = join(root, 'src/scene/');

/** An entry and its transitive static imports. */
function reached(graph, id, seen = new Set()) {
  if (seen.has(id)) return seen;
  seen.add(id);
  for (const next of graph.getModuleInfo(id)?.importedIds ?? []) reached(graph, next, seen);
  return seen;
}

/** An entry and all that it may ever import. */
function everReached(graph, entry) {
  const seen = new Set([entry]);
  for (const id of seen) {
    const { importedIds, dynamicallyImportedIds } = graph.getModuleInfo(id);
    for (const next of [...importedIds, ...dynamicallyImportedIds]) seen.add(next);
  }
  return seen;
}

function chunksOf(graph) {
  const reachedFrom = (pathOf) => firstPictureSlugs().map((slug) => reached(graph, join(root, pathOf(slug))));
  const firstPictures = reachedFrom(loadingOf);
  const elements = reachedFrom(moduleOf);
  const entries = new Set(firstPictureSlugs().map((slug) => join(root, moduleOf(slug))));
  // The element imports only one of these two, so the bundler would separate them, at the cost of a request.
  const ownChunks = new Map(
    firstPictureSlugs().flatMap((slug) =>
      [loadingOf, firstPictureOf].map((pathOf) => [join(root, pathOf(slug)), slug]),
    ),
  );
  const ofFences = reached(graph, join(root, fences));
  const ofScript = everReached(graph, join(root, moduleOf('script')));
  const protocols = protocolSlugs().map((slug) => reached(graph, join(root, moduleOf(slug))));
  const users = (sets, id) => sets.filter((set) => set.has(id)).length;
  const tightest = firstPictures[firstPictureSlugs().indexOf('hash-ring')];
  // Scene modules that lazy-loaded scene code, such as the painters and the tweener, also imports.
  const isOfScene = (id) =>
    id.startsWith(scene) &&
    graph.getModuleInfo(id).importers.some((user) => user.startsWith(scene) && users(firstPictures, user) === 0);
  // A few lines shared by only two elements are not worth an extra request and a name in the loader.
  const isSmall = (id) => graph.getModuleInfo(id).code.length < 600;
  const isShared = (id) => users(firstPictures, id) > 1 || users(elements, id) > 1 || isOfScene(id);
  return (id) => {
    if (ownChunks.has(id)) return ownChunks.get(id);
    if (id.includes('.ts?inlined=')) return null;
    // A named chunk takes its unnamed imports with it, and code fences must not load a first picture.
    if (!isShared(id) && ofFences.has(id) && users(firstPictures, id) > 0) return 'fence-text';
    // Nor may a protocol.
    if (!isShared(id) && users(protocols, id) > 0 && users(firstPictures, id) > 0) return 'marks';
    if (entries.has(id) || !isShared(id)) return null;
    // Only the hash ring and the 3D painter need these, and the ring's first picture has a request to spare.
    if (tightest.has(id) && users(firstPictures, id) === 1 && users(elements, id) === 1) return 'arcs';
    if (tightest.has(id)) return 'picture';
    if (users(firstPictures, id) > 0) return 'marks';
    if (users(elements, id) === 0) return null;
    if (!isSmall(id) && users(elements, id) <= (id.startsWith(scene) ? 1 : 2)) return null;
    if (ofScript.has(id)) return 'base';
    return users(protocols, id) > 0 ? 'faults' : 'systems';
  };
}

let chunkOf = null;

export const manualChunks = (id, graph) => (chunkOf ??= chunksOf(graph))(id);

/** Translation chunks include their language in the name. An `index` chunk is named after its folder. */
export function chunkName({ name, moduleIds }) {
  const module = moduleIds.at(-1) ?? name;
  const folder = basename(dirname(module));
  const isWords = basename(dirname(dirname(module))) === 'languages';
  return `chunks/${isWords ? `words-${folder}-${name}` : name === 'index' ? folder : name}-${hashMark}.js`;
}
