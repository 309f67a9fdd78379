import { assert } from '../../../../test/assert.ts';
import { runCommand } from '../../../cli/main.ts';
import { FakeMachine } from '../../../cli/testing.ts';

const store = `<ds-cap-theorem id="store" scenario="none" choose="cp" read-rate="0" write-rate="0">A store.
<ds-at id="cut" time="100ms" do="cut groups=n1|n2,n3"></ds-at><ds-at id="ask" time="200ms" do="read n1"></ds-at></ds-cap-theorem>`;
const slider = '<ds-slider for="store" name="choose" values="cp ap" labels="Refuse; Answer">Policy</ds-slider>';
const button = (command: string, label: string, turn = ' data-ds-turn="400ms"') =>
  `<button commandfor="store" command="--${command}"${turn}>${label}</button>`;
const answer = (when: string, text: string, more = '') =>
  `<p data-ds-answer data-ds-when="${when}"${more} hidden>${text}</p>`;
const both = [answer('answered=0', 'An error.'), answer('answered=1', 'A value.')];
const pageWith = (controls: string, answers: readonly string[], until = ' data-ds-until="800ms"') =>
  `${store}\n<div data-ds-for="store" data-ds-time="0s"${until}>\n<p>${controls}</p>\n${answers.join('\n')}\n</div>\n`;

const times = (from: number) => Array.from({ length: 15 }, (_, at) => `${from + at}ms`).join(' ');
const manySliders = `${slider}<ds-slider for="store" target="cut" name="time" values="${times(100)}">Cut</ds-slider>
<ds-slider for="store" target="ask" name="time" values="${times(200)}">Ask</ds-slider>`;

async function run(command: string, source: string, name = 'post.html') {
  const machine = new FakeMachine({ [name]: source });
  const code = await runCommand([command, name], machine);
  const read = async () => new TextDecoder().decode(await machine.read(name));
  return { code, said: machine.complaints.join('\n'), printed: machine.said.join('\n'), read };
}

describe('check, for a step with answers', () => {
  it('passes if every position has one', async () => {
    const { code, said } = await run('check', pageWith(slider, both));
    assert.deepEqual([code, said], [0, '']);
  });

  for (const [title, source, expected] of [
    ['the author’s own position', pageWith(slider, both.slice(1)), /:3: .*no answer for 1 of 2 positions: "choose=cp"/],
    ['an answer that fits nothing', pageWith(slider, [...both, answer('answered=7', 'Seven.')]), /:7: .*never appears/],
    ['an answer behind another', pageWith(slider, [answer('answered<9', 'Few.'), both[0]!]), /:6: .*never appears/],
    ['an unknown readout', pageWith(slider, [answer('answerd=0', 'No.')]), /:5: .*answerd.*answered/],
    ['an answer without conditions', pageWith(slider, ['<p data-ds-answer>Yes.</p>']), /:5: .*needs data-ds-when/],
    ['a misspelled attribute', pageWith(slider, [answer('answered=0', 'No.', ' data-ds-afer="x"')]), /data-ds-after/],
    [
      'a move that is not offered',
      pageWith(slider, [answer('answered=0', 'No.', ' data-ds-after="heal"')]),
      /no control/,
    ],
    ['a button without a turn', pageWith(button('heal', 'Heal', ''), both), /:4: .*needs data-ds-turn/],
    ['a third press', pageWith(button('read n2', 'Ask'), [answer('answered<3', 'Few.')]), /"Ask, Ask, Ask"/],
    ['a step without a control', pageWith('', both), /needs a <ds-slider>/],
    ['a step that never stops', pageWith(slider, both, ''), /Give it a data-ds-until/],
    ['an answer outside a step', store + both[0], /only inside a reading step/],
  ] as const)
    it(`fails on ${title}`, async () => {
      const { code, said } = await run('check', source);
      assert.match(said, expected);
      assert.equal(code, 1);
    });

  it('notes a name in a fallback that is true of only some positions', async () => {
    const page = pageWith('<ds-slider for="store" name="seed" values="1 2 3 4 5 6 7 8"></ds-slider>', [
      answer('term>0', '<ds-value for="store" name="leader">Server 1</ds-value>'),
    ]).replace(store, '<ds-raft-cluster id="store" scenario="none" nodes="3" seed="1">A.</ds-raft-cluster>');
    assert.match((await run('check', page)).said, /note: .*prints "Server 1", which is not its value for "seed=/);
    assert.equal((await run('check', page.replace('>Server 1<', '>one server<'))).said, '');
  });

  it('notes a control without answers', async () => {
    const { code, said } = await run('check', pageWith(slider, []));
    assert.match(said, /note: .*has a control but no answers/);
    assert.equal(code, 0);
  });

  it('says where it stopped, and then does not claim that an answer never appears', async () => {
    const buttons = ['n1', 'n2', 'n3'].flatMap((id) => [button(`read ${id}`, id), button(`crash ${id}`, id)]);
    const answers = [answer('answered=9', 'Nine.'), answer('answered>=0', 'Some.')];
    const { code, said, printed } = await run('check', pageWith(buttons.join(''), answers));
    assert.equal(printed, 'post.html: 1 diagram, only partly checked (see the notes)');
    assert.match(said, /^post.html:3: note: .*200 were tried, including every value and button .* left out[^\n]*$/);
    assert.equal(code, 0);
  });

  it('tries every value of every slider before their combinations', async () => {
    const { code, said } = await run('check', pageWith(manySliders, both.slice(0, 1)));
    assert.match(said, /no answer for .*"choose=ap/);
    assert.equal(code, 1);
  });

  it('plays the other story for a slider that changes the scenario', async () => {
    const page = pageWith(
      '<ds-slider for="store" name="scenario" values="none stale-read"></ds-slider>',
      [answer('staleReads=0', 'Nothing happens.'), answer('staleReads=1', 'One read is stale.')],
      ' data-ds-until="1500ms"',
    ).replace(store, '<ds-cap-theorem id="store" scenario="stale-read">A store.</ds-cap-theorem>');
    assert.equal((await run('check', page)).said, '');
  });

  it('reads a step in Markdown', async () => {
    const source = pageWith(slider, both.slice(1)).replace('<p>', '\n*Which?* ').replace('</p>', '\n');
    assert.match((await run('check', source, 'post.md')).said, /no answer for 1 of 2 positions/);
  });
});

describe('check, for a slider without answers', () => {
  const ring = (action: string, attributes: string) =>
    `<ds-hash-ring id="r" scenario="none" servers="5">A ring.${action && `<ds-at time="1ms" do="${action}"></ds-at>`}</ds-hash-ring>
<ds-slider for="r" ${attributes}></ds-slider>`;

  it('tries the values between the ends', async () => {
    const page = `<ds-message-queue id="q" scenario="none" brokers="1">A log.</ds-message-queue>
<ds-slider for="q" name="replication-factor" values="1 2 3"></ds-slider>`;
    assert.match((await run('check', page)).said, /replication-factor="2", the other settings allow only 1/);
  });

  it('notes a problem of several values once', async () => {
    const { said } = await run('check', ring('remove s5', 'name="servers" values="2 3 4"'));
    assert.match(said, /^[^\n]*with servers="2", "remove" at 1 ms has no effect[^\n]*$/);
  });

  it('says so if there are too many values to run, unless no run is needed', async () => {
    const many = 'name="keys" min="10" max="211" step="1"';
    const { said, printed } = await run('check', ring('remove s5', many));
    assert.match(said, /too many values to check. 10\d were tried/);
    assert.match(printed, /only partly checked/);
    assert.match((await run('check', ring('', many))).printed, /no problems/);
  });
});

describe('the summary of check', () => {
  const challenge = `<ds-challenge for="store" time="800ms" goal="answered=1">${manySliders}<p slot="why">No.</p></ds-challenge>`;
  for (const [title, source, name] of [
    ['a challenge with too many attempts', store + challenge],
    ['a story without an end', '<ds-raft-cluster scenario="none" expect="one-leader">A.</ds-raft-cluster>'],
    ['a story that is not a local file', '<ds-raft-cluster src="https://example.org/run.json">A.</ds-raft-cluster>'],
    ['a computed attribute', '<ds-raft-cluster nodes={count}>A.</ds-raft-cluster>', 'post.mdx'],
  ] as const)
    it(`does not vouch for ${title}`, async () => {
      const { code, printed } = await run('check', source, name);
      assert.match(printed, /1 diagram, only partly checked/);
      assert.equal(code, 0);
    });

  it('covers every value of a challenge’s first slider', async () => {
    assert.match((await run('attempts', store + challenge)).printed, /choose=ap.*\n.*\n +Won/);
  });
});

describe('attempts, for a step with answers', () => {
  it('lists each position with its readouts and its answer', async () => {
    const { printed } = await run('attempts', pageWith(slider, both.slice(1)));
    const rows = ['choose=cp\n  answered=0\n  No answer', 'choose=ap\n  answered=1\n  A value.'];
    assert.equal(printed.trim(), ['post.html:3: 1 of 2 positions have an answer', ...rows].join('\n'));
  });

  it('starts again at an alternative, also in a fence, and fills in the numbers', async () => {
    const buttons = button('read n2', 'B', ' data-ds-turn="400ms" data-ds-alternative') + button('read n3', 'C');
    const page = pageWith(buttons, [answer('answered>0', '<ds-value for="store" name="answered">9</ds-value>')]);
    for (const source of [page, `~~~ds\n${page}~~~\n`]) {
      const { printed } = await run('attempts', source, 'post.md');
      const rows = printed
        .replace(/\n +answered=.*\n +/g, ':')
        .trim()
        .split('\n');
      assert.deepEqual(rows.slice(1), ['B:1', 'C:1', 'B, C:2', 'C, C:2', 'B, C, C:3', 'C, C, C:3']);
    }
  });

  it('tells presses apart by data-ds-after, counts a button that only plays, and marks a refused press', async () => {
    const answers = [answer('answered=0', 'Waited.', ' data-ds-after="play"'), answer('answered=0', 'Crashed.')];
    const { printed } = await run('attempts', pageWith(button('play', 'Wait') + button('crash n3', 'Crash'), answers));
    assert.match(printed, /14 of 14 positions.*\nWait\n.*\n {2}Waited\.\nCrash\n.*\n {2}Crashed\./);
    assert.match(printed, /\nCrash, Crash \(refused: /);
  });
});

describe('poster, for a step with answers', () => {
  const positions = (source: string) =>
    [...source.matchAll(/<b data-ds-position>(.*?):<\/b> \w/g)].map(([, text]) => text);

  for (const name of ['post.html', 'post.md'])
    it(`shows each answer of ${name} with its position, and keeps that up to date`, async () => {
      const first = await (await run('poster', pageWith(slider, both), name)).read();
      assert.deepEqual(positions(first), ['Refuse', 'Answer']);
      assert.ok(!first.includes(' hidden'));
      assert.equal(await (await run('poster', first, name)).read(), first);
      const edited = await (await run('poster', first.replace('Refuse; Answer', 'No; R&amp;D'), name)).read();
      assert.deepEqual(positions(edited), ['No', 'R&amp;D']);
      assert.equal((await run('check', edited, name)).said, '');
    });

  const printed = async (source: string, name?: string) =>
    [
      ...(await (await run('poster', source, name)).read()).matchAll(
        /<p data-ds-answer(?: [\w-]+="[^"]*")*>(.*)<\/p>/g,
      ),
    ].map(([, text]) => text!.replace(/<[^>]*>/g, ''));
  const ring = (attributes: string, answers: readonly string[]) =>
    pageWith(`<ds-slider for="store" name="servers" ${attributes}>Servers</ds-slider>`, answers).replace(
      store,
      '<ds-hash-ring id="store" scenario="none" servers="5">A ring.</ds-hash-ring>',
    );

  it('keeps each label with its value in any order, and corrects an earlier label', async () => {
    const answers = [2, 3, 5].map((count) => answer(`servers=${count}`, `<b data-ds-position>Old:</b> ${count}`));
    for (const values of ['5 2 3', '5 3 2', '2 5 3']) {
      const page = ring(`values="${values}" labels="${values.replace(/\d/g, 'n$&;')}"`, answers);
      assert.deepEqual(await printed(page), ['n2: 2', 'n3: 3', 'n5: 5']);
    }
  });

  it('gives a value the number of its own position, or the range of several', async () => {
    const value = (fallback: string) => `<ds-value for="store" name="servers">${fallback}</ds-value>`;
    const page = ring('values="2 5 9 10"', [answer('servers=2', value('')), answer('servers>2', value('5'))]);
    assert.deepEqual(await printed(page), ['Servers 2: 2', 'Servers 5–10: 5–10']);
    const { said } = await run('check', page.replace('name="servers">5', 'time="1s" $&'));
    assert.match(said, /note: .*prints the fallback text/);
  });

  it('plays and labels an opening value that the slider does not offer', async () => {
    const answers = [answer('servers<5', 'Few.'), answer('servers=5', 'Five.')];
    const page = ring('values="2 3"', answers);
    assert.match(
      (await run('check', page.replace(answers[1]!, ''))).said,
      /no answer for 1 of 3 positions: "servers=5"/,
    );
    assert.equal((await run('check', page)).said, '');
    assert.deepEqual(await printed(page), ['Servers 2 / 3: Few.', 'Servers 5: Five.']);
    assert.deepEqual(await printed(ring('values="2 3"', [answer('servers>0', 'Any.')])), ['Servers 5 / 2 / 3: Any.']);
  });

  it('hides an answer again once no position has it', async () => {
    for (const name of ['post.html', 'post.md']) {
      const answers = [answer('servers>2', 'More.'), answer('servers=2', 'Two.')];
      const first = await (await run('poster', ring('values="2 5"', answers), name)).read();
      const second = await (await run('poster', first.replace('"2 5"', '"3 5"'), name)).read();
      assert.ok(second.includes('<p hidden data-ds-answer data-ds-when="servers=2">Two.</p>'));
      assert.equal(await (await run('poster', second, name)).read(), second);
    }
  });

  it('replaces a numeric fallback, and keeps a worded one', async () => {
    const numeric = ['1,200', '20%', '800 ms–1.2 s', '12/s', '−3'];
    const worded = ['<em>many</em>', '2 or more', '5 servers'];
    const values = [...numeric, ...worded].map((text) => `<ds-value for="store" name="servers">${text}</ds-value>`);
    const page = await (await run('poster', ring('values="2 5"', [answer('servers>0', values.join(' '))]))).read();
    const texts = [...page.matchAll(/<ds-value.*?>(.*?)<\/ds-value>/g)].map(([, text]) => text);
    assert.deepEqual(texts, [...numeric.map(() => '2–5'), ...worded]);
  });

  it('labels more positions than a page plays, which check notes until then', async () => {
    const page = pageWith(
      '<ds-slider for="store" target="cut" name="time" min="0ms" max="500ms" step="2ms">Cut</ds-slider>',
      both,
    );
    assert.match((await run('check', page)).said, /^[^\n]*prints only its opening answer[^\n]*$/);
    const labelled = await (await run('poster', page)).read();
    assert.match(positions(labelled).join('|'), /^Cut 0.*\|Cut .*–500\sms$/);
    assert.equal((await run('check', labelled)).said, '');
  });

  it('keeps a > at the start of an answer, also in a block quote', async () => {
    const page = pageWith(slider, [answer('answered>=0', '>99%')]);
    assert.deepEqual(await printed(page), ['Refuse / Answer: >99%']);
    assert.deepEqual(await printed(page.replace(/^/gm, '> '), 'post.md'), ['Refuse / Answer: >99%']);
  });

  it('shows an answer that no tried position has', async () => {
    const texts = await printed(pageWith(manySliders, [both[1]!, answer('answered=7', 'Seven.')]));
    assert.match(texts.join('|'), /^Policy Answer, Cut 100\sms, Ask 200\sms: A value.\|In other cases: Seven.$/);
  });

  it('names a range of values, and the fewest presses', async () => {
    const when = '<ds-slider for="store" target="cut" name="time" values="50ms 100ms 150ms 600ms">Cut at</ds-slider>';
    const ranges = positions(await (await run('poster', pageWith(when, both))).read());
    assert.match(ranges.join('|'), /^Cut at 50\sms–150\sms\|Cut at 600\sms$/);
    const counts = [answer('answered=1', 'One.'), answer('answered>1', 'More.')];
    const asks = button('read n2', 'Ask B') + button('read n3', 'Ask C');
    const presses = positions(await (await run('poster', pageWith(asks, counts))).read());
    assert.deepEqual(presses, ['Ask B / Ask C', 'Ask B → Ask B']);
  });
});
