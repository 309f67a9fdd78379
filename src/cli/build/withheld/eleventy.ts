/** What Eleventy's data files, layouts and lists of ignored files say about a post. */
import { textOf, valueAt } from '../../../document/article/data.ts';
import { decidingFields } from './fields.ts';
import { covers } from './rules.ts';
import type { Layer, Rules } from './rules.ts';
import { foldersOf, nameOf } from './site-files.ts';
import type { SiteFiles } from './site-files.ts';

const configName = /^(?:\.eleventy|eleventy\.config)\.[cm]?[jt]s$/;
/** The strongest first. */
const dataSuffixes = ['js', 'mjs', 'cjs', 'ts', 'json', 'yaml', 'yml']
  .map((extension) => `.11tydata.${extension}`)
  .concat('.json');
const usefulField = new RegExp(String.raw`\b(?:${[...decidingFields, 'layout'].join('|')})["']?\s*:`, 'i');

const named = (wanted: string): Pick<RegExp, 'test'> => ({ test: (name) => name === wanted });

async function exclusionOf(post: string, files: SiteFiles): Promise<string | undefined> {
  for (const folder of foldersOf(post)) {
    const isProject = (await files.find(folder, configName)).length > 0;
    for (const list of await files.find(folder, isProject ? /^\.(?:eleventy|git)ignore$/ : /^\.eleventyignore$/)) {
      const globs = (await files.text(list)).split('\n').map((line) => line.trim());
      const glob = globs.find((each) => /^[^#!]/.test(each) && covers(each, post.slice(folder.length)));
      if (glob) return `${files.shown(list)} lists ${glob}`;
    }
  }
  return undefined;
}

/** The data files in a folder that are named after a post or after that folder. */
async function dataIn(folder: string, stem: string, files: SiteFiles): Promise<Layer[]> {
  const layers: Layer[] = [];
  for (const suffix of dataSuffixes)
    for (const path of await files.find(folder, named(stem + suffix)))
      // A trace or a saved run may have such a name too, and need not be valid JSON.
      if (suffix !== '.json' || usefulField.test(await files.text(path).catch(() => '')))
        layers.push({ values: await files.data(path), origin: files.shown(path) });
  return layers;
}

/** The front matter of a layout, and of the layouts that it uses in turn. */
async function layoutsOf(name: string, post: string, files: SiteFiles, seen: string[] = []): Promise<Layer[]> {
  if (name === '' || seen.includes(name)) return [];
  const isLayout = { test: (each: string) => each.includes('.') && `${each}.`.startsWith(`${nameOf(name)}.`) };
  for (const folder of foldersOf(post)) {
    const [path] = await files.find(`${folder}_includes/${foldersOf(name)[0] ?? ''}`, isLayout);
    if (!path) continue;
    const values = await files.frontMatter(path);
    const outer = await layoutsOf(textOf(valueAt(values, 'layout')), post, files, [...seen, name]);
    return [{ values, origin: files.shown(path) }, ...outer];
  }
  return [];
}

/** Each file in `_data` gives the field that it is named after to all posts. */
async function globalData(post: string, files: SiteFiles): Promise<Layer[]> {
  const layers: Layer[] = [];
  for (const folder of foldersOf(post)) {
    for (const path of await files.find(`${folder}_data/`, /^(?:draft|permalink|eleventyComputed)\.json$/))
      layers.push({ values: { [nameOf(path).slice(0, -5)]: await files.data(path) }, origin: files.shown(path) });
    for (const path of await files.find(`${folder}_data/`, /^eleventyComputed\.[cm]?js$/)) {
      const values = await files.data(path);
      const eleventyComputed = { ...(values as object), ...(valueAt(values, 'eleventycomputed') as object) };
      layers.push({ values: { eleventyComputed }, origin: files.shown(path) });
    }
  }
  return layers;
}

/** Eleventy needs no configuration file, so these rules apply to every post. */
export async function eleventyRules(post: string, own: Layer, files: SiteFiles): Promise<Rules> {
  const folders = foldersOf(post);
  const data = await dataIn(folders[0]!, nameOf(post).replace(/\.\w+$/, ''), files);
  for (const folder of folders) data.push(...(await dataIn(folder, nameOf(folder), files)));
  const layout = [own, ...data].map(({ values }) => textOf(valueAt(values, 'layout'))).find(Boolean) ?? '';
  const defaults = [...data, ...(await layoutsOf(layout, post, files)), ...(await globalData(post, files))];
  return {
    exclusion: await exclusionOf(post, files),
    defaults,
    overrides: [own, ...defaults].map((layer) => ({ ...layer, values: valueAt(layer.values, 'eleventycomputed') })),
  };
}
