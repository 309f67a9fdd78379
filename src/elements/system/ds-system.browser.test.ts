import { describeFigure } from '../../../test/base/suite.ts';
import { DsSystem } from './ds-system.ts';
import { assert } from '../../../test/assert.ts';
import { violations } from '../../../test/axe.ts';
import { expectConsole } from '../../../test/console.ts';
import { until } from '../../../test/until.ts';

describeFigure('ds-system', DsSystem, { flow: 'users > api > postgres', overrides: 'postgres.workers=7' });

function make(inside: string, attributes: Readonly<Record<string, string>> = {}): DsSystem {
  const element = document.createElement('ds-system');
  for (const [name, value] of Object.entries({ paused: '', ...attributes })) element.setAttribute(name, value);
  element.innerHTML = inside;
  document.body.append(element);
  return element;
}

describe('ds-system', () => {
  let element: DsSystem | null = null;
  afterEach(() => element?.remove());

  it('builds a system from a flow, children or a flowchart', async () => {
    element = make('<ds-node name="api" workers="3" calls="redis"></ds-node>', { flow: 'users > api' });
    assert.deepEqual(Object.keys(element.readouts['utilisation'] as object), ['users', 'api', 'redis']);
    element.innerHTML = '<pre>flowchart LR\n a[Shoppers] --> b[(Orders)]</pre>';
    element.removeAttribute('flow');
    await until(() => Object.keys(element!.readouts['utilisation'] as object).join() === 'a,b', 'the flowchart');
  });

  it('includes the children in exported HTML', async () => {
    const child = '<ds-node name="api" workers="3" calls="redis"></ds-node>';
    element = make(child, { flow: 'users > api' });
    const html = await element.toHtml();
    assert.ok(html.includes(child), html);
    assert.ok(!html.includes('parts='), html);
  });

  it('sets attributes of parts and links, and restores the whole system from a snapshot', async () => {
    element = make('<ds-node name="api" workers="3" zone="a b"></ds-node>', { flow: 'users > api > postgres' });
    assert.deepEqual(element.act('set', 'api', { name: 'workers', value: '8' }), { ok: true, value: 8 });
    assert.equal(element.act('set', 'api', { name: 'wokers', value: '8' }).ok, false);
    assert.ok(element.act('set', 'api > postgres', { name: 'in-flight', value: 4 }).ok);
    assert.ok(element.act('crash', 'a').ok, 'a zone');
    element.seek(500);
    const saved: unknown = JSON.parse(JSON.stringify(element.snapshot()));
    const { hash } = element.snapshot();
    element.remove();
    element = make('', { flow: 'x > y' });
    await element.restore(saved as never);
    assert.equal(element.snapshot().hash, hash);
  });

  it('crashes and restarts a part with its main button, which ends the default story in a copy too', async () => {
    const system = (element = make('', { flow: 'users > api > db', overrides: 'users.rate=10', view: '2d' }));
    for (const [label, ready] of [
      ['Crash a part', 0],
      ['Restart db', 1],
    ] as const) {
      const button = () => system.shadowRoot?.querySelector<HTMLElement>('.verb');
      await until(() => button()?.textContent.includes(label) === true, label);
      button()!.click();
      assert.equal(system.readouts.ready['db'], ready);
    }
    system.pause();
    await system.seek(5000);
    assert.equal(system.readouts.ready['db'], 1);
    const saved = system.snapshot();
    system.outerHTML = (await system.toHtml()).replace(/^.*\s*/, '');
    element = document.querySelector('ds-system')!;
    await element.seek(5000);
    assert.equal(element.snapshot().hash, saved.hash);
    await element.restore(saved);
    assert.equal(element.snapshot().hash, saved.hash);
  });

  it('lists the effect of each crash under "What if…", and plays the chosen one', async () => {
    const system = (element = make('', { flow: 'users > api > db', overrides: 'users.rate=10', view: '2d' }));
    const shown = async (selector: string): Promise<HTMLElement> => {
      await until(() => system.shadowRoot!.querySelector(selector) !== null, selector);
      return system.shadowRoot!.querySelector(selector)!;
    };
    (await shown('.more-button')).click();
    (await shown('.own')).click();
    const row = await shown('.what-if li:last-child .crash');
    assert.match(row.textContent, /db\s+Single point of failure\s+All requests from users fail/);
    assert.deepEqual(await violations(await shown('.what-if')), []);
    row.click();
    assert.deepEqual(
      system.snapshot().actions.map(({ time, action, target }) => [time, action, target]),
      [[1000, 'crash', 'db']],
    );
  });

  it('plays either reading of a crash that a flowchart leaves open, and does not take it for an answer', async () => {
    const flow = 'flowchart LR\nusers --> api --> db & Stripe';
    const system = (element = make('', { flow, overrides: 'users.rate=10', view: '2d' }));
    const choose = async (button: string): Promise<void> => {
      for (const selector of ['.more-button', '.own', button]) {
        await until(() => !!system.shadowRoot?.querySelector(selector), selector);
        if (selector === button) assert.deepEqual(await violations(system.shadowRoot!.querySelector('.what-if')!), []);
        system.shadowRoot!.querySelector<HTMLElement>(selector)!.click();
      }
      await until(() => !system.shadowRoot!.querySelector('.what-if'), 'the closed sheet');
    };
    const play = async (reading: string): Promise<void> => {
      await choose(`.readings > ${reading}`);
      // The crashed part gets the focus a few frames later, which closes a sheet that lies over it by then.
      await until(() => !!system.shadowRoot!.querySelector('.node:focus'), 'the focus on the crashed part');
    };
    for (const [button, fails] of [
      [':last-child', false],
      [':first-child', true],
    ] as const) {
      await play(button);
      assert.deepEqual(
        system.snapshot().actions.map(({ target }) => target),
        ['stripe'],
      );
      await system.seek(3000);
      assert.equal(Number(system.readouts.failed) + Number(system.readouts.refused) > 0, fails);
    }
    system.reset();
    assert.equal(system.overrides, 'users.rate=10');
    await play('*');
    await choose('.restore');
    assert.equal(system.overrides, 'users.rate=10');
  });

  it('brings the crashed part and the readouts of a tall picture into view', async () => {
    const chain = Array.from({ length: 24 }, (_, at) => `step${at}_x`).join(' --> ');
    const flow = `flowchart TB\nusers --> ${chain}`;
    const system = (element = make('', { flow, overrides: 'users.rate=1', view: '2d' }));
    system.style.cssText = 'display: block; width: 390px; height: auto';
    const one = (selector: string) => system.shadowRoot?.querySelector<HTMLElement>(selector);
    const isInView = (selector: string): boolean => {
      const box = one(selector)?.getBoundingClientRect();
      return box !== undefined && box.top >= 0 && box.bottom <= innerHeight + 1;
    };
    await until(() => system.offsetHeight > innerHeight && !!one('.more-button'), 'the tall picture');
    one('.more-button')!.scrollIntoView({ block: 'end' });
    one('.more-button')!.click();
    await until(() => !!one('.own'), 'the menu');
    one('.own')!.click();
    await until(() => isInView('.what-if') && isInView('.what-if li:nth-child(3)'), 'the rows');
    one('.what-if .crash')!.click();
    await until(() => isInView('.node:focus') && isInView('.stage + .line'), 'the part and the readouts');
    assert.equal(one('.node:focus')!.dataset['id'], 'step0_x');
    assert.deepEqual([await system.reveal('step23_x'), await system.reveal('nothing')], [true, false]);
    assert.ok(isInView('.node[data-id=step23_x]'));
  });

  it('gives no verdict on a description that it could not read', async () => {
    expectConsole('warn', /different diagram type/);
    const system = (element = make('', { flow: 'sequenceDiagram\n  Guest->>Desk: book', view: '2d' }));
    assert.match(
      await system.explain().then(JSON.stringify, String),
      /^Error: Some of the description could not be read/,
    );
    const one = (selector: string) => system.shadowRoot!.querySelector<HTMLElement>(selector);
    for (const selector of ['.more-button', '.own']) {
      await until(() => one(selector) !== null, selector);
      one(selector)!.click();
    }
    await until(() => /could not be read/.test(one('.what-if')?.textContent ?? ''), 'the explanation');
    assert.equal(one('.what-if .crash'), null);
  });

  it('explains itself in the language of the page', async () => {
    element = make('', { flow: 'users > db', overrides: 'users.rate=10', lang: 'de' });
    const { guesses, crashes } = await element.explain();
    assert.equal(guesses[1]!.reason, 'Das geht aus dem Namen hervor.');
    assert.match(crashes[0]!.sentences[0]!, /^Alle Anfragen/);
  });

  it('reports the link that creates a cycle', async () => {
    expectConsole('warn', /creates a cycle/);
    const told = new Promise<string>((resolve) =>
      document.addEventListener(
        'ds-error',
        (event) => resolve((event as CustomEvent<{ message: string }>).detail.message),
        { once: true },
      ),
    );
    element = make('', { flow: 'users > a > b > c > a' });
    assert.ok((await told).includes('c > a'));
  });
});
