/** Runs the stories of demo/protocols.html from its markup, with and without each rule. */
import { advance } from '../../../src/document/source/advance.ts';
import { checkMarkup, checkStory } from '../../../src/document/check/story.ts';
import { importedConcepts } from '../../../src/document/source/imported-concepts.ts';
import type { AnyConcept } from '../../../src/document/source/diagram.ts';
import { readPage } from '../../../src/document/source/page.ts';
import { FakeMachine } from '../../../src/cli/testing.ts';
import { protocolConcept } from '../../../src/elements/protocol/protocol.concept.ts';
import type { ProtocolState } from '../../../src/models/protocol/state.ts';
import { kebabCase } from '../../../src/models/protocol/validation.ts';
import { collection, definitionOf } from '../../../src/protocols/testing.ts';
import type { ProtocolTag } from '../../../src/protocols/testing.ts';
import { protocolTags } from '../../../src/story/markup/protocol-tags.ts';
import { startRun } from '../../../src/story/story.ts';
import { withNames } from '../../../src/story/text/node-names.ts';
import { assert } from '../../assert.ts';
import { restoreProtocolsAfterSuite } from '../../protocol-registry.ts';

/**
 * A quote from the page, and patterns for lines of the run's transcript. A pattern that starts with `!` must not match.
 */
type Claim = readonly [words: string, ...evidence: string[]];

interface Claims {
  /** One for each caption. These hold with and without the rule. */
  readonly captions: readonly Claim[];
  /** The fallback text, which describes the run with the rule. */
  readonly fallback: Claim;
  readonly without: Claim;
}

const claims: Readonly<Record<ProtocolTag, Claims>> = {
  'logical-clocks': {
    captions: [
      ['one counter per node', '150 A .* at 1 .1,0,0.'],
      ['at Lamport time 2', '500 A sends B .* 2 ', '600 B receives 2 '],
      ['B sends a message to C', '1100 B>C'],
      ['neither event caused the other', '1700 A .* 3 .3,0,0.', '1100 C .* to \\d .[02],[02],2.', '!\\d+ .>A'],
    ],
    fallback: ['from A to B and on to C', '600 A>B', '1100 C .* to 5 .2,2,2.'],
    without: ['at time 1 a message that was sent at time 2', '600 B receives 2 .* to 1 '],
  },
  'causal-broadcast': {
    captions: [
      ['The copy for Cal is lost', '100 Ann broadcasts A1', '!200 Ann>Cal'],
      ['[1,0,0], says that it depends on A1', '700 Bob>Cal B1 .1,0,0.'],
      ['sent her question again', '1200 Ann>Cal A1'],
    ],
    fallback: ['holds it back until the question', '700 Cal holds B1', '1200 Cal delivers A1, then B1'],
    without: ['the answer before the question', '700 Cal delivers B1', '1200 Cal delivers A1'],
  },
  'chandy-lamport': {
    captions: [
      ['While $20 is in flight', '100 B sends .20', '700 B>C .20'],
      ['records its $100 and sends a marker on each channel', '900 A records .100', '1500 A>B m', '1500 A>C m'],
      ['no recorded balance includes it', '1300 B sends .30 to A', '1500 B records .50', '1500 C records .120'],
      ['ahead of B’s marker', '1900 B>A .30', '2100 B>A marker'],
    ],
    fallback: ['while a transfer is in flight', '1900 A records that .30 was in flight'],
    without: ['adds up to $270', '2100 VIOLATION .* .270'],
  },
  'epidemic-gossip': {
    captions: [
      ['tells one random peer', '0 N1 starts', '100 N1>N3 rumor', '!100 N1>N[^3]'],
      ['starts telling others at once', '100 N3 hears', '200 N3>N. rumor'],
      ['they keep repeating it', '2000 N.>N. rumor'],
      ['still spreading it', '2100 N1 deletes', '2200 N.>N. rumor'],
      ['Six rounds after the deletion', '2100 N1 deletes'],
    ],
    fallback: ['and then its deletion', '3400 N7 hears that the rumor was deleted', '!3[89]00 N.>N. rumor'],
    without: ['tell it the rumor again', '2200 N1 hears the rumor'],
  },
  'swim-membership': {
    captions: [
      ['between N1 and N2 is cut', '0 fault.cut', '!\\d+ N1>N2', '!\\d+ N2>N1'],
      ['N1 has pinged N2 and got no answer', '(673 N1 gets no answer from|1172 N1 suspects) N2'],
      ['no route gets an answer', '3000 fault.crash N4', '!(3[1-9]|[4-6]\\d)\\d\\d N4>'],
      ['N3 suspects N4', '3667 N3 suspects N4'],
      ['so N3 declares it failed', '5767 N3 declares that N4 has failed'],
    ],
    fallback: ['gets nobody suspected', '1073 N1 reaches N2 through N3', '!\\d+ N. suspects N[^4]'],
    without: ['a running member under suspicion', '1172 N1 suspects N2'],
  },
  'chord-ring': {
    captions: [
      ['to B, whose successor C owns the key', '200 D>B find 9', '300 D learns that key 9 belongs to C'],
      ['No other node points to them yet', '1100 F>. find 3', '1100 G>. find 10', '!1[0-8].. [A-E] .* [FG]\\b'],
      ['asks its successor for its predecessor', '2300 F>. stabilize', '2400 .>F predecessor'],
      ['The same lookup', '3100 D learns that key 9 '],
    ],
    fallback: ['takes over a key', '3100 D learns that key 9 belongs to G'],
    without: ['moves backward around the ring', '1800 F .* to A', '2400 F .* to E', '1800 G .* to B'],
  },
  'chain-replication': {
    captions: [
      ['the tail confirms it', '200 C1>S1 write x', '400 S2>S3 update x', '500 S3 confirms'],
      ['no further than the head', '900 fault.crash S2', '1000 C1>S1 write y', '!1... S.>S. update y'],
      ['C2 reads twice', '1300 C2 reads', '1700 C2 reads'],
      ['sends y again, to its new successor', '1800 The master removes S2', '2000 S1>S3 update y'],
      ['The write is confirmed', '2100 S3 confirms', '2600 C2 reads y'],
    ],
    fallback: ['closes the gap', '2000 S1>S3 update y'],
    without: [
      'y from the head and then the older x from the tail',
      '1300 C2 reads y from S1',
      '1700 C2 reads x from S3',
    ],
  },
  'abd-register': {
    captions: [
      ['first asks the replicas for their versions', '200 C1>R3 query', '400 C1>R1 store x'],
      ['Only R1 has stored x', '400 C1>R1 store x', '!\\d+ C1>R[23] store', '450 fault.crash C1'],
      ['R1 answers x, and R2 answers with the initial value, 0', '1100 R1>C2 has x', '1100 R2>C2 has 0'],
      ['Then R1 crashes', '1[13]00 C2 has read x', '1450 fault.crash R1'],
      ['the majority is R2 and R3', '1900 R2>C2', '1900 R3>C2', '1900 C2 has read'],
    ],
    fallback: ['A reader finishes a write', '1200 C2>R2 store x', '1900 C2 has read x'],
    without: ['reads x and then the older 0', '1100 C2 has read x', '1900 C2 has read 0'],
  },
  'single-paxos': {
    captions: [
      ['asks them to accept x', '300 P1 has a majority of promises and proposes x'],
      ['Their messages to P2 are lost', '500 A1>P1 accepted.1, x', '500 A2>P1 accepted.1, x', '!\\d{3} A.>P2'],
      [
        'A2 reports x from proposal 1',
        '1000 fault.crash A1',
        '1200 P2 wants y',
        '1400 A2>P2 promise.2, .1, x',
        '1400 A3>P2 promise.2\\)',
      ],
      ['accepted too', '1600 A2>P2 accepted.2', '1600 A3>P2 accepted.2'],
    ],
    fallback: ['proposes that instead', '1400 P2 .* proposes x'],
    without: ['both x and y are chosen', '1500 VIOLATION Both x and y'],
  },
  'pbft-cluster': {
    captions: [
      [
        'all four commit',
        '300 R1>R4 pre-prepare x',
        '400 R2>R3 prepare x',
        '[35]00 R1>R2 commit',
        '[45]00 R4>R2 commit',
      ],
      ['a false result', '[56]00 R1>C1 reply #2', '[56]00 C1 has enough matching replies: x is entry 1'],
      ['R4 that it is x', '1300 R1>R2 pre-prepare y', '1300 R1>R3 pre-prepare y', '1300 R1>R4 pre-prepare x'],
      ['the client has its answer', '1[56]00 C1 has enough matching replies: y is entry 2'],
    ],
    fallback: ['refuses to commit', '!1... R4>R. commit'],
    without: ['R4 commits x where the others commit y', '1400 VIOLATION R[23] committed y .* R4 committed x'],
  },
};

async function readSections(): Promise<readonly string[]> {
  const { machine } = (await import(new URL('../../../bin/machine.mjs', import.meta.url).href)) as {
    machine: FakeMachine;
  };
  const html = new TextDecoder().decode(await machine.read('demo/protocols.html'));
  return html.match(/<section class="protocol".*?<\/section>/gs) ?? [];
}

async function play(tag: ProtocolTag, section: string, attribute = '') {
  const machine = new FakeMachine({ 'story.html': section.replace(`<${tag}`, `$& ${attribute}`) });
  const page = await readPage('story.html', machine);
  const diagram = [...page.diagrams.values()][0]!;
  const found = [...page.problems, ...(await checkMarkup(diagram)), ...(await checkStory(diagram))];
  const problems = found.map(({ text }) => text);
  const run = startRun(diagram.story);
  advance(run, diagram.endMs);
  const lines = [...run.timeline.events(0, Infinity)].flatMap(({ type, timeUs, node, peer, data }) => {
    const text = {
      'protocol.log': data['text'],
      'protocol.violation': `VIOLATION ${data['text']}`,
      'protocol.message': `${peer}>${node} ${data['label']}`,
    }[type];
    return text || type.startsWith('fault.') ? `${Math.round(timeUs / 1000)} ${text ?? `${type} ${node ?? ''}`}` : [];
  });
  const state = run.timeline.state as ProtocolState;
  const transcript = withNames(lines.join('\n'), diagram.story.nameOf.at(state));
  return { problems, transcript, violated: [...state.violations.keys()] };
}

const textOf = (html: string): string => html.replace(/<[^>]*>/g, '').replace(/\s+/g, ' ');

function assertClaim(html: string, [words, ...evidence]: Claim, transcript: string): void {
  assert.ok(textOf(html).includes(words), `"${words}" is not in "${textOf(html)}"`);
  for (const pattern of evidence) {
    const isFound = new RegExp(`^${pattern.replace(/^!/, '')}`, 'm').test(transcript);
    assert.equal(isFound, !pattern.startsWith('!'), `"${words}": ${pattern}`);
  }
}

describe('the page "Protocols"', () => {
  restoreProtocolsAfterSuite();
  // As `--import` does.
  before(async () => {
    for (const { tag } of collection) {
      importedConcepts.set(tag, protocolConcept(tag, await definitionOf(tag), () => false) as unknown as AnyConcept);
      protocolTags.add(tag);
    }
  });

  it('accepts N4 for the node of chord-ring that is named D, and N6 for one that joins', async () => {
    const story = `<chord-ring until="3s"><ds-at time="0" do="lookup N4 key=9; join; cut N1-N2"></ds-at>
      <ds-at time="100ms" do="heal"></ds-at><ds-note time="500ms" expect="owner=N3">Found.</ds-note>
      <ds-at time="2s" do="lookup N6 key=1"></ds-at></chord-ring>`;
    const { problems, transcript } = await play('chord-ring', story);
    assert.deepEqual(problems, []);
    assert.match(transcript, /^0 D looks up key 9.*^2000 F looks up key 1/ms);
  });

  for (const [at, { tag, rule, invariant }] of collection.entries())
    it(`describes ${tag} accurately, with and without its rule`, async () => {
      const section = (await readSections())[at]!;
      const { captions, fallback, without } = claims[tag];
      const [kept, removed] = [await play(tag, section), await play(tag, section, kebabCase(rule))];
      assert.deepEqual([kept.problems, removed.problems], [[], []]);
      assert.deepEqual([kept.violated, removed.violated], [[], [invariant]]);
      assert.ok(new RegExp(`<ds-slider[^>]*name="${kebabCase(rule)}"`).test(section));
      assert.ok(section.includes(`ds-elements/protocols/${tag}.js`));

      const rules = /<ol class="rules".*?<\/ol>/s.exec(section)![0].match(/<li>.*?<\/li>/gs)!;
      assert.deepEqual(
        rules.map((item) => textOf(item).trim()),
        (await definitionOf(tag)).rules,
      );
      assert.equal(rules.length, 5);

      // Captions do not change with the switch, so they must hold in both runs.
      const notes = section.match(/<ds-note.*?<\/ds-note\s*>/gs)!;
      assert.equal(notes.length, captions.length);
      const firstOpen = notes.findIndex((note) => !note.includes('until='));
      assert.ok(!notes.slice(firstOpen).join().includes('until='), 'an earlier caption would come back');
      for (const { transcript } of [kept, removed])
        notes.forEach((note, index) => assertClaim(note, captions[index]!, transcript));
      assertClaim(section, fallback, kept.transcript);
      assertClaim(/<p class="without">.*?<\/p>/s.exec(section)![0], without, removed.transcript);
    });
});
