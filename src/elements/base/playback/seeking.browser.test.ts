/** Tests long seeks, using the toy diagram at a thousand events per second. */
import { assert } from '../../../../test/assert.ts';
import { until } from '../../../../test/until.ts';
import { define } from '../page/define.ts';
import type { SeekDetail } from '../events.ts';
import { Page } from '../page/page.ts';
import { HandFrames } from '../../../../test/base/frames.ts';
import { DsToy } from '../../../../test/base/toy.ts';

const frames = new HandFrames();
const page = new Page(document, () => Promise.reject(new Error('no 3D in this test')), frames);

class DsFar extends DsToy {
  static override page(): Page {
    return page;
  }
}
define('ds-far', DsFar);

const far = 60_000;
const dense = 'interval="1ms" view="2d" paused';
const boxes: HTMLElement[] = [];

async function show(markup = `<ds-far id="a" ${dense}></ds-far>`): Promise<(id: string) => DsFar> {
  const box = document.createElement('div');
  box.style.cssText = 'position: fixed; inset: 0 auto auto 0; width: 500px; height: 500px;';
  box.innerHTML = markup;
  document.body.append(box);
  boxes.push(box);
  for (const figure of box.querySelectorAll<DsFar>('ds-far')) await figure.ready;
  return (id) => box.querySelector<DsFar>(`#${id}`)!;
}

/** Returns the hash of the same run, reached by short seeks only. */
async function straight(...acts: readonly (readonly [timeMs: number, action: string, target: string])[]) {
  const figure = (await show(`<ds-far id="straight" ${dense}></ds-far>`))('straight');
  for (const [timeMs, action, target] of [...acts, [far, '', ''] as const]) {
    while (figure.currentTime < timeMs) void figure.seek(Math.min(timeMs, figure.currentTime + 5000));
    if (action) assert.deepEqual(figure.act(action, target), { ok: true });
  }
  const { hash } = figure.snapshot();
  boxes.pop()!.remove();
  return hash;
}

describe('a long seek', () => {
  beforeEach(() => {
    // Every clock read advances time, so that slices end.
    frames.tick = 4;
  });
  afterEach(() => {
    frames.tick = 0;
    for (const box of boxes.splice(0)) box.remove();
  });

  it('keeps the old picture until it arrives or shows its progress', async () => {
    const figure = (await show())('a');
    await until(() => figure.engine.visibility.state.visible, 'visibility');
    figure.act('crash', 'n2');
    await figure.seek(5000);
    const picture = () => figure.shadowRoot!.querySelector('.canvas')!.innerHTML;
    frames.pass(1);
    const before = picture();
    figure.reset();
    const long = figure.seek(far);
    frames.pass(1);
    assert.equal(picture(), before);
    await long;
    frames.pass(1);
    assert.notEqual(picture(), before);
  });

  it('continues asynchronously and fires ds-seek on arrival, while a short one is synchronous', async () => {
    const figure = (await show())('a');
    const told: SeekDetail[] = [];
    figure.addEventListener('ds-seek', ({ detail }) => told.push(detail));
    const short = figure.seek(5000);
    assert.equal(figure.currentTime, 5000);
    await short;
    const long = figure.seek(far);
    assert.ok(figure.currentTime < far, `${figure.currentTime}`);
    assert.equal(told.length, 1);
    await long;
    assert.equal(figure.currentTime, far);
    assert.deepEqual(told, [
      { from: 0, to: 5000, branch: 'b0' },
      { from: 5000, to: far, branch: 'b0' },
    ]);
    assert.equal(figure.snapshot().hash, await straight());
  });

  it('finishes before a script acts, steps or saves', async () => {
    const crashed = await straight([far, 'crash', 'n2']);
    const figure = (await show())('a');
    void figure.seek(far);
    assert.deepEqual(figure.act('crash', 'n2'), { ok: true });
    assert.equal(figure.currentTime, far);
    assert.equal(figure.snapshot().hash, crashed);
    for (const [name, time] of [
      ['snapshot', () => figure.snapshot().time],
      ['export', () => (JSON.parse(figure.export()) as { readonly time: number }).time],
      ['permalink', () => (figure.permalink(), figure.currentTime)],
      ['step', () => figure.step(1) - 1],
      ['a live setting', () => ((figure.beacons = 7), figure.readouts, figure.currentTime)],
    ] as const) {
      figure.reset();
      void figure.seek(far);
      assert.ok(figure.currentTime < far, name);
      assert.equal(time(), far, name);
    }
  });

  it('defers a script’s commands, in order, if the target is too far to reach synchronously', async function () {
    const figure = (await show())('a');
    const veryFar = 4 * far;
    void figure.seek(veryFar);
    assert.deepEqual(figure.act('crash', 'n2'), { ok: true, pending: true });
    figure.step(1);
    figure.act('crash', 'n3');
    assert.ok(figure.currentTime < far, `${figure.currentTime}`);
    await figure.seek(veryFar + 500);
    const { time, actions } = figure.snapshot();
    assert.deepEqual([...actions.map((action) => action.time), time], [veryFar, veryFar + 1, veryFar + 500]);
  });

  it('resolves when superseded by another seek or a reset', async () => {
    const figure = (await show())('a');
    const told: SeekDetail[] = [];
    figure.addEventListener('ds-seek', ({ detail }) => told.push(detail));
    const first = figure.seek(far);
    const second = figure.seek(300);
    await Promise.all([first, second]);
    assert.equal(figure.currentTime, 300);
    assert.deepEqual(told, [{ from: 0, to: 300, branch: 'b0' }]);
    const third = figure.seek(far);
    figure.reset();
    await third;
    assert.equal(figure.currentTime, 0);
  });

  it('delays button commands, in order, without blocking the page', async () => {
    const figure = await show(
      `<ds-far id="a" ${dense}></ds-far><button commandfor="a" command="--reset; seek ${far}ms; crash n2; step 1; play"></button>`,
    );
    const button = boxes.at(-1)!.querySelector('button')!;
    button.click();
    assert.ok(figure('a').currentTime < far);
    assert.equal(figure('a').playing, false);
    await until(() => figure('a').playing, 'the last command');
    figure('a').pause();
    assert.deepEqual(
      figure('a')
        .snapshot()
        .actions.map(({ time, action, target }) => `${time} ${action} ${target ?? ''}`),
      [`${far} crash n2`],
    );
    assert.equal(figure('a').currentTime, far + 1);
    // Another seek intervenes, so the queued commands are dropped.
    button.click();
    await figure('a').seek(100);
    assert.deepEqual(figure('a').snapshot().actions, []);
  });

  it('keeps followers in sync, whichever diagram starts it', async () => {
    const pair = `<ds-far id="a" ${dense}></ds-far><ds-far id="b" sync="a" ${dense}></ds-far>`;
    const crashed = await straight([far, 'crash', 'n2']);
    let figure = await show(pair);
    void figure('a').seek(far);
    assert.equal(figure('b').snapshot().time, far, 'also when it is asked first');
    figure('a').act('crash', 'n2');
    await until(() => figure('b').readouts['up'] === 4, 'the crash of the other');
    assert.equal(figure('b').snapshot().hash, crashed);
    boxes.pop()!.remove();
    figure = await show(pair);
    await figure('b').seek(far);
    assert.deepEqual([figure('a').currentTime, figure('b').currentTime], [far, far]);
  });

  it('shows its progress, and can be cancelled at the time it has reached', async () => {
    const figure = (await show())('a');
    const inside = figure.shadowRoot!;
    const told: SeekDetail[] = [];
    figure.addEventListener('ds-seek', ({ detail }) => told.push(detail));
    await until(() => inside.querySelector('.way') !== null, 'the controls');
    const arrival = figure.seek(3_600_000);
    await until(() => inside.querySelector('.way progress') !== null, 'the progress');
    assert.match(inside.querySelector('.way')!.textContent, /Seeking to 1\u202fh 00\u202fmin/);
    inside.querySelector<HTMLElement>('.way button')!.click();
    await arrival;
    const { currentTime } = figure;
    assert.ok(currentTime > 0 && currentTime < 3_600_000, `${currentTime}`);
    assert.deepEqual(told, [{ from: 0, to: currentTime, branch: 'b0' }]);
    await until(() => inside.querySelector('.way progress') === null, 'its end');
    assert.equal(figure.currentTime, currentTime);
  });

  it('is suspended while the diagram is detached, and resumes when it is reattached', async () => {
    const figure = (await show())('a');
    const box = figure.parentElement!;
    const arrival = figure.seek(far);
    figure.remove();
    await new Promise((resolve) => setTimeout(resolve));
    const { currentTime } = figure;
    await new Promise((resolve) => setTimeout(resolve));
    assert.equal(figure.currentTime, currentTime);
    assert.ok(currentTime < far);
    box.append(figure);
    await arrival;
    assert.equal(figure.currentTime, far);
  });
});
