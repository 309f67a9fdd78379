/**
 * Tells which posts their author does not want published, or not now. A post is withheld if Hugo, Jekyll, Eleventy or
 * Astro would not publish it, and also if that cannot be told.
 */
import { readFrontMatter } from '../../../document/article/front-matter.ts';
import { reasonOf } from '../../../document/errors.ts';
import { frontMatter } from '../../../document/source/markdown.ts';
import type { Machine } from '../../machine.ts';
import { eleventyRules } from './eleventy.ts';
import { fieldsIn, reasonInLayers, spareStarts, usualEnds, usualStarts } from './fields.ts';
import type { Calendar } from './fields.ts';
import { bundleIndex, bundlesOf, hugoRules, sectionIndex } from './hugo.ts';
import { jekyllRules } from './jekyll.ts';
import type { JekyllRules } from './jekyll.ts';
import { isYes, matches } from './rules.ts';
import type { Layer } from './rules.ts';
import { foldersOf, frontMatterIn, nameOf, SiteFiles } from './site-files.ts';

/** Hugo also reads a time there, and takes the date of `index.md` from its folder. */
function dateInName(post: string): string | undefined {
  const name = nameOf(bundleIndex.test(nameOf(post)) ? foldersOf(post)[0]! : post);
  const [, day, time] = /^(\d{4}-\d\d?-\d\d?)(?!\d)(?:.(\d\d-\d\d-\d\d)(?!\d))?/.exec(name) ?? [];
  return time ? `${day} ${time.replaceAll('-', ':')}` : day;
}

const hasDate = ({ values }: Layer): boolean =>
  fieldsIn(values).some(([name, value]) => usualStarts.includes(name) && !isYes(value));

export class Withheld {
  readonly #files: SiteFiles;
  readonly #current: string;
  readonly #base: string;
  readonly #nowMs: number;

  /** The current folder and the posts' folder are absolute, with a final slash. */
  constructor(machine: Machine, current: string, base: string, nowMs: number) {
    this.#files = new SiteFiles(machine, current);
    this.#current = current;
    this.#base = base;
    this.#nowMs = nowMs;
  }

  /**
   * Completes the sentence "It is skipped, because". Undefined if the post may be published.
   *
   * @param post - An absolute path.
   */
  async reasonFor(post: string): Promise<string | undefined> {
    try {
      const jekyll = await jekyllRules(post, this.#files);
      return (
        (await this.#reasonInPath(post, jekyll)) ??
        (await this.#reasonInSettings(post, jekyll)) ??
        // Jekyll publishes each page of a folder by itself.
        (jekyll ? undefined : await this.#reasonInBundle(post))
      );
    } catch (error) {
      return reasonOf(error);
    }
  }

  /** Folders above the site do not count, and neither do those that hold the current folder if no site is found. */
  async #reasonInPath(post: string, jekyll: JekyllRules | undefined): Promise<string | undefined> {
    const astro = await this.#files.nearest(post, /^astro\.config\.[cm]?[jt]s$/);
    const shared = foldersOf(post).find((folder) => this.#current.startsWith(folder)) ?? '';
    const site = jekyll?.root ?? (astro && foldersOf(astro)[0]!) ?? shared;
    if (/(?:^|\/)_?drafts\//i.test(post.slice(Math.min(site.length, shared.length)))) return 'it is a draft';
    const isIncluded = (name: string): boolean =>
      name === '_posts' || sectionIndex.test(name) || (jekyll?.included ?? []).some((glob) => matches(glob, name));
    const name = post
      .slice(site.length)
      .split('/')
      .find((each) => /^[_#~]/.test(each) && !isIncluded(each));
    return name && `site generators leave out names that start with ${name[0]}. To publish it, rename ${name}`;
  }

  async #reasonInSettings(post: string, jekyll: JekyllRules | undefined): Promise<string | undefined> {
    const source = await this.#files.text(post);
    const { values, problem } = frontMatterIn(source);
    if (problem) return `line ${problem.line} cannot be read. ${problem.text}`;
    const own: Layer = { values };
    const hugo = await hugoRules(post, this.#files);
    const generators = [hugo, await eleventyRules(post, own, this.#files), ...(jekyll ? [jekyll] : [])];
    const calendar: Calendar = {
      nowMs: this.#nowMs,
      language: readFrontMatter(frontMatter.exec(source)?.[0] ?? '').fields.language,
      zonesOf: hugo.zonesOf ?? jekyll?.zonesOf ?? (() => [undefined]),
      starts: [...usualStarts, ...hugo.starts, ...(hasDate(own) ? [] : spareStarts)],
      ends: [...usualEnds, ...hugo.ends],
    };
    const named: Layer = { values: { date: dateInName(post) }, origin: 'its name' };
    const stacks = [
      hugo.starts.includes(':filename') ? [named] : [own, named],
      ...generators.flatMap(({ defaults, overrides = [] }) => [[own, ...defaults], overrides]),
    ];
    return (
      stacks.map((layers) => reasonInLayers(layers, calendar)).find(Boolean) ??
      generators.map(({ exclusion }) => exclusion).find(Boolean)
    );
  }

  /** A subfolder with an `index.md` is often one post with its notes. The index of all posts is not such a post. */
  async #reasonInBundle(post: string): Promise<string | undefined> {
    for (const index of await bundlesOf(post, this.#base, this.#files))
      if (await this.#reasonInSettings(index, undefined))
        return `it belongs to ${this.#files.shown(index)}, which is not published`;
    return undefined;
  }
}
