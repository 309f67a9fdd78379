import { assert } from '../../../test/assert.ts';
import { storyOf } from '../../../test/stories.ts';
import type { Concept } from '../concept.ts';
import { unfitPictures } from '../checks/unfit-pictures.ts';
import { planReading } from '../markup/reading-plan.ts';
import type { StepRequest } from '../markup/reading-plan.ts';
import { momentOf } from '../moment.ts';
import { resolveSettings } from '../settings/resolve-settings.ts';
import { readSettings, specsOf } from '../settings/specs.ts';
import { startRun } from '../story.ts';
import { inEnglish } from '../text/message.ts';
import { choosePicture } from './choose-picture.ts';
import { includes, shows } from './layers.ts';

const plain = await storyOf('raft-cluster', {}, []);
const { draw } = plain.concept.pictures.whole;
const upTo = (most: number, otherwise?: string) => ({
  fits: ({ state }: { state: unknown }) => plain.concept.nodes(state).length <= most,
  text: `up to ${most} servers` as never,
  ...(otherwise && { otherwise }),
});

/** A cluster with pictures of its own, so that these tests do not depend on the real ones. */
const concept: Concept<object, unknown> = {
  ...plain.concept,
  scenarios: new Map([
    ['default', { actions: [], stillMs: 0 }],
    ['told', { actions: [], stillMs: 0, picture: 'three' }],
  ]),
  pictures: {
    whole: { draw },
    five: { draw, limit: upTo(5), isCropped: true },
    three: { draw, limit: upTo(3, 'five'), omits: ['logs'], follows: true },
  },
  impliedPicture: ({ follows }) => (follows ? 'three' : 'five'),
};

function diagram(attributes: Record<string, string>, written: readonly Partial<StepRequest>[] = [], later = []) {
  const specs = specsOf(concept);
  const settings = resolveSettings(
    readSettings(specs, (name) => attributes[name]),
    concept,
  );
  const steps = written.map((step) => ({ timeMs: null, untilMs: null, commands: [], ...step }));
  const plan = planReading(steps, () => concept.pace, 0, 1000);
  const recipe = { ...plain.recipe, settings: settings.values, actions: [...plan.actions, ...later] };
  const story = { ...plain, concept, specs, recipe };
  return {
    chosen: choosePicture(concept, momentOf(story, startRun(story), { settings, step: steps[0] })),
    problems: async () =>
      (await unfitPictures(story, { settings, steps, plan, endMs: 1000 })).map(
        ({ step, phrase }) => `${step}: ${inEnglish(phrase)}`,
      ),
  };
}

describe('the choice of a picture', () => {
  it('prefers the step, then the attribute, then the scenario', () => {
    const told = { scenario: 'told', nodes: '3' };
    assert.equal(diagram({ nodes: '3' }).chosen.name, 'whole');
    assert.equal(diagram(told).chosen.name, 'three');
    assert.equal(diagram({ ...told, picture: ' Five ' }).chosen.name, 'five');
    assert.equal(diagram({ ...told, picture: 'five' }, [{ picture: '“WHOLE”' }]).chosen.name, 'whole');
    assert.equal(diagram({ ...told, hide: 'terms' }, [{ picture: 'auto' }]).chosen.name, 'five');
  });

  it('falls back to the first substitute that fits, with its layers and labels', () => {
    const names = ['3', '4', '6'].map((nodes) => diagram({ nodes, picture: 'three' }).chosen.name);
    assert.deepEqual(names, ['three', 'five', 'whole']);
    const { moment, follows, isCropped } = diagram({ nodes: '4', picture: 'three' }).chosen;
    assert.deepEqual([shows(moment, 'logs'), follows, isCropped], [true, false, true]);
  });

  it('is not changed by hide or follow once a picture is named', () => {
    const { name, moment, isCropped, follows } = diagram({ picture: 'whole', hide: 'terms', follow: '' }).chosen;
    assert.deepEqual([name, isCropped, follows], ['whole', false, true]);
    assert.deepEqual([includes(moment, 'terms'), shows(moment, 'terms')], [true, false]);
  });

  it('follows from hide and follow if none is named, and then has every layer that they leave', () => {
    assert.equal(diagram({ hide: 'heading legend' }).chosen.name, 'whole');
    assert.equal(diagram({ hide: 'terms' }).chosen.name, 'five');
    const { name, moment, isCropped } = diagram({ nodes: '3', hide: 'terms', follow: '' }).chosen;
    assert.deepEqual([name, isCropped, shows(moment, 'logs'), includes(moment, 'terms')], ['three', true, true, false]);
  });
});

describe('the check of pictures', () => {
  it('accepts pictures that fit, and those that the author did not name', async () => {
    for (const attributes of [{ nodes: '3', picture: 'three' }, { scenario: 'told' }, { follow: '' }])
      assert.deepEqual(await diagram(attributes as never).problems(), []);
  });

  it('names the limit and the substitute, once for all the steps that share the picture', async () => {
    assert.deepEqual(await diagram({ picture: 'three' }, [{ timeMs: 0 }, { timeMs: 100 }]).problems(), [
      '-1: picture="three" can only show up to 3 servers, so “five” is drawn instead. Change the system, or choose another picture',
    ]);
  });

  it('finds the step in which the system outgrows its picture', async () => {
    const grown = (picture: string) =>
      diagram({ nodes: '3', picture: 'three' }, [
        { timeMs: 0 },
        { timeMs: 600, commands: [{ action: 'add' }], picture },
      ]);
    assert.match((await grown('three').problems()).join(), /^1: data-ds-picture="three" .* so at 600 ms “five”/);
    assert.deepEqual(await grown('five').problems(), []);
  });

  it('blames only the step that names a picture, however many actions it has', async () => {
    const step = { timeMs: 0, untilMs: 900, picture: 'three' };
    const { problems } = diagram({ picture: 'whole' }, [step], [{ timeMs: 500, action: 'add' }] as never);
    assert.deepEqual(
      (await problems()).map((each) => each.slice(0, 18)),
      ['0: data-ds-picture'],
    );
  });

  it('finds an action after the last step has rested', async () => {
    const step = { timeMs: 0, untilMs: 100 };
    const { problems } = diagram({ nodes: '3', picture: 'three' }, [step], [{ timeMs: 500, action: 'add' }] as never);
    assert.match((await problems()).join(), /^-1: picture="three" .* at 500 ms/);
  });

  it('suggests a name for an unknown picture in a step, which keeps the picture of the diagram', async () => {
    const { chosen, problems } = diagram({ picture: 'five' }, [{ picture: 'thre' }]);
    assert.equal(chosen.name, 'five');
    assert.deepEqual(await problems(), [
      '0: data-ds-picture="thre" is not one of auto, whole, five, three; using five. Did you mean data-ds-picture="three"?',
    ]);
  });
});
