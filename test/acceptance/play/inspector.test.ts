/** Presses each action in the inspector of every kind of node, and looks at where the buttons are afterwards. */
import { listedActions, offeredActions } from '../../../src/story/action-spec.ts';
import { placeActions, rowsOf, splitFields } from '../../../src/story/inspector-places.ts';
import type { ActionPlaces } from '../../../src/story/inspector-places.ts';
import { controlWords } from '../../../src/languages/en/base.ts';
import { addDefaults } from '../../../src/story/text/strings.ts';
import { assert } from '../../assert.ts';
import { useIdleObservers } from '../../base/bare-diagram.ts';
import { slugs } from '../../golden.ts';
import { offersOf, opened, press } from './experiments.ts';
import type { Played } from './experiments.ts';

const inspect = ({ descriptions, moment }: Played, id: string) => descriptions.inspect?.(moment, 'node', id);

const placesOf = (session: Played, id: string, before: ActionPlaces = new Map()) =>
  placeActions(before, inspect(session, id)?.actions ?? [], listedActions(session.concept.actions));

/** The labels of the buttons, row by row. */
const labelsOf = ({ moment }: Played, places: ActionPlaces): string[][] =>
  Object.values(rowsOf(places)).map((row) => row.map(({ label }) => moment.text(label)));

const opposites = [
  ['Crash', 'Restart'],
  ['Slow down', 'Repair', 'Restart', 'Thaw'],
  ['Cut', 'Heal'],
];

describe('the inspector', () => {
  useIdleObservers();
  addDefaults('en', controlWords);

  for (const slug of slugs.filter((each) => each !== 'script'))
    it(`of <ds-${slug}> opens on a few actions, and keeps them in their places after each press`, async () => {
      const session = await opened(slug, 'scenario="default"');
      const nodes = session.concept.nodes(session.state);
      const kinds = new Map(nodes.map((id) => [String(inspect(session, id)?.actions), id]));

      for (const id of kinds.values()) {
        session.run.restart();
        const places = placesOf(session, id);
        const before = labelsOf(session, places);
        assert.ok(before[1]!.length <= 3, `${id} opens on ${before[1]}`);
        assert.ok(!before.slice(0, 2).flat().includes('Wipe disk'));
        if (places.has('power')) assert.equal(before[0]![0], 'Crash');

        for (const offer of offersOf(session).filter(({ target }) => target === id)) {
          session.run.restart();
          press(session, offer);
          const after = labelsOf(session, placesOf(session, id, places));
          for (const [row, labels] of before.entries())
            for (const [at, label] of labels.entries()) {
              const allowed = opposites.find((each) => each.includes(label)) ?? [label];
              assert.ok(allowed.includes(after[row]![at]!), `${offer.action} turns ${label} into ${after[row]![at]}`);
            }
        }
      }
    });

  for (const slug of slugs.filter((each) => each !== 'script'))
    it(`of <ds-${slug}> and its bar both say Restart for a node that is down`, async () => {
      const session = await opened(slug, 'scenario="none"');
      const id = session.concept
        .nodes(session.state)
        .find((each) => inspect(session, each)?.actions.includes('crash'))!;
      assert.ok(press(session, { action: 'crash', target: id }).ok);

      assert.equal(labelsOf(session, placesOf(session, id))[0]![0], 'Restart');
      for (const { action, verb } of offeredActions(session.concept.actions, session.moment))
        if (verb && action === 'recover') assert.match(session.moment.text(verb.label), /^Restart\b/);
    });

  it('folds the markup that would correct a guess about a part', async () => {
    const session = await opened('system', 'flow="users > api > redis, postgres"');
    const api = session.concept.nodes(session.state).find((id) => session.moment.name(id) === 'api')!;
    const { facts, details } = splitFields(inspect(session, api)!.fields, 'node');

    assert.ok(facts.length <= 4 && facts.every(({ value }) => !value.includes('<')));
    assert.ok(details.some(({ value }) => value.includes('<ds-node')));
  });
});
