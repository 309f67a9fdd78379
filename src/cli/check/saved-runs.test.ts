/** The commands refuse what a page refuses, and long or deep input gets a quick answer that names the limit. */
import { assert } from '../../../test/assert.ts';
import { recipeInAddress, snapshotCode, snapshotText } from '../../story/run/snapshot.ts';
import type { Snapshot } from '../../story/run/snapshot.ts';
import { runCommand } from '../main.ts';
import { FakeMachine } from '../testing.ts';

const action = { time: 1, action: 'pace', target: '100', by: 'user' } as const;
const saved = (count: number): Snapshot => ({
  format: 'ds-snapshot',
  version: '0.1.0',
  tag: 'ds-hash-ring',
  config: {},
  seed: '1',
  scenario: 'none',
  actions: Array.from({ length: count }, () => action),
  time: 2250,
  branch: 'b1',
  hash: '',
});

/** The exit code, followed by all output. */
async function run(files: Record<string, string>, command = 'check'): Promise<string> {
  const machine = new FakeMachine(files);
  const code = await runCommand([command, 'a.html'], machine);
  return [code, ...machine.complaints, ...machine.said].join(' ');
}

const withFile = (json: string, command?: string) =>
  run({ 'a.html': '<ds-hash-ring src="run.json">Text</ds-hash-ring>', 'run.json': json }, command);
const changed = (fields: object): string => JSON.stringify({ ...saved(1), ...fields });

describe('a saved run', () => {
  const refused: Record<string, readonly [json: string, message: RegExp]> = {
    'of 9 MB': [changed({}) + ' '.repeat(9 << 20), /larger than 8 MB/],
    'with 2,001 actions': [JSON.stringify(saved(2001)), /has 2001 actions.*at most 2000/],
    'that is nested too deeply': [changed({ more: JSON.parse('['.repeat(17) + ']'.repeat(17)) }), /16 levels/],
    'of a newer format': [changed({ formatVersion: 5 }), /format is newer/],
    'with its time in quotes': [changed({ time: '2250' }), /time is "2250", but must be a number/],
    'with an action at a negative time': [changed({ actions: [{ ...action, time: -1 }] }), /actions\[0\]\.time is -1/],
  };
  for (const [name, [json, message]] of Object.entries(refused))
    it(`${name} is refused by check and run`, async () => {
      for (const command of ['check', 'run'])
        assert.match(await withFile(json, command), new RegExp(`^1 a.html:1: .*${message.source}`));
    });

  it('gets a note if a part of it cannot be used', async () => {
    const json = changed({ config: { servers: 'many' }, seed: null, actions: [{ ...action, target: 5 }] });
    assert.match(await withFile(json), /^0 .*note: .*invalid seed.*actions\[0\]\.target.*config\.servers/);
  });

  it('is run with the names of the tag that saved it, unless its own tag has some', async () => {
    const file = changed({ formatVersion: 2, tagSettings: { scenario: 'none', names: 'Ada, Bo, Cy' } });
    assert.match(await withFile(file, 'run'), /^0 [^]*Ada/);
    const page = '<ds-hash-ring src="run.json" names="Di, Ed, Flo">Text</ds-hash-ring>';
    assert.match(await run({ 'a.html': page, 'run.json': file }, 'run'), /^0 [^]*Flo/);
  });

  it('is written as a file only if that file opens', async () => {
    assert.equal(await withFile(snapshotText(saved(2000))), '0 a.html: 1 diagram, no problems');
    assert.throws(() => snapshotText(saved(2001)), /at most 2000/);
    assert.throws(() => snapshotText({ ...saved(1), seed: 'é'.repeat(5 << 20) }), /larger than 8 MB/);
  });

  it('is written as a link only if that link opens', () => {
    assert.equal(recipeInAddress(`#ds-a=${snapshotCode(saved(1000))}`, 'a'), snapshotText(saved(1000)));
    assert.throws(() => snapshotCode(saved(1900)), /64 KB that a link holds/);
    assert.throws(() => snapshotCode({ ...saved(1), seed: '字'.repeat(40_000) }), /64 KB that a link holds/);
  });
});

describe('check', () => {
  it('names the line on which tags are nested too deeply', async () => {
    const nested = (depth: number) =>
      run({ 'a.html': `<p>Text</p>\n${'<div>'.repeat(depth)}<ds-hash-ring>Text</ds-hash-ring>` });
    assert.match(await nested(3499), /^0 /);
    assert.match(await nested(5000), /^1 a.html:2: <div> is nested more than 3,500 levels deep/);
  });

  it('accepts a long chain of followers, and finds a long cycle', async () => {
    const chain = (first: string): string =>
      Array.from(
        { length: 20 },
        (_, at) => `<ds-hash-ring id="r${at}" scenario="none" ${at ? `sync="r${at - 1}"` : first}>Text</ds-hash-ring>`,
      ).join('');
    assert.match(await run({ 'a.html': chain('') }), /^0 .*20 diagrams, no problems/);
    assert.match(await run({ 'a.html': chain('sync="r19"') }), /^1 .*in a cycle/);
  });

  it('says that it skipped the captions of a story that lasts a day', async () => {
    const page = '<ds-raft-cluster>Text<ds-note time="24h">Late</ds-note></ds-raft-cluster>';
    assert.match(await run({ 'a.html': page }), /^0 .*not checked.*3 million events.*only partly checked/);
  });
});
