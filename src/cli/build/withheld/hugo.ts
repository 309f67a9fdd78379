/** What Hugo's cascades, bundles and configuration say about a post. */
import { entriesOf, textOf, valueAt } from '../../../document/article/data.ts';
import { hugoSiteOf } from './hugo-config.ts';
import type { HugoSite, Mount, Setting } from './hugo-config.ts';
import { covers, isYes, listOf, matches, textsOf } from './rules.ts';
import type { Layer, Rules } from './rules.ts';
import { foldersOf, nameOf } from './site-files.ts';
import type { SiteFiles } from './site-files.ts';

export interface HugoRules extends Rules {
  /** More fields that tell when the post appears, and when it expires. `:filename` stands for the date in its name. */
  readonly starts: readonly string[];
  readonly ends: readonly string[];
}

/** A language may come before the extension, as in `_index.de.md`. */
export const sectionIndex = /^_index(?:\.[\w-]+)*\.(?:md|markdown|mdown|html?)$/i;
export const bundleIndex = /^index(?:\.[\w-]+)*\.(?:md|markdown|mdown|html?)$/i;

const languageOf = (path: string): string => /\.([a-z]{2,3}(?:-\w+)?)\.\w+$/i.exec(path)?.[1]!.toLowerCase() ?? '';

/** A page as the target of a cascade sees it. */
interface Page {
  readonly kind: string;
  /** Its path in the site, such as `/blog/a`. There are several if the site's folder of content is not known. */
  readonly paths: readonly string[];
}

function pageOf(post: string, mount: Mount | undefined): Page {
  const bare = post
    .replace(/\.\w+$/, '')
    .replace(/\/_?index(?:\.[\w-]+)*$/i, '/')
    .replaceAll(' ', '-');
  const paths = (mount ? [mount] : foldersOf(post).map((folder) => ({ folder, place: '/' })))
    .map(({ folder, place }) => (place + bare.slice(folder.length)).replace(/(?<=.)\/$/, ''))
    // Only the configuration of the languages tells whether the end of `a.de` is part of the name.
    .flatMap((path) => (languageOf(post) ? [path, path.replace(/\.[\w-]+$/, '')] : path));
  const isSection = sectionIndex.test(nameOf(post));
  return { kind: !isSection ? 'page' : mount && paths[0] === '/' ? 'home' : 'section', paths };
}

/**
 * The layers of one `cascade` setting whose targets may be the page.
 *
 * @param bases - The paths of the page that has the setting. A target's path may be relative to it.
 */
function cascadeTo(page: Page, { value, origin }: Setting, bases: readonly string[], isCertain: boolean): Layer[] {
  return listOf(value).flatMap((cascade) => {
    const target = valueAt(cascade, 'target') ?? valueAt(cascade, '_target');
    const glob = (name: string): string => textOf(valueAt(target, name)) || '**';
    const globs = [glob('path'), ...bases.map((base) => base.replace(/\/?$/, '/') + glob('path').replace(/^\.\//, ''))];
    const applies =
      matches(glob('kind'), page.kind) &&
      matches(glob('environment'), 'production') &&
      globs.some((each) => page.paths.some((path) => matches(each, path)));
    const isGuess =
      valueAt(target, 'lang') ?? valueAt(target, 'sites') ?? (page.paths.length > 1 && valueAt(target, 'path'));
    const isUncertain = !isCertain || Boolean(isGuess);
    // Hugo takes the fields in a cascade's `params` for its own.
    return applies ? [cascade, valueAt(cascade, 'params')].map((values) => ({ values, origin, isUncertain })) : [];
  });
}

/** The folders of the post's sections, the nearest first. A section above its mount is in another mount. */
function sectionsOf(post: string, site: HugoSite | undefined): { folder: string; mount?: Mount }[] {
  if (!site) return foldersOf(post).map((folder) => ({ folder }));
  const { folder, place, language } = site.mount;
  return foldersOf(place + post.slice(folder.length)).flatMap((section) =>
    site.mounts
      .filter((mount) => mount.language === language && section.startsWith(mount.place))
      .map((mount) => ({ folder: mount.folder + section.slice(mount.place.length), mount })),
  );
}

/** The nearest section comes first, and the configuration last. */
async function cascadesOf(post: string, page: Page, site: HugoSite | undefined, files: SiteFiles): Promise<Layer[]> {
  const layers: Layer[] = [];
  for (const { folder, mount } of sectionsOf(post, site))
    for (const index of await files.find(folder, sectionIndex)) {
      // A mistake in a section's front matter is no reason to withhold its posts, unless it may hide a cascade.
      if (!/cascade/i.test(await files.text(index))) continue;
      const setting = { value: valueAt(await files.frontMatter(index), 'cascade'), origin: files.shown(index) };
      layers.push(...cascadeTo(page, setting, pageOf(index, mount).paths, languageOf(index) === languageOf(post)));
    }
  for (const { value, origin } of site?.settings('languages') ?? [])
    for (const [, language] of entriesOf(value))
      layers.push(...cascadeTo(page, { value: valueAt(language, 'cascade'), origin }, ['/'], false));
  return [...layers, ...(site?.settings('cascade') ?? []).flatMap((setting) => cascadeTo(page, setting, ['/'], true))];
}

/** The `index.md` files of the folders that hold the post, up to but without `top`. */
export async function bundlesOf(post: string, top: string, files: SiteFiles): Promise<string[]> {
  const folders = foldersOf(post)
    .slice(bundleIndex.test(nameOf(post)) ? 1 : 0)
    .filter((folder) => folder.length > top.length);
  return (await Promise.all(folders.map((folder) => files.find(folder, bundleIndex)))).flat();
}

/** The first pattern that matches decides. Without one, a file is in the mount unless that lists the files it has. */
function isMounted(post: string, { folder, globs }: Mount): boolean {
  const glob = globs.find((each) => covers(each.replace(/^! /, ''), post.slice(folder.length)));
  return glob ? !glob.startsWith('! ') : globs.every((each) => each.startsWith('! '));
}

async function exclusionOf(post: string, page: Page, site: HugoSite, files: SiteFiles): Promise<string | undefined> {
  const { mount, settings } = site;
  const language = languageOf(post) || mount.language.toLowerCase();
  const places = [post, ...foldersOf(post).map((folder) => folder.slice(0, -1))].filter((each) =>
    each.startsWith(mount.folder),
  );
  const tests: Record<string, (item: string) => boolean> = {
    // Go writes the flag that ignores case inside the expression.
    ignoreFiles: (item) =>
      places.some((place) => new RegExp(item.replace('(?i)', ''), item.includes('(?i)') ? 'i' : '').test(place)),
    disableKinds: (item) => item.toLowerCase() === page.kind,
    disableLanguages: (item) => item.toLowerCase() === language,
    [`languages.${language}.disabled`]: isYes,
  };
  for (const [name, test] of Object.entries(tests))
    for (const { value, origin } of settings(name.toLowerCase())) {
      const item = textsOf(value).find(test);
      if (item) return `${origin} excludes it (${name}: ${item})`;
    }
  if (!isMounted(post, mount)) return `${settings('module.mounts')[0]!.origin} leaves it out of the mounted files`;
  const [bundle] = await bundlesOf(post, mount.folder, files);
  return (
    bundle &&
    `Hugo takes it for a part of ${files.shown(bundle)}. If that folder is a section, rename that file to _index.md`
  );
}

/** A cascade in `_index.md` applies even if no configuration is found. */
export async function hugoRules(post: string, files: SiteFiles): Promise<HugoRules> {
  const site = await hugoSiteOf(post, files);
  const page = pageOf(post, site?.mount);
  const values = (name: string): string[] => (site?.settings(name) ?? []).flatMap(({ value }) => textsOf(value));
  // A field of the author's own may be in `params`, whether or not the setting says so.
  const dateFields = (name: string): string[] =>
    values(`frontmatter.${name}`)
      .map((field) => field.toLowerCase().replace(/^params\./, ''))
      .flatMap((field) => [field, `params.${field}`]);
  const [timeZone = 'UTC'] = [...values(`languages.${languageOf(post)}.timezone`), ...values('timezone')];
  return {
    exclusion: site && (await exclusionOf(post, page, site, files)),
    defaults: await cascadesOf(post, page, site, files),
    zonesOf: site && (() => [timeZone === 'Local' ? undefined : timeZone]),
    starts: [...dateFields('date'), ...dateFields('publishdate')],
    ends: dateFields('expirydate'),
  };
}
