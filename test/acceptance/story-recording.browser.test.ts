/** Writing a story by acting on a diagram, in the playground and the system editor. */
import { readFence } from '../../src/fences/fence.ts';
import { assert } from '../assert.ts';
import { clear, figureIn, firstLike, frames, put, representatives, until } from './support.ts';
import type { Figure } from './support.ts';
import { leave, visit } from './visit.ts';

const caption = 'It <b>fails</b> & "stops" ```';
const system = (text: string): string => `system.html#${new URLSearchParams({ text })}`;

const cases = [
  {
    name: 'the playground',
    address: 'playground.html#element=ds-raft-cluster&view=2d&scenario=none&paused=&until=400ms',
    node: 'n1',
    groups: 'n1,n2 | n3,n4,n5',
  },
  { name: 'a flowchart', address: system('flowchart LR\n users --> api["The<br>API"] --> db[(Orders)]'), node: 'db' },
  { name: 'pasted HTML', address: system('<ds-system flow="users > db" until="400ms"></ds-system>'), node: 'db' },
];

async function open(address: string) {
  const page = await visit(address);
  const figure = (): Figure => page.one<Figure>('#stage > *');
  await until(() => page.one('#snippet').textContent !== '' && 'ready' in figure(), 'the diagram');
  await figure().ready;
  figure().pause();
  return { ...page, figure, field: page.one<HTMLTextAreaElement>('#story, #text') };
}

describe('story recording', () => {
  afterEach(leave);
  afterEach(clear);

  for (const { name, address, node, groups } of cases) {
    it(`records, copies, reopens and edits a story in ${name}`, async function () {
      const { one, figure, field, view } = await open(`/demo/${address}`);
      await figure().seek(399.125);
      assert.equal(figure().act('crash', 'nobody').ok, false);
      assert.ok(figure().act('crash', node).ok);
      if (groups) assert.ok(figure().act('cut', undefined, { groups }).ok);
      const { hash } = figure().snapshot();
      await until(() => field.value.includes(`<ds-at time="399.125ms" do="crash" target="${node}">`), 'the line');
      one<HTMLInputElement>('#caption').value = caption;
      one('.caption-form button').click();
      await until(() => view.location.hash.includes('ds-note'), 'the draft');
      assert.equal(figure().snapshot().actions.length, groups ? 2 : 1);
      assert.equal(figure().playing, false);

      const [script, markup] = one('#snippet').textContent.split('</script>');
      assert.match(script!, /^<script type="module" src="http.*ds-elements\.js">$/);
      const pasted = figureIn(put(markup!.replace(/<ds-[a-z-]+/, '$& paused loading="eager"')));
      await pasted.ready;
      assert.equal(pasted.hasAttribute('time'), false);
      assert.ok(pasted.duration > 400, 'the story runs long enough to show the effect');
      await pasted.seek(399.125);
      assert.equal(pasted.snapshot().hash, hash);
      assert.deepEqual(pasted.notes, [{ time: 399.125, until: Infinity, text: caption }]);

      one('#form-markdown').click();
      await until(() => one('#snippet').textContent.includes('data-ds-fences'), 'the Markdown');
      const fence = readFence('ds', /^````ds\n([^]*)\n````$/m.exec(one('#snippet').textContent)![1]!)!;
      assert.deepEqual(fence.problems, []);
      assert.ok(JSON.stringify(fence.nodes).includes(JSON.stringify(caption)));

      one('#link').click();
      const again = await open(view.location.href);
      assert.equal(again.field.value, field.value);
      again.field.value = field.value.replace(/<ds-at.*/g, '');
      again.field.dispatchEvent(new Event('change'));
      await until(() => again.figure().snapshot().actions.length === 0, 'a run without the deleted lines');
    });
  }
});

describe('a bare tag in the playground', () => {
  let page: Awaited<ReturnType<typeof open>>;
  before(async () => void (page = await open('/demo/playground.html#view=2d&paused=')));
  after(leave);
  afterEach(clear);

  async function show(tag: string, more = ''): Promise<void> {
    const before = page.figure();
    page.view.location.hash = `element=${tag}&view=2d&paused=${more}`;
    await until(() => page.figure() !== before && page.figure().matches(':defined'), tag);
    await page.figure().ready;
    await frames(2);
  }

  async function paste(markup: string): Promise<Figure> {
    const pasted = figureIn(put(markup.replace(/<ds-[a-z-]+/, '$& loading="eager"')));
    await pasted.ready;
    return pasted;
  }

  const stateOf = (figure: Figure) => [figure.scenario, figure.picture, figure.currentTime, figure.snapshot().hash];

  async function assertCopyMatches(when: string): Promise<void> {
    await frames(2);
    await page.figure().ready;
    const pasted = await paste(page.one('#snippet').textContent.split('</script>')[1]!);
    await pasted.seek(page.figure().snapshot().time);
    assert.deepEqual(stateOf(pasted), stateOf(page.figure()), when);
    clear();
  }

  function enter(selector: string, value: string): void {
    const field = page.one<HTMLInputElement>(selector);
    field.value = value;
    for (const type of ['input', 'change']) field.dispatchEvent(new Event(type));
  }

  it('starts over only for a setting that has another introduction', async () => {
    await show('ds-hash-ring');
    const before = page.figure();
    await before.seek(before.currentTime + 500);
    enter('#attribute-label', 'Ring');
    await assertCopyMatches('with a label');
    assert.ok(page.figure() === before);
    enter('#attribute-picture', 'whole');
    await assertCopyMatches('with a picture');
    page.one('#attributes .plain').click();
    await frames(2);
    const bare = page.figure();
    enter('#attribute-label', '');
    await frames(2);
    assert.ok(page.figure() === bare, 'without any attribute');
  });

  for (const { tag, node } of representatives) {
    it(`keeps the run of <${tag}> that an action was recorded in, and always plays what it copies`, async () => {
      const { figure, field } = page;
      await show(tag);
      await figure().seek(Math.round(figure().currentTime + figure().pace / 2));
      assert.ok(figure().act('crash', firstLike(node)).ok);
      const recorded = stateOf(figure());
      await until(() => field.value.includes('crash'), 'the line');
      await assertCopyMatches('with the line');
      assert.deepEqual(stateOf(figure()), recorded);

      enter('#story', '');
      page.one('#attributes .plain').click();
      enter('#attribute-view', '2d');
      page.one('#attribute-paused').click();
      await assertCopyMatches('bare again');
      enter('#attribute-time', '100ms');
      await assertCopyMatches('with a time');
      enter('#attribute-time', '');
      await assertCopyMatches('without the time');
      enter('#attribute-scenario', 'default');
      await assertCopyMatches('with the default scenario');
      assert.equal(figure().scenario, 'default');
    });

    it(`replays a link to a run of <${tag}> in its default scenario`, async () => {
      const saved = await paste(`<${tag} id="figure" view="2d" time="100ms" paused></${tag}>`);
      assert.ok(saved.act('crash', node).ok);
      await show(tag, `&${new URL(saved.permalink()).hash.slice(1)}`);
      assert.deepEqual(stateOf(page.figure()), stateOf(saved));
      await assertCopyMatches('from the link');
    });
  }
});
