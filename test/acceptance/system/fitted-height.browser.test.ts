/** Tests that the frame of an author's own system is no higher than its picture needs. */
import '../../../src/elements/system/system.late.ts';
import { show as showFirstPicture } from '../../../src/elements/system/system.loading.ts';
import { LEAST_HEIGHT } from '../../../src/story/picture/breakpoints.ts';
import { assert } from '../../assert.ts';
import { pairs } from '../../sample.ts';
import { frames, until } from '../../until.ts';
import { clear, figureIn, inside, put } from '../support.ts';

const systems = {
  flowchart: { attributes: '', content: '<pre>flowchart LR\nusers --> api --> db[(Records)]</pre>' },
  flow: { attributes: 'flow="users > api > db"', content: '' },
  children: {
    attributes: '',
    content:
      '<ds-node name="users" calls="api"></ds-node><ds-node name="api" calls="db"></ds-node><ds-node name="db"></ds-node>',
  },
};
/** The height of a built-in system in a column of 720 px. */
const usual = 543;

async function show({ attributes, content }: typeof systems.flow, style = 'width:720px', more = '') {
  const figure = figureIn(
    put(`<ds-system paused view="2d" style="${style}" ${attributes} ${more}>${content}</ds-system>`),
  );
  await figure.ready;
  await frames(2);
  return figure;
}

describe('the frame of an author’s own system', () => {
  afterEach(clear);

  it('has the least useful height for a flowchart of one row', async () => {
    assert.equal((await show(systems.flowchart)).offsetHeight, LEAST_HEIGHT);
  });

  it('stays as it is for a built-in system, and for a picture that fills it', async () => {
    for (const attributes of ['', 'flow="users > api > redis, db"'])
      assert.equal((await show({ attributes, content: '' })).offsetHeight, usual, attributes);
  });

  for (const [name, system] of Object.entries(systems))
    it(`is lower for one row of ${name}, and equally high beside the cards`, async () => {
      const { offsetHeight: height } = await show(system);
      assert.ok(height >= LEAST_HEIGHT && height <= usual - 100, `${height}`);
      assert.closeTo((await show(system, 'width:1200px')).offsetHeight, height, 1);
    });

  const checks: Record<string, (system: typeof systems.flow) => Promise<void>> = {
    'keeps its height, with the callout inside the stage, through a fault and more replicas of': async (system) => {
      const figure = await show(system, undefined, 'fault="slow db factor=10"');
      const height = figure.offsetHeight;
      await figure.seek(9000);
      const callout = () =>
        [...inside(figure).querySelectorAll('.type *')].find(({ textContent }) => textContent === '10× slower');
      await until(() => callout() !== undefined, 'the callout');
      const header = inside(figure).querySelector('.title')!.getBoundingClientRect();
      assert.ok(callout()!.getBoundingClientRect().top >= header.bottom);
      assert.equal(figure.offsetHeight, height);

      figure.setAttribute('overrides', 'api.replicas=8');
      await figure.updateComplete;
      await frames(3);
      assert.equal(figure.offsetHeight, height);
    },

    'gives way to a height that the page sets on': async (system) => {
      assert.equal((await show(system, 'width:720px;height:600px')).offsetHeight, 600);
    },

    'is as high in a still of': async (system) => {
      const figure = await show(system);
      const svg = await (await figure.toImage({ type: 'svg' })).text();
      assert.equal(Number(/<svg[^>]* height="(\d+)"/.exec(svg)![1]), figure.offsetHeight);
    },
  };
  for (const [[title, check], [name, system]] of pairs(
    Object.entries(checks),
    Object.entries(systems),
    'fitted height',
  ))
    it(`${title} ${name}`, () => check(system));

  for (const { attributes, content } of [systems.flowchart, systems.flow])
    it(`has its height from the first picture on, where the page reserved more: ${attributes || content}`, async () => {
      const reserved = `<style>not-started::before { content: ""; float: left; padding-top: ${usual}px }</style>`;
      const markup = `<not-started style="display:flow-root;width:720px" ${attributes}>${content}</not-started>`;
      const waiting = put(reserved + markup).querySelector<HTMLElement>('not-started')!;
      assert.equal(waiting.offsetHeight, usual);
      await showFirstPicture(waiting);
      const first = waiting.offsetHeight;
      assert.closeTo(first, (await show({ attributes, content })).offsetHeight, 1);
    });
});
