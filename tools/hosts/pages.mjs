/** The hosts that have no copy of the library. Their pages load it from the editor's site, which is another origin. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { servePages } from '../serve/serve-for-tools.mjs';
import { screenshot, withPage } from './reader.mjs';
import { checkSharedFigure, sharedFrom } from './shared-figure.mjs';
import { append, install } from './workspace.mjs';

/** Pastes into the source view of TinyMCE with its default filters. Then saves, opens the post again, and saves. */
async function throughTinyMce(page, { text, script, space }) {
  const folder = install('tinymce', ['tinymce@8.11.1']);
  append(folder, {
    'index.html': `<!doctype html><meta charset="utf-8"><textarea></textarea>
<script src="node_modules/tinymce/tinymce.min.js"></script>
<script>var ready = tinymce.init({ selector: 'textarea', plugins: 'code', license_key: 'gpl', height: 700 });</script>`,
  });
  await page.goto(pathToFileURL(join(folder, 'index.html')).href);
  await page.evaluate(() => window.ready.then(() => {}));
  for (const name of ['View', 'Source code']) await page.locator(`[role=menuitem] ::-p-text(${name})`).click();
  await page.locator('[role=dialog] textarea').click();
  await page.keyboard.sendCharacter(text);
  await page.locator('[role=dialog] button::-p-text(Save)').click();
  await screenshot(page, 'tinymce-editor');
  const saved = await page.evaluate(() => {
    const editor = window.tinymce.activeEditor;
    editor.setContent(editor.getContent());
    return editor.getContent();
  });
  return script + space + saved;
}

async function check(browser, name, destination, publish = (_page, { text }) => text) {
  let html;
  const site = await servePages({ built: true });
  // Markup that is shared on loopback loads the library from the host's own folder.
  const servePost = (context, next) =>
    context.path.startsWith('/cdn/') ? next() : (context.body = `<!doctype html>${html}`);
  const host = await servePages({ built: true, middleware: [servePost] });
  try {
    const shared = await sharedFrom(site.address, browser, destination);
    await withPage(browser, async (page) => {
      html = await publish(page, shared);
      await page.goto(host.address);
      const isPreview = (frame) => frame.url().includes('/preview.html');
      await checkSharedFigure(page, name, name === 'frame' ? await page.waitForFrame(isPreview) : undefined);
    });
  } finally {
    await Promise.all([site.stop(), host.stop()]);
  }
}

export const pages = {
  html: (browser) => check(browser, 'html', 'Web page'),
  frame: (browser) => check(browser, 'frame', 'Site without scripts'),
  tinymce: (browser) => check(browser, 'tinymce', 'Rich-text editor', throughTinyMce),
};
