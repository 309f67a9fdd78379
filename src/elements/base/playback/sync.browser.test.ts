/** Tests sync, story ends and expectations, using the toy diagram and manual frames. */
import { assert } from '../../../../test/assert.ts';
import { expectConsole } from '../../../../test/console.ts';
import { until } from '../../../../test/until.ts';
import { wordsOf } from '../../../../test/visible-text.ts';
import { define } from '../page/define.ts';
import type { ErrorDetail, ViolationDetail } from '../events.ts';
import { Page } from '../page/page.ts';
import { forgetWarnings } from '../checks/problems.ts';
import { HandFrames } from '../../../../test/base/frames.ts';
import { DsToy } from '../../../../test/base/toy.ts';

const frames = new HandFrames();
const page = new Page(document, () => Promise.reject(new Error('no 3D in this test')), frames);

class DsPaired extends DsToy {
  static override page(): Page {
    return page;
  }
}
define('ds-paired', DsPaired);

const boxes: HTMLElement[] = [];
const still = 'view="2d" paused';

async function settled(): Promise<void> {
  await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
}

/** Renders markup on screen. Returns a lookup of its diagrams by id once they are visible. */
async function show(markup: string): Promise<(id: string) => DsPaired> {
  const box = document.createElement('div');
  box.style.cssText = 'position: fixed; inset: 0 auto auto 0; width: 500px; height: 500px;';
  box.innerHTML = markup;
  document.body.append(box);
  boxes.push(box);
  for (const figure of box.querySelectorAll<DsPaired>('ds-paired')) await figure.ready;
  await settled();
  return (id) => {
    const figure = box.querySelector<DsPaired>(`#${id}, [data-ds][id=${id}] > ds-paired`);
    assert.ok(figure, id);
    return figure.localName === 'ds-paired' ? figure : figure.querySelector<DsPaired>('ds-paired')!;
  };
}

const messages = (figure: DsPaired): string[] =>
  [...(figure.shadowRoot?.querySelectorAll('.error li') ?? [])].map(wordsOf);

describe('a diagram with `sync`', () => {
  afterEach(() => {
    for (const box of boxes.splice(0)) box.remove();
    forgetWarnings();
  });

  it('may be at the end of a long chain', async () => {
    const tag = (at: number): string => `<ds-paired id="d${at}" ${at ? `sync="d${at - 1}"` : ''} ${still}></ds-paired>`;
    const diagram = await show(Array.from({ length: 18 }, (_, at) => tag(at)).join(''));
    diagram('d0').seek(500);
    await until(() => diagram('d17').currentTime === 500, 'the last follower');
    assert.deepEqual(messages(diagram('d17')), []);
  });

  it('shares the leader’s seed, clock and play state, but keeps its own `beacons` setting', async () => {
    const figure = await show(
      '<ds-paired id="a" view="2d" seed="42" beacons="4"></ds-paired><ds-paired id="b" sync="a" seed="7" beacons="7" view="2d"></ds-paired>',
    );
    frames.pass(8, 100);
    assert.ok(figure('a').currentTime > 500);
    assert.equal(figure('b').currentTime, figure('a').currentTime);
    assert.equal(figure('b').playing, true);
    assert.deepEqual([figure('b').seed, figure('b').beacons], ['42', 7]);
    figure('a').pause();
    frames.pass(10, 20);
    assert.equal(figure('b').playing, false);
    assert.equal(figure('b').currentTime, figure('a').currentTime);
    const luck = (id: string) =>
      figure(id)
        .events(0, 400_000)
        .map(({ data }) => data['luck']);
    assert.deepEqual(luck('b'), luck('a'), 'the same seed, the same chance');
    figure('a').seed = '43';
    await figure('a').updateComplete;
    assert.equal(figure('b').seed, '43');
  });

  it('forwards its own controls to the leader', async () => {
    const figure = await show(
      `<ds-paired id="a" ${still}></ds-paired><ds-paired id="b" sync="a" ${still}></ds-paired>`,
    );
    figure('b').seek(1200);
    assert.equal(figure('a').currentTime, 1200);
    assert.equal(figure('b').currentTime, 1200);
    figure('b').shadowRoot?.querySelector<HTMLElement>('.play')?.click();
    assert.equal(figure('a').playing, true);
    figure('b').shadowRoot?.querySelector<HTMLElement>('.play')?.click();
    assert.equal(figure('a').playing, false);
    figure('b').step(1);
    frames.pass(2);
    assert.equal(figure('a').currentTime, 1500);
    assert.equal(figure('b').currentTime, 1500);
    figure('b').reset();
    assert.equal(figure('a').currentTime, 0);
    assert.equal(figure('b').currentTime, 0);
  });

  it('repeats the leader’s actions at the same simulated time, skipping targets that it lacks', async () => {
    const figure = await show(
      `<ds-paired id="a" ${still} beacons="5"></ds-paired><ds-paired id="b" sync="a" ${still} beacons="3"></ds-paired>`,
    );
    figure('a').seek(700);
    figure('a').act('crash', 'n2');
    figure('a').act('crash', 'n5');
    figure('a').seek(300);
    await Promise.resolve();
    assert.equal(figure('b').currentTime, 300);
    figure('a').seek(2000);
    const crashes = (id: string) =>
      figure(id)
        .events(0, 3000)
        .filter(({ type }) => type === 'fault.crash')
        .map(({ node, time }) => `${node ?? ''} ${time}`);
    assert.deepEqual(crashes('a'), ['n2 700', 'n5 700']);
    assert.deepEqual(crashes('b'), ['n2 700'], 'it has no fifth');
  });

  it('skips actions that the leader rejected or the page cancelled', async () => {
    const figure = await show(
      `<ds-paired id="a" ${still} beacons="3"></ds-paired><ds-paired id="b" sync="a" ${still} beacons="5"></ds-paired>`,
    );
    assert.equal(figure('a').act('crash', 'n4').ok, false);
    figure('a').addEventListener('ds-act', (event) => event.preventDefault());
    figure('a').act('crash', 'n1');
    await Promise.resolve();
    assert.equal(figure('b').readouts['up'], 5);
  });

  it('follows the leader when it switches branches', async () => {
    const figure = await show(
      `<ds-paired id="a" ${still}></ds-paired><ds-paired id="b" sync="a" ${still}></ds-paired>`,
    );
    figure('a').seek(2000);
    figure('a').seek(700);
    figure('a').act('crash', 'n1');
    await Promise.resolve();
    assert.equal(figure('b').readouts['up'], 4);
    figure('a').seek(1000, 'b0');
    assert.equal(figure('b').readouts['up'], 5, 'the old future');
    figure('a').seek(1000, 'b1');
    assert.equal(figure('b').readouts['up'], 4);
    figure('a').reset();
    figure('a').seek(1000);
    assert.equal(figure('b').readouts['up'], 5, 'forgotten with the reset');
  });

  it('shares a reader’s action with the leader, but not its timed children', async () => {
    const figure = await show(`<ds-paired id="a" ${still}><ds-at time="100ms" do="crash n3"></ds-at></ds-paired>
      <ds-paired id="b" sync="a" ${still}><ds-at time="200ms" do="crash n4"></ds-at></ds-paired><button commandfor="b" command="--crash n1"></button>`);
    figure('a').seek(400);
    boxes.at(-1)?.querySelector('button')?.click();
    await Promise.resolve();
    const down = (id: string) =>
      figure(id)
        .events(0, 500)
        .filter(({ type }) => type === 'fault.crash')
        .map(({ node }) => node);
    assert.deepEqual(down('a'), ['n3', 'n1']);
    assert.deepEqual(down('b'), ['n4', 'n1']);
  });

  it('catches up on actions from before it was added', async () => {
    const figure = await show(`<ds-paired id="a" ${still}></ds-paired>`);
    figure('a').seek(900);
    figure('a').act('crash', 'n1');
    figure('a').seek(1100);
    const late = document.createElement('ds-paired') as DsPaired;
    late.id = 'b';
    for (const name of ['paused', 'sync', 'view'])
      late.setAttribute(name, { paused: '', sync: 'a', view: '2d' }[name] ?? '');
    boxes.at(-1)?.append(late);
    await late.ready;
    assert.equal(late.currentTime, 1100);
    assert.equal(late.readouts['up'], 4);
  });

  it('warns and runs independently while the id is missing, and follows once it exists', async () => {
    expectConsole('warn', /sync="a": no diagram has this id/);
    const figure = await show(`<ds-paired id="b" sync="a" ${still}></ds-paired><p id="p"></p>`);
    const errors: ErrorDetail[] = [];
    figure('b').addEventListener('ds-error', ({ detail }) => errors.push(detail));
    await figure('b').updateComplete;
    assert.match(
      messages(figure('b')).join(),
      /sync="a": no diagram has this id. Use the id of another diagram on this page; this diagram runs independently/,
    );
    figure('b').seek(500);
    assert.equal(figure('b').currentTime, 500);
    const leader = document.createElement('ds-paired') as DsPaired;
    leader.setAttribute('paused', '');
    leader.setAttribute('view', '2d');
    boxes.at(-1)?.append(leader);
    leader.id = 'a';
    await leader.ready;
    await figure('b').updateComplete;
    assert.deepEqual(messages(figure('b')), []);
    leader.seek(800);
    assert.equal(figure('b').currentTime, 800);
    leader.remove();
    await Promise.resolve();
    await figure('b').updateComplete;
    assert.equal(errors.at(-1)?.code, 'bad-attribute');
    figure('b').seek(100);
    assert.equal(figure('b').currentTime, 100, 'alone again');
  });

  it('follows a diagram inside a data-ds stand-in', async () => {
    const figure = await show(
      `<div data-ds="paired" id="a"><ds-paired ${still}></ds-paired></div><ds-paired id="b" sync="a" ${still}></ds-paired>`,
    );
    figure('b').seek(600);
    assert.equal(boxes.at(-1)?.querySelector<DsPaired>('#a > ds-paired')?.currentTime, 600);
  });

  it('warns about a cycle of three diagrams, and can still seek', async () => {
    expectConsole('warn', /sync="/, 1);
    const figure = await show(
      `<ds-paired id="a" sync="c" ${still}></ds-paired><ds-paired id="b" sync="a" ${still}></ds-paired><ds-paired id="c" sync="b" ${still}></ds-paired>`,
    );
    const told = ['a', 'b', 'c'].filter((id) =>
      messages(figure(id)).some((message) => message.includes('follow each other')),
    );
    assert.ok(told.length >= 1, 'somebody says it');
    figure(told[0] ?? '').seek(400);
    assert.equal(figure(told[0] ?? '').currentTime, 400);
  });

  it('plays while only the follower is visible, and requests no frames when neither is', async () => {
    const figure = await show(
      '<ds-paired id="a" view="2d" style="position: absolute; top: 120vh"></ds-paired><ds-paired id="b" sync="a" view="2d"></ds-paired>',
    );
    frames.pass(20, 20);
    assert.ok(figure('b').currentTime > 200, `${figure('b').currentTime}`);
    boxes.at(-1)!.style.top = '9000px';
    await settled();
    const { currentTime } = figure('a');
    frames.pass(3, 20);
    assert.equal(frames.asked, 0);
    assert.equal(figure('a').currentTime, currentTime);
    assert.equal(figure('a').playing, true, 'the intent stays');
  });
});

describe('a diagram with an end', () => {
  afterEach(() => {
    for (const box of boxes.splice(0)) box.remove();
  });

  const heard = (figure: HTMLElement, ...names: ('ds-end' | 'ds-pause' | 'ds-play')[]): string[] => {
    const list: string[] = [];
    for (const name of names) figure.addEventListener(name, ({ detail }) => list.push(`${name} ${detail.time}`));
    return list;
  };

  it('fires ds-end and pauses at the end', async () => {
    const figure = (await show('<ds-paired id="a" view="2d" until="1250ms"></ds-paired>'))('a');
    const told = heard(figure, 'ds-end', 'ds-pause');
    frames.pass(20, 100);
    assert.deepEqual(told, ['ds-end 1250', 'ds-pause 1250']);
    assert.equal(figure.duration, 1250);
    assert.equal(figure.hasAttribute('paused'), true);
  });

  it('does not step past the end, and fires ds-end when a step reaches it', async () => {
    const figure = (await show(`<ds-paired id="a" ${still} until="750ms"></ds-paired>`))('a');
    const told = heard(figure, 'ds-end');
    assert.equal(figure.step(1), 500);
    assert.equal(figure.step(1), 750);
    assert.equal(figure.step(1), 750);
    assert.deepEqual(told, ['ds-end 750']);
    figure.seek(10_000);
    assert.equal(figure.currentTime, 750);
  });

  it('loops from 0 with identical events, even after ten rounds', async () => {
    const figure = (await show('<ds-paired id="a" view="2d" until="600ms" loop></ds-paired>'))('a');
    const told = heard(figure, 'ds-end', 'ds-pause');
    const blinks: string[] = [];
    figure.addEventListener('ds-event', ({ detail }) => blinks.push(`${detail.time} ${String(detail.data['luck'])}`));
    frames.pass(80, 100);
    assert.ok(told.length >= 10 && told.every((line) => line === 'ds-end 600'), told.join());
    assert.equal(figure.playing, true);
    assert.equal(new Set(blinks).size, 1, 'every round is the same');
  });

  it('plays past the end with its follower when a reader acts, and restores the end on reset', async () => {
    const figure = await show(`<ds-paired id="a" view="2d" until="600ms"></ds-paired>
      <ds-paired id="b" view="2d" until="600ms" sync="a"></ds-paired>
      <button commandfor="a" command="--crash n1"></button><button commandfor="b" command="--crash n1"></button>`);
    const a = figure('a');
    for (const button of boxes.at(-1)!.querySelectorAll('button')) {
      a.play();
      frames.pass(12, 100);
      assert.deepEqual([a.currentTime, a.playing], [600, false]);
      button.click();
      assert.deepEqual([a.playing, a.duration], [true, Infinity]);
      frames.pass(12, 100);
      assert.ok(a.currentTime > 900 && figure('b').currentTime === a.currentTime, `${a.currentTime}`);
      a.reset();
      assert.equal(a.duration, 600);
      a.pause();
    }
  });

  it('opens a saved run at its saved time, even past the end of the story', async () => {
    const figure = (await show(`<ds-paired id="a" ${still} until="600ms"></ds-paired>`))('a');
    figure.seek(600);
    figure.act('crash', 'n1');
    figure.seek(2000);
    const saved = figure.snapshot();
    figure.reset();
    assert.equal(figure.duration, 600);
    assert.equal(await figure.restore(saved), true);
    assert.equal(figure.currentTime, 2000);
  });

  it('fires ds-end while following a leader that continues', async () => {
    const figure = await show(
      '<ds-paired id="a" view="2d"></ds-paired><ds-paired id="b" sync="a" until="600ms" view="2d"></ds-paired>',
    );
    const told = heard(figure('b'), 'ds-end');
    frames.pass(12, 100);
    assert.equal(figure('b').currentTime, 600);
    assert.deepEqual(told, ['ds-end 600']);
    assert.ok(figure('a').currentTime > 900);
  });
});

describe('the expect attribute', () => {
  afterEach(() => {
    for (const box of boxes.splice(0)) box.remove();
    forgetWarnings();
  });

  it('fires ds-violation with a witness once per run, and shows a message while the violation applies', async () => {
    const figure = (await show(`<ds-paired id="a" ${still} beacons="2" expect="available"></ds-paired>`))('a');
    const told: ViolationDetail[] = [];
    figure.addEventListener('ds-violation', ({ detail }) => told.push(detail));
    figure.seek(800);
    figure.act('crash', 'n1');
    figure.act('crash', 'n2');
    frames.pass(20, 20);
    await until(() => told.length > 0, 'the event');
    await figure.updateComplete;
    assert.deepEqual(told, [
      { time: 800, verdict: 'available', message: 'every beacon is down', witness: ['n1', 'n2'] },
    ]);
    assert.deepEqual(messages(figure), ['Expected available: every beacon is down.']);
    frames.pass(20, 20);
    figure.seek(100);
    await figure.updateComplete;
    assert.deepEqual(messages(figure), [], 'it was not so then');
    frames.pass(20, 20);
    figure.seek(900);
    await until(() => messages(figure).length === 1, 'the message again');
    assert.equal(told.length, 1, 'once a run');
  });

  it('fires ds-violation for a violation that a seek passes over', async () => {
    const story = '<ds-at time="500ms" do="crash n1"></ds-at><ds-at time="501ms" do="recover n1"></ds-at>';
    const figure = (await show(`<ds-paired id="a" ${still} beacons="1" expect="available">${story}</ds-paired>`))('a');
    const told: ViolationDetail[] = [];
    figure.addEventListener('ds-violation', ({ detail }) => told.push(detail));
    figure.seek(800);
    frames.pass(20, 20);
    await until(() => told.length > 0, 'the event');
    assert.deepEqual(
      told.map(({ verdict, time }) => [verdict, Math.floor(time)]),
      [['available', 500]],
    );
    assert.deepEqual(messages(figure), []);
  });

  it('lists the valid guarantees for an unknown one, and still checks the rest', async () => {
    expectConsole('warn', /expect="available, no-ghosts" is not a list of available, one-leader; using available/);
    const figure = (await show(`<ds-paired id="a" ${still} beacons="1" expect="available, no-ghosts"></ds-paired>`))(
      'a',
    );
    assert.match(
      messages(figure).join(),
      /expect="available, no-ghosts" is not a list of available, one-leader; using available/,
    );
    const told: string[] = [];
    figure.addEventListener('ds-violation', ({ detail }) => told.push(detail.verdict));
    figure.act('crash', 'n1');
    frames.pass(20, 20);
    assert.deepEqual(told, ['available']);
  });
});

describe('a reading step without a diagram', () => {
  afterEach(() => {
    for (const box of boxes.splice(0)) box.remove();
    forgetWarnings();
  });

  it('is reported by the page’s first diagram until its own diagram appears', async () => {
    expectConsole('warn', /data-ds-for="ghost": no diagram on this page has this id/);
    const figure = await show(
      `<p data-ds-for="ghost">Prose</p><p data-ds-for="b">More</p><ds-paired id="a" ${still} style="height: 200px"></ds-paired><ds-paired id="b" ${still} style="height: 200px"></ds-paired>`,
    );
    await until(() => messages(figure('a')).length > 0, 'a message');
    assert.deepEqual(messages(figure('a')), [
      'data-ds-for="ghost": no diagram on this page has this id, so the step has no effect',
    ]);
    assert.deepEqual(messages(figure('b')), []);
    figure('a').seek(700);
    assert.equal(figure('a').currentTime, 700, 'the page goes on');
    figure('a').remove();
    await until(() => messages(figure('b')).length === 1, 'a message of the next one');
    const late = document.createElement('ds-paired');
    late.id = 'ghost';
    boxes.at(-1)?.append(late);
    await until(() => messages(figure('b')).length === 0, 'silence');
  });

  it('is not reported while its diagram may still be loading', async () => {
    const figure = await show(
      `<ds-paired id="a" ${still}></ds-paired><p data-ds-for="later">Prose</p><ds-not-here id="later"></ds-not-here><div id="host" data-ds="toy"></div>`,
    );
    assert.deepEqual(messages(figure('a')), []);
  });
});
