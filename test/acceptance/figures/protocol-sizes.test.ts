/** A count on a protocol's bare tag changes only the count. */
import { FakeMachine } from '../../../src/cli/testing.ts';
import { checkPage } from '../../../src/document/check/page.ts';
import type { Diagram } from '../../../src/document/source/diagram.ts';
import { readPage } from '../../../src/document/source/page.ts';
import { attributeOf } from '../../../src/models/kernel/settings.ts';
import { loadSwitch } from '../../../src/story/figure/switch.ts';
import { momentOf } from '../../../src/story/moment.ts';
import { startRun } from '../../../src/story/story.ts';
import { assert } from '../../assert.ts';
import { conceptOf, protocolSlugs } from '../../golden.ts';
import { sample } from '../../sample.ts';
import { open, positionsOf } from './support.ts';

const largest = 7;

/** Such as `replicas="5"`, for each count of the protocol at both ends of its range, and at a sample between. */
async function sizesOf(slug: string): Promise<string[]> {
  const { protocol, settings } = await conceptOf(slug);
  const counts = [...protocol!.roles.values()].flatMap(({ count }) => (typeof count === 'string' ? count : []));
  return counts.flatMap((name) => {
    const spec = settings[name]!;
    const { min, max } = spec as { min: number; max: number };
    const last = Math.max(min, Math.min(max, largest));
    const all = Array.from({ length: last - min + 1 }, (_, more) => min + more);
    const sizes = new Set([min, ...sample(all.slice(1, -1), 1, slug), last]);
    return [...sizes].map((size) => `${attributeOf(name, spec)}="${size}"`);
  });
}

/** How a story ends: its last caption, its nodes' names, its readouts and the guarantees that it violates. */
function endingOf({ concept, story, span, rehearsal }: Diagram) {
  const run = startRun(story);
  run.seek(span!.endMs);
  const moment = momentOf(story, run);
  const readouts = concept.readouts(moment);
  return {
    caption: rehearsal!.beats.at(-1)!.text,
    names: concept.nodes(moment.state).map(moment.name),
    readouts,
    violated: concept.protocol!.guarantees.filter((name) => readouts[name] === false),
  };
}

/** The ending in each position of the switch, or the only one if there is no switch. */
async function endingsOf(diagram: Diagram) {
  const control = await loadSwitch(diagram, diagram.story);
  const positions = control ? await positionsOf(diagram) : [diagram];
  return { endings: positions.map(endingOf), removesRule: control?.parameter.spec.kind === 'boolean' };
}

const usualEndings = new Map<string, Awaited<ReturnType<typeof endingsOf>>>();

async function assertKeepsLesson(slug: string, attribute: string): Promise<void> {
  const markup = `<ds-${slug} ${attribute}></ds-${slug}>`;
  const page = await readPage('page.html', new FakeMachine({ 'page.html': markup }));
  const { problems, notes } = await checkPage(page);
  // The notes name each lost caption, refused action and picture that does not fit, in both positions of the switch.
  const reported = [...problems, ...notes].map(({ text }) => text);
  assert.ok(reported.length === 0, reported.join('\n'));

  const { endings, removesRule } = await endingsOf([...page.diagrams.values()][0]!);
  if (!usualEndings.has(slug)) usualEndings.set(slug, await endingsOf(await open(`<ds-${slug}></ds-${slug}>`)));
  const usual = usualEndings.get(slug)!;
  for (const [position, { caption, names, violated }] of endings.entries()) {
    assert.ok(caption, 'It ends without a caption.');
    assert.deepEqual(
      names.filter((name) => /^N\d+$/.test(name)),
      [],
    );
    assert.equal(new Set(names).size, names.length, `Two nodes share a name: ${names.join(', ')}`);
    // A switch that removes no rule must do no harm in either position.
    const expected = usual.endings[usual.removesRule && !removesRule ? 0 : position]!;
    assert.deepEqual(violated, expected.violated, 'It violates other guarantees at its usual size.');
  }

  const [one, other] = endings;
  if (!other) return;
  assert.ok(one!.caption !== other.caption, `Both positions of the switch end with: ${other.caption}`);
  // Removing a rule often saves messages, but that is not the harm that the switch must show.
  const outcomes = Object.keys(other.readouts).filter((name) => !removesRule || !name.startsWith('messages'));
  assert.ok(
    outcomes.some((name) => JSON.stringify(one!.readouts[name]) !== JSON.stringify(other.readouts[name])),
    `Both positions of the switch end with the same readouts: ${JSON.stringify(other.readouts)}`,
  );
}

const sizes = await Promise.all(protocolSlugs.map(async (slug) => [slug, await sizesOf(slug)] as const));

describe('the bare tag', () => {
  for (const [slug, attributes] of sizes)
    for (const attribute of attributes)
      it(`of ${slug} keeps its lesson with ${attribute}`, () => assertKeepsLesson(slug, attribute));
});

// A protocol's labels are hashed, so correcting one for a large size can make its saved runs fail to open.
describe('a large protocol', () => {
  for (const [slug, attributes, hash] of [
    ['abd', 'scenario="default" replicas="7"', 'f06454c3880019ee'],
    ['causal-broadcast', 'scenario="default" nodes="5"', '68b1ce505593a6ef'],
    ['chain-replication', 'scenario="default" servers="5"', '9210db030c29047d'],
    ['chandy-lamport', 'scenario="distributed-snapshot" nodes="6"', '73072a88f30e642e'],
    ['chord', 'scenario="default" nodes="11"', 'a7bf1d2f6eaf7352'],
    ['gossip', 'scenario="default" nodes="10"', '5be689667e847964'],
    ['logical-clocks', 'scenario="happens-before" nodes="5"', 'e45339f29cbd61af'],
    ['paxos', 'scenario="rival-proposer" acceptors="7"', 'ae001a3d866bc3a5'],
    ['pbft', 'scenario="lying-primary" replicas="7"', 'b5f126969c59eb6e'],
    ['swim', 'scenario="default" nodes="6"', 'fa23c72febeaef71'],
  ] as const)
    it(`has the hash that saved runs expect in <ds-${slug} ${attributes}>`, async () => {
      const run = startRun((await open(`<ds-${slug} ${attributes}></ds-${slug}>`)).story);
      run.seek(1100);
      assert.equal(run.timeline.hash(), hash);
    });
});
