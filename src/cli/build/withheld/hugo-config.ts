/** Finds the configuration of the Hugo site that a post is in, which may be spread over several files. */
import { entriesOf, textOf, valueAt } from '../../../document/article/data.ts';
import { folderAt, listOf, textsOf } from './rules.ts';
import { foldersOf, nameOf } from './site-files.ts';
import type { SiteFiles } from './site-files.ts';

/** A setting, with the file that has it. */
export interface Setting {
  readonly value: unknown;
  readonly origin: string;
}

/** A folder of content. */
export interface Mount {
  /** Absolute, with a final slash. */
  readonly folder: string;
  /** Where the folder is in the site, such as `/` or `/blog/`. */
  readonly place: string;
  readonly language: string;
  /** Patterns for the files that it has. One that starts with `! ` leaves files out. */
  readonly globs: readonly string[];
}

export interface HugoSite {
  readonly mounts: readonly Mount[];
  /** The one that holds the post. */
  readonly mount: Mount;
  /** Every value that the files give to a name in lower case, the strongest first. */
  settings(name: string): Setting[];
}

const mainName = /^(?:hugo|config)\.(?:toml|ya?ml|json)$/;
const partName = /^(?:hugo|config|cascade|frontmatter|languages|module)\.(?:toml|ya?ml|json)$/;

/** The strongest first. Other programs have a `config.yaml` too, so that counts only beside the folders of a site. */
async function configFilesIn(root: string, files: SiteFiles): Promise<string[]> {
  const looksLikeSite = (await files.find(root, /^(?:archetypes|content|layouts|themes)$/)).length > 0;
  const main = (await files.find(root, mainName)).filter((path) => looksLikeSite || nameOf(path).startsWith('hugo'));
  const found = [...(await files.find(`${root}config/_default/`, partName)), ...main.reverse()];
  return found.length === 0 ? [] : [...(await files.find(`${root}config/production/`, partName)), ...found];
}

/** A file such as `cascade.toml` holds the setting of that name, with or without the name itself. */
async function readConfig(path: string, files: SiteFiles): Promise<Setting> {
  const data = await files.data(path);
  const name = nameOf(path).replace(/\..*/, '');
  const isWhole = mainName.test(nameOf(path)) || valueAt(data, name) !== undefined;
  return { value: isWhole ? data : { [name]: data }, origin: files.shown(path) };
}

function mountsOf(root: string, settings: HugoSite['settings']): Mount[] {
  const mounted = settings('module.mounts')
    .flatMap(({ value }) => listOf(value))
    .filter((mount) => /^content(?:\/|$)/.test(textOf(valueAt(mount, 'target'))))
    .map((mount) => ({
      folder: folderAt(root, textOf(valueAt(mount, 'source'))),
      place: folderAt('/', textOf(valueAt(mount, 'target'))).slice('/content'.length),
      language: textOf(valueAt(mount, 'lang') ?? valueAt(mount, 'sites.matrix.languages')),
      globs: [
        ...textsOf(valueAt(mount, 'excludefiles')).map((glob) => `! ${glob}`),
        ...textsOf(valueAt(mount, 'files') ?? valueAt(mount, 'includefiles')),
      ],
    }));
  if (mounted.length > 0) return mounted;
  const usual = textOf(settings('contentdir')[0]?.value) || 'content';
  const ofLanguages = settings('languages')
    .flatMap(({ value }) => entriesOf(value))
    .map(([language, each]) => [language, textOf(valueAt(each, 'contentdir'))] as const)
    .filter(([, folder]) => folder !== '');
  return [...ofLanguages, ['', usual] as const].map(([language, folder]) => ({
    folder: folderAt(root, folder),
    place: '/',
    language,
    globs: [],
  }));
}

/** Undefined unless the post is in the content of a site. */
export async function hugoSiteOf(post: string, files: SiteFiles): Promise<HugoSite | undefined> {
  for (const root of foldersOf(post)) {
    const configs = await Promise.all((await configFilesIn(root, files)).map((path) => readConfig(path, files)));
    if (configs.length === 0) continue;
    const settings = (name: string): Setting[] =>
      configs
        .map(({ value, origin }) => ({ value: valueAt(value, name), origin }))
        .filter(({ value }) => value !== undefined);
    const mounts = mountsOf(root, settings);
    const mount = mounts.find(({ folder }) => post.startsWith(folder));
    if (mount) return { mounts, mount, settings };
  }
  return undefined;
}
