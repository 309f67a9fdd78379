import { assert } from '../../../test/assert.ts';
import { concept } from '../../elements/two-phase-commit/two-phase-commit.concept.ts';
import { InvariantViolation } from '../../models/kernel/model.ts';
import type { Host } from '../host.ts';
import { runCommand, searchBatch } from '../main.ts';
import { FakeMachine } from '../testing.ts';

async function run(page: string, command: string, ...options: string[]) {
  const path = page.startsWith('```') ? 'post.md' : 'page.html';
  const machine = new FakeMachine({ [path]: page });
  const code = await runCommand([command, path, ...options], machine);
  return { code, output: machine.said.join('\n'), errors: machine.complaints.join('\n') };
}

describe('ds-elements find', () => {
  for (const [page, guarantee] of [
    ['<ds-two-phase-commit id="a" loss="20%">Text</ds-two-phase-commit>', 'no-blocking'],
    ['```ds\n<ds-network-partition>Text</ds-network-partition>\n```', 'one-primary'],
    ['<ds-system flow="users > api > db">Text</ds-system>', 'available'],
  ] as const)
    it(`prints markup that violates ${guarantee}`, async () => {
      const { code, output, errors } = await run(page, 'find', '--guarantee', guarantee, '--threads', '1');
      assert.equal(code, 1, errors);
      assert.match(output, /<ds-at time=/);
      assert.match(output, /is violated at .*<\/ds-note>/);
      assert.equal((await run(output, 'check')).errors, '');
      const checked = await run(output.replace(' until=', ` expect="${guarantee}"$&`), 'check');
      assert.match(checked.errors, new RegExp(`^page.html:1: .*Expected ${guarantee}: [^\\n]*$`));
    });

  for (const error of [new InvariantViolation('no message is lost', 'oops'), new TypeError('oops')])
    it(`prints an element that reproduces an internal ${error.name}`, async () => {
      const { check } = concept.model;
      const failing: typeof check = ({ network }) => {
        if (network.lost.length > 0) throw error;
      };
      Object.assign(concept.model, { check: failing });
      try {
        const page = '<ds-two-phase-commit latency="70ms">Text</ds-two-phase-commit>';
        const { code, errors } = await run(page, 'find', '--guarantee=atomic', '--faults=drop', '--threads=1');
        assert.equal(code, 2);
        const [message = '', markup = ''] = errors.split('This element reproduces it:\n');
        assert.match(message, /stopped at an error.*oops/);
        assert.match(markup, /^<ds-two-phase-commit latency="70ms".* until="[\d.]+m?s" expect="atomic">\n/);
        assert.match((await run(markup, 'check')).errors, /oops/);
      } finally {
        Object.assign(concept.model, { check });
      }
    });

  it('prints no comment of a system', async () => {
    for (const system of ['flow="users > api %% secret">', '><pre>flowchart LR\n%% secret\nusers --> api</pre>']) {
      const { output } = await run(`<ds-system ${system}</ds-system>`, 'find', '--guarantee=available', '--threads=1');
      assert.ok(output.includes('<ds-at') && !output.includes('secret'), output);
    }
  });

  it('keeps fallback text, replaces captions, and encodes control characters', async () => {
    const page = `<ds-system flow="users > api" label="a\x1bb" until="60s">A &lt; <b>B</b>.<img class="ds-poster" src="a.svg" alt="">
      <ds-note time="0">Early</ds-note><ds-note time="59s">Late</ds-note><p slot="caption">Below</p></ds-system>`;
    const { output, errors } = await run(page, 'find', '--guarantee=available', '--threads=1');
    assert.match(output, /label="a&#27;b".*\n {2}A &lt; <b>B<\/b>\.\n {2}<p slot="caption">Below<\/p>\n {2}<ds-at/);
    assert.match(errors, /left out: Early\n.*left out: Late/);
  });

  it('reports the number of runs if it finds nothing', async () => {
    const { code, output } = await run(
      '<ds-two-phase-commit></ds-two-phase-commit>',
      'find',
      '--guarantee=atomic',
      '--runs=5',
    );
    assert.equal(code, 0);
    assert.match(output, /atomic: none found in 5 runs/);
  });

  it('searches what the settings promise, and says why another violation is expected', async () => {
    const page = '<ds-two-phase-commit></ds-two-phase-commit>';
    const { code, output } = await run(page, 'find', '--runs=5');
    assert.equal(code, 0);
    assert.match(
      output,
      / atomic: none found in 5 runs.*\n.*promise was searched\n.*no-blocking is not promised\. A participant/,
    );
    const { errors } = await run(page, 'find', '--guarantee=no-blocking', '--threads=1');
    assert.match(errors, /this is expected\. A participant that has voted yes must wait/);
  });

  it('exits with 2 if it cannot search', async () => {
    const page = '<ds-two-phase-commit></ds-two-phase-commit>';
    for (const [option, message] of [
      ['--guarantee=atomik', /Did you mean atomic\?/],
      ['--runs=5000000', /from 1 to 1000000/],
      ['--faults=crash,flood', /"flood" is not a fault/],
    ] as const) {
      const { code, errors } = await run(page, 'find', option);
      assert.equal(code, 2);
      assert.match(errors, message);
    }
  });

  it('gives the same result with one thread or three', async () => {
    const machine = new FakeMachine({ 'page.html': '<ds-two-phase-commit></ds-two-phase-commit>' });
    const indexes: number[] = [];
    const call = (job: Parameters<typeof searchBatch>[0]) => {
      indexes.push(job.index);
      return searchBatch(job, machine);
    };
    machine.host = async () => ({ cores: 3, spawn: () => ({ call, stop() {} }) }) as unknown as Host;
    const search = ['find', 'page.html', '--guarantee=no-blocking', '--format=json'];
    await runCommand([...search, '--threads=1'], machine);
    await runCommand([...search, '--threads=3'], machine);
    assert.deepEqual(indexes, [1, 2]);
    assert.equal(machine.said[1], machine.said[0]);
  });
});
