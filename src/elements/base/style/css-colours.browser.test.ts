import { assert } from '../../../../test/assert.ts';
import { DsToy } from '../../../../test/base/toy.ts';
import { until } from '../../../../test/until.ts';
import { channels, defaults, TOKENS } from '../../../scene/palette.ts';
import type { Colours, Scheme } from '../../../scene/palette.ts';
import { define } from '../page/define.ts';
import { authoredColours } from './css-colours.ts';
import { readColours, tokenRules } from './tokens.ts';

define('ds-toy', DsToy);

let box: HTMLElement;

function assertClose(colour: string, expected: readonly number[], what: string): void {
  const isClose = channels(colour).every((channel, at) => Math.abs(channel - expected[at]!) <= 2);
  assert.ok(isClose, `${what}: ${channels(colour)} instead of ${expected}`);
}

/** The colours of a live diagram with this style. Fails if those of its first picture differ. */
function coloursWith(style: string, scheme: Scheme = 'light'): Colours {
  const host = box.appendChild(document.createElement('div'));
  host.style.cssText = style;
  const first = authoredColours(host, scheme);
  assert.equal(host.innerHTML, '');

  const shadow = host.attachShadow({ mode: 'open' });
  shadow.innerHTML = `<style>${tokenRules()}.root{color:var(--_text)}</style><div class="root ${scheme}"></div>`;
  const live = readColours(shadow.querySelector('div')!, scheme);
  for (const token of TOKENS) assertClose(first[token]!, channels(live[token]!), `${token} with ${style}`);
  return live;
}

/** The pixel that the browser itself paints for a colour on white. */
function painted(colour: string): number[] {
  const context = document.createElement('canvas').getContext('2d', { willReadFrequently: true })!;
  for (const each of ['#fff', colour]) {
    context.fillStyle = each;
    context.fillRect(0, 0, 1, 1);
  }
  return [...context.getImageData(0, 0, 1, 1).data];
}

const notations = [
  '#f80',
  '#ff880080',
  'teal',
  'transparent',
  'rgb(10 none 200 / 40%)',
  'hsl(0.3turn 60% 40%)',
  'hwb(200 10% 20%)',
  'lab(50 40 -30)',
  'lch(60% 40 120)',
  'oklab(0.6 -0.1 0.1)',
  'oklch(60% .2 150)',
  'oklch(60% none none)',
  'oklch(60% .1 none / .5)',
  'oklch(70% .4 30)',
  'color(srgb 1.2 -0.1 1e-7)',
  'color(srgb-linear .2 .4 .6)',
  'color(display-p3 0 1 0)',
  'color(rec2020 .3 .5 .4)',
  'color(xyz-d50 .2 .3 .1)',
  'color-mix(in oklch, red, blue)',
  'color-mix(in oklab, teal 50%, transparent)',
  'oklch(from teal calc(l * 1.2) c h)',
];

describe('an author’s colour', () => {
  beforeEach(() => {
    box = document.body.appendChild(document.createElement('div'));
  });
  afterEach(() => box.remove());

  for (const value of notations)
    it(`is what the browser paints for ${value}`, () => {
      const colours = coloursWith(`--ds-surface: white; --brand: ${value}; --ds-leader: var(--brand)`);
      assertClose(colours['leader-body']!, painted(value), value);
    });

  it('follows the diagram’s theme in light-dark() and in system colours', () => {
    const style = '--ds-leader: light-dark(red, blue); --ds-follower: CanvasText';
    const [light, dark] = [coloursWith(style), coloursWith(style, 'dark')];
    assert.deepEqual([light['leader'], dark['leader'], light['follower']], ['#ff0000', '#0000ff', '#000000']);
    assert.ok(channels(dark['follower']!)[0] > 200);
  });

  it('takes currentColor from the diagram’s text, which can take it from the page', () => {
    const style = 'color: teal; --ds-leader: currentColor';
    assert.equal(coloursWith(style)['leader'], defaults('light')['text']!.toLowerCase());
    assert.equal(coloursWith(`${style}; --ds-text: currentColor`)['leader'], '#008080');
  });

  it('also colours the rest of the ground if it is the plate’s', () => {
    assert.equal(coloursWith('--ds-plate: oklch(0 0 0); --ds-text: white')['plate-edge'], '#333333');
  });

  it('keeps all of the ground grey if the plate and the text are grey', () => {
    const colours = coloursWith('--ds-plate: #eee; --ds-text: #111');
    for (const token of ['plate-edge', 'plate-side', 'grid', 'shadow']) assert.match(colours[token]!, /^#(..)\1\1$/);
  });

  it('gives way to the default if it is not a colour', () => {
    for (const value of ['banana', '210 40% 98%', 'oklch(1)', 'red, blue'])
      assert.equal(coloursWith(`--ds-leader: ${value}`)['leader'], defaults('light')['leader']);
  });

  it('of a ring’s sixth server follows that of the first, until it is set', () => {
    const usual = coloursWith('');
    assert.deepEqual([usual['owner-5-body'], usual['owner-6-text']], [usual['client-body'], usual['owner-1-text']]);
    assert.equal(coloursWith('--ds-owner-1: teal')['owner-6-body'], '#008080');

    const own = coloursWith('--ds-owner-1: teal; --ds-owner-6: navy');
    assert.deepEqual([own['owner-1-body'], own['owner-6-body']], ['#008080', '#000080']);
  });

  it('is not affected by the page’s rules for other elements', () => {
    box.innerHTML = '<style>span { color: red !important; transition: all 9s }</style>';
    assert.equal(coloursWith('--ds-leader: teal')['leader'], '#008080');
  });

  it('reaches the picture and its export, also after a change', async () => {
    box.innerHTML = '<ds-toy view="2d" paused></ds-toy>';
    const figure = box.firstElementChild as DsToy;
    await figure.ready;
    for (const colour of ['#227744', '#aa3366']) {
      for (const token of TOKENS) box.style.setProperty(`--ds-${token}`, `oklch(from ${colour} l c h)`);
      await until(() => figure.shadowRoot!.querySelector('.canvas')!.innerHTML.includes(colour), colour);
      assert.ok((await (await figure.toImage({ type: 'svg' })).text()).includes(colour));
    }
  });
});
