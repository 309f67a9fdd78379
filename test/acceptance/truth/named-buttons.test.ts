/** A button that names its subject acts on exactly the nodes that it names. */
import { parse } from 'parse5';
import { offeredActions, subjectOf } from '../../../src/story/action-spec.ts';
import { controlWords } from '../../../src/languages/en/base.ts';
import { momentOf } from '../../../src/story/moment.ts';
import { startRun, type Story } from '../../../src/story/story.ts';
import { addDefaults } from '../../../src/story/text/strings.ts';
import { assert } from '../../assert.ts';
import { slugs } from '../../golden.ts';
import { diagramsIn, readDiagram } from '../guide/page.ts';

/** Settings that add other kinds of node. */
const variants: { readonly [slug: string]: readonly string[] } = {
  'network-partition': ['scenario="fencing-token"', 'scenario="fencing"'],
  overview: ['scenario="single-point-of-failure"'],
  replication: ['strategy="leaderless"'],
  'service-mesh': ['mode="ambient"'],
};

async function storyOf(markup: string): Promise<Story> {
  const { story } = await readDiagram(diagramsIn(parse(markup))[0]!);
  addDefaults('en', controlWords);
  return story;
}

/** Crashes each node and each pair of nodes, presses the button that names a subject, and counts those presses. */
async function pressAfterCrashes(slug: string, attributes: string): Promise<number> {
  const markup = `<ds-${slug} id="a" names="Ada, Bo, Cy" ${attributes}></ds-${slug}>`;
  const story = await storyOf(markup);
  const { concept } = story;
  const nodes = concept.nodes(startRun(story).timeline.state);
  const ids = [...new Set([...nodes.slice(0, 5), ...nodes.slice(-3)])];
  let presses = 0;
  for (const crashed of ids.flatMap((id, at) => [[id], ...ids.slice(0, at).map((other) => [id, other])])) {
    const run = startRun(story);
    for (const target of crashed) run.act({ action: 'crash', target }, 'user');
    const moment = momentOf(story, run);
    const offer = offeredActions(concept.actions, moment).find(({ action, verb }) => action === 'recover' && verb);
    if (!offer?.verb?.subjects) continue;
    const { label, target } = offer.verb;
    const shown = story.text(label, { node: subjectOf(offer.verb, moment) });
    const { events } = run.act({ action: 'recover', ...(target && { target }) }, 'user');
    // The replicas of a system's part, such as `api-2`, go by the name of that part.
    const drawnAs = (id: string): string => (nodes.includes(id) ? id : id.replace(/\W\d+$/, ''));
    const recovered = new Set(events.filter(({ type }) => type.endsWith('.recover')).map(({ node }) => drawnAs(node!)));
    const subject = recovered.size === 1 ? moment.name([...recovered][0]!) : `${recovered.size} nodes`;
    assert.equal(shown.replace(/^(?:Restart|Repair) /, ''), subject, `${markup} after crashing ${crashed.join()}`);
    presses += 1;
  }
  return presses;
}

describe('the button that restarts a node', () => {
  for (const slug of slugs)
    it(`of ${slug} names what it restarts`, async () => {
      let presses = 0;
      for (const attributes of ['scenario="none"', ...(variants[slug] ?? [])])
        presses += await pressAfterCrashes(slug, attributes);
      const { concept, text } = await storyOf(`<ds-${slug} id="a"></ds-${slug}>`);
      const verbs = concept.actions.flatMap(({ verb }) => verb ?? []);
      const named = verbs.filter(({ label }) => text(label).includes('{node}'));
      assert.equal(presses > 0, named.length > 0);
      for (const { label, subjects } of named) assert.ok(subjects, label);
      for (const { label } of verbs) assert.ok(!/\b(?:it|them)\b/.test(text(label)), label);
    });
});
