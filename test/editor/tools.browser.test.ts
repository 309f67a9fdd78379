/** The Seeds, Colours and Review panels. */
import { assert } from '../assert.ts';
import { pageViolations } from '../axe.ts';
import { until } from '../until.ts';
import { closeEditors } from './page.ts';
import { openTools } from './tools.ts';
import type { Tools } from './tools.ts';

describe('the editor’s panels', () => {
  let page: Tools;
  before(async () => void (page = await openTools()));
  after(closeEditors);

  const audit = async () => assert.deepEqual([...(await pageViolations(page.page, page.one('#panels')))], []);

  it('search for a seed, can cancel that, and show the moment of the chosen one', async () => {
    const { session, one, all, enter, shows, diagram } = page;
    const text =
      '<ds-raft-cluster view="2d" scenario="none" until="800ms" paused><ds-at time="400ms" do="crash leader"></ds-at></ds-raft-cluster>';
    await page.start(text, 'Seeds');
    await shows('[name=what] option', /Raft leader/);
    enter('[name=what]', 'event raft.leader');
    const ask = (value: string): void => {
      enter('[name=value]', value);
      one('#find-seeds').click();
    };
    ask('many');
    assert.match(one('#seeds-status').textContent, /^“many” is not valid/);
    assert.equal(one('[name=value]').getAttribute('aria-invalid'), 'true');
    ask('99');
    await until(() => one<HTMLProgressElement>('progress').value > 0, 'progress');
    one('#find-seeds').click();
    assert.match(one('#seeds-status').textContent, /^Stopped. Found none in seeds 1 to \d/);
    assert.equal(all('progress').length, 0);

    ask('2');
    await shows('#seeds-status', /^Found 5/);
    assert.equal(session.post.text, text);
    all('.match')[3]!.click();
    await until(() => diagram().currentTime > 400, 'the moment');
    assert.ok(one('.match[aria-current=true]').textContent.includes(`Seed ${diagram().seed} `));
    const elections = diagram()
      .events(0, 800)
      .filter(({ type }) => type === 'raft.leader');
    assert.equal(elections[1]!.time, diagram().currentTime);
    await audit();
    one('#undo').click();
    assert.deepEqual([session.post.text, all('.match').length], [text, 5]);
    session.apply([{ from: 0, to: 0, text: '<p>Edited</p>' }]);
    assert.equal(all('.match').length, 0);
  });

  for (const text of [
    '<div data-ds="hash-ring" data-ds-view="2d" data-ds-paused></div>',
    'users > db\n%% ds view="2d" paused',
  ])
    it(`recolour and reset ${text.split('\n')[0]}`, async () => {
      const { session, one, enter } = page;
      const colour = async (): Promise<string> => {
        await session.preview.state(0);
        return getComputedStyle(page.diagram().shadowRoot!.querySelector('.root')!).getPropertyValue('--_plate').trim();
      };
      await page.start(text, 'Colours');
      await page.shows('.colour', /--ds-plate/);
      const field = one<HTMLInputElement>('#colour--ds-plate');
      const before = await colour();
      enter('#colour--ds-plate', 'reddish');
      assert.deepEqual([field.getAttribute('aria-invalid'), session.post.text], ['true', text]);
      await audit();
      enter('[data-colour="--ds-plate"] [type=color]', '#ff0000');
      assert.deepEqual([field.value, await colour()], ['#ff0000', '#ff0000']);
      one('#reset-colours').click();
      assert.deepEqual([field.value, await colour()], ['', before]);
      one('#undo').click();
      assert.equal(field.value, '#ff0000');
      one('#undo').click();
      assert.equal(session.post.text, text);
    });

  it('review a system, add an answer, and play a crash without changing the text', async () => {
    const { session, one, all, shows, inPreview } = page;
    await page.start(
      'flowchart LR\n%% ds view="2d" paused overrides="users.rate=10"\nusers --> api -.-> db[(Hints)]',
      'Review',
    );
    await shows('li:has([data-part=db])', /may or may not/);
    assert.match(one('.doubts').textContent, /Hints changes nothing/);
    assert.equal(all('.guess').length, 0);
    one('.guesses summary').click();
    await shows('.guess button', /cache/);
    await audit();

    one('.question button').click();
    assert.match(session.post.text, /\n%% <ds-node name="api" needs="" sometimes="db"><\/ds-node>$/);
    await shows('li:has([data-part=db])', /fail if they use it/);
    assert.equal(all('.question').length, 0);

    const { text } = session.post;
    one('[data-part=db]').click();
    assert.match(one('.mode-bar').textContent, /Hints crashes/);
    await until(() => inPreview('.crash-trial ds-system').length > 0, 'the trial');
    const trial = inPreview('.crash-trial ds-system')[0]!;
    await trial.ready;
    assert.deepEqual(structuredClone(trial.snapshot().actions), [
      { time: 1000, action: 'crash', target: 'db', by: 'scenario' },
    ]);
    one('#show-answer').click();
    await until(() => !trial.isConnected, 'the post');
    assert.deepEqual([session.post.text, session.view.state.selection.main.head], [text, text.length]);
  });
});
