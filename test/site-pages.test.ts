import { readdirSync, readFileSync } from 'node:fs';
import { assert } from './assert.ts';
import { mainPages, pagesWithDiagram, redirects, specialPages } from './site-pages.ts';

const demo = new URL('../demo/', import.meta.url);

/** The docs are generated, and the chapters and the examples are parts of the guide. */
const isPage = (path: string): boolean =>
  /^(?!docs\/|chapters\/).*\.html$/.test(path) && /^<!doctype/i.test(readFileSync(new URL(path, demo), 'utf8'));

describe('the list of the site’s pages', () => {
  it('has every page in demo/, so that the gate opens it', () => {
    const paths = readdirSync(demo, { recursive: true, encoding: 'utf8' }).map((path) => path.replaceAll('\\', '/'));
    const listed = [...mainPages, ...pagesWithDiagram, ...redirects, ...specialPages]
      .map((address) => address.replace(/\?.*/, ''))
      .filter((path) => !path.startsWith('docs/'));
    assert.deepEqual(listed.sort(), paths.filter(isPage).sort());
  });
});
