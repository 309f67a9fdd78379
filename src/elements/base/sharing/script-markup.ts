/** Writes the script tag that loads the library for copied markup. */
import { attributesText } from '../../../story/markup/write-markup.ts';
import { libraryFile, publicAddress } from '../../../story/source/library-address.ts';
import { version } from '../../../story/version.ts';

type PageScript = Pick<HTMLScriptElement, 'src' | 'type' | 'integrity' | 'crossOrigin'>;

const loader = 'ds-elements.classic.js';

/**
 * The classic loader from the place where this page has the library, or else at the address in the documentation. A
 * module script would make Firefox ignore an import map further down the author's page. It has an `integrity` hash only
 * if the page's own tag for that file has one, because a hash rejects every later build.
 */
export function scriptMarkup(scripts: readonly PageScript[], tag: string): string {
  const pathOf = ({ src }: PageScript): string => src.split(/[?#]/, 1)[0]!;
  const library = scripts.find((each) => libraryFile.test(pathOf(each)));
  const found = library ?? scripts.find((each) => pathOf(each).endsWith(`/elements/${tag.slice(3)}.js`));
  const markup = (attributes: Parameters<typeof attributesText>[0]): string =>
    `<script${attributesText({ ...attributes, 'data-version': version })}></script>`;
  if (!found) return markup({ src: `/cdn/${loader}` });

  const { src, type, integrity, crossOrigin } = found;
  if (type !== 'module')
    return markup({
      src: publicAddress(src),
      integrity: integrity || undefined,
      crossorigin: crossOrigin ?? undefined,
    });

  const isPackage = !pathOf(found).endsWith('.js');
  const beside = isPackage ? `${pathOf(found)}/cdn/${loader}` : library ? loader : `../${loader}`;
  return markup({ src: publicAddress(new URL(beside, src).href) });
}
