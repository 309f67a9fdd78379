/** What Jekyll's `_config.yml` says about a post. */
import { entriesOf, textOf, valueAt } from '../../../document/article/data.ts';
import { folderAt, isYes, listOf, matches, textsOf } from './rules.ts';
import type { Layer, Rules } from './rules.ts';
import { foldersOf, nameOf } from './site-files.ts';
import type { SiteFiles } from './site-files.ts';

export interface JekyllRules extends Rules {
  /** The site's folder, with a final slash. */
  readonly root: string;
  /** The files and folders that Jekyll publishes although their names start with an underscore. */
  readonly included: readonly string[];
}

const alwaysExcluded = ['gemfiles/', 'vendor/bundle/', 'vendor/cache/', 'vendor/gems/', 'vendor/ruby/'];

/** Jekyll only compares the start of a path, so `note` also stands for `notes/a.md`. */
const startsWith = (path: string, glob: string): boolean => matches(`${glob.replace(/^\.?\//, '')}**`, path);

/** In a list of files, a star also matches a slash. */
const isListed = (path: string, glob: string): boolean => startsWith(path, glob.replace(/\*+/g, '**'));

/** The longest path wins, then a scope with a type, and then the later one. */
function defaultsFor(path: string, type: string, config: unknown, origin: string): Layer[] {
  const inCollections = `${textOf(valueAt(config, 'collections_dir'))}/`;
  return listOf(valueAt(config, 'defaults'))
    .map((entry) => ({
      values: valueAt(entry, 'values'),
      origin,
      glob: textOf(valueAt(entry, 'scope.path')).replace(/^\.$/, ''),
      kind: textOf(valueAt(entry, 'scope.type')),
    }))
    .filter(({ glob }) => startsWith(path, glob) || startsWith(path, inCollections + glob))
    .filter(({ kind }) => kind === '' || kind === type || `${kind}s` === type)
    .sort((a, b) => a.glob.length - b.glob.length || Number(a.kind !== '') - Number(b.kind !== ''))
    .reverse();
}

export async function jekyllRules(post: string, files: SiteFiles): Promise<JekyllRules | undefined> {
  const file = await files.nearest(post, /^_config\.(?:ya?ml|toml)$/);
  if (!file) return undefined;
  const config = await files.data(file);
  const root = folderAt(foldersOf(file)[0]!, textOf(valueAt(config, 'source')));
  // Hexo's settings have the same file name.
  if (!post.startsWith(root) || valueAt(config, 'source_dir')) return undefined;

  const path = post.slice(root.length);
  const origin = files.shown(file);
  const collections = entriesOf(valueAt(config, 'collections'))
    .filter(([, settings]) => isYes(valueAt(settings, 'output')))
    .map(([name]) => name);
  const type = ['posts', ...collections].find((name) => `/${path.toLowerCase()}`.includes(`/_${name}/`)) ?? 'pages';
  const included = textsOf(valueAt(config, 'include'));
  const excludedBy = [...textsOf(valueAt(config, 'exclude')), ...alwaysExcluded].find(
    (glob) => !included.includes(glob) && isListed(path, glob),
  );
  const zone = textOf(valueAt(config, 'timezone')) || undefined;
  const lacksDate = type === 'posts' && !/^\d{2,4}-\d\d?-\d\d?-/.test(nameOf(post));
  return {
    root,
    included: [...included.map(nameOf), ...collections.map((name) => `_${name}`)],
    exclusion: excludedBy
      ? `${origin} excludes ${excludedBy}`
      : lacksDate
        ? 'Jekyll takes a file in _posts only if its name starts with a date. Rename it as in 2025-03-01-title.md'
        : undefined,
    defaults: defaultsFor(path, type, config, origin),
    // YAML takes a time with seconds for UTC, unless it is in quotes.
    zonesOf: (date) => (/:\d\d:\d\d/.test(date) ? [zone, 'UTC'] : [zone]),
  };
}
