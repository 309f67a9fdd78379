import { assert } from '../../assert.ts';
import { violations } from '../../axe.ts';
import { expectConsole } from '../../console.ts';
import { emulateMedia } from '../../driver.ts';
import { until } from '../../until.ts';
import '../../../src/loader/loader.ts';
import { DsDiagram } from '../../../src/elements/base/diagram.ts';
import { isReserved } from '../../../src/elements/protocol/reserved-names.ts';
import { overridable } from '../../../src/story/settings/common-settings.ts';
import { watchFences } from '../../../src/fences/page.ts';
import { defineProtocol } from '../../../src/protocol.ts';
import type { ProtocolElement } from '../../../src/protocol.ts';

type Token = { type: 'token'; hops: number };

/** Passes a token around the ring. The expected type errors test type inference. */
const defineRing = (tag: string, onHop = (hops: number) => hops) =>
  defineProtocol(tag, {
    settings: { nodes: 3, limit: { default: 3, min: 1, max: 9 }, mode: ['one', 'two'] },
    init: ({ index }) => ({ hops: 0, next: index + 1 }),
    onMessage(node, { hops }: Token) {
      node.state.hops = onHop(hops);
      node.log(`${node.id} has the token.`);
      if (hops < 9) node.send(node.all[node.state.next % node.settings.nodes]!, { type: 'token', hops: hops + 1 });
    },
    actions: {
      passToken(node) {
        node.send('n2', { type: 'token', hops: 1 });
        // @ts-expect-error -- Not one of the keywords.
        if (node.settings.mode !== 'three') return;
        // @ts-expect-error -- Not a field of the state.
        node.state.other = 1;
        // @ts-expect-error -- Not a message of this protocol.
        node.send('n2', { type: 'other' });
      },
    },
    label: ({ state }) => `Hop ${state.hops}`,
    readouts: {
      hops: (nodes) => Math.max(...nodes.map(({ state }) => state.hops)),
      own: { perNode: ({ state }) => state.hops },
    },
    invariants: {
      fewHops: (nodes) => nodes.every(({ state, settings }) => state.hops <= settings.limit) || 'Too far.',
    },
  });

const box = document.body.appendChild(document.createElement('div'));
const ring = (tag: string, attributes = '', children = ''): string =>
  `<${tag} paused view="2d" until="1s" loading="eager" ${attributes}><ds-at time="0" do="pass-token n1"></ds-at>${children}</${tag}>`;
const find = (selector: string) => box.querySelector<ProtocolElement>(selector)!;
const textOf = (selector: string): string => find(selector).shadowRoot?.textContent ?? '';
const shows = (selector: string, pattern: RegExp): Promise<void> => {
  find(selector).scrollIntoView();
  return until(() => pattern.test(textOf(selector)), `${pattern} in ${selector}`);
};

describe('defineProtocol', () => {
  it('lists every member of a diagram as reserved, so that check refuses the same settings', () => {
    const members: string[] = [];
    for (let at = DsDiagram.prototype; at !== HTMLElement.prototype; at = Object.getPrototypeOf(at))
      members.push(...Object.getOwnPropertyNames(at).filter((name) => /^[a-z][a-zA-Z\d]*$/.test(name)));
    assert.deepEqual(members.filter((name) => !isReserved(name)).sort(), [...overridable].sort());
  });

  const Ring = defineRing('ds-paxos');
  afterEach(() => box.replaceChildren());

  it('connects to elements that were loaded before its tag was defined', async () => {
    box.innerHTML = `${ring('late-ring', 'id="a" names="Ann, Bob, Cy"', '<ds-note time="0">Hops: <ds-value name="hops"></ds-value></ds-note>')}
      <ds-value id="value" for="a" name="own.Cy" ></ds-value><ds-slider for="a" name="limit"></ds-slider>
      <ds-chart for="a" name="own"></ds-chart><ds-sequence for="a"></ds-sequence>
      <button commandfor="a" command="--crash Bob">Crash</button>${ring('ds-paxos', 'sync="a"')}`;
    await Promise.all(
      ['value', 'slider', 'chart', 'sequence'].map((name) => import(`../../../src/elements/${name}/ds-${name}.ts`)),
    );
    await find('ds-paxos').ready;
    defineRing('late-ring');
    const diagram = find('#a');
    await diagram.ready;
    await diagram.seek(250);
    assert.match(diagram.summary(), /Cy has the token/);
    await shows('#a', /Hops: 2/);
    await shows('#value', /2/);
    await shows('ds-slider', /limit/i);
    await shows('ds-chart', /Bob/);
    await shows('ds-sequence', /Bob: Hop 1/);
    assert.equal(find('ds-paxos').currentTime, 250);
    find('button').click();
    await diagram.seek(900);
    assert.equal(diagram.readouts['hops'], 3);
    const saved = diagram.snapshot();
    diagram.reset();
    assert.ok(await diagram.restore(saved));
    assert.match(await diagram.toHtml(), /script that defines late-ring/);
  });

  it('leaves `picture` and `minimal` to a protocol that has settings of those names', async () => {
    defineProtocol('own-names', {
      title: 'Own names',
      settings: { picture: ['cat', 'dog'], minimal: false },
      init: () => ({}),
      readouts: { seen: { unit: 'text', value: ([node]) => `${node!.settings.picture} ${node!.settings.minimal}` } },
    });
    box.innerHTML = '<own-names paused view="2d" loading="eager" picture="dog" minimal></own-names>';
    const diagram = find('own-names');
    await diagram.ready;
    assert.equal(diagram.readouts['seen'], 'dog true');
    await until(() => diagram.shadowRoot!.querySelector('.controls [aria-haspopup]') !== null, 'the menu button');
    assert.match(diagram.shadowRoot!.querySelector<HTMLElement>('.header')!.innerText, /Own names/);
  });

  it('keeps its legend on a phone, and lists its rules in the menu', async () => {
    defineProtocol('legend-ring', {
      init: () => ({}),
      label: () => ({ color: 'green' }),
      legend: { green: 'Done', red: 'Failed' },
      rules: ['Pass it on.'],
    });
    box.innerHTML = '<legend-ring paused view="2d" loading="eager" style="width: 360px"></legend-ring>';
    const diagram = find('legend-ring');
    await diagram.ready;
    const inside = (selector: string) => diagram.shadowRoot!.querySelector<HTMLElement>(selector);
    await until(() => inside('.controls [aria-haspopup]') !== null, 'the menu button');
    await until(() => inside('.header .legend')!.innerText.trim() === 'Done', 'only the colour that is drawn');
    assert.ok(inside('.header .legend')!.offsetHeight > 0);
    inside('.controls [aria-haspopup]')!.click();
    await shows('legend-ring', /Rules\s+Pass it on/);
  });

  it('rests on its key moment with reduced motion, also after a setting changes, unless it has a time', async () => {
    await emulateMedia({ reducedMotion: 'reduce' });
    try {
      box.innerHTML = ring('ds-paxos', 'id="a" limit="9"') + ring('ds-paxos', 'id="b" time="150ms"');
      const [story, timed] = [find('#a'), find('#b')];
      await Promise.all([story.ready, timed.ready]);
      await until(() => story.currentTime === 400 && timed.currentTime === 150, 'the opening times');
      story.setAttribute('limit', '2');
      await until(() => story.currentTime === 400 && story.readouts['fewHops'] === false, 'the new outcome');
    } finally {
      await emulateMedia({ reducedMotion: 'no-preference' });
    }
  });

  it('reports an out-of-range attribute and a failed caption expectation', async () => {
    expectConsole('warn', /limit="99"/);
    expectConsole('warn', /hops=5/);
    box.innerHTML = ring('ds-paxos', 'limit="99"', '<ds-note time="100ms" expect="hops=5">Five.</ds-note>');
    await shows('ds-paxos', /hops=5/);
    const diagram = box.firstElementChild;
    assert.ok(diagram instanceof Ring);
    assert.equal(diagram.limit satisfies number, 9);
  });

  it('shows a violation and an inspector accessibly', async () => {
    box.innerHTML = ring('ds-paxos', 'time="450ms" expect="few-hops"');
    await shows('ds-paxos', /Violated at 400\sms: Few hops/);
    await shows('ds-paxos', /few-hops.*Too far/);
    const node = () =>
      [...find('ds-paxos').shadowRoot!.querySelectorAll('button')].find(({ textContent }) =>
        /N2.*Hop 4/.test(textContent),
      );
    await until(() => node() !== undefined, 'a labelled node');
    node()!.click();
    await shows('ds-paxos', /N2 · Hop 4/);
    assert.deepEqual(await violations(box), []);
  });

  it('marks a violation in a sequence and a chart, and explains it under a caption', async () => {
    const children = '<ds-at time="10ms" do="cut Bob>Ann"></ds-at><ds-note time="0">The token travels.</ds-note>';
    box.innerHTML = `${ring('ds-paxos', 'id="a" time="450ms" names="Ann, Bob, Cy"', children)}
      <ds-sequence for="a"></ds-sequence><ds-chart for="a" name="hops"></ds-chart>`;
    await shows('ds-paxos', /The token travels.\s+Violated at 400\sms: Few hops. Too far/);
    await shows('ds-sequence', /Violated: Few hops/);
    await shows('ds-chart', /Violated: Few hops/);
    await shows('ds-chart', /link cut/);
    assert.ok(find('ds-chart').shadowRoot!.querySelector('.violation'));
  });

  /** A diagram whose `status` calls `afterCrash` with the first crashed node, and otherwise returns nothing. */
  async function withStatus(tag: string, afterCrash: (id: string) => string): Promise<ProtocolElement> {
    defineProtocol(tag, {
      init: () => ({}),
      status(nodes) {
        const crashed = nodes.find(({ up }) => !up);
        return crashed && afterCrash(crashed.id);
      },
    });
    const crash = '<ds-at time="100ms" do="crash Bob"></ds-at>';
    box.innerHTML = `<${tag} paused view="2d" loading="eager" until="1s" names="Ann, Bob">${crash}</${tag}>`;
    await find(tag).ready;
    return find(tag);
  }

  it('shows the result of `status` as its sentence, with the names of the nodes', async () => {
    const diagram = await withStatus('roll-call', (id) => `${id} is missing.`);
    await diagram.seek(200);
    await shows('roll-call', /Bob is missing\./);
    assert.match(diagram.summary(), /Bob is missing\./);
    await diagram.seek(0);
    await until(() => !/is missing/.test(textOf('roll-call')), 'the usual sentence');
  });

  for (const [mistake, tag, afterCrash, report] of [
    ['throws', 'throwing-status', () => JSON.parse('{'), /status\(\) threw SyntaxError/],
    ['returns an object', 'object-status', () => ({}) as never, /status\(\): the result must be a string/],
  ] as const)
    it(`reports a \`status\` that ${mistake}, and can still be rewound`, async () => {
      expectConsole('error', report);
      const diagram = await withStatus(tag, afterCrash);
      await diagram.seek(200);
      await shows(tag, report);
      await diagram.seek(0);
      assert.match(diagram.summary(), /nodes are running/);
    });

  it('reports a timeout that uses a node while the diagram is paused', async () => {
    expectConsole('error', /setTimeout\(\) runs outside/);
    expectConsole('error', /used after its handler returned/);
    let late = (): void => {};
    defineProtocol('late-timer', {
      init: () => ({}),
      actions: {
        wait(node) {
          clearTimeout(setTimeout((late = () => node.log('Late.'))));
        },
      },
    });
    box.innerHTML = '<late-timer paused view="2d" loading="eager"></late-timer>';
    await find('late-timer').ready;
    find('late-timer').act('wait', 'n1');
    await shows('late-timer', /Use node.setTimer/);
    late();
    await shows('late-timer', /used after its handler returned/);
  });

  it('appears in a fence, even if it is defined later', async () => {
    expectConsole('warn', /fenced-ring> is not allowed/);
    const stop = watchFences(box);
    box.innerHTML = `<pre><code class="language-ds">${ring('fenced-ring', 'time="250ms"').replaceAll('<', '&lt;')}</code></pre>`;
    await until(() => /If it is a protocol/.test(box.textContent), 'the message');
    defineRing('fenced-ring');
    await until(() => box.querySelector('fenced-ring') !== null, 'the diagram');
    await shows('fenced-ring', /N3 has the token/);
    stop();
  });

  it('stops only the diagram whose handler throws, until it is rewound', async () => {
    expectConsole('error', /stopped at 200 ms.*"token" from n2\) on n3 threw.*Oops/);
    defineRing('faulty-ring', (hops) => (hops < 2 ? hops : assert.fail('Oops')));
    box.innerHTML = ring('faulty-ring', 'time="500ms"') + ring('ds-paxos', 'time="500ms"');
    await shows('faulty-ring', /Oops/);
    assert.equal(find('ds-paxos').readouts['hops'], 5);
    assert.ok(!find('faulty-ring').act('crash', 'n3').ok);
    await find('faulty-ring').seek(150);
    assert.ok(find('faulty-ring').act('crash', 'n3').ok);
  });

  it('pauses when a handler throws during playback', async () => {
    expectConsole('error', /threw.*Oops/);
    defineRing('playing-ring', (hops) => (hops < 2 ? hops : assert.fail('Oops')));
    box.innerHTML = ring('playing-ring');
    await find('playing-ring').ready;
    find('playing-ring').play();
    await shows('playing-ring', /Oops/);
    assert.equal(find('playing-ring').playing, false);
  });

  it('warns about state that is kept outside the nodes', async () => {
    expectConsole('error', /same seed/);
    let count = 0;
    defineRing('leaky-ring', () => count++);
    box.innerHTML = ring('leaky-ring');
    await shows('leaky-ring', /same seed/);
  });

  it('reports invalid definitions and tags', () => {
    expectConsole('error', /settings.title/);
    expectConsole('warn', /already defined/);
    box.innerHTML = ring('bad-ring');
    defineProtocol('bad-ring', { settings: { title: 'x' }, init: () => ({}) });
    assert.match(textOf('bad-ring'), /settings.title .* already taken/);
    assert.equal(defineRing('ds-paxos'), Ring);
    assert.throws(() => defineRing('ring'), /hyphen/);
    assert.throws(() => defineRing('ds-system'), /built-in/);
  });
});
