/** What an author takes away from a figure on a page. */
import '../../../src/loader/loader.ts';
import { assert } from '../../assert.ts';
import { clear, figureIn, inside, messagesOf, put, show, until } from '../support.ts';
import type { Figure } from '../support.ts';
import { ownFigure, withStandIns } from './own-figure.ts';

const switchOf = (figure: Figure) => inside(figure).querySelector<HTMLElement>('[role=switch]');
const captionsOf = (figure: Figure): string[] => figure.notes.map(({ text }) => text);
const elementIn = (html: string): string => html.slice(html.indexOf('<ds-'));
const named = (slug: string, scenario: string, attributes = ''): string =>
  `<ds-${slug} scenario="${scenario}" view="2d" paused ${attributes}></ds-${slug}>`;

async function opened(markup: string): Promise<Figure> {
  const figure = figureIn(put(markup));
  await figure.ready;
  await until(() => switchOf(figure) !== null, 'the switch');
  figure.pause();
  return figure;
}

async function flip(figure: Figure): Promise<void> {
  const ending = captionsOf(figure).at(-1);
  switchOf(figure)!.click();
  await until(
    () => figure.engine.session.figure.beats.length > 0 && captionsOf(figure).at(-1) !== ending,
    'the other ending',
  );
  figure.pause();
}

async function outcomeOf(figure: Figure, timeMs: number) {
  await figure.seek(timeMs);
  await figure.updateComplete;
  return [figure.snapshot().hash, figure.pace, captionsOf(figure), switchOf(figure)?.getAttribute('aria-checked')];
}

describe('a copy of a figure', () => {
  afterEach(clear);

  for (const [kind, markup] of [
    ['a setting', named('network-partition', 'split-brain')],
    ['an action', named('raft-cluster', 'heartbeats')],
    ['an action that has waited', named('raft-cluster', 'heartbeats', 'election-timeout="400ms 800ms"')],
    ['a part of a system', named('system', 'thundering-herd')],
    ['the author’s own action', ownFigure],
  ] as const)
    it(`keeps its captions and both positions of a switch on ${kind}`, async () => {
      let figure = await opened(markup);
      for (let round = 0; round < 3; round++) {
        const expected = await outcomeOf(figure, 650);
        const html = elementIn(await figure.toHtml());
        clear();
        figure = await opened(html);
        assert.deepEqual(await outcomeOf(figure, 650), expected, html);
        assert.deepEqual(messagesOf(figure), []);
        await flip(figure);
      }
    });

  it('has the run that follows a reader’s action, and no captions for it', async () => {
    const figure = await opened(named('network-partition', 'split-brain'));
    const [first] = captionsOf(figure);
    await figure.seek(1000);
    assert.ok(figure.engine.session.actions.act('crash', 'n2', undefined, 'user').ok);
    figure.pause();
    const html = elementIn(await figure.toHtml());
    const [hash] = await outcomeOf(figure, 12_000);
    assert.ok(!(await (await figure.toImage({ type: 'svg' })).text()).includes('The network heals.</text>'));
    clear();
    const copy = await show(html);
    assert.equal((await outcomeOf(copy, 12_000))[0], hash, html);
    assert.deepEqual([copy.label, captionsOf(copy), messagesOf(copy)], ['Split brain', [first], []]);
  });

  it('is offered as source in the menu, in the page’s language, whatever the reader has done', async () => {
    const figure = await opened(named('network-partition', 'split-brain', 'lang="de"'));
    inside(figure).querySelector<HTMLElement>('.more-button')!.click();
    await until(() => inside(figure).textContent.includes('Quelltext kopieren'), 'the button');
    const source = await figure.toHtml({ source: true });
    assert.match(source, /scenario="none"[^]*Netz/);
    await flip(figure);
    assert.equal(await figure.toHtml({ source: true }), source);
  });

  it('as an image has the heading, readouts and caption', async () => {
    const figure = await opened(ownFigure);
    await figure.seek(1500);
    const svg = await (await figure.toImage({ type: 'svg' })).text();
    for (const text of ['No majority', 'Boss', 'Nobody leads.']) assert.ok(svg.includes(`>${text}<`), text);
  });

  it('as a clip lasts as long as its captions', async () => {
    const figure = await opened(ownFigure.replace('auto-pace', '$& speed="5"'));
    const shares = new Set<number>();
    await figure.toClip({ type: 'gif', width: 160, onProgress: (share) => shares.add(share) });
    // Two captions of 2.2 s, in frames of 80 ms, and the last frame.
    assert.equal(shares.size, 4400 / 5 / 80 + 1);
  });

  it('works with stand-ins, and gets no second control', async () => {
    const box = put(withStandIns(ownFigure));
    await until(() => !!box.querySelector('ds-raft-cluster')?.shadowRoot?.querySelector('[role=switch]'), 'the switch');
    const figure = figureIn(box);
    await flip(figure);
    assert.equal(captionsOf(figure).at(-1), 'A leader is back.');
    await until(() => inside(figure).textContent.includes('Boss'), 'the readout');
    assert.equal(box.querySelector('ds-slider'), null);
    assert.equal(box.querySelector<HTMLElement>('[data-ds=slider]')!.offsetHeight, 0);
    assert.deepEqual(messagesOf(figure), []);
  });
});
