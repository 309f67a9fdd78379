/** A tag stays the same diagram, whatever is put in it or beside it. */
import { openStory, prepare } from '../../../src/document/source/diagram.ts';
import type { Diagram } from '../../../src/document/source/diagram.ts';
import { findFigures } from '../../../src/document/source/figures.ts';
import { roleOf } from '../../../src/models/kernel/action-table.ts';
import { momentOf } from '../../../src/story/moment.ts';
import { pictureOf } from '../../../src/story/picture/picture-of.ts';
import { loadCaptions } from '../../../src/story/still/captions.ts';
import { startRun } from '../../../src/story/story.ts';
import { assert } from '../../assert.ts';
import { conceptOf, slugs } from '../../golden.ts';
import { pairs } from '../../sample.ts';
import { documentedTags } from './documented-tags.ts';

interface Addition {
  readonly attributes?: string;
  readonly inside?: string;
  readonly beside?: string;
}

/** Opens the diagram with the id `shown`, in a page that has a tag with the id `tag`. */
async function open(
  slug: string,
  own: string,
  { attributes = '', inside = '', beside = '' }: Addition = {},
  shown = 'tag',
) {
  const concept = await conceptOf(slug);
  await concept.loadDependencies?.();
  const { figures } = findFigures(`<ds-${slug} id="tag" ${own} ${attributes}>${inside}</ds-${slug}>${beside}`);
  const all = figures.map((figure) => prepare(figure, concept));
  return openStory(
    all.find(({ figure }) => figure.id === shown)!,
    all,
    null,
  );
}

function momentAt(diagram: Diagram, ms: number) {
  const run = startRun(diagram.story);
  run.seek(ms);
  return { run, moment: momentOf(diagram.story, run, diagram) };
}

/** The run, the names and the picture at a time. */
async function seenAt(diagram: Diagram, ms: number) {
  const { concept, settings, story } = diagram;
  const { run, moment } = momentAt(diagram, ms);
  await concept.growth?.load(moment);
  return {
    actions: story.recipe.actions,
    hash: run.timeline.hash(),
    names: concept.nodes(moment.state).map((id) => moment.name(id)),
    subtitle: concept.subtitle(moment),
    picture: settings.get('picture'),
    // A figure plays more slowly under a longer caption.
    drawn: JSON.stringify(pictureOf(concept, { ...moment, usPerViewingMs: concept.pace })),
  };
}

type Seen = Awaited<ReturnType<typeof seenAt>>;

/** The additions for one of the kinds of tag, each with the parts of what is seen that it names. */
function additionsTo(
  slug: string,
  own: string,
  kinds: readonly string[],
  tag: Diagram,
  ms: number,
): [Addition, (keyof Seen)[]][] {
  const { concept } = tag;
  const { moment } = momentAt(tag, ms);
  const [node] = concept.nodes(moment.state);
  const [readout] = Object.keys(concept.readouts(moment));
  const [live] = Object.entries(concept.settings).find(([, spec]) => spec.change === 'live') ?? ['speed'];
  const renaming = own.includes('names=') ? [] : [`names="${node}=Ada"`];
  const quiet: Addition[] = [
    { inside: '<ds-note time="0s">First.</ds-note>' },
    { inside: '<ds-note>Last.</ds-note>' },
    { inside: `<ds-note time="0s">It is <ds-value name="${readout}"></ds-value>.</ds-note>` },
    { inside: `<ds-chart name="${readout}"></ds-chart>` },
    { inside: '<ds-sequence></ds-sequence>' },
    { beside: `<ds-chart for="tag" name="${readout}"></ds-chart>` },
    { beside: `<ds-slider for="tag" name="${live}"></ds-slider>` },
    { beside: '<button commandfor="tag" command="--pause">Pause</button>' },
    { beside: `<ds-${slug} sync="tag"></ds-${slug}>` },
    ...[`until="${Math.ceil(ms) + 1}ms"`, 'time="1ms"', 'paused', 'label="Ours"', 'hide="legend"', 'readonly']
      .concat(concept.expects?.[0] ? `expect="${concept.expects[0]}"` : [])
      .map((attributes) => ({ attributes })),
  ];
  const all: [Addition, (keyof Seen)[]][] = [
    ...quiet.map((each): [Addition, []] => [each, []]),
    [{ attributes: `hide="${node}"` }, ['drawn']],
    [{ attributes: 'follow' }, ['drawn']],
  ];
  // All diagrams share the code that reads their markup, so one of them gets every addition in every kind of tag.
  const spread = pairs(slug === 'raft-cluster' ? [own] : kinds, all, slug);
  return [
    ...spread.filter(([kind]) => kind === own).map(([, each]) => each),
    ...renaming.map((attributes): [Addition, (keyof Seen)[]] => [{ attributes }, ['names', 'subtitle', 'drawn']]),
  ];
}

/** A bare tag, one about a setting, one with a fault, a figure, another scenario, and an empty story. */
async function kindsOf(slug: string): Promise<string[]> {
  const { scenarios, usualFaults = [] } = await conceptOf(slug);
  const named = [...scenarios].filter(([name]) => !/^(?:intro|default|none)/.test(name));
  const names = [named.find(([, { figure }]) => figure)?.[0], named.find(([, { figure }]) => !figure)?.[0], 'none'];
  return [
    '',
    ...(new Map(documentedTags).get(slug) ?? []).filter(Boolean).slice(-1),
    ...usualFaults.slice(0, 1).map((fault) => `fault="${fault}"`),
    ...names.filter((name) => name && scenarios.has(name)).map((name) => `scenario="${name}"`),
    ...(slug === 'system' ? ['flow="users > api > db"'] : []),
  ];
}

const simulated = slugs.filter((slug) => slug !== 'script');

describe('a tag with something added', () => {
  for (const slug of simulated)
    it(`keeps the run, the names and the picture of every kind of <ds-${slug}>`, async () => {
      const changed = [];
      const kinds = await kindsOf(slug);
      for (const own of kinds) {
        const tag = await open(slug, own);
        const ms = tag.stillMs;
        const before = await seenAt(tag, ms);
        for (const [addition, named] of additionsTo(slug, own, kinds, tag, ms)) {
          const after = await seenAt(await open(slug, own, addition), ms);
          const parts = (Object.keys(before) as (keyof Seen)[]).filter(
            (part) => !named.includes(part) && JSON.stringify(before[part]) !== JSON.stringify(after[part]),
          );
          if (parts.length > 0) changed.push(`${own} + ${Object.values(addition).join()}: ${parts.join()}`);
        }
      }
      assert.deepEqual(changed, []);
    });
});

describe('a fault that the author writes', () => {
  const faultsOf = ({ concept, story }: Diagram) =>
    story.recipe.actions.filter((each) => roleOf(concept.model, each)).map(({ action, timeMs }) => [action, timeMs]);

  for (const slug of simulated)
    it(`replaces the faults of <ds-${slug}>, unless its story is named`, async () => {
      const tag = await open(slug, '');
      const ms = Math.ceil(tag.stillMs / 2) + 1;
      const before = await seenAt(tag, 0);
      const crash = `crash ${tag.concept.nodes(momentAt(tag, 0).moment.state).at(-1)}`;
      const child = { inside: `<ds-at time="${ms}ms" do="${crash}"></ds-at>` };
      const step = { beside: `<p data-ds-for="tag" data-ds-time="${ms}ms" data-ds-do="${crash}">It crashes.</p>` };

      for (const addition of [child, step]) {
        const broken = await open(slug, '', addition);
        const { names, picture } = await seenAt(broken, 0);
        assert.deepEqual(faultsOf(broken), [['crash', ms]]);
        assert.deepEqual({ names, picture }, { names: before.names, picture: before.picture });
      }
      assert.equal(faultsOf(await open(slug, 'scenario="auto"', child)).length, faultsOf(tag).length + 1);
    });

  it('ends the caption that calls the system healthy, and is captioned by a note without a time', async () => {
    const captionsWith = async (note: string) => {
      const inside = `<ds-at time="2s" do="crash leader"></ds-at>${note}`;
      const diagram = await open('raft-cluster', '', { inside });
      const { notes } = diagram.children;
      const captionAt = await loadCaptions(diagram.story, { notes, textOf: ({ text }) => text, rehearsal: null });
      return [1999, 2001].map((ms) => captionAt(momentAt(diagram, ms).moment));
    };

    const [healthy, broken] = await captionsWith('');
    assert.match(healthy!, /One server leads/);
    assert.match(broken!, /down|crashed/);
    assert.deepEqual(await captionsWith('<ds-note>It is gone.</ds-note>'), [healthy, 'It is gone.']);
  });

  it('has the same role in the table of every model that has it', async () => {
    const roles = new Map<string, string | undefined>();
    for (const { model } of await Promise.all(simulated.map(conceptOf)))
      for (const action of Object.keys(model.actionTable ?? {})) {
        if (!roles.has(action)) roles.set(action, roleOf(model, { action }));
        assert.equal(roleOf(model, { action }), roles.get(action), action);
      }
    assert.deepEqual(
      ['drain', 'recover', 'write'].map((action) => roles.get(action)),
      ['fault', 'repair', undefined],
    );
  });
});

describe('a diagram with sync', () => {
  const follow = (leaders: string, own = '', inside = '') =>
    open(
      'replication',
      leaders,
      { inside, beside: `<ds-replication id="copy" sync="tag" ${own}></ds-replication>` },
      'copy',
    );

  it('plays the story of its leader', async () => {
    for (const leaders of ['', 'fault="cut primary"', 'scenario="default"', 'scenario="none"', 'scenario="auto"'])
      assert.deepEqual(await seenAt(await follow(leaders), 500), await seenAt(await open('replication', leaders), 500));
  });

  it('keeps its own scenario, and takes none of the faults that its leader has replaced', async () => {
    assert.equal((await follow('scenario="none"', 'scenario="default"')).recipe.scenario, 'default');
    assert.deepEqual((await follow('', '', '<ds-at time="1s" do="crash r1"></ds-at>')).recipe.actions, []);
  });
});
