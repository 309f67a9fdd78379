import { sendKeys } from '@web/test-runner-commands';
import { encodeLink } from '../../src/editor/links/link.ts';
import type { Session } from '../../src/editor/session.ts';
import { assert } from '../assert.ts';
import { pageViolations } from '../axe.ts';
import { until } from '../until.ts';
import { closeEditors, openEditor, sharedEditor } from './page.ts';
import type { Editor } from './page.ts';

const ring = '<ds-hash-ring servers="3" view="2d" paused>A ring.</ds-hash-ring>\n';
const prepend = ({ session }: Editor, text: string) => session.apply([{ from: 0, to: 0, text }]);
const shows = ({ view }: Editor, text: string) =>
  until(() => (Reflect.get(view, 'session') as Session | undefined)?.post.text === text, `the text "${text}"`);

after(closeEditors);

describe('the drafts of an editor that has just started', () => {
  afterEach(closeEditors);

  it('survive a reload', async () => {
    const editor = await openEditor(ring);
    prepend(editor, '<p>Reloaded</p>');
    assert.equal(editor.view.location.hash, '', 'the link no longer describes the text');
    await new Promise((resolve) => {
      editor.frame.onload = resolve;
      editor.view.location.reload();
    });
    await shows(editor, `<p>Reloaded</p>${ring}`);
  });

  it('say so when a link is truncated, and when the text cannot be saved', async () => {
    const editor = await openEditor({ fragment: encodeLink(ring).slice(0, -12) });
    assert.match(editor.one('#alert').textContent, /link/);
    const blocked = { configurable: true, value: null };
    Object.defineProperty(editor.view, 'localStorage', blocked);
    prepend(editor, 'a');
    assert.match(editor.one('#alert').textContent, /not saved/);
  });
});

describe('the editor’s drafts', () => {
  it('survive opening a link and editing its text, and a deletion can be taken back', async () => {
    const editor = await sharedEditor(ring);
    prepend(editor, '<p>Mine</p>');
    editor.view.location.hash = encodeLink('<p>Theirs</p>');
    await shows(editor, '<p>Theirs</p>');
    prepend(editor, '<p>Changed</p>');
    editor.one('#open').click();
    editor.one('[aria-label^="Delete Mine"]').click();
    editor.one('[aria-label^="Restore Mine"]').click();
    (editor.one('[aria-label^="Delete Mine"]').previousElementSibling as HTMLElement).click();
    await shows(editor, `<p>Mine</p>${ring}`);
  });

  it('survive the address of the starter', async () => {
    const editor = await sharedEditor(ring);
    prepend(editor, '<p>Kept</p>');
    editor.view.location.hash = 'new=script';
    await until(() => editor.session.figure?.tag === 'ds-script', 'the starter');
    assert.match(editor.one('#pasted').innerText, /paste Mermaid/);
    editor.one('#open').click();
    (editor.one('[aria-label^="Delete Kept"]').previousElementSibling as HTMLElement).click();
    await shows(editor, `<p>Kept</p>${ring}`);
  });

  it('survive pasting over the whole text, and can be deleted', async () => {
    const editor = await sharedEditor(ring);
    prepend(editor, '<p>Earlier</p>');
    editor.session.apply([{ from: 0, to: editor.session.post.text.length, text: '<p>Pasted</p>' }]);
    const isKept = () => Object.values(localStorage).some((value) => value.includes('<p>Earlier'));
    assert.ok(isKept());
    editor.one('#open').click();
    editor.one('[aria-label^="Delete Earlier"]').click();
    editor.one<HTMLDialogElement>('#open-dialog').close();
    await until(() => !isKept(), 'the deletion');
  });
});

describe('pasting into the editor', () => {
  function paste({ session, view }: Editor, text: string, from = 0, to = session.post.text.length): void {
    session.view.dispatch({ selection: { anchor: from, head: to } });
    const event = new (view as typeof window).Event('paste', { bubbles: true, cancelable: true });
    session.view.contentDOM.dispatchEvent(Object.assign(event, { clipboardData: { getData: () => text } }));
  }

  it('keeps the diagram of an answer, and after Undo offers to remove the rest', async () => {
    const editor = await sharedEditor(ring);
    const answer = `Here it is:\n\n~~~html\n${ring}~~~`;
    paste(editor, answer);
    await shows(editor, ring);
    assert.ok(Object.values(localStorage).some((value) => value.includes('Here it is')));
    editor.one('#undo').click();
    assert.equal(editor.session.post.text, answer);
    assert.match(editor.one('#pasted').textContent, /Lines 1–3 and 5/);
    editor.one('#pasted button').click();
    assert.equal(editor.session.post.text, ring);
  });

  it('starts a figure from the beginning if it replaces another', async () => {
    const editor = await sharedEditor(ring);
    const { preview } = editor.session;
    await preview.seek(0, 5000);
    paste(editor, '<ds-hash-ring\npaused names="Oslo, Lima" vnodes="2">Two cities share the keys.</ds-hash-ring>');
    assert.equal((await preview.state(0)).time, 0);
  });

  it('leaves a whole post as it is, and adds a link to it', async () => {
    const editor = await sharedEditor(ring);
    const [post, link] = [`# Rings\n\n~~~html\n${ring}~~~\n\n`, `https://example.org/view.html#${encodeLink(ring)}`];
    paste(editor, post);
    await until(() => !!editor.page.querySelector('#pasted button'), 'the offer');
    await Promise.resolve();
    paste(editor, link, post.length);
    assert.equal(editor.session.post.text, post + link);
  });

  it('opens a link, unless it is damaged or goes into a line of the post', async () => {
    const editor = await sharedEditor('<a href="">A link</a>');
    const link = `https://example.org/view.html%23${encodeLink(ring)}`;
    paste(editor, link, 9, 9);
    assert.equal(editor.session.post.text, `<a href="${link}">A link</a>`);
    paste(editor, link.slice(0, -3));
    await until(() => /incomplete/.test(editor.one('#alert').textContent), 'the message');
    assert.match(editor.session.post.text, /A link/);
    paste(editor, `Open ${link}.`);
    await shows(editor, ring);
    assert.ok(Object.values(localStorage).some((value) => value.includes('A link</a>')));
  });
});

describe('the editor’s page', () => {
  it('switches tabs and undoes a panel’s edit by keyboard', async () => {
    const editor = await sharedEditor(ring);
    editor.one('#tab-text').focus();
    await sendKeys({ press: 'ArrowRight' });
    await until(() => editor.page.activeElement?.id === 'tab-words', 'the next tab');
    assert.ok(editor.one('#panel-words').offsetHeight > 0);
    prepend(editor, '<p>New</p>');
    await sendKeys({ down: 'Control' });
    await sendKeys({ press: 'z' });
    await sendKeys({ up: 'Control' });
    await shows(editor, ring);
    editor.one('#redo').click();
    await shows(editor, `<p>New</p>${ring}`);
  });

  it('fits its tabs and the number of problems on a phone, with the other tools in a menu', async () => {
    const { one, all, page, session } = await sharedEditor(ring.replace(' ', ' sed="1" '), { width: 360 });
    const names = (): string =>
      all('[role=tab]')
        .map(({ textContent }) => textContent.replace(/\s/g, ''))
        .join(' ');
    await until(() => names() === 'Text Words Settings Record Problems1', 'the count');
    one('#more').focus();
    for (const press of ['Enter', 'Tab', 'Tab', 'Tab', 'Enter']) await sendKeys({ press });
    await until(() => page.activeElement?.id === 'tab-colours', 'the tool’s tab');
    assert.equal(names(), 'Text Words Settings Colours Problems1');
    assert.ok(one('#panel-colours').offsetHeight > 0 && !one('#tools').matches(':popover-open'));
    assert.ok(
      one('#tabs').scrollWidth <= one('#tabs').clientWidth && one('#more').getBoundingClientRect().right <= 360,
    );
    await sendKeys({ press: 'ArrowRight' });
    await until(() => page.activeElement?.id === 'tab-problems', 'the next tab');
    session.open(ring);
    assert.equal(names(), 'Text Words Settings Colours Problems');
  });

  for (const width of [360, 1200])
    it(`folds a figure’s settings only on a phone, until they are needed: ${width} px`, async () => {
      const text = '<ds-hash-ring\n servers="3"\n vnodes="2"\n seed="1"\n view="2d"\n paused>\nA ring.</ds-hash-ring>';
      const { session, one, all } = await sharedEditor(text, { width });
      const isShown = (): boolean => one('.cm-content').textContent.includes('vnodes');
      assert.deepEqual([isShown(), session.post.text], [width > 360, text]);
      all('.cm-fold')[0]?.click();
      assert.ok(isShown());
      session.open(text);
      session.reveal(text.indexOf('seed'));
      assert.ok(isShown());
    });

  it('offers to paste Mermaid, or a script, before any tag', async () => {
    const editor = await sharedEditor(ring);
    editor.one('#open').click();
    assert.match(
      editor.one('#open-dialog h3 + .row').textContent,
      /^\s*Empty, for pasting Mermaid\s*A script.*\s*Mermaid/,
    );
  });

  it('selects the figure of the step at the cursor', async () => {
    const text = `${ring}${ring.replace(' ', ' id="b" ')}<p data-ds-for="b" data-ds-time="1s">A step.</p>`;
    const { session } = await sharedEditor(text);
    session.reveal(text.indexOf('A step'));
    assert.equal(session.selected, 1);
  });

  it('keeps the preview in view on a phone, at the end of a long text', async () => {
    const editor = await sharedEditor(ring + '<p>More</p>\n'.repeat(100), { width: 360, height: 560 });
    editor.session.reveal(Infinity);
    await until(() => editor.one('.cm-scroller').scrollTop > 1000, 'the last line');
    const { top, bottom } = editor.one('#preview').getBoundingClientRect();
    assert.ok(top >= 0 && bottom <= 560 && bottom - top >= 200, `from ${top} to ${bottom}`);
    assert.ok(editor.page.body.scrollWidth <= 360);
  });

  it('gives the preview the whole window, until the problems are asked for', async () => {
    const editor = await sharedEditor(ring, { width: 360, height: 700 });
    editor.one('#enlarge').click();
    assert.ok(editor.one('#preview').offsetHeight > 500);
    editor.one('#status').click();
    assert.ok(editor.one('#panel-problems').offsetHeight > 100);
    assert.equal(editor.one('#enlarge').getAttribute('aria-pressed'), 'false');
  });

  it('lists a draft once and by its heading, after a paste over it was undone', async () => {
    const editor = await sharedEditor(ring);
    prepend(editor, '<h2>Keys</h2>');
    editor.session.apply([{ from: 0, to: editor.session.post.text.length, text: 'a > b' }]);
    editor.one('#undo').click();
    editor.one('#open').click();
    assert.equal(editor.all('.drafts span').filter(({ textContent }) => textContent === 'Keys').length, 1);
  });

  it('names a draft by its title, and never by its settings', async () => {
    const editor = await sharedEditor(ring);
    for (const head of ['title: "Checkout"', 'config:\n  look: neo']) {
      editor.session.apply([{ from: 0, to: editor.session.post.text.length, text: `---\n${head}\n---\ngraph LR\n` }]);
      editor.one('#open').click();
      assert.equal(editor.one('.drafts span').textContent, head.startsWith('title') ? 'Checkout' : 'graph LR');
      editor.one<HTMLDialogElement>('#open-dialog').close();
    }
  });

  for (const [theme, width] of [
    ['light', 1200],
    ['dark', 390],
  ] as const)
    it(`passes axe with each tab and dialog, ${theme} at ${width} px`, async () => {
      const editor = await sharedEditor(
        '<ds-system flow="guests > desk > rooms" view="2d" paused sed="1">A hotel.</ds-system>',
        { width },
      );
      editor.page.documentElement.dataset['theme'] = theme;
      await until(() => editor.one('#status').matches('.failed'), 'the problem');
      assert.deepEqual([...(await pageViolations(editor.page))], []);
      for (const name of ['Text', 'Words', 'Settings', 'Record', 'Seeds', 'Colours', 'Review', 'Problems']) {
        const panel = editor.tab(name);
        await until(() => panel.querySelector('button, input, textarea, [contenteditable]') !== null, name);
        assert.deepEqual([...(await pageViolations(editor.page, panel))], [], name);
      }
      editor.one('#more').click();
      assert.deepEqual([...(await pageViolations(editor.page, editor.one('#tab-row')))], []);
      for (const button of ['#open', '#share']) {
        editor.one(button).click();
        await until(() => editor.all('dialog[open]').length > 0, button);
        const dialog = editor.one<HTMLDialogElement>('dialog[open]');
        assert.deepEqual([...(await pageViolations(editor.page, dialog))], [], button);
        dialog.close();
      }
    });
});
