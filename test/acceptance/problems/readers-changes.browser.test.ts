/** A page reports the author's mistakes and no others, whatever a reader does before its checks have run. */
import type { DsDiagram } from '../../../src/elements/base/diagram.ts';
import type { DsSlider } from '../../../src/elements/slider/ds-slider.ts';
import { assert } from '../../assert.ts';
import { until } from '../../until.ts';
import { leave, visitAfter } from '../visit.ts';

/** Deferred checks wait for a background task, so holding those back lets the reader go first. */
const script = `
window.errors = [];
addEventListener('ds-error', ({ detail }) => errors.push(detail.message), true);
const gate = new Promise((resolve) => (window.startChecks = resolve));
const post = window.scheduler?.postTask.bind(scheduler) ?? ((work) => new Promise((go) => setTimeout(go)).then(work));
function postTask(work, how) {
  if (how?.priority !== 'background') return post(work, how);
  // The last timer would start the task anyway.
  clearTimeout(setTimeout(() => {}) - 1);
  return gate.then(() => post(work));
}
Object.defineProperty(window, 'scheduler', { value: { postTask } });`;

async function open(markup: string) {
  const { one, view } = await visitAfter('/demo/blog-post.html', script, {
    edit: (source) => source.replace(/<body>[^]*/, `<body>${markup}`),
  });
  const { errors, startChecks } = view as unknown as { errors: string[]; startChecks(): void };
  const diagram = one<DsDiagram>('#d');
  await until(() => !!diagram.engine, 'the diagram');
  await diagram.firstFrame;
  diagram.play();
  async function slide(value: string | number): Promise<void> {
    await until(() => !!one<DsSlider>('ds-slider').handle, 'the slider');
    await one<DsSlider>('ds-slider').handle!.choose(value, false);
  }
  /** A check reports all its findings in one message, so the author's mistake also shows that it has finished. */
  async function reportsOnly(problems: readonly string[], innocent: RegExp): Promise<void> {
    diagram.pause();
    startChecks();
    for (const problem of problems) await until(() => errors.some((each) => each.includes(problem)), problem);
    assert.deepEqual(
      [...errors.filter((each) => innocent.test(each) || !problems.some((word) => each.includes(word)))],
      [],
    );
  }
  return { one, diagram, slide, reportsOnly, startChecks, errors };
}

/** Each check has one real mistake to find, and one name that is right only with five servers. */
const raft = (children = ''): string => `
  <ds-raft-cluster id="d" view="2d" scenario="none" nodes="5" until="3s" hide="n5 badhide">
    <ds-at time="10ms" do="crash n5"></ds-at><ds-at time="20ms" do="crash badtarget"></ds-at>
    <ds-note time="0s" until="1s" look="n5 badlook" expect="badclaim=1">Five servers.</ds-note>${children}
  </ds-raft-cluster>
  <button commandfor="d" command="--crash n4" data-ds-gesture="tap n4">Crash</button>
  <button commandfor="d" command="--crash n1" data-ds-gesture="tap badgesture">Crash</button>`;
const problems = ['badhide', 'badtarget', 'badlook', 'badclaim', 'badgesture'];
const innocent = /n[45]["”]/;
const slider = '<ds-slider for="d" name="nodes" values="3 5"></ds-slider>';

describe('the checks of a page that a reader changes during playback', () => {
  afterEach(leave);

  it('judge the picture by the author’s value of a step’s slider', async () => {
    const { slide, reportsOnly } = await open(`<ds-steps stage><figure>
      <ds-network-partition id="d" view="2d" scenario="majority-vote" policy="quorum" picture="majority" until="6s"></ds-network-partition>
      <ds-hash-ring id="other" view="2d"></ds-hash-ring></figure><ol>
      <li data-ds-for="d" data-ds-time="0s" data-ds-until="5s"><ds-slider for="d" name="policy" values="dual-primary quorum"></ds-slider></li>
      <li data-ds-for="d" data-ds-time="5500ms" data-ds-picture="badpicture">Later.</li>
      <li data-ds-for="other">A ring.</li></ol></ds-steps>`);
    await slide('dual-primary');
    await reportsOnly(['badpicture'], /can only show/);
  });

  it('ignore a free slider, and a button whose node it has removed', async () => {
    const { one, slide, reportsOnly } = await open(slider + raft());
    await slide(3);
    one('button').click();
    await reportsOnly(problems, innocent);
  });

  it('ignore a challenge’s attempt', async () => {
    const { slide, reportsOnly } = await open(
      `<ds-challenge for="d" time="2s" goal="term=9">${slider}</ds-challenge>${raft()}`,
    );
    await slide(3);
    await reportsOnly(problems, innocent);
  });

  it('ignore the diagram’s switch and its speed menu', async () => {
    const { diagram, reportsOnly } = await open(
      raft('<ds-slider name="nodes" values="3 5" labels="Three; Five"></ds-slider>'),
    );
    const { figure } = diagram.engine.session;
    await until(() => !!figure.switch, 'the switch');
    figure.switch!.choose(0);
    await until(() => diagram.engine.session.varied, 'the choice');
    diagram.engine.view.setSpeed(8);
    await reportsOnly(problems, innocent);
  });

  it('ignore another reader’s permalink', async () => {
    const first = await open(slider + raft());
    await first.slide(3);
    const { hash } = new URL(await first.diagram.permalink());
    leave();
    const { diagram, reportsOnly } = await open(
      `<script>history.replaceState(null, '', location.href + '${hash}')</script>${raft()}`,
    );
    assert.equal(diagram.engine.session.run.settings['nodes'], 3);
    await reportsOnly(problems, innocent);
  });

  it('report a conflict of settings from the page, but not from a slider', async () => {
    const { diagram, slide, errors } = await open(
      `${slider.replace('nodes', 'replicas')}<ds-cap-theorem id="d" view="2d" scenario="none" replicas="5" write-quorum="5"></ds-cap-theorem>`,
    );
    await slide(3);
    await diagram.updateComplete;
    assert.equal(errors.join(), '');
    diagram.setAttribute('replicas', '3');
    await until(() => errors.length > 0, 'the conflict');
  });

  it('leave a companion unavailable while the reader’s run lacks its node', async () => {
    const { one, slide, startChecks, errors } = await open(
      `${slider}<ds-sequence for="d" nodes="n1 n5"></ds-sequence><ds-raft-cluster id="d" view="2d" nodes="5" until="1s"></ds-raft-cluster>`,
    );
    const isUnavailable = () =>
      /Not available after your changes/.test(one('ds-sequence').shadowRoot?.textContent ?? '');
    startChecks();
    await slide(3);
    await until(isUnavailable, 'the note');
    await slide(5);
    await until(() => !isUnavailable(), 'the sequence');
    assert.equal(errors.join(), '');
  });
});
