/** Operates WordPress's block editor with the mouse, the keyboard and the clipboard. */

export const ourBlock = 'ds-elements/diagram';

export async function logIn(page, { address, password }, role) {
  page.on('dialog', (dialog) => dialog.accept());
  await page.browserContext().overridePermissions(address, ['clipboard-read', 'clipboard-sanitized-write']);
  await page.goto(`${address}/wp-login.php?redirect_to=/wp-admin/tools.php`);
  await page.$eval('#user_login', (input, value) => (input.value = value), role);
  await page.$eval('#user_pass', (input, value) => (input.value = value), password);
  await Promise.all([page.waitForNavigation(), page.click('#wp-submit')]);
}

/** Opens a post, or a new one, and returns the frame with its blocks. */
export async function openEditor(page, { address }, id) {
  await page.goto(`${address}/wp-admin/${id ? `post.php?post=${id}&action=edit` : 'post-new.php'}`);
  // Before WordPress 6.3, the editor is not in an iframe.
  const found = await page.waitForSelector('iframe[name=editor-canvas], .is-root-container');
  await page.evaluate(() => window.wp.data.dispatch('core/preferences').set('core/edit-post', 'welcomeGuide', false));
  const canvas = (await found.contentFrame()) ?? page.mainFrame();
  await canvas.waitForSelector('.is-root-container');
  return canvas;
}

export const blocksIn = (page) =>
  page.evaluate(() =>
    window.wp.data
      .select('core/block-editor')
      .getBlocks()
      .map((block) => ({ name: block.name, isValid: block.isValid, content: window.wp.blocks.serialize(block) })),
  );

/** Leaves one block in the post, with the cursor in it. */
export async function startWith(canvas, name = 'core/paragraph', content = '') {
  const id = await canvas.page().evaluate(
    (name, content) => {
      const block = window.wp.blocks.createBlock(name, { content });
      window.wp.data.dispatch('core/block-editor').resetBlocks([block]);
      return block.clientId;
    },
    name,
    content,
  );
  await canvas.locator(`#block-${id}`).click();
  await canvas.waitForSelector(`#block-${id}:is(.is-selected, .has-child-selected)`);
}

export async function paste(page, text, html) {
  await page.evaluate((types) => navigator.clipboard.write([new window.ClipboardItem(types)]), {
    'text/plain': text,
    'text/html': html,
  });
  await page.keyboard.down('Control');
  await page.keyboard.press('v', { commands: ['Paste'] });
  await page.keyboard.up('Control');
}

/** A click could miss, because a preview that is loading moves the buttons below it. */
export const press = async (canvas, label) =>
  (await canvas.waitForSelector(`button::-p-text(${label})`)).press('Enter');

/** Returns the id of the post. */
export const publishPost = (page) =>
  page.evaluate(async () => {
    const editor = window.wp.data.dispatch('core/editor');
    await editor.editPost({ title: 'Post', status: 'publish' });
    await editor.savePost();
    return window.wp.data.select('core/editor').getCurrentPostId();
  });
