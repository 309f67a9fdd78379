/** Where a built page keeps its images and code. Paths are relative to the output. */
import { encodePath } from '../assets/references.ts';
import type { Use } from '../assets/references.ts';

/** What a page tells its target about the code that it needs. */
export interface Needs {
  /** Without `ds-`. It may have names that are not elements. */
  readonly slugs: ReadonlySet<string>;
  /** Primary language subtags. */
  readonly languages: ReadonlySet<string>;
  readonly readsFences: boolean;
}

export interface Scripts {
  /** Entries for the page's import map. */
  readonly imports: { readonly [specifier: string]: string };
  /** Follows the import map. */
  readonly markup: string;
}

export interface Target {
  /** The page cannot request anything. */
  readonly isOneFile: boolean;
  /** Stores a file. Returns its URL in the file `from`. */
  add(path: string, bytes: Uint8Array, use: Use, from: string): string;
  /** The specifier of a module in the file `from`. It is needed before the code, because modules can form a cycle. */
  moduleUrl(path: string, from: string): string;
  addModule(path: string, code: string): void;
  /** Stores a module of `cdn/`. Returns its specifier in the file `from`. */
  addFromLibrary(path: string, from: string): string;
  /** What loads the library in the page `from`. Call it last. */
  scripts(needs: Needs, from: string): Promise<Scripts>;
}

/** Always starts with a dot, as a module specifier must. */
export function relativeUrl(path: string, from: string): string {
  const to = path.split('/');
  const folders = from.split('/').slice(0, -1);
  let shared = 0;
  while (shared < Math.min(folders.length, to.length - 1) && folders[shared] === to[shared]) shared++;
  return ('../'.repeat(folders.length - shared) || './') + encodePath(to.slice(shared).join('/'));
}

/** The attributes of the loader's tag. If it is blocked, as in a folder opened from disk, the page shows its stills. */
export const loaderAttributes = ({ readsFences }: Needs): string =>
  `type="module" onerror="document.documentElement.dataset.dsStills = ''"${readsFences ? ' data-ds-fences' : ''}`;

/** Where stills show all of a Mermaid text, that text is left to screen readers. */
export const stillStyles = `
.ds-poster { display: block; inline-size: 100%; max-inline-size: 640px; block-size: auto; margin: 0 auto 1em; border-radius: 12px; break-inside: avoid; }
ds-system > .ds-poster + pre, ds-script:has(ds-sequence > .ds-poster) > .ds-poster + pre { position: absolute; inline-size: 1px; block-size: 1px; clip-path: inset(50%); }
[data-ds-stills] :not(:defined), [data-ds-stills] :not(:defined)::before { --_wait: 0s; --_own: 0; }
@media screen and (scripting: enabled) { :root:not([data-ds-stills]) .ds-poster { display: none; } }
`;
