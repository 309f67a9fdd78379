import { assert } from '../../../../test/assert.ts';
import { BareDiagram, useIdleObservers } from '../../../../test/base/bare-diagram.ts';
import { toy } from '../../../../test/base/toy.ts';
import type { ToyConfig, ToyState } from '../../../../test/base/toy.ts';
import { conceptOf } from '../../../../test/golden.ts';

type Toy = BareDiagram<ToyConfig, ToyState>;

const figure = (attributes: string): string => `
  <ds-toy scenario="none" time="1s" until="4s" auto-pace ${attributes}>
    <ds-at time="500ms" do="crash n1"></ds-at>
    <ds-note time="1s">One beacon is dark.</ds-note>
    <ds-slider name="beacons" values="5 3">Use fewer beacons</ds-slider>
  </ds-toy>`;

/** They differ only in a view setting, which would not restart the run, or end a choice, without `edit`. */
const draft = figure('label="Draft"');
const final = figure('label="Final"');

async function opened(html: string, concept = toy): Promise<Toy> {
  const diagram = new BareDiagram(concept, html);
  await diagram.settled();
  return diagram;
}

const observeFresh = (html: string) => new BareDiagram(toy, html).observe();

/** What can have happened to a diagram before its author edits it. */
const histories: Record<string, (diagram: Toy) => unknown> = {
  'a slider for a setting': ({ session }) => {
    session.reader.edits.set('interval', undefined);
    session.restart();
    session.markup.writeForReader('interval', 200);
  },
  'a slider for a timed action': ({ session }) => {
    session.reader.edits.set('time', (actions) => actions.map((action) => ({ ...action, timeMs: 900 })));
    session.restart();
  },
  'the switch': (diagram) => diagram.moveSwitch(),
  'an action': ({ session }) => session.actions.act('crash', 'n2', undefined, 'user'),
  'a selection': ({ session }) => session.selection.select('node', 'n2'),
  'a seek and a pause': async ({ session }) => {
    await session.clock.seek(3000);
    session.clock.pause('user');
  },
  'a saved run': ({ session }) => session.restore({ ...session.run.recipe, seed: '9' }, 2000),
  'an error in the model': ({ session }) => session.guard(() => assert.fail('The model is broken.')),
};

describe('Editing a session', () => {
  useIdleObservers();

  for (const [history, happen] of Object.entries(histories))
    it(`forgets ${history}`, async () => {
      const diagram = await opened(draft);
      await happen(diagram);
      assert.notDeepEqual(await diagram.observe(), await observeFresh(draft));
      diagram.edit(final);
      assert.deepEqual(await diagram.observe(), await observeFresh(final));
    });

  it('forgets all of them at once, even if the markup stays the same', async () => {
    const diagram = await opened(final);
    for (const happen of Object.values(histories)) {
      await happen(diagram);
      await diagram.settled();
    }
    diagram.edit(final);
    assert.deepEqual(await diagram.observe(), await observeFresh(final));
  });

  it('forgets the times that the waits of the old markup found', async () => {
    const waiting = (interval: string): string =>
      figure(`interval="${interval}"`).replace('<ds-slider', '<ds-at time="1s" when="blinks>5"></ds-at>$&');
    const diagram = await opened(waiting('500ms'));
    assert.ok(diagram.session.run.recipe.timing);
    diagram.edit(waiting('300ms'));
    assert.deepEqual(await diagram.observe(), await observeFresh(waiting('300ms')));
  });

  it('ends an introduction for a new `time`, which only seeks in an open diagram', async () => {
    const concept = await conceptOf('network-partition');
    const timed = '<ds-network-partition time="1s"></ds-network-partition>';
    const diagram = new BareDiagram(concept, '<ds-network-partition></ds-network-partition>');
    assert.equal((await diagram.observe()).mode, 'standalone');
    diagram.edit(timed);
    assert.deepEqual(await diagram.observe(), await new BareDiagram(concept, timed).observe());
  });

  it('builds as few runs as a new diagram does, and fires no events, however many settings change', async () => {
    let created = 0;
    const create: typeof toy.model.create = (config, world) => {
      created += 1;
      return toy.model.create(config, world);
    };
    const diagram = await opened('<ds-toy time="1s"></ds-toy>', { ...toy, model: { ...toy.model, create } });
    const createdForNew = created;
    created = 0;
    diagram.edit('<ds-toy time="2s" seed="2" beacons="3" interval="300ms" paused></ds-toy>');
    await diagram.settled();
    assert.equal(created, createdForNew);
    assert.deepEqual(diagram.fired, []);
  });

  it('discards a run that was built from half of the new markup', async () => {
    const diagram = await opened(draft);
    const { session } = diagram;
    session.edit(() => {
      assert.equal(session.run.recipe.settings['label'], 'Draft');
      session.markup.writeForReader('label', 'Final');
    });
    assert.equal(session.run.recipe.settings['label'], 'Final');
  });

  it('starts a new edition, so that the layout gives up the room of the old text', async () => {
    const diagram = await opened(draft);
    const { edition } = diagram.session;
    diagram.edit(final);
    assert.notEqual(diagram.session.edition, edition);
  });
});
