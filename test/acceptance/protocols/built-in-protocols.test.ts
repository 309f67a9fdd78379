/** A built-in protocol adds translations, figures and looks to a definition, and keeps its algorithm. */
import { readFileSync } from 'node:fs';
import { protocolConcept } from '../../../src/elements/protocol/protocol.concept.ts';
import type { ProtocolState } from '../../../src/models/protocol/state.ts';
import type { Moment } from '../../../src/story/concept.ts';
import { momentOf } from '../../../src/story/moment.ts';
import { pictureOf } from '../../../src/story/picture/picture-of.ts';
import { startRun } from '../../../src/story/story.ts';
import { nodeNames } from '../../../src/story/text/node-names.ts';
import { translator } from '../../../src/story/text/strings.ts';
import { createWording } from '../../../src/story/wording/reword.ts';
import { assert } from '../../assert.ts';
import { conceptOf, protocolSlugs, runOf } from '../../golden.ts';
import { open, tagOf } from '../figures/support.ts';
import { learnWords } from '../truth/support/verify.ts';
import type { AnyConcept } from '../truth/support/verify.ts';

/** Every figure with and without the protocol's rule, and then with each of its buttons pressed. */
function* runsOf(concept: AnyConcept) {
  const rule = Object.keys(concept.settings).find((name) => concept.settings[name]!.kind === 'boolean')!;
  for (const [scenario, { figure }] of concept.scenarios)
    for (const value of figure ? ['true', 'false'] : []) {
      const run = runOf(concept, { scenario, seed: String(figure!.seed) }, { [rule]: value });
      const buttons = concept.actions.filter(({ verb }) => verb);
      for (let step = 0; step < 24; step++) {
        const { action, verb } = buttons[step - 12] ?? {};
        const result = action ? run.act({ action, ...(verb?.target && { target: verb.target }) }, 'script') : undefined;
        const { events } = run.advance((figure!.endMs * step) / 10, () => false);
        yield {
          run,
          events: [...(step ? [] : run.events(0, Infinity)), ...(result?.ok ? result.events : []), ...events],
        };
      }
    }
}

/** The messages in flight while each node in turn gets the commands, and then crashes and recovers. */
function trafficOf(concept: AnyConcept, commands: readonly string[]): string[] {
  const run = runOf(concept, { scenario: 'none', seed: '1' });
  const seen = new Set<string>();
  let nowMs = 0;
  for (const target of [...concept.nodes(run.timeline.state)].slice(0, 5))
    for (const action of [...commands, 'crash', 'recover']) {
      run.act({ action, target }, 'script');
      for (let step = 0; step < 10; step++) {
        run.advance((nowMs += 50), () => false);
        for (const { id, sentUs, message } of (run.timeline.state as ProtocolState).network.inFlight.values())
          seen.add(JSON.stringify([id, sentUs, message.from, message.to, message.body]));
      }
    }
  return [...seen];
}

const captionsOf = async (source: string) => (await open(source)).rehearsal!.beats.flatMap(({ text }) => text || []);

const concepts = await Promise.all(protocolSlugs.map(conceptOf));

describe('a built-in protocol', () => {
  for (const concept of concepts.filter(({ forProtocol }) => forProtocol?.hasOwnLabels))
    it(`${concept.slug} sends the same messages as its definition`, async () => {
      const { definition } = await import(`../../../src/models/${concept.slug}/definition.js`);
      const plain = protocolConcept('plain-protocol', definition);
      const commands = [...plain.protocol.commands.keys()];
      const expected = trafficOf(plain as unknown as AnyConcept, commands);
      assert.ok(expected.length > 0);
      assert.deepEqual(trafficOf(concept, commands), expected);
    });

  // SWIM is left out, because its timeouts must grow with the latency.
  const slower = [' auto-pace', ' auto-pace latency="200ms"'] as const;
  for (const [figure, ...edits] of [
    ['paxos/rival-proposer', ['=Oslo', '=Rome'], slower],
    ['pbft/lying-primary', ['=€90', '=€70'], slower],
    ['abd/linearizability', ['=€9', '=€7'], slower],
    ['chain-replication/head-to-tail', ['=€9', '=€7'], slower],
    ['chandy-lamport/distributed-snapshot', ['amount=20', 'amount=30'], slower],
    ['chord/finger-lookup', ['key=26', 'key=27'], slower],
    ['logical-clocks/lamport-clock', slower],
    ['logical-clocks/happens-before', slower],
    ['causal-broadcast/causal-broadcast', slower],
    ['gossip/rumor-spreading', slower],
  ] as const)
    for (const [before, after] of edits)
      it(`${figure} keeps its captions with ${after.trim()}`, async () => {
        const source = readFileSync(`src/elements/${figure.replace('/', '/figures/')}.html`, 'utf8');
        assert.ok(source.includes(before));
        assert.deepEqual(await captionsOf(source.replace(before, after)), await captionsOf(source));
      });

  for (const each of concepts.filter(({ forProtocol }) => forProtocol?.hasOwnLabels))
    it(`${each.slug} has a template for every word that it shows`, async () => {
      const concept = await learnWords(each);
      const unknown = new Set<string>();
      // Only text without a template gets here.
      const label = (own: string): string => {
        if (/[A-Za-z][a-z]{2}/.test(own)) unknown.add(own.replace(/\d+/g, '1'));
        return own;
      };
      const text = translator('en', { ...createWording(new Map()), label });
      const nameOf = nodeNames(concept, text, '');
      for (const rule of concept.forProtocol!.rules!) concept.forProtocol!.sayOwn!(rule, text);
      for (const { verb } of concept.actions) if (verb) text(verb.label);
      for (const { run, events } of runsOf(concept)) {
        const moment: Moment<unknown> = momentOf({ text, nameOf }, run);
        pictureOf(concept, moment);
        for (const tell of [concept.legend, concept.facts, concept.sentence]) tell(moment);
        // The name of a timer is code, like the fields in the inspector.
        for (const event of events)
          if (event.type !== 'protocol.timer') concept.events.get(event.type)?.say?.(event, text, moment.name);
      }
      assert.ok(unknown.size === 0, `Add ${concept.slug}.text.* for:\n${[...unknown].join('\n')}`);
    });
});

/** The picture at the end of a figure: as it opens, and then with its switch changed. */
async function endingsOf(slug: string, name: string, attributes: string) {
  return Promise.all(
    [tagOf(slug, name), tagOf(slug, name, attributes)].map(async (markup) => {
      const { concept, story, settings, span } = await open(markup);
      const run = startRun(story);
      run.seek(span!.endMs);
      const picture = pictureOf(concept, momentOf(story, run, { settings, tall: true }));
      const words = (prefix: string) => picture.labels.flatMap(({ id, text }) => (id.startsWith(prefix) ? text : []));
      return { ...picture, words };
    }),
  );
}

describe('an ending', () => {
  it('of paxos keeps what the rival wanted, and has no tick once two values are chosen', async () => {
    const [kept, broken] = await endingsOf('paxos', 'rival-proposer', 'ignore-accepted="true"');
    const proposers = (ending: typeof kept) => ending!.nodes.slice(0, 2).map(({ role, badge }) => [role, badge ?? '']);
    assert.deepEqual(proposers(kept).flat(), ['marked-green', '', 'marked-green', 'wanted Lima']);
    assert.deepEqual(proposers(broken).flat(), ['marked-red', '', 'marked-red', '']);
    assert.deepEqual(broken!.words('link/').sort(), ['accept Lima', 'accept Oslo', 'reported Oslo']);
  });

  it('of pbft keeps the votes', async () => {
    const [counted, ignored] = await endingsOf('pbft', 'lying-primary', 'trust-primary="true"');
    assert.deepEqual(counted!.words('table/1'), ['Matching votes', '3/4', '3/4', '2/4']);
    assert.deepEqual(ignored!.words('table/1'), ['Votes (unused)', '3/4', '3/4', '2/4']);
  });

  it('of chord numbers the hops', async () => {
    const endings = await endingsOf('chord', 'finger-lookup', 'fingers="1"');
    assert.deepEqual(
      endings.map(({ words }) => words('hop/').join('')),
      ['123', '1234567'],
    );
  });

  it('of chain-replication shows where writes and reads went', async () => {
    const endings = await endingsOf('chain-replication', 'head-to-tail', 'read-anywhere="true"');
    assert.deepEqual(
      endings.map(({ words }) => words('link/').sort().join()),
      ['Read,Write,heartbeat', 'Read,Read,Write,heartbeat'],
    );
  });
});
