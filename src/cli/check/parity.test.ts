import { assert } from '../../../test/assert.ts';
import { runCommand } from '../main.ts';
import { FakeMachine } from '../testing.ts';

const script = (children = ''): string =>
  `<ds-script id="d">${children}<pre>sequenceDiagram; A->>B: Ask; alt hit; B->>A: Cached; else miss; B->>C: Fetch; opt slow; C->>C: Wait; end; end</pre></ds-script>`;
const element =
  (tag: string) =>
  (children = ''): string =>
    `<ds-${tag} id="d" scenario="none" until="1s">${children}</ds-${tag}>`;

/** The problems and notes on the lines after the first, with the exit code. */
async function check(page: string): Promise<{ code: number; said: string }> {
  const desk = new FakeMachine({ 'a.html': page });
  const code = await runCommand(['check', 'a.html'], desk);
  return { code, said: desk.complaints.filter((line) => !line.startsWith('a.html:1:')).join('\n') };
}

describe('the same mistake in a timed child, a step and a button', () => {
  const common = ['explode', 'seek soon', 'pace 0', 'step half', 'set colour=red', 'a b c'];
  const cases = [
    [script, [...common, 'choose maybe', 'choose 3', 'choose', 'choose hit by=2', 'crash A']],
    [element('raft-cluster'), [...common, 'crash S9', 'crash n1 speed=2', 'cut groups=n1', 'drop n1-n9']],
    ...['two-phase-commit', 'hash-ring', 'cap-theorem', 'replication', 'load-balancer', 'message-queue'].map(
      (tag) => [element(tag), ['explode', 'crash nobody']] as const,
    ),
  ] as const;
  for (const [diagram, commands] of cases)
    it(`fails in ${/ds-[\w-]+/.exec(diagram())![0]}`, async () => {
      for (const command of commands)
        for (const page of [
          diagram(`\n<ds-at time="500ms" do="${command}"></ds-at>`),
          `${diagram()}\n<p data-ds-for="d" data-ds-time="500ms" data-ds-do="${command}">Text</p>`,
          `${diagram()}\n<button commandfor="d" command="--${command}">Go</button>`,
        ]) {
          const { code, said } = await check(page);
          assert.deepEqual([code, said.slice(0, 9)], [1, 'a.html:2:'], page);
        }
    });

  it('accepts a button for a branch that another one contains', async () => {
    assert.deepEqual(await check(`${script()}\n<button commandfor="d" command="--choose slow">Go</button>`), {
      code: 0,
      said: '',
    });
  });

  it('notes a button that waits for a type of message that is never sent', async () => {
    const button = '<button commandfor="d" command="--drop n1-n2 type=ballot; drop n2-n1 type=ballot">Go</button>';
    assert.match(
      (await check(`${element('raft-cluster')()}\n${button}`)).said,
      /:2: note: .*no message of type ballot/,
    );
  });
});

describe('the times of a reading step', () => {
  const problems = [
    [script, 'data-ds-time="9s"', /ends earlier, at 3999 ms/],
    [script, 'data-ds-time="1s" data-ds-until="4.6s"', /data-ds-until="4600ms" .* ends earlier/],
    [element('hash-ring'), 'data-ds-time="2s"', /ends earlier, at 1000 ms/],
    [script, 'data-ds-time="-1s"', /data-ds-time="-1s"/],
    [script, 'data-ds-time="2s" data-ds-until="1s"', /before the step starts; using 2s/],
    [script, 'data-ds-message="Cahced"', /no message or note has this text.*Did you mean Cached/],
    [script, 'data-ds-message=""', /Choose from: Ask, Cached, Fetch, Wait/],
    [script, 'data-ds-message="Fetch"', /on a branch that does not play/],
    [script, 'data-ds-message="Ask" data-ds-until="3s"', /already says where/],
    [element('hash-ring'), 'data-ds-message="Ask"', /only a <ds-script>/],
  ] as const;
  for (const [diagram, attributes, expected] of problems)
    it(`are wrong with ${attributes} in ${/ds-[\w-]+/.exec(diagram())![0]}`, async () => {
      const { code, said } = await check(`${diagram()}\n<p data-ds-for="d" ${attributes}>Text</p>`);
      assert.equal(code, 1);
      assert.match(said, expected);
    });

  it('come from the messages that the steps name, on the branch that they pick', async () => {
    const steps = [
      'data-ds-message="ask" data-ds-expect="step=1; branch=none"',
      'data-ds-message="Fet" data-ds-do="choose miss" data-ds-expect="step=3; branch=miss"',
      'data-ds-message="Wait" data-ds-expect="step=5; branch=slow"',
      'data-ds-message="Ask" data-ds-expect="step=1"',
    ].map((attributes) => `\n<p data-ds-for="d" ${attributes}>Text</p>`);
    assert.deepEqual(await check(script() + steps.join('')), { code: 0, said: '' });
  });

  it('follow the branch that a button picks, when its answers are proved', async () => {
    const page = (when: string): string => `${script()}\n<div data-ds-for="d" data-ds-message="Cached">
      <button commandfor="d" command="--choose hit">Hit</button><button commandfor="d" command="--choose 2">Miss</button>
      <p data-ds-answer data-ds-when="branch=hit; step=3">A</p><p data-ds-answer data-ds-when="${when}">B</p></div>`;
    assert.deepEqual(await check(page('branch=slow; step=5')), { code: 0, said: '' });
    assert.match((await check(page('step=3'))).said, /no answer for 1 of 2 positions: .*Miss/);
  });
});
