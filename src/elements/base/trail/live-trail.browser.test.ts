import { assert } from '../../../../test/assert.ts';
import { until } from '../../../../test/until.ts';
import '../../raft-cluster/ds-raft-cluster.ts';
import type { DsRaftCluster } from '../../raft-cluster/ds-raft-cluster.ts';

/** As a phone shows it. */
const election = ['Heartbeat: never sent', 'Server 3 times out', 'Vote request'];

describe('trail', () => {
  let page: HTMLElement;
  let diagram: DsRaftCluster;
  const all = (selector: string) => [...diagram.shadowRoot!.querySelectorAll(selector)];
  const items = () => all('ol[part=trail] li').map((item) => item.textContent.replace(/\s+/g, ' ').trim());
  const listed = () => until(() => items().length > 0, 'the list');

  async function show(attributes: string, after = '', width = 390): Promise<void> {
    page = document.body.appendChild(document.createElement('div'));
    page.style.width = `${width}px`;
    page.innerHTML = `<ds-raft-cluster id="a" view="2d" scenario="none" nodes="3" client-rate="0" jitter="0"
      time="800ms" paused ${attributes}><ds-at time="450ms" do="crash leader"></ds-at></ds-raft-cluster>${after}`;
    diagram = page.querySelector('ds-raft-cluster')!;
    await diagram.ready;
  }

  afterEach(() => page.remove());

  it('loads no code on a diagram without it', async () => {
    await show('');
    assert.deepEqual(all('[part=trail]'), []);
    assert.ok(!performance.getEntriesByType('resource').some(({ name }) => /live-trail\.ts|story\/trail\//.test(name)));
  });

  it('lists the steps as the description of the picture, and numbers them in it', async () => {
    await show('trail', '', 760);
    await listed();
    assert.deepEqual(items(), [
      '1. Server 1 crashes',
      '2. Server 1 to Server 3: Heartbeat: never sent',
      '3. Server 3 times out',
      '4. Server 3 to Server 2: Vote request',
      '5. Server 2 to Server 3: Yes vote',
    ]);
    assert.equal(all('[part=nodes]')[0]!.getAttribute('aria-describedby'), `${all('[part=trail]')[0]!.id} help`);
    const written = all('.type')[0]!.textContent.replace(/\s+/g, ' ');
    // Beside the list, only what is missing and the result have words.
    for (const words of ['Heartbeat: never sent', 'New leader']) assert.ok(written.includes(words), words);
    const discs = all('.disc').map((disc) => disc.textContent.trim());
    for (const number of ['1', '2', '3', '4', '5']) assert.ok(discs.includes(number), number);
  });

  it('is shown only while paused, and does not change the height of the diagram', async () => {
    await show('');
    const stage = all('.stage')[0]!;
    const before = [stage.clientHeight, diagram.offsetHeight];
    diagram.trail = true;
    await listed();
    assert.deepEqual([stage.clientHeight, diagram.offsetHeight], before);
    diagram.play();
    await until(() => items().length === 0 && all('.disc').length === 0, 'the plain picture');
    diagram.pause();
    await listed();
    diagram.trail = false;
    await until(() => all('[part=trail]').length === 0, 'the list to go');
  });

  it('follows a seek and the actions of the reader', async () => {
    await show('trail');
    await listed();
    await diagram.seek(400);
    await until(() => items().length === 0, 'no trail');
    diagram.act('cut', 'leader');
    await diagram.seek(900);
    await until(() => items().some((item) => item.endsWith(': lost')), 'lost heartbeats');
  });

  it('can be asked for by a reading step', async () => {
    await show('', '<p data-ds-for="a" data-ds-time="800ms" data-ds-until="800ms" data-ds-trail>Text</p>');
    await listed();
    assert.equal(items().length, election.length);
    // On a phone, the picture keeps the list's room.
    assert.ok(all('[part=trail]')[0]!.matches('.vh'));
  });

  it('is written only once in a figure, which leaves the list to screen readers', async () => {
    await show('trail auto-pace until="800ms"', '', 760);
    diagram.seek(800);
    await listed();
    assert.ok(all('[part=trail]')[0]!.matches('.vh'));
    assert.match(all('.type')[0]!.textContent, /Vote\srequest/);
  });

  it('is translated', async () => {
    await show('trail lang="de"');
    await listed();
    assert.match(items()[0]!, /Server 1 an Server 3: Heartbeat: nie gesendet/);
  });

  it('is printed, even during playback', async () => {
    await show('trail');
    await listed();
    diagram.play();
    await until(() => items().length === 0, 'playback');
    dispatchEvent(new Event('beforeprint'));
    const lines = all('.canvas text').map((text) => text.textContent);
    const printed = [items().length, lines.join(' ').includes('New leader')];
    dispatchEvent(new Event('afterprint'));
    // Paper has room for all the steps.
    assert.deepEqual(printed, [5, true]);
  });

  it('is in an exported image and its description', async () => {
    await show('trail');
    const svg = await (await diagram.toImage({ type: 'svg' })).text();
    for (const step of election) assert.ok(svg.includes(`. ${step}</text>`), step);
    assert.ok(svg.includes('1. Server 1 to Server 3: Heartbeat: never sent'));
  });
});
