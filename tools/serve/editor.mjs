/** Serves `/demo/editor/…`, which `npm run site` writes, from the sources. */
import { bundleEditor, editorEntries, editorEntryOf } from '../build/editor.mjs';
import { cachedBundle, send } from './bundler.mjs';

/** Unless `fixed` is set, each request for an entry point checks its sources for changes. */
export function editorFromSources({ fixed, minify }) {
  const bundles = new Map(editorEntries().map((name) => [name, cachedBundle(() => bundleEditor(name, { minify }))]));
  return async (context, next) => {
    const path = context.path.slice(1);
    const cached = bundles.get(editorEntryOf(path));
    // A chunk's name contains its content hash.
    const isChunk = /\.\w+\.js$/.test(path);
    const file = (await (isChunk || fixed ? cached?.current() : cached?.fresh()))?.files.get(path);
    return file ? send(context, file, { immutable: isChunk }) : next();
  };
}
