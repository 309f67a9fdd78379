/** End-to-end tests of the system editor, which turns text into a running system. */
import { assert } from '../assert.ts';
import { until } from './support.ts';
import type { Figure } from './support.ts';
import { leave, visit } from './visit.ts';

interface Described {
  readonly attributes: readonly { readonly name: string; readonly value: string }[];
  readonly children: readonly { readonly localName: string; readonly textContent: string }[];
  readonly words: string;
}
const { systemIn } = (await import('/demo/parse-description.js' as string)) as { systemIn(text: string): Described };

const chart = 'flowchart LR\n  users --> shop["Shop<br/>front"] --> db[(Orders)]';

describe('a system description', () => {
  it('can be a flow, with parts and notes between its lines', () => {
    const { attributes, children } = systemIn(
      'a > b\n<ds-node name="b" time="9ms" />\nb > c\n<ds-note time="0">So.</ds-note>',
    );
    assert.deepEqual(attributes, [{ name: 'flow', value: 'a > b\n\nb > c' }]);
    assert.deepEqual(
      children.map(({ localName, textContent }) => [localName, textContent]),
      [
        ['ds-node', ''],
        ['ds-note', 'So.'],
      ],
    );
  });

  it('can be a flowchart', () => {
    const { attributes, children } = systemIn(chart);
    assert.deepEqual(attributes, []);
    assert.deepEqual(
      children.map(({ localName, textContent }) => [localName, textContent.trim()]),
      [['pre', chart]],
    );
  });

  it('can be pasted HTML, with event handlers stripped', () => {
    const html = `<ds-system flow="a > b" onclick="x()">Words.<pre>${chart.replace('<br/>', ' ')}</pre></ds-system>`;
    const { attributes, children, words } = systemIn(html);
    assert.deepEqual(attributes, [{ name: 'flow', value: 'a > b' }]);
    assert.equal(children[0]?.localName, 'pre');
    assert.equal(words, 'Words.');
  });
});

describe('the system editor', () => {
  afterEach(leave);

  it('runs the typed text, shows it as HTML, and restores it from the URL', async () => {
    const { one, view } = await visit('/demo/system.html');
    const parts = (): string[] => Object.keys((one<Figure>('#system').readouts?.['waiting'] ?? {}) as object);
    const type = (text: string): void => {
      one<HTMLTextAreaElement>('#text').value = text;
      one('#text').dispatchEvent(new Event('input'));
    };
    await until(() => parts().length === 5, 'the first system');
    type('people > shop > ledger\n<ds-node name="ledger" workers="3"></ds-node>');
    await until(() => parts().join() === 'people,shop,ledger', 'the system that was written');
    assert.match(
      one('#snippet').textContent,
      /flow="people &gt; shop &gt; ledger"[^]*<ds-node name="ledger" workers="3">/,
    );
    type(chart);
    await until(() => parts().length === 3 && one('#snippet').textContent.includes('users --> shop'), 'the flowchart');
    const { hash } = view.location;
    leave();
    const again = await visit(`/demo/system.html${hash}`);
    assert.equal(again.one<HTMLTextAreaElement>('#text').value, chart);
  });

  it('reviews the system, answers a question with one click, and plays a crash without changing the source', async () => {
    const text = 'flowchart LR\n%% ds view="2d" paused overrides="users.rate=10"\nusers --> api -.-> db[(Hints)]';
    const { one, page } = await visit(`/demo/system.html#${new URLSearchParams({ text })}`);
    const effect = (): string => page.querySelector('.crash[data-part=db]')?.parentElement?.textContent ?? '';
    await until(() => effect().includes('may or may not'), 'the crash table');
    assert.match(one('#doubts').textContent, /Hints changes nothing/);

    one('#questions button').click();
    const field = one<HTMLTextAreaElement>('#text');
    assert.match(field.value, /\n\s*%% <ds-node name="api" needs="" sometimes="db"><\/ds-node>/);
    await until(() => effect().includes('fail if they use it'), 'the statement');
    assert.equal(page.querySelector('#questions'), null);

    const corrected = (field.value = field.value.replace('needs="" sometimes="db"', 'needs="db" sometimes=""'));
    field.dispatchEvent(new Event('change'));
    await until(() => effect().includes('All requests from users fail'), 'the new crash table');
    assert.equal(one('.verdict').textContent, 'Single points of failure: api, Hints');
    assert.equal(one('#doubts').textContent, '');

    one('.crash[data-part=db]').click();
    await until(() => one<Figure>('#system').snapshot().actions.length === 1, 'the crash');
    assert.equal(one<HTMLTextAreaElement>('#text').value, corrected);
  });

  it('opens on a phone with its picture in view', async () => {
    const { one } = await visit('/demo/system.html', { width: 390, height: 844 });
    assert.ok(one('#system').getBoundingClientRect().top < 844 / 2);
  });

  it('lists every guess only on request, and extends the tag that a part already has', async () => {
    const text =
      'users > api > db\n<ds-node name="users" rate="5"></ds-node>\n<ds-node name="db" time="5ms"></ds-node>';
    const { one, page } = await visit(`/demo/system.html#${new URLSearchParams({ text })}`);
    await until(() => page.querySelector('.crash') !== null, 'the crash table');
    assert.equal(page.querySelectorAll('#guesses button').length, 0);
    one('#tab-guesses').click();
    one('#guesses summary').click();
    await until(() => page.querySelector('#guesses button') !== null, 'the guesses');
    one('[aria-label="Change db to cache"]').click();
    assert.equal(one<HTMLTextAreaElement>('#text').value, text.replace('name="db"', 'name="db" kind="cache"'));
  });
});
