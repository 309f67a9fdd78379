/** Every story has the same bar, and the picture gets the room of whatever `hide` takes from the frame. */
import { setViewport } from '@web/test-runner-commands';
import { assert } from '../../assert.ts';
import { unfold } from '../../base/menu.ts';
import { pairs } from '../../sample.ts';
import { observersReported } from '../../until.ts';
import { clear, inside, put, until } from '../support.ts';
import type { Figure } from '../support.ts';

const seen = (figure: Figure, selector: string): HTMLElement[] =>
  [...inside(figure).querySelectorAll<HTMLElement>(selector)].filter((each) =>
    each.checkVisibility({ visibilityProperty: true }),
  );

async function open(slug: string, attributes = '', width = 720, style = ''): Promise<Figure> {
  clear();
  const box = put(`<style>${style}</style><ds-${slug} paused view="2d" ${attributes}></ds-${slug}>`, width);
  const figure = box.lastElementChild as Figure;
  await customElements.whenDefined(figure.localName);
  await figure.ready;
  await figure.engine.shell.loadControls();
  await figure.updateComplete;
  await observersReported();
  return figure;
}

/** The height of the stage, without the strip that the header takes. */
const pictureRoom = (figure: Figure): number =>
  inside(figure).querySelector('.stage')!.clientHeight - inside(figure).querySelector('.header')!.clientHeight;

describe('the frame', () => {
  before(() => setViewport({ width: 1232, height: 800 }));
  after(() => setViewport({ width: 800, height: 600 }));
  afterEach(clear);

  const widths = [390, 720, 1100];
  const hidden = [
    ['minimal', '.title, .legend, .scrubber', 60],
    ['hide="heading legend"', '.title, .legend', 30],
    ['hide="controls"', '.scrubber, .more-button', 30],
    ['hide="readouts"', '.line dl > div, .card', 0],
    ['hide="captions"', '.line p, .words', 15],
    ['hide="heading legend readouts captions controls"', '.title, .legend, .line, .card, .scrubber', 110],
  ] as const;
  for (const width of widths)
    it(`gives the room of its hidden parts to the picture, and keeps its height, at ${width} px`, async () => {
      const usual = await open('raft-cluster', '', width);
      const [height, room] = [usual.offsetHeight, pictureRoom(usual)];

      const cases = pairs(hidden, widths, 'hidden parts').filter(([, each]) => each === width);
      for (const [[attributes, gone, gain]] of cases) {
        const figure = await open('raft-cluster', attributes, width);
        assert.deepEqual(seen(figure, gone), [], attributes);
        assert.closeTo(figure.offsetHeight, height, 1, attributes);
        assert.ok(pictureRoom(figure) >= room + gain - 1, `${attributes}: ${pictureRoom(figure)} px, from ${room}`);
        assert.equal(seen(figure, '[part=controls] .play').length, 1, attributes);
      }
    });

  it('has Previous, the speed and the clock in the menu, however wide the bar is', async () => {
    const figure = await open('raft-cluster', 'time="1205ms"', 1100);
    assert.deepEqual(seen(figure, '.controls :is(.back, .speed, .time)'), []);
    assert.equal(seen(figure, '.controls :is(.play, .forward, .scrubber, .verb, .more-button)').length, 5);

    seen(figure, '.more-button')[0]!.click();
    await until(() => seen(figure, '.more :is(.back, .speed)').length === 2, 'the menu');
    assert.match(seen(figure, '.more .clock')[0]!.textContent, /^1\.20\ss$/);
    await figure.seek(500);
    await until(() => /^500\sms$/.test(seen(figure, '.more .clock')[0]!.textContent), 'the new time');
  });

  it('shows the clock in the bar if the page asks for it', async () => {
    const figure = await open('raft-cluster', '', 720, '::part(clock) { display: block }');
    assert.match(seen(figure, '.controls .time')[0]!.textContent, /\d/);
  });

  it('has two readouts beside a wide picture too, and all of them in the menu', async () => {
    const figure = await open('load-balancer', '', 1100);
    assert.ok(seen(figure, '.cards dt').length <= 2);

    seen(figure, '.more-button')[0]!.click();
    await unfold(inside(figure));
    const all = seen(figure, '.more button').find(({ textContent }) => textContent.trim() === 'All readouts');
    all!.click();
    await until(() => seen(figure, '.sheet dt').length > 2, 'the other readouts');
  });

  it('has no legend if the picture labels everything', async () => {
    assert.deepEqual(seen(await open('cap-theorem'), '.legend, .legend-menu'), []);
  });
});
