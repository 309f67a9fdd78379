import * as fc from 'fast-check';
import { assert } from '../../test/assert.ts';
import { until } from '../../test/until.ts';
import type { Diagram } from './story-lines.ts';
import { LivePage } from './live-page.ts';
import { diff, mirrorOf } from './patch.ts';
import type { Mirror } from './patch.ts';

const bodyOf = (html: string): HTMLElement => new DOMParser().parseFromString(html, 'text/html').body;

describe('patching a previewed page', () => {
  function patch(old: Mirror, source: string): Mirror {
    const { apply, result } = diff(old, mirrorOf(bodyOf(source)));
    apply();
    return result;
  }

  it('matches the new source after each of a random series of edits', () => {
    const piece = fc.constantFrom(
      'a',
      'b',
      '\n',
      '<!--c-->',
      '<p>',
      '</p>',
      '<div>',
      '</div>',
      '<div class="x">',
      '<x-y>',
      '</x-y>',
      '<ds-at></ds-at>',
    );
    const source = fc.array(piece, { maxLength: 16 }).map((pieces) => `<body>${pieces.join('')}`);
    fc.assert(
      fc.property(fc.array(source, { minLength: 2, maxLength: 5 }), ([first, ...edits]) => {
        const live = bodyOf(first!);
        let mirror = mirrorOf(live);
        for (const edit of edits) {
          mirror = patch(mirror, edit);
          assert.equal(live.innerHTML, bodyOf(edit).innerHTML);
        }
      }),
      { seed: 1, numRuns: 300 },
    );
  });

  it('prefers keeping a diagram to keeping the text that moved past it', () => {
    const live = bodyOf('<p>1</p><p>2</p><p>3</p><div><x-y></x-y></div>');
    const diagram = live.querySelector('x-y');
    patch(mirrorOf(live), '<div><x-y></x-y>!</div><p>1</p><p>2</p><p>3</p>');
    assert.ok(live.querySelector('x-y') === diagram);
  });
});

describe('a previewed page', () => {
  let frame: HTMLIFrameElement;
  let page: LivePage;
  let saves = 0;

  const spacer = '<p style="height: 100px">Text</p>';
  const ring = (attributes = '', children = ''): string =>
    `<ds-hash-ring view="2d" no-controls loading="eager" until="60s" ${attributes}>${children}</ds-hash-ring>`;
  const documentOf = (body: string): string =>
    `<!doctype html><meta name="ds-preview-version" content="${++saves}"><body>${body}`;
  const save = (body: string): void => page.update({ html: documentOf(body), version: String(saves) });
  const rings = (): Diagram[] => [...frame.contentDocument!.querySelectorAll('ds-hash-ring')] as unknown as Diagram[];

  async function open(body: string): Promise<void> {
    frame = Object.assign(document.createElement('iframe'), { srcdoc: documentOf(body), width: 600, height: 400 });
    await new Promise((resolve) => document.body.appendChild(frame).addEventListener('load', resolve));
    page = new LivePage();
    const inner = frame.contentDocument!;
    page.attach(inner);
    inner.head.append(Object.assign(inner.createElement('script'), { type: 'module', src: '/cdn/ds-elements.js' }));
    await frame.contentWindow!.customElements.whenDefined('ds-hash-ring');
    await Promise.all(rings().map(({ ready }) => ready));
  }

  async function pauseAt(diagram: Diagram, ms: number): Promise<Diagram> {
    diagram.pause();
    await diagram.seek(ms);
    return diagram;
  }

  const reaches = (index: number, ms: number) => until(() => rings()[index]?.currentTime === ms, `${ms} ms`);

  afterEach(() => frame.remove());

  it('keeps the element when text, actions or captions change', async () => {
    await open(`<p>Old</p>${ring('scenario="none"')}`);
    const diagram = await pauseAt(rings()[0]!, 3000);
    const story = '<ds-at time="1s" do="crash s1"></ds-at>\n<ds-note time="2s">Down</ds-note>';
    save(`<h1>New</h1>${ring('scenario="none"', story)}`);
    await until(() => diagram.notes.length === 1 && diagram.currentTime === 3000, 'the new story');
    assert.ok(rings()[0] === diagram);
    assert.deepEqual([diagram.playing, diagram.snapshot().actions[0]?.action], [false, 'crash']);
  });

  it('keeps the time and pause state of a diagram that is edited, and of one that is replaced', async () => {
    await open(ring('label="A"') + ring('label="B"') + ring('label="C" paused'));
    const [first, second] = [await pauseAt(rings()[0]!, 1000), await pauseAt(rings()[1]!, 2000)];
    const third = rings()[2]!;
    await third.seek(30_000);
    third.play();
    save(ring('label="A"') + ring('label="B" servers="6"') + ring('label="C" paused class="new"'));
    await reaches(1, 2000);
    await until(() => rings()[2]!.playing && rings()[2]!.currentTime >= 30_000, 'playback');
    assert.ok(rings()[0] === first && rings()[1] === second && !third.isConnected);
    assert.deepEqual([rings()[1]!.playing, rings()[1]!.snapshot().config['servers']], [false, 6]);
  });

  it('matches playheads by id when diagrams swap places', async () => {
    await open(ring('id="a"') + ring('id="b"'));
    await Promise.all(rings().map((diagram, at) => pauseAt(diagram, 1000 * (at + 1))));
    save(ring('id="new" paused') + ring('id="b" servers="6"') + ring('id="a" servers="6"'));
    await Promise.all([reaches(0, 0), reaches(1, 2000), reaches(2, 1000)]);
  });

  it('keeps the time and pause state of an edited stand-in, but applies an edited time attribute', async () => {
    const standIn = (servers: number, time: string): string =>
      `<div data-ds="hash-ring" data-ds-view="2d" data-ds-servers="${servers}" data-ds-time="${time}"></div>`;
    await open(standIn(4, '1s'));
    await pauseAt(rings()[0]!, 2000);
    save(standIn(5, '1s'));
    await reaches(0, 2000);
    save(standIn(5, '3s'));
    await reaches(0, 3000);
    assert.equal(rings()[0]!.playing, false);
  });

  it('keeps visible text in place, even across a half-written save', async () => {
    const source = (above: string): string =>
      `${above}${spacer.repeat(8)}<p id="read">Here</p>${ring()}${spacer.repeat(8)}`;
    await open(source(''));
    await pauseAt(rings()[0]!, 2000);
    const top = (): number => Math.round(frame.contentDocument!.getElementById('read')!.getBoundingClientRect().top);
    frame.contentWindow!.scrollTo(0, 900);
    const before = top();
    save(source('<h1>A new title</h1>'));
    assert.equal(top(), before);
    save('<h1>A new title</h1>');
    save(source('<h1>A new title</h1>'));
    assert.equal(top(), before);
    await reaches(0, 2000);
  });
});
