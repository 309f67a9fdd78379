import { assert } from '../../../test/assert.ts';
import { FakeMachine } from '../../cli/testing.ts';
import { readPage } from '../source/page.ts';
import { checkHeights } from './heights.ts';
import { checkPage } from './page.ts';

const ring = (attributes = ''): string => `<ds-hash-ring id="ring" ${attributes}></ds-hash-ring>`;
const pageOf = (text: string) => readPage('page.html', new FakeMachine({ 'page.html': text }));
const notesOn = async (text: string): Promise<string[]> => checkHeights(await pageOf(text)).map((note) => note.text);

describe('a low height', () => {
  it('gets a note with its place, its value and the cure, and does not fail the check', async () => {
    const { problems, notes } = await checkPage(await pageOf(ring('\nstyle="width: 280px; height: 200px"')));
    assert.deepEqual(problems, []);
    assert.deepEqual(
      notes.map(({ line, text }) => `${line}: ${text}`),
      [
        '2: <ds-hash-ring> has too little room for its picture on a phone, because its style attribute sets height: 200px. Write height: 360px or more, or remove it',
      ],
    );
  });

  it('is enough once the picture has the room of the frame', async () => {
    const low = (hide: string) => notesOn(ring(`hide="${hide}" style="height: 220px"`));
    assert.deepEqual(await low('heading legend readouts captions controls'), []);
    assert.match((await low('controls')).join(), /Write height: 300px/);
  });

  for (const [name, markup, expected] of [
    ['a greatest height in rem', ring('style="MAX-HEIGHT:15rem!important"'), /max-height: 15rem/],
    ['a wrapper', `<div style="height:300px;overflow:hidden">${ring()}</div>`, /its parent's style attribute/],
    ['a stand-in', '<div data-ds="hash-ring" style="height:300px"></div>', /height: 300px/],
    ['a rule for an id', `<style>@import "a.css"; /* Low */ p, #ring { height: 300px }</style>${ring()}`, /for #ring/],
    [
      'a rule for a figure',
      `<style>@media print { p { margin: 0 } } .low { height: 300px }</style><figure class="low">${ring()}<figcaption>A ring</figcaption></figure>`,
      /for \.low/,
    ],
  ] as const)
    it(`is found in ${name}`, async () => assert.match((await notesOn(markup)).join(), expected));

  for (const [name, markup] of Object.entries({
    'the least useful height': ring('style="height:360px"'),
    'a height that depends on the window': ring('style="height:50vh"'),
    'other properties': ring('style="min-height:100px;line-height:20px;--ds-wide-height:300px"'),
    'a compact diagram': ring('style="--ds-compact:1;height:230px"'),
    'a diagram of 300 px without controls': ring('no-controls style="height:300px"'),
    'a wrapper that scrolls': `<div style="height:300px;overflow:auto">${ring()}</div>`,
    'a closed accordion': `<div style="max-height:0px;overflow:hidden">${ring()}</div>`,
    'a rule that is overridden': `<style>ds-hash-ring { height: 200px }</style>${ring('style="height:auto"')}`,
    'a rule for some screens': `<style>@media (min-width: 900px) { #ring { height: 300px } }</style>${ring()}`,
    'a rule that reserves space': `<style>ds-hash-ring:not(:defined) { height: 200px }</style>${ring()}`,
  }))
    it(`is not reported for ${name}`, async () => assert.deepEqual(await notesOn(markup), []));
});
