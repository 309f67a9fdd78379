/** However WebGL fails, readers get the 2D picture instead of labels on an empty stage. */
import type { DsDiagram } from '../../../src/elements/base/diagram.ts';
import type { ReadyDetail } from '../../../src/elements/base/events.ts';
import { assert } from '../../assert.ts';
import { shortenDelays } from '../../timers.ts';
import { frames, until } from '../../until.ts';
import { leave, visitAfter } from '../visit.ts';

/** Code that breaks a page's WebGL, and the reason that its diagrams should give. */
const failures = {
  'a shader does not compile': [`wrap('shaderSource', (real, shader, text) => real(shader, text + '?'))`, /shader/],
  'a program does not link': [`wrap('attachShader', () => {})`, /shader/],
  'a picture cannot be allocated': [
    `wrap('renderbufferStorageMultisample', (real, target, samples, format) => real(target, samples, format, 1e6, 1e6))`,
    /buffer/,
  ],
  'a vertex buffer cannot be allocated': [
    `wrap('bufferData', (real, target, _, usage) => real(target, -1, usage))`,
    /error/,
  ],
  'the canvas is smaller than requested': [`Object.defineProperty(gl, 'drawingBufferWidth', { value: 16 })`, /canvas/],
} as const;

const laterFailures = {
  'a frame throws': [`wrap('clear', () => { throw new Error('driver') })`, /driver/],
  'copying a frame fails': [`wrap('blitFramebuffer', (real) => real(0, 0, 1, 1, 0, 0, 1, 1, -1, 0))`, /error/],
  'memory runs out': [
    `let errors = 1; wrap('getError', (real) => (errors-- > 0 ? gl.OUT_OF_MEMORY : real()))`,
    /memory/,
  ],
} as const;

const tools = `
const gl = WebGL2RenderingContext.prototype;
function wrap(name, instead) {
  const real = gl[name];
  gl[name] = function (...all) { return instead(real.bind(this), ...all); };
}
window.reports = new Map();
addEventListener('ds-ready', ({ target, detail }) => reports.set(target, detail));`;

async function open(script: string) {
  const diagram = '<ds-raft-cluster view="3d" paused no-controls style="width:240px;float:left"></ds-raft-cluster>';
  const visit = await visitAfter('/demo/blog-post.html', `${tools};${script}`, {
    edit: () =>
      `<!doctype html><head><script type="module" src="/cdn/ds-elements.js"></script></head>${diagram}${diagram}`,
  });
  const view = visit.view as Window & { reports: Map<Element, ReadyDetail>; fail(): void; asked: number };
  const diagrams = visit.all<DsDiagram>('ds-raft-cluster');
  const allShow = (selector: string): boolean => diagrams.every((each) => each.shadowRoot?.querySelector(selector));
  /** From the last report of each diagram. */
  const reasons = (): string[] => [...view.reports.values()].flatMap(({ reason }) => reason ?? []);
  const fallsBack = async (reason: RegExp): Promise<void> => {
    const isFlat = (): boolean => diagrams.every((each) => !each.shadowRoot!.querySelector('canvas'));
    await until(() => reasons().length === 2 && isFlat() && allShow('.stage svg use'), 'the 2D pictures', 1800);
    for (const each of reasons()) assert.match(each, reason);
  };
  const step = async (): Promise<void> => {
    diagrams[0]!.step();
    await frames(2);
  };
  return { view, reasons, fallsBack, step, isLive: () => until(() => allShow('canvas'), 'the 3D pictures') };
}

describe('the diagrams of a page', () => {
  afterEach(leave);

  for (const [what, [script, reason]] of Object.entries(failures))
    it(`fall back to 2D if ${what}`, async () => {
      await (await open(script)).fallsBack(reason);
    });

  for (const [what, [script, reason]] of Object.entries(laterFailures))
    it(`fall back to 2D if ${what} after they have been drawn`, async () => {
      const { view, fallsBack, step, isLive } = await open(`window.fail = () => { ${script} }`);
      await isLive();
      // The renderer asks for errors only every two seconds.
      shortenDelays(view);
      view.fail();
      await step();
      await fallsBack(reason);
    });

  it('do not ask for errors in every frame', async () => {
    const { view, reasons, step, isLive } = await open(
      `for (const name of ['getError', 'checkFramebufferStatus']) wrap(name, (real, ...all) => (window.asked++, real(...all)))`,
    );
    await isLive();
    await step();
    view.asked = 0;
    for (let count = 0; count < 12; count += 1) await step();
    assert.ok(view.asked < 12, `${view.asked} times`);
    assert.deepEqual(reasons(), []);
  });
});
