/** The pages of the site, by their paths in `demo/`. The gate checks that each of them draws. */

/** `test/quick/pages.browser.test.ts` opens these. */
export const mainPages: readonly string[] = ['index.html', 'elements.html'];

/** Each has a diagram in its markup, or in its address. The docs share a template, so one of them stands for all. */
export const pagesWithDiagram: readonly string[] = [
  'blog-post.html',
  'docs/authors-guide.html',
  'embed.html?element=ds-hash-ring&view=2d',
  'outages.html',
  'protocols.html',
  'protocols/gossip.html',
  'protocols/paxos.html',
  'short.html',
  'side-by-side.html',
];

/** These only lead to the editor. */
export const redirects: readonly string[] = ['playground.html', 'system.html'];

/** Each has a test of its own, except that the editor and `view.html` both show `preview.html` in a frame. */
export const specialPages: readonly string[] = ['editor.html', 'preview.html', 'source.html', 'view.html'];
