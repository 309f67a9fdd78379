import { assert } from '../../../../test/assert.ts';
import { scriptMarkup } from './script-markup.ts';

describe('the script tag of a copy', () => {
  const copyOf = (src: string, type = '') =>
    scriptMarkup([{ src, type, integrity: 'sha384-x', crossOrigin: 'anonymous' }], 'ds-toy');
  const plain = (src: string): string => `<script src="${src}" data-version="0.1.0"></script>`;

  it('is the page’s own, with its hash, if that is no module', () => {
    for (const src of ['https://a.test/cdn/ds-elements.classic.js?ver=2', 'https://a.test/ds-elements.all.js'])
      assert.equal(copyOf(src), plain(src).replace(' data', ' integrity="sha384-x" crossorigin="anonymous" data'));
  });

  it('is the classic loader beside a module', () => {
    for (const path of ['', '/cdn/ds-elements.js?ver=2', '/cdn/elements/toy.js'])
      assert.equal(
        copyOf(`https://a.test/ds-elements@1${path}`, 'module'),
        plain('https://a.test/ds-elements@1/cdn/ds-elements.classic.js'),
      );
  });

  it('loses only its host if that is the author’s own computer', () => {
    for (const host of ['localhost:8000', 'blog.localhost', '127.0.0.1:8000', '127.1.2.3', '[::1]:8000', '[::1]']) {
      assert.equal(copyOf(`http://${host}/lib/ds-elements.js?v=2`, 'module'), plain('/lib/ds-elements.classic.js'));
      assert.match(
        copyOf(`http://${host}/lib/ds-elements.all.js?v=2`),
        /^<script src="\/lib\/ds-elements\.all\.js\?v=2" /,
      );
    }
    assert.match(copyOf('https://localhost.test/ds-elements.all.js'), /src="https:\/\/localhost\.test\//);
  });

  it('has the address in the documentation if the page has the library in a bundle', () => {
    assert.equal(copyOf('https://a.test/bundle.js'), plain('/cdn/ds-elements.classic.js'));
  });
});
