/** On a named figure, an edit changes only what it names. */
import type { Diagram } from '../../../src/document/source/diagram.ts';
import { attributeOf } from '../../../src/models/kernel/settings.ts';
import { quoted } from '../../../src/scene/escape.ts';
import { chosenReadouts } from '../../../src/story/figure/readouts.ts';
import { playedSpan } from '../../../src/story/figure/span.ts';
import { loadSwitch } from '../../../src/story/figure/switch.ts';
import { startRun } from '../../../src/story/story.ts';
import { titlesOf } from '../../../src/story/text/titles.ts';
import { assert } from '../../assert.ts';
import { slugs } from '../../golden.ts';
import { sample } from '../../sample.ts';
import { figureNames, open, positionsOf, sharedFigure, tagOf } from './support.ts';

const switchOf = (diagram: Diagram) =>
  loadSwitch(diagram, { ...diagram.story, recipe: { ...diagram.story.recipe, actions: diagram.recipe.actions } });

async function aspectsOf(diagram: Diagram) {
  const { concept, settings, story, rehearsal } = diagram;
  const { state } = startRun(story).timeline;
  const control = (await switchOf(diagram))!;
  return {
    ...playedSpan(diagram)!,
    heading: titlesOf(concept, settings, story.text).heading,
    picture: settings.get('picture'),
    readouts: chosenReadouts(diagram, story.text),
    names: [...concept.nodes(state)].map(story.nameOf.at(state)),
    system: [story.recipe.seed, ...Object.keys(concept.settings).map((name) => story.recipe.settings[name])],
    actions: story.recipe.actions,
    captions: rehearsal!.beats.map(({ fromMs, text }) => ({ fromMs, text })),
    paces: rehearsal!.paces,
    question: [control.label, control.positionIn(story.recipe)],
  };
}

const textsOf = ({ captions }: { captions: { text: string }[] }) => captions.map(({ text }) => text);

/** Each edit makes its own assertions. */
async function editsOf(slug: string, name: string): Promise<(() => Promise<void>)[]> {
  const diagram = await sharedFigure(slug, name);
  const before = await aspectsOf(diagram);
  const edited = async (attributes: string, children = '', beside = '') =>
    aspectsOf(await open(tagOf(slug, name, attributes, children) + beside));
  const changes = (expected: object, attributes: string, children?: string, beside?: string) => async () =>
    assert.deepEqual(await edited(attributes, children, beside), { ...before, ...expected }, attributes);
  const middleMs = Math.round((before.openMs + before.endMs) / 2);
  const [node] = diagram.concept.nodes(startRun(diagram.story).timeline.state);
  // Raft's `whole` has room only for short names.
  const picture = slug === 'raft-cluster' ? 'failover' : 'whole';
  return [
    changes({ heading: 'Mine', picture, readouts: [] }, `label="Mine" picture="${picture}" readout="none"`),
    changes({ openMs: middleMs, endMs: Infinity }, `time="${middleMs}ms" until="never"`),
    changes({ endMs: middleMs }, `until="${middleMs}ms" loop`),
    changes(
      {},
      'id="a" sync="b"',
      '<ds-chart></ds-chart>',
      `${tagOf(slug, name, 'id="b"')}<ds-value for="a"></ds-value><button commandfor="a" command="--play"></button>`,
    ),
    async () => {
      const after = await edited(`names="${node}=Zed"`);
      const restored = textsOf(after).map((text) => text.replaceAll('Zed', before.names[0]!));
      assert.deepEqual(restored, textsOf(before));
      const names = ['Zed', ...before.names.slice(1)];
      // A role stays a role in an action once no node is named after it.
      const actions = before.actions.map((each, at) =>
        after.actions[at]?.target === 'coordinator' ? { ...each, target: 'coordinator' } : each,
      );
      assert.deepEqual(after, { ...before, names, actions, captions: after.captions, paces: after.paces });
    },
    async () => {
      // A caption of the same length needs the same time.
      const [first, ...others] = before.captions;
      const text = 'x'.repeat(first!.text.length);
      const note = `<ds-note time="${first!.fromMs}ms">${text}</ds-note>`;
      await changes({ captions: [{ ...first, text }, ...others] }, '', note)();
    },
    async () => {
      const action = { timeMs: before.endMs + 1, action: 'crash', target: node };
      const after = await edited('', `<ds-at time="${action.timeMs}ms" do="crash ${node}"></ds-at>`);
      const { endMs, captions, paces } = after;
      assert.ok(endMs > action.timeMs);
      assert.deepEqual(textsOf(after).slice(0, before.captions.length), textsOf(before));
      assert.deepEqual(after, { ...before, actions: [...before.actions, action], endMs, captions, paces });
    },
  ];
}

/** Writing the setting that the switch varies has the same effect as pressing the switch. */
async function assertAttributeActsAsSwitch(slug: string, name: string): Promise<void> {
  const [diagram, other] = await positionsOf(await sharedFigure(slug, name));
  const written = [...diagram.settings.specs].flatMap(([setting, spec]) => {
    const value = other.story.recipe.settings[setting];
    if (value === diagram.story.recipe.settings[setting] || value === false) return [];
    return `${attributeOf(setting, spec)}=${quoted(value === Infinity ? 'never' : String(value))}`;
  });
  // No attribute changes an action, or turns off what the figure turns on.
  if (written.length === 0) return;
  const untilEnd = async (each: Diagram) => {
    const aspects = await aspectsOf(each);
    return { ...aspects, actions: aspects.actions.filter(({ timeMs }) => timeMs <= aspects.endMs) };
  };
  assert.deepEqual(await untilEnd(await open(tagOf(slug, name, written.join(' ')))), await untilEnd(other));
}

const named = await Promise.all(slugs.map(async (slug) => [slug, await figureNames(slug)] as const));

describe('an edit', () => {
  for (const [slug, names] of named)
    for (const name of names)
      it(`of ${slug} ${name} changes only what it names`, async () => {
        // The same code applies these edits to every figure, so each gets one of them.
        for (const check of sample(await editsOf(slug, name), 1, name)) await check();
        await assertAttributeActsAsSwitch(slug, name);
      });

  it('of network-partition before the opening moves the opening', async () => {
    const diagram = await open(tagOf('network-partition', 'split-brain', '', '<ds-note time="5ms">Early</ds-note>'));
    assert.equal(playedSpan(diagram)!.openMs, 5);
    assert.equal(diagram.rehearsal!.beats[0]!.text, 'Early');
  });

  it('of network-partition that defeats the story leaves out its captions', async () => {
    const diagram = await open(tagOf('network-partition', 'split-brain', 'partition-at="never"'));
    assert.ok(diagram.rehearsal!.beats.every(({ text }) => !/breaks|each side|lost/i.test(text)));
  });

  it('that adds a reading step to network-partition keeps the scenario’s own times', async () => {
    const diagram = await open(`${tagOf('network-partition', 'split-brain', 'id="a"')}<p data-ds-for="a">One</p>`);
    assert.deepEqual([playedSpan(diagram), startRun(diagram.story).pace], [null, diagram.concept.pace]);
  });
});
