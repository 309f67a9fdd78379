import { assert } from '../../../test/assert.ts';
import { pairs } from '../../../test/sample.ts';
import { until } from '../../../test/until.ts';
import { leave, visitAfter } from '../../../test/acceptance/visit.ts';
import type { DsScript } from './ds-script.ts';

const reducedMotion = `{ const real = matchMedia; matchMedia = (query) => real(/reduced-motion/.test(query) ? 'all' : query); }`;
const markup = `<style>li { min-height: 70vh }</style>
<ds-steps>
<ds-script id="read" view="2d" speed="16"><pre>sequenceDiagram
  App->>Cache: Get
  alt hit
    Cache-->>App: Cached value
  else miss
    Cache->>Db: Fetch
    Db-->>Cache: Row
  end
  App->>App: Render</pre></ds-script><ol>
  <li id="answered" data-ds-for="read" data-ds-message="Cached value">
    <p><a href="#read">Replay</a> <button id="miss" commandfor="read" command="--choose miss">Miss</button>
      <button id="hit" commandfor="read" command="--choose 1">Hit</button></p>
    <p id="slow" data-ds-answer data-ds-when="branch=miss" hidden>Two more messages.</p>
    <p id="fast" data-ds-answer data-ds-when="branch=hit" hidden>One message.</p>
  </li>
  <li id="plain" data-ds-for="read" data-ds-time="4s">
    <p><button id="late" commandfor="read" command="--choose miss">Miss</button>
      <button id="wrong" commandfor="read" command="--choose maybe">Maybe</button></p>
  </li>
</ol></ds-steps><div style="height: 100vh"></div>`;

async function open(script: string, body = markup) {
  const { one, page, view } = await visitAfter('/demo/blog-post.html', script, {
    edit: (source) => source.replace(/<body>[^]*/, `<body>${body}`),
  });
  const diagram = one<DsScript>('#read');
  const notice = () => page.querySelector('[data-ds-notice]')?.shadowRoot;
  const said = () => notice()?.querySelector('[role=status]')?.textContent ?? '';
  const rests = (ms: number, branch: string, text: string) =>
    until(
      () => diagram.currentTime === ms && !diagram.playing && diagram.readouts.branch === branch && said() === text,
      `${branch} at ${ms} ms, with "${text}"`,
    );
  await until(() => Boolean(diagram.engine?.readingSteps.controls), 'the controls');
  return { one, view, diagram, notice, said, rests };
}

const behaviours: Record<string, (script: string) => Promise<void>> = {
  'plays the step again to the end of that branch, is answered, and lasts until a reset': async (script) => {
    const { one, diagram, notice, rests } = await open(script);
    await rests(3600, 'hit', '');
    one('#miss').click();
    await rests(4600, 'miss', 'Two more messages.');
    assert.equal(diagram.shadowRoot!.querySelector('.error')?.textContent.trim() ?? '', '');
    one('#hit').click();
    await rests(3600, 'hit', 'One message.');
    one('#miss').click();
    await rests(4600, 'miss', 'Two more messages.');
    notice()!.querySelector('button')!.click();
    await rests(3600, 'hit', '');
  },

  'goes back to an earlier choice, and ends when the reader moves on': async (script) => {
    const { one, rests } = await open(script);
    await rests(3600, 'hit', '');
    one('#late').click();
    await rests(5999, 'miss', 'You picked another branch.');
    one('#answered a').click();
    await rests(3600, 'hit', '');
  },

  'does not claim success if it is refused': async (script) => {
    const { one, said, rests } = await open(script);
    await rests(3600, 'hit', '');
    one('#wrong').click();
    await until(() => said() !== '', 'the note');
    assert.equal(said(), 'The diagram rejected that action.');
  },
};

const motions = [
  ['with motion', ''],
  ['with reduced motion', reducedMotion],
] as const;
const cases = pairs(Object.entries(behaviours), motions, 'choose buttons');

for (const [motion, script] of motions)
  describe(`a choose button in a reading step, ${motion}`, () => {
    afterEach(leave);

    for (const [[title, check]] of cases.filter(([, [each]]) => each === motion)) it(title, () => check(script));
  });

describe('the reading steps of a script', () => {
  afterEach(leave);

  it('report an unknown message and a time after the end on the diagram', async () => {
    const { diagram } = await open(reducedMotion, markup.replace('"Cached value"', '"Gone"').replace('"4s"', '"9s"'));
    const error = () => diagram.shadowRoot!.querySelector('.error')?.textContent ?? '';
    await until(() => /"Gone".*no message[^]*ends earlier/.test(error()), 'the messages');
  });
});
