/** Typing, checking and completing in the real page, with its workers. */
import { sendKeys, sendMouse } from '@web/test-runner-commands';
import { protocolScripts } from '../../src/editor/protocols.ts';
import { Checker } from '../../src/editor/check/checker.ts';
import type { Report } from '../../src/editor/check/report.ts';
import { assert } from '../assert.ts';
import { pageViolations } from '../axe.ts';
import { emulateMedia } from '../driver.ts';
import { frames, until } from '../until.ts';
import { closeEditors, openEditor } from './page.ts';
import type { Editor } from './page.ts';

describe('the editor’s text', function () {
  this.timeout(180_000);
  let editor: Editor;
  const has = (selector: string, text: RegExp) =>
    editor.all(selector).some(({ textContent }) => text.test(textContent));
  const shows = (selector: string, text: RegExp) => until(() => has(selector, text), `${text} in ${selector}`);
  /** Points again now and then, because CodeMirror forgets the pointer when a report redraws the word under it. */
  async function explainsOnHover(offset: number, text: RegExp): Promise<void> {
    for (let attempt = 0; attempt < 60; attempt++) {
      const [word, frame] = [editor.session.view.coordsAtPos(offset)!, editor.frame.getBoundingClientRect()];
      const [x, y] = [frame.left + word.left + 2, frame.top + word.top + 6 + (attempt % 2)];
      await sendMouse({ type: 'move', position: [Math.round(x), Math.round(y)] });
      for (let count = 0; count < 60; count++) {
        if (has('.cm-explanation', text)) return;
        await frames(1);
      }
    }
    assert.fail(`No explanation matches ${text}`);
  }
  function start(text: string, offset = text.length): void {
    editor.session.open(text);
    editor.session.reveal(offset);
  }

  before(async () => {
    await emulateMedia({ reducedMotion: 'reduce' });
    editor = await openEditor('<p>Text</p>', { width: 780, height: 580 });
  });
  after(async () => {
    closeEditors();
    await emulateMedia({ reducedMotion: 'no-preference' });
  });

  it('is exactly what was typed, even while a list is open, and lets Tab leave', async () => {
    start('');
    await sendKeys({ type: '  <ds-s' });
    await shows('[role=option]', /ds-swim/);
    await sendKeys({ press: 'Enter' });
    await sendKeys({ type: ' id="a">({</ds-s>' });
    await sendKeys({ press: 'Tab' });
    assert.equal(editor.session.post.text, '  <ds-s\n id="a">({</ds-s>');
    assert.ok(!editor.session.view.hasFocus);
  });

  it('marks a problem, leads to it from the list, and clears it once it is corrected', async () => {
    start(
      'flowchart LR\n  guests --> desk\n  desk --> rooms[(Rooms\n  desk --> mail\n%% ds view="2d" scenario="none" until="1s"',
    );
    await shows('#status', /^Line 3: A bracket/);
    assert.equal(
      editor
        .all('.cm-lintRange-error')
        .map(({ textContent }) => textContent)
        .join(''),
      'desk --> rooms[(Rooms',
    );
    editor.tab('Problems').querySelector('button')!.click();
    await sendKeys({ press: 'End' });
    await sendKeys({ type: ')]' });
    await shows('#status', /^No problems/);
    assert.equal(editor.all('.cm-lintRange-error, .cm-lint-marker-error').length, 0);
  });

  it('completes and explains a node in tags that were never closed', async () => {
    start('<ds-raft-cluster view="2d" nodes="3" names="n1=Oslo">\n<ds-at do="crash');
    await sendKeys({ type: ' ' });
    await shows('[role=option]', /n1Oslo/);
    await sendKeys({ press: 'Tab' });
    assert.match(editor.session.post.text, /"crash n1$/);
    await sendKeys({ press: 'F1' });
    await shows('.cm-explanation', /Oslo/);
    await sendKeys({ press: 'Escape' });
    assert.equal(editor.all('.cm-explanation').length, 0);
    await explainsOnHover(5, /Leader election/);
  });

  it('opens no list after the focus has left', async () => {
    start('<ds-raft-cluster view="2d" nodes="3">\n<ds-at do="drop');
    const { view } = editor.session;
    view.dispatch(view.state.replaceSelection(' '), { userEvent: 'input.type' });
    view.contentDOM.blur();
    // The explanation is asked for later, and waits for the same answer.
    await explainsOnHover(view.state.doc.length - 3, /Drops/);
    assert.equal(editor.all('[role=option]').length, 0);
  });

  it('completes a link one end at a time', async () => {
    start('<ds-raft-cluster view="2d" nodes="3">\n<ds-at do="drop');
    await sendKeys({ type: ' ' });
    for (const end of [/^n1/, /^n2/]) {
      await shows('.cm-tooltip-autocomplete:not(.cm-tooltip-autocomplete-disabled) [role=option]:first-child', end);
      await sendKeys({ press: 'Tab' });
    }
    assert.match(editor.session.post.text, /"drop n1>n2$/);
  });

  it('passes axe in both themes, with a problem and a list', async () => {
    start('<!-- Draft -->\n<ds-swim view="2d"');
    await sendKeys({ type: ' ' });
    await shows('[role=option]', /seed/);
    await sendKeys({ press: 'ArrowDown' });
    await shows('#status', /^Line 2/);
    for (const theme of ['dark', 'light']) {
      editor.page.documentElement.dataset['theme'] = theme;
      assert.deepEqual([...(await pageViolations(editor.page, editor.one('#panel-text')))], []);
    }
    assert.deepEqual([...(await pageViolations(editor.page, editor.tab('Problems')))], []);
  });
});

describe('the check’s worker', function () {
  this.timeout(180_000);
  /** Sends each text once the figures of the one before it are known. */
  const lastReport = (texts: string[], url = '/demo/editor/check-worker.js') =>
    new Promise<Report>((resolve) => {
      const onReport = (report: Report): void => {
        if (texts.length > 0) checker.check(texts.shift()!);
        else if (report.state !== 'checking') {
          checker.stop();
          resolve(report);
        }
      };
      const checker = new Checker(onReport, { start: () => new Worker(url, { type: 'module' }) });
      checker.check(texts.shift()!);
    });

  it('knows every protocol of the site', async () => {
    const tags = [...protocolScripts.keys()];
    const { figures, isPartial } = await lastReport([tags.map((tag) => `<${tag} until="1s"></${tag}>`).join('\n')]);
    assert.deepEqual([figures.map(({ tag, runs }) => runs && tag), isPartial], [tags, false]);
  });

  it('does not take an author’s protocol for the site’s', async () => {
    const tag = '<single-paxos until="1s"></single-paxos>';
    const { state, isPartial } = await lastReport([tag, `${tag}<script>defineProtocol('single-paxos', {})</script>`]);
    assert.deepEqual([state, isPartial], ['done', true]);
  });

  it('abandons a long check for the next text', async () => {
    const long = '<ds-raft-cluster scenario="none"><ds-at time="20h" do="crash n1"></ds-at></ds-raft-cluster>';
    const { text, state } = await lastReport([long.repeat(20), 'users > api']);
    assert.deepEqual([text, state], ['users > api', 'done']);
  });

  it('says so if it does not load', async () => {
    const { notes } = await lastReport(['users > api'], '/demo/editor/missing.js');
    assert.match(notes[0]!.text, /^The check could not run/);
  });
});
