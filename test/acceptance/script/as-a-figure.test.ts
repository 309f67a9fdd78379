import { runCommand } from '../../../src/cli/main.ts';
import { keyMoment } from '../../../src/document/still/key-moment.ts';
import { FakeMachine } from '../../../src/cli/testing.ts';
import { restsOf, stepTo, stopAfter } from '../../../src/elements/script/script.stops.ts';
import { limits } from '../../../src/models/script/script.ts';
import { loadSwitch } from '../../../src/story/figure/switch.ts';
import { storyLength } from '../../../src/story/story.ts';
import { assert } from '../../assert.ts';
import { open, race, scriptTag } from './open.ts';

/** Seconds of playback between two times. */
async function timer(html: string) {
  const { run } = await open(html);
  return (fromMs: number, untilMs: number): number => {
    let seconds = 0;
    for (let ms = fromMs; ms < untilMs; ms += 10) seconds += 10 / run.paceAt(ms);
    return Math.round(seconds * 10) / 10;
  };
}

describe('a script as a figure', () => {
  const talk = ['A->>B: Hi', `B->>A: ${'word '.repeat(22).trim()}.`, 'Note over A: Done'];

  it('gives each step its reading time, and each message the same travel', async () => {
    const seconds = await timer(scriptTag('auto-pace', [...talk.slice(0, 2), 'B->>A: Done']));
    assert.deepEqual(
      [0, 1000, 2000, 3000].map((ms) => seconds(ms, ms + 1000)),
      [1.2, 2.2, 5, 2.2],
    );
    assert.deepEqual([seconds(1000, 1550), seconds(2000, 2550)], [0.8, 0.8]);
    assert.equal((await timer(scriptTag('', talk)))(2000, 3000), 2);
    const changing = await timer(
      scriptTag('auto-pace state', ['A->>B: Hi', 'Note over B: price = 12<br/>role = leader']),
    );
    assert.deepEqual([changing(1000, 1550), changing(1000, 2000)], [0.8, 3.9]);
  });

  it('adds the time for a caption, and takes none from any step', async () => {
    const notes = '<ds-note time="1s">Hello</ds-note><ds-note time="3.1s" until="3.3s">Brief</ds-note>';
    const seconds = await timer(scriptTag('auto-pace', [...talk.slice(0, 2), 'B->>A: Done'], notes));
    assert.deepEqual([seconds(1000, 1550), seconds(1000, 2000), seconds(2000, 3000)], [0.8, 4.4, 5]);
    assert.ok(seconds(3100, 3300) >= 2.2);
  });

  const fanOut = (...texts: string[]): string[] => [
    ...texts.flatMap((text, at) => [at === 0 ? 'par' : 'and', `A->>P${at}: ${text}`, `Note over P${at}: n = 7`]),
    'end',
  ];
  const story = [...fanOut('Set', 'Set', 'Set'), 'alt a', 'A->>B: One', 'A->>B: Two', 'else b', 'end'];

  it('gives messages that leave together one even travel, and the time to read what differs', async () => {
    const timerOf = (...texts: string[]) => timer(scriptTag('state auto-pace', fanOut(...texts)));
    const same = await timerOf('Set', 'Set', 'Set');
    assert.deepEqual([same(1000, 1850), same(1850, 2700), same(2700, 3550)], [0.4, 0.4, 0.4]);
    assert.equal(same(1000, 4000), (await timerOf('Set'))(1000, 2000));
    assert.equal((await timerOf('a'.repeat(44), 'b'.repeat(43)))(1000, 3000), 4.5);
  });

  it('passes the chosen case at once, unless a caption shows only there', async () => {
    const seconds = async (note: string) => (await timer(scriptTag('state auto-pace', story, note)))(4000, 5000);
    assert.equal(await seconds(''), 0);
    assert.equal(await seconds('<ds-note time="4s">Hello</ds-note>'), 0);
    assert.equal(await seconds('<ds-note time="4s" until="5s">Hello</ds-note>'), 2.2);
  });

  it('stops once for messages that leave together, and at a choice only to ask or to end', () => {
    const settings = { source: ['sequenceDiagram', ...story].join('\n'), state: true, autoPace: true };
    assert.deepEqual(restsOf(settings, []), [0, 3600, 5600, 6999]);
    assert.deepEqual(restsOf(settings, [{ timeMs: 0, action: 'choose', target: '2' }]), [0, 3600, 4999]);
    assert.deepEqual(restsOf({ ...settings, autoPace: false }, []), [0, 1600, 2600, 3600, 4000, 5600, 6999]);
    assert.ok(restsOf({ ...settings, source: `${settings.source}\nopt\nend` }, []).includes(4000));
    const goals = (n: number) => [0, 1700, 3200, 3600, 4500, 5600].map((ms) => stepTo(settings, [], ms, n));
    assert.deepEqual(goals(1), [3600, 3600, 3600, 5600, 5600, 6999]);
    assert.deepEqual(goals(2), [5600, 5600, 5600, 6999, 6999, 6999]);
    assert.deepEqual(goals(-1), [0, 0, 0, 0, 3600, 3600]);
  });

  const figureOf = (...lines: string[]) => ({
    source: ['sequenceDiagram', ...lines].join('\n'),
    state: true,
    autoPace: true,
  });
  const told = ['Note over A: First', 'A->>B: One', 'A->>B: Two', 'Note over B: Second', 'Note over B: Third'];

  it('has one stop for a message and the caption after it, while step() lands on both', () => {
    const settings = figureOf(...told);
    assert.deepEqual(restsOf(settings, []), [0, 1600, 2600, 4600, 5999]);
    assert.deepEqual(restsOf({ ...settings, autoPace: false }, []), [0, 1600, 2600, 3600, 4600, 5999]);

    const goals = (move: typeof stepTo, n: number) => [2600, 3200, 3600, 4600].map((ms) => move(settings, [], ms, n));
    assert.deepEqual(goals(stopAfter, 1), [4600, 4600, 4600, 5999]);
    assert.deepEqual(goals(stopAfter, -1), [1600, 2600, 2600, 2600]);
    assert.deepEqual(goals(stepTo, 1), [3600, 3600, 4600, 5999]);
    assert.deepEqual(goals(stepTo, -1), [1600, 2600, 2600, 3600]);
  });

  it('joins a caption to all messages of a par, and across the chosen case', () => {
    assert.deepEqual(restsOf(figureOf(...fanOut('Set', 'Set'), 'Note over A: Done'), []), [0, 3999]);
    assert.deepEqual(restsOf(figureOf('A->>B: Hi', 'alt a', 'Note over B: Done', 'else b', 'end'), []), [0, 3999]);
  });

  it("keeps the stop of a message if its caption's picture would hide something", () => {
    const overwritten = figureOf('A->>B: Set', 'Note over B: n = 1', 'Note over B: It expires<br/>n = none');
    assert.deepEqual(restsOf(overwritten, []), [0, 1600, 2999]);

    const crowd = Array.from({ length: 13 }, (_, at) => `participant P${at}`);
    assert.deepEqual(restsOf(figureOf(...crowd, 'P0->>P1: Hi', 'Note over P1: Done'), []), [0, 1600, 2999]);

    const note = [
      { fromMs: 3000, text: 'Only now' },
      { fromMs: 4000, text: '' },
    ];
    assert.ok(restsOf(figureOf(...told), [], note).includes(3600));
  });

  it('lets a message travel, and then shows its caption for as long as both take to read', async () => {
    const seconds = await timer(scriptTag('auto-pace', [`A->>B: ${'a'.repeat(43)}`, `Note over B: ${'b'.repeat(66)}`]));
    assert.deepEqual([seconds(1000, 1550), seconds(1550, 2000), seconds(2000, 3000)], [0.8, 0.3, 5]);
  });

  it('still has a row for every step in the output of run', async () => {
    const machine = new FakeMachine({ 'p.html': scriptTag('state auto-pace', story) });
    assert.equal(await runCommand(['run', 'p.html', '--show', 'step'], machine), 0);
    assert.match(machine.said.join('\n'), / 1\n.* 2\n.* 3\n[^]* 4\n.* 5\n/);
  });

  it('has its only alt as its switch', async () => {
    const switchOf = async (attributes: string, ...lines: string[]) => {
      const { diagram } = await open(scriptTag(attributes, ['A->>B: Hi', ...lines, 'end']));
      const control = await loadSwitch(diagram, diagram.story);
      return control && [control.label, control.labels, control.positionIn(diagram.story.recipe)];
    };
    assert.deepEqual(await switchOf('auto-pace', 'alt No lock', 'else Use a lock'), ['Use a lock', null, 0]);
    assert.deepEqual(await switchOf('auto-pace', 'alt Retry', 'A->>B: Again'), ['Retry', null, 1]);
    assert.deepEqual(await switchOf('auto-pace', 'alt Retry', 'else'), ['Retry', null, 1]);
    assert.deepEqual(await switchOf('auto-pace', 'alt a', 'else b', 'else c'), ['Case', ['a', 'b', 'c'], 0]);
    assert.equal(await switchOf('', 'alt a', 'else b'), null);
    assert.equal(await switchOf('auto-pace', 'opt a'), null);
    assert.equal(await switchOf('auto-pace', 'alt a', 'else b', 'opt c', 'end'), null);

    const { diagram } = await open(scriptTag('state auto-pace', race, '<ds-at time="3s" do="choose 2"></ds-at>'));
    const control = (await loadSwitch(diagram, diagram.story))!;
    assert.equal(control.positionIn(diagram.story.recipe), 1);
    assert.deepEqual(
      [0, 1].map((at) => storyLength(control.vary(diagram.story, at))),
      [4999, 6999],
    );
  });

  it('has its ending as its still, as has any script with state', async () => {
    const choose = '<ds-at time="0" do="choose 2"></ds-at>';
    for (const [html, stillMs] of [
      [scriptTag('', talk), 1600],
      [scriptTag('auto-pace', talk), 3999],
      [scriptTag('state', race), 4999],
      [scriptTag('state', race, choose), 6999],
      [scriptTag('state auto-pace until="2.6s"', race), 2600],
      [scriptTag('state time="2.6s"', race), 2600],
    ] as const) {
      const { diagram } = await open(html);
      assert.equal(keyMoment(diagram, [diagram].values()), stillMs, html);
    }
  });

  it('describes all that is held in its image', async () => {
    const machine = new FakeMachine({ 'p.html': scriptTag('state', race) });
    assert.equal(await runCommand(['image', 'p.html', '--out', 'p.svg'], machine), 0);
    assert.match(machine.text('p.svg'), /State now: Redis: price = 10 \(stale\)\. Main DB: price = 12\./);
  });

  it('passes check with captions for either branch, and without any', async () => {
    const note = '<ds-note time="4s" when="branch=Check the version; Redis.price=12">Right</ds-note>';
    for (const html of [scriptTag('auto-pace', talk), scriptTag('state auto-pace loop', race, note)]) {
      const machine = new FakeMachine({ 'p.html': html });
      assert.equal(await runCommand(['check', 'p.html'], machine), 0);
      assert.deepEqual(
        [...machine.said, ...machine.complaints].filter((line) => line.includes('note:')),
        [],
      );
    }
  });
});

describe('check on a script', () => {
  async function check(content: string, path = 'p.html'): Promise<string> {
    const machine = new FakeMachine({ [path]: content });
    return [await runCommand(['check', path], machine), ...machine.said, ...machine.complaints].join('\n');
  }

  it('reports an unknown word on the %% ds line', async () => {
    for (const words of ['state auto-pace autoplay', 'state, auto-pace, pasued', 'auto-pace stat'])
      assert.match(
        await check(`sequenceDiagram\n%% ds ${words}\nA->>B: Hi`, 'a.mmd'),
        new RegExp(`^1[^]*a.mmd:2: .*\\b${words.split(' ').at(-1)}\\b`),
      );
  });

  it('notes auto-pace in a <pre>, unless the tag has it too', async () => {
    const lines = ['%% ds state auto-pace', 'A->>B: Hi'];
    assert.match(await check(scriptTag('', lines)), /^0[^]*p.html:3: note: .*Put it on the tag/);
    assert.ok(!(await check(scriptTag('auto-pace', lines))).includes('note:'));
    const guided = `${scriptTag('id="s" auto-pace', lines)}<p data-ds-for="s" data-ds-message="1">Hi</p>`;
    assert.ok(!(await check(guided)).includes('Put it on the tag'));
    assert.ok(!(await check(['sequenceDiagram', ...lines].join('\n'), 'a.mmd')).includes('note:'));
  });

  it('notes a picture that is too crowded for a phone, and a scale that is not a ruler', async () => {
    const peers = [1, 2, 3, 4, 5].map((at) => `Note over N${at}: state = unacknowledged`);
    assert.match(await check(scriptTag('state', [...peers, 'N1->>N2: Hi'])), /^0[^]*note: .*card of "N1" is so narrow/);
    const calls = [1, 2, 3, 4].flatMap((at) => [`A->>N${at}: Synchronize`, `N${at}-->>A: Acknowledged`]);
    assert.match(await check(scriptTag('', calls)), /^0[^]*note: .*such as "Synchronize", lie over other arrows/);
    const mixed = ['Note over A: scale = [30 s, fresh, 5 min]', 'A->>B: Hi'];
    assert.match(await check(scriptTag('state', mixed)), /^0[^]*note: .*scale of "A".*is drawn as a list/);
  });

  it('notes a picture that is too tall for a phone, and what makes it so', async () => {
    const crowd = [...'ABCDEFGH'].map(
      (id) => `Note over ${id}: ${[...'abcdefg'].map((name) => `${name} = 1`).join('<br/>')}`,
    );
    assert.match(
      await check(scriptTag('state', [...crowd, 'A->>H: Hi'])),
      /^0[^]*note: .*about \d+0 px tall.*tallest card is that of "A"/,
    );
    const chain = [...'ABCDEFGH'].map((id, at) => `${id}->>${'BCDEFGHI'[at]}: Hi`);
    assert.match(await check(scriptTag('state', [...chain, 'Note over A: x = 1'])), /px tall.*take 9 rows/);
    const wordy = chain.slice(0, 3).map((line) => line + ' and more'.repeat(50));
    assert.match(await check(scriptTag('', wordy)), /px tall.*Shorten texts such as "Hi and more/);
    assert.ok(!(await check(scriptTag('state', race))).includes('px tall'));
  });
});

describe('the opt-in to state', () => {
  const body = ['A->>B: Hi', 'Note over B: n = 1<br/>m = 2'];
  const fence = (language: string) => `~~~${language}\nsequenceDiagram\n%% ds state\n${body.join('\n')}\n~~~\n`;

  it('has the same effect in every form', async () => {
    for (const [content, path] of [
      [scriptTag('state', body)],
      [scriptTag('', ['%% ds state', ...body])],
      [`<div data-ds="script" data-ds-state><pre>sequenceDiagram\n${body.join('\n')}</pre></div>`],
      [scriptTag('', ['%% ds state, trail', ...body])],
      [fence('ds'), 'a.md'],
      [fence('mermaid'), 'a.md'],
      [`sequenceDiagram\n%% ds state\n${body.join('\n')}`, 'a.mmd'],
    ] as const) {
      const { concept, at, diagram } = await open(content, path);
      assert.deepEqual([concept.readouts(at(1600))['n2'], diagram.problems], [{ n: '1', m: '2' }, []], content);
    }
  });

  it('takes nothing from the limit on the text', async () => {
    const { concept } = await open(scriptTag('', body));
    const source = `sequenceDiagram\n${body.join('\n')}\n%% `.padEnd(limits.characters, 'x');
    assert.equal(concept.validate!({ source, state: true }), null);
    assert.notEqual(concept.validate!({ source: `${source}x`, state: true }), null);
  });
});
