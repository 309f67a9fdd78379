import { assert } from '../../test/assert.ts';
import { runCommand } from './main.ts';
import { FakeMachine } from './testing.ts';
import { usages } from './usage.ts';

/** The height of a terminal that has never been resized. */
const screenLines = 24;

async function outputOf(...given: string[]) {
  const desk = new FakeMachine({});
  const exitCode = await runCommand(given, desk);
  return { exitCode, lines: [...desk.said, ...desk.complaints].join('\n').split('\n') };
}

describe('the help of the command', () => {
  for (const given of ['--help', '-h', 'help'])
    it(`has one line for each command after ${given}`, async () => {
      const { exitCode, lines } = await outputOf(given);
      assert.equal(exitCode, 0);
      assert.deepEqual(
        lines.flatMap((line) => /^ {2}(\w+) +\w/.exec(line)?.[1] ?? []),
        Object.keys(usages),
      );
    });

  for (const name of Object.keys(usages))
    it(`describes only ${name} after help ${name}, and leaves a mistake on the screen`, async () => {
      const help = await outputOf('help', name);
      assert.deepEqual(help, await outputOf(name, '--help'));
      assert.ok(help.lines.filter((line) => line.startsWith('ds-elements ')).every((line) => line.includes(name)));

      const { lines } = await outputOf(name, '--imprt');
      assert.match(lines[0]!, /Did you mean --import\?/);
      assert.ok(lines.length < screenLines, `${lines.length} lines`);
    });

  for (const given of [
    ['chek', 'post.md'],
    ['help', 'chek'],
    ['chek', '--help'],
  ])
    it(`leaves the hint on the screen after ${given.join(' ')}`, async () => {
      const { exitCode, lines } = await outputOf(...given);
      assert.deepEqual([exitCode, lines[0]], [1, 'ds-elements: chek is not a command. Did you mean check?']);
      assert.ok(lines.length < screenLines, `${lines.length} lines`);
    });

  it('says so if no command was given', async () => {
    assert.equal((await outputOf()).lines[0], 'ds-elements: no command was given');
  });
});
