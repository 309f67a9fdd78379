/** State in sentences, the table and readouts, against a reading that shares no code with the model. */
import * as fc from 'fast-check';
import { runCommand } from '../../../src/cli/main.ts';
import { FakeMachine } from '../../../src/cli/testing.ts';
import { readValue } from '../../../src/document/source/values.ts';
import { conditionsOf } from '../../../src/story/figure/conditions.ts';
import { assert } from '../../assert.ts';
import { open, race, scriptTag } from './open.ts';

const said = ({ strong, rest }: { strong: string; rest: string }): string => `${strong} ${rest}`.trim();

async function command(page: string, ...args: string[]): Promise<string> {
  const machine = new FakeMachine({ 'p.html': page });
  const code = await runCommand([args[0]!, 'p.html', ...args.slice(1)], machine);
  return [code, ...machine.said, ...machine.complaints].join('\n');
}

describe('state in words', () => {
  it('tells each change when its message has arrived, and what becomes of a message', async () => {
    const { concept, at } = await open(scriptTag('state', race));
    assert.deepEqual(
      [0, 1600, 2100, 2600, 4600].map((ms) => said(concept.sentence(at(ms)))),
      [
        'A script, not a simulation It plays the messages as written. Redis: price = none. Main DB: price = 10.',
        'Main DB to Redis: SET 10 (delayed)',
        'Main DB to itself: UPDATE',
        'Main DB to itself: UPDATE. Main DB: price = 12, was 10.',
        'Main DB to Redis: SET 10 (arrives after its delay) (Case: No versions). Redis: price = 10 (stale), was none.',
      ],
    );
    assert.equal(
      concept.spoken!(at(2600)),
      'State now: Redis: price = none. Main DB: price = 12. Still in flight: Main DB to Redis, “SET 10”.',
    );
    const fields = (ms: number, kind: 'node' | 'message', id: string) =>
      concept.inspect!(at(ms), kind, id)?.fields.map(({ label, value }) => `${label}: ${value}`);
    assert.deepEqual(fields(2600, 'node', 'n1'), ['price: none', 'Sent so far: 0', 'Received so far: 0']);
    assert.deepEqual(fields(4600, 'node', 'n1'), [
      'price: 10 (stale), was none',
      'Sent so far: 0',
      'Received so far: 1',
    ]);
    assert.deepEqual(
      [fields(2600, 'message', 'm1'), fields(2600, 'message', 'm4')],
      [['Text: SET 10 (delayed)'], undefined],
    );
    assert.equal(concept.readouts(at(4600))['messagesSent'], 2);
    assert.deepEqual(concept.table!(at(0)).rows.slice(-3), [
      ['–', 'Main DB to Redis', 'SET 12 (lost)', '', 'Case: Check the version'],
      ['–', 'Main DB to Redis', 'SET 12', '', 'Case: Check the version'],
      ['–', 'Note on Redis', 'The cache is right', 'Redis: price = 12.', 'Case: Check the version'],
    ]);
  });

  it('reads a note that has only values, in the language of the page', async () => {
    const lines = ['A->>B: x', 'loop', 'Note over A: status = crashed<br/>slots = 1 of 2', 'Note over B: n = 1', 'end'];
    const { concept, at, run, diagram } = await open(scriptTag('state', lines));
    assert.equal(said(concept.sentence(at(2000))), 'Note on A: status = crashed; slots = 1 of 2 (Repeats). B: n = 1.');
    const event = run.events(0, 2001).find(({ type }) => type === 'script.change')!;
    assert.equal(concept.events.get(event.type)!.say!(event, diagram.story.text, at(0).name), 'A: status = crashed');
    const german = await open(scriptTag('state lang="de"', lines));
    assert.match(said(german.concept.sentence(german.at(2000))), /Status = abgestürzt; slots = 1 von 2/);
    const page = scriptTag(
      'state lang="de"',
      lines,
      '<ds-note time="2s" expect="A.status=crashed; A.slots=1">Da</ds-note>',
    );
    assert.match(await command(page, 'check'), /^0/);
  });

  it('translates the keywords in a <ds-value>, but not the words on a card', async () => {
    const values = ['flag', 'Status'].map((name) => `<ds-value for="s" name="A.${name}" time="1s"></ds-value>`);
    const script = scriptTag('id="s" state', ['Note over A: flag = down<br/>status = crashed', 'A->>B: Hi']);
    const { page, diagram, at } = await open(`<div lang="de">${script}${values.join('')}</div>`);
    const texts = page.root
      .querySelectorAll('ds-value')
      .map(async (each) => (await readValue(each, diagram, page))(at(1000)));
    assert.deepEqual(await Promise.all(texts), ['down', 'abgestürzt']);
  });

  it('has readouts by name, key or id, and none without the opt-in', async () => {
    const { concept, at } = await open(scriptTag('state names="Redis=Cache"', race));
    const { hold } = conditionsOf(concept);
    for (const when of ['Cache.price=10', 'redis.Price<11', 'C.price!=12', 'main db.price>=12', 'n2.price=12'])
      assert.deepEqual([hold(when, at(4600)), hold(when, at(1600))], [true, when.includes('!')], when);
    const plain = await open(scriptTag('', race));
    assert.deepEqual(Object.keys(plain.concept.readouts(plain.at(4600))), ['step', 'steps', 'messagesSent', 'branch']);
  });

  it('takes an accent as the same letter however it is stored', async () => {
    const lines = [
      'Note over Café: größe = 1',
      'A->>Café: x',
      'Note over Café: größe = é'.replace(/ö|é$/g, (each) => each.normalize('NFD')),
    ];
    const { concept, at } = await open(scriptTag('state', lines));
    assert.deepEqual(concept.readouts(at(1600))['n1'], { größe: 'é' });
    assert.ok(conditionsOf(concept).hold('café.größe=é'.normalize('NFD'), at(1600)));
  });

  it('shows them in run, and names the nearest for a slip', async () => {
    const page = scriptTag('id="s" state', race);
    assert.match(
      await command(page, 'run'),
      /step +Redis.price +Main DB.price\n[^]*2.600s +2 +none +12\n[^]*4.999s +4 +10 +12$/,
    );
    assert.match(await command(page, 'run', '--format', 'csv'), /\ns,2600,2,none,12,\n/);
    assert.match(await command(page, 'run', '--show', 'c.PRICE'), /time +Redis.price\n/);
    assert.match(await command(page, 'run', '--show', 'Redis.prise'), /^1[^]*Did you mean.*Redis\.price/i);
    assert.match(await command(scriptTag('', race), 'run', '--show', 'stpe'), /^1[^]*messagesSent, branch\W+Did/i);
    for (const mistaken of [
      `${page}<ds-value for="s" name="Redis.prise">1</ds-value>`,
      scriptTag('state readout="Redis.prise: Price"', race),
      scriptTag('state', race, '<ds-note time="1s" when="Redis.prise=1">One</ds-note>'),
    ])
      assert.match(await command(mistaken, 'check'), /^1[^]*Did you mean.*Redis\.price/i);
  });

  it('selects the answer of a reading step', async () => {
    const page = (when: string): string =>
      `<ds-steps>${scriptTag('id="s" state', race)}<div data-ds-for="s" data-ds-message="(stale)">
        <button type="button" commandfor="s" command="--choose 2">Check</button>
        <p data-ds-answer data-ds-when="${when}" hidden>It is right.</p></div></ds-steps>`;
    assert.match(await command(page('Redis.price=12'), 'check'), /^0/);
    assert.match(await command(page('Redis.prise=12'), 'check'), /^1[^]*Did you mean.*Redis\.price/i);
  });

  it('does not repeat a value that only gains a tag', async () => {
    const lines = ['Note over A: n = 1', 'B->>A: x', 'Note over A: n = 1 (stale)', 'B->>A: y', 'Note over A: n = 1'];
    const { concept, at } = await open(scriptTag('state', lines));
    assert.deepEqual(
      [1600, 2600].map((ms) => concept.sentence(at(ms)).rest),
      ['x. A: n = 1 (stale).', 'y. A: n = 1, was 1 (stale).'],
    );
  });

  it('lets a reading step name a line of state', async () => {
    const steps = ['price = none', 'PRICE=12', '(stale)'].map(
      (name) => `<p data-ds-for="s" data-ds-message="${name}">Text</p>`,
    );
    const { diagram } = await open(`<ds-steps>${scriptTag('id="s" state', race)}${steps.join('')}</ds-steps>`);
    assert.deepEqual(
      diagram.plan.steps.map(({ restMs }) => restMs),
      [600, 2600, 4600],
    );
  });

  it('agrees with a plain reading of random scripts, on any branch and after rewinding', async () => {
    const who = fc.constantFrom('A', 'B', 'C');
    const set = fc.record({
      who,
      name: fc.constantFrom('x', 'row b', 'größe'),
      value: fc.constantFrom('1', '2', 'on', 'none', '[1, 2]'),
    });
    const step = fc.record({ from: who, isNote: fc.boolean(), sets: fc.array(set, { maxLength: 3 }) });
    const steps = fc.array(step, { maxLength: 3 });
    type Step = typeof step extends fc.Arbitrary<infer Each> ? Each : never;
    const noteOf = (each: Step['sets'][number]): string => `Note over ${each.who}: ${each.name} = ${each.value}`;
    const linesOf = (some: readonly Step[]): string[] =>
      some.flatMap(({ from, isNote, sets }) => [
        isNote ? `Note over ${from}: Then` : `${from}->>A: Go`,
        ...sets.map(noteOf),
      ]);
    const visits = fc.array(fc.tuple(fc.nat(12), fc.constantFrom(0, 549, 550, 999)), { minLength: 8, maxLength: 8 });

    await fc.assert(
      fc.asyncProperty(
        fc.array(set, { maxLength: 3 }),
        steps,
        fc.tuple(steps, steps),
        steps,
        fc.nat(1),
        visits,
        async (opening, given, branches, after, pick, times) => {
          const before = [{ from: 'B' as const, isNote: false, sets: [] }, ...given];
          // A note with only state joins no step across the edge of a block, so every stretch starts with a step.
          const lines = [
            'participant A',
            'participant B',
            'participant C',
            ...opening.map(noteOf),
            ...linesOf(before),
            'alt one',
            ...linesOf(branches[0]),
            'else two',
            ...linesOf(branches[1]),
            'end',
            ...linesOf(after),
          ];
          const { concept, at } = await open(
            scriptTag('state', lines, `<ds-at time="0" do="choose ${pick + 1}"></ds-at>`),
          );
          const played = [
            { isNote: true, sets: opening },
            ...before,
            { isNote: true, sets: [] },
            ...branches[pick]!,
            ...after,
          ];
          const heldAfter = (count: number) =>
            new Map(
              played
                .slice(0, count + 1)
                .flatMap(({ sets }) => sets.map((each) => [`${each.who}: ${each.name}`, each.value] as const)),
            );
          const changesAt = (count: number): string[] =>
            [...heldAfter(count)]
              .flatMap(([key, value]) => {
                const was = heldAfter(count - 1).get(key);
                return was === value ? [] : `${key} = ${value}${was ? `, was ${was}` : ''}`;
              })
              .sort();
          const changesIn = (text: string): string[] =>
            [...text.matchAll(/\b([ABC]): ([^.:]* = [^.]*)\./g)]
              .flatMap(([, owner, all]) => all!.split('; ').map((each) => `${owner}: ${each}`))
              .sort();

          for (const [wanted, offset] of times) {
            const count = wanted % played.length;
            const moment = at(count * 1000 + offset);
            const hasApplied = played[count]!.isNote || offset >= 550;
            const readouts = concept.readouts(moment);
            const held = ['A', 'B', 'C'].flatMap((name, index) =>
              Object.entries(readouts[`n${index + 1}`] ?? {}).flatMap(([key, value]) =>
                value === null ? [] : `${name}: ${key} = ${value}`,
              ),
            );
            const expected = [...heldAfter(hasApplied ? count : count - 1)].map((entry) => entry.join(' = ')).sort();
            assert.deepEqual(held.sort(), expected);
            assert.deepEqual(changesIn(concept.sentence(moment).rest), hasApplied ? changesAt(count) : []);
            if (count > 0) assert.deepEqual(changesIn(concept.spoken!(moment)), expected);
          }
          const { rows } = concept.table!(at(0));
          assert.equal(rows.length, Number(opening.length > 0) + [before, ...branches, after].flat().length);
          for (const count of played.keys())
            assert.deepEqual(
              changesIn(String(rows.find(([number]) => number === String(count))?.[3] ?? '')),
              changesAt(count),
            );
        },
      ),
      { seed: 1, numRuns: 60 },
    );
  });
});
