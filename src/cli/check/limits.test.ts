/** A check that forgets history or stops at a limit must stay right, or say that it could not decide. */
import { assert } from '../../../test/assert.ts';
import { builtIn, protocol } from '../../../test/search/stories.ts';
import { linearizable } from '../../models/protocol/history.ts';
import type { ProtocolOptions } from '../../models/protocol/types.ts';
import { totalsOf } from '../../models/two-phase-commit/outcomes.ts';
import type { TwoPhaseCommitState } from '../../models/two-phase-commit/state.ts';
import { protocolTags } from '../../story/markup/protocol-tags.ts';
import { momentOf } from '../../story/moment.ts';
import { startRun } from '../../story/story.ts';
import type { Story } from '../../story/story.ts';
import { parseGoal } from '../../story/challenge/goal.ts';
import { prove } from '../../story/challenge/proof.ts';
import { failedClaims } from '../../story/checks/failed-claims.ts';
import { inEnglish } from '../../story/text/message.ts';
import { importedConcepts } from '../../document/source/imported-concepts.ts';
import { runCommand } from '../main.ts';
import { FakeMachine } from '../testing.ts';

/** The exit code, followed by all output. */
async function run(html: string, command = 'check', ...flags: string[]): Promise<string> {
  const machine = new FakeMachine({ 'a.html': html });
  const code = await runCommand([command, 'a.html', ...flags], machine);
  return [code, ...machine.complaints, ...machine.said].join(' ');
}

const at = (ms: number, command: string): string => `<ds-at time="${ms}ms" do="${command}"></ds-at>`;
const times = (count: number, each: (n: number) => string): string =>
  Array.from({ length: count }, (_, n) => each(n)).join('');
const diagram = (slug: string, attributes: string, ...children: string[]): string =>
  `<ds-${slug} id="a" scenario="none" ${attributes}>Text${children.join('')}</ds-${slug}>`;
const store = (attributes: string, ...children: string[]): string =>
  diagram(
    'cap-theorem',
    `read-rate="0" write-rate="0" partition-at="never" heal-at="never" ${attributes}`,
    ...children,
  );

describe('a guarantee in a long history', () => {
  for (const count of [5, 47, 200])
    it(`finds a stale read after ${count} unconfirmed writes`, async () => {
      const page = store(
        'choose="cp" replicas="5" read-quorum="1" write-quorum="3" until="25s" expect="no-stale-read, linearizable"',
        at(100, 'cut n1|n2|n3,n4,n5'),
        times(count, (n) => at(200 + 100 * n, `write n2 value=u${n}`)),
        at(23_000, 'write n3 value=new'),
        at(24_000, 'read n1'),
      );
      assert.match(await run(page), /^1 .*Expected linearizable.*Expected no-stale-read/);
    });

  it('finds a stale read in Raft of a write from before reads changed', async () => {
    const page = diagram(
      'raft-cluster',
      'client-rate="0" until="4s" expect="no-stale-read"',
      at(0, 'cut n1,n2,n3,n4|n5'),
      at(1000, 'write node=leader'),
      at(2000, 'set reads=stale'),
      at(3000, 'read n5'),
    );
    assert.match(await run(page), /^1 .*Expected no-stale-read/);
  });

  const repeated = (reads: number, last: string, note = '') =>
    store(
      'choose="ap" replicas="2" until="15s" expect="linearizable"',
      times(reads, (n) => at(100 * n, 'read n1')),
      at(9000, 'write n1 value=a'),
      at(10_000, 'write n1 value=a'),
      at(11_000, 'cut n1|n2'),
      at(12_000, `write n1 value=${last}`),
      at(13_000, 'read n2'),
      note,
    );

  it('searches a short history with repeated values', async () => {
    assert.match(await run(repeated(0, 'b')), /^1 .*Expected linearizable/);
    assert.match(await run(repeated(0, 'a')), /^0 /);
  });

  it('leaves a long one undecided, in the readouts too', async () => {
    const note = '<ds-note time="14s" expect="consistent=none">Unknown</ds-note>';
    assert.match(await run(repeated(70, 'b', note)), /^1 .*could not be decided.* 1 problem$/);
  });

  it('finds the loss of an old write in a store', async () => {
    const page = store(
      'choose="ap" replicas="2" until="20s" expect="no-lost-write"',
      at(0, 'cut n1|n2'),
      at(100, 'write n1'),
      times(140, (n) => at(500 + 100 * n, 'write n2 key=y')),
      at(16_000, 'write n2'),
      at(17_000, 'heal'),
    );
    assert.match(await run(page), /^1 .*Expected no-lost-write/);
  });

  it('finds the loss of an old write without a leader', async () => {
    const page = diagram(
      'replication',
      'mode="leaderless" replicas="4" write-quorum="2" write-rate="0" until="20s" expect="no-lost-write"',
      at(0, 'cut r1,r2|r3,r4'),
      at(100, 'write r1 key=x; write r3 key=x'),
      times(140, (n) => at(500 + 100 * n, 'write r2 key=y; write r2 key=y')),
      at(17_000, 'heal'),
    );
    assert.match(await run(page), /^1 .*Expected no-lost-write/);
  });

  it('finds a loss and a duplicate after thousands of queued messages', async () => {
    for (const [delivery, verdict] of [
      ['at-most-once', 'no-loss'],
      ['at-least-once', 'no-duplicates'],
    ]) {
      const page = (problem: string) =>
        diagram(
          'message-queue',
          `mode="queue" delivery="${delivery}" produce-rate="50" visibility-timeout="1s" prefetch="20" process-time="5ms" until="130s" expect="${verdict}"`,
          problem,
        );
      assert.match(await run(page('')), /^0 /);
      assert.match(await run(page(at(110_000, 'set loss=20%'))), new RegExp(`^1 .*Expected ${verdict}`));
    }
  });

  it('finds the loss of an old write in a partition', async () => {
    const page = diagram(
      'network-partition',
      'write-rate="0" partition="n1|n2,n3,n4" partition-at="100ms" heal-at="never" until="30s" expect="no-lost-write"',
      at(200, 'write n1 key=x'),
      times(180, (n) =>
        at(
          8000 + 100 * n,
          times(3, () => 'write n2 key=y;'),
        ),
      ),
      at(28_000, 'wipe n1'),
    );
    assert.match(await run(page), /^1 .*Expected no-lost-write/);
  });
});

describe('a violation whose records have been dropped', () => {
  it('still counts in two-phase commit', async () => {
    const played = startRun(await builtIn('two-phase-commit', { scenario: 'heuristic-decision' }));
    played.seek(2000);
    assert.ok(played.act({ action: 'set', args: { name: 'transactionRate', value: 20 } }, 'user').ok);
    played.seek(20_000);
    const state = played.timeline.state as TwoPhaseCommitState;
    assert.ok([...state.transactions.values()].every(({ mixed }) => !mixed));
    assert.equal(totalsOf(state).mixed, 1);
  });
});

describe('check', () => {
  it('finds a violation that lasts a millisecond', async () => {
    const page = store(
      'choose="ap" replicas="2" latency="10ms" jitter="0" until="240s" expect="no-stale-read"',
      at(0, 'cut n1|n2'),
      at(100, 'write n1'),
      at(500, 'read n2'),
      at(521, 'choose cp'),
    );
    assert.match(await run(page), /^1 .*Expected no-stale-read/);
  });

  it('says how much of an endless story it checked', async () => {
    assert.match(
      await run(diagram('raft-cluster', 'expect="no-stale-read"')),
      /^0 .*note: .*only for the first [\d.]+s/,
    );
  });

  it('does not pass a system that fails after the last whole second', async () => {
    const page = (rate: number) =>
      diagram(
        'system',
        'flow="users -> api" until="900ms" expect="no-overload, p99<500ms"',
        `<ds-node name="users" rate="${rate}"></ds-node><ds-node name="api" workers="1" time="20ms"></ds-node>`,
      );
    assert.match(await run(page(500)), /^1 .*before p99<500ms is judged.*before no-overload is judged/);
    assert.match(await run(page(2)), /^0 /);
  });

  it('finds an unmatched drop and a refused slider value after 50,000 events', async () => {
    const page = diagram('raft-cluster', 'until="200s"', at(0, 'drop n1-n2 type=nothing'), at(199_500, 'crash n5'));
    assert.match(
      await run(`${page}<ds-slider for="a" name="nodes" values="4,5"></ds-slider>`),
      /^1 .*with nodes="4".*no message of type nothing/,
    );
  });

  it('fails a guarantee and a value that are beyond the event limit', async () => {
    const page = diagram('raft-cluster', 'nodes="9" heartbeat="5ms" until="10h" expect="no-stale-read"');
    assert.match(
      await run(`${page}\n<ds-value for="a" name="term" time="10h">7</ds-value>`),
      /^1 a.html:1: .*exceed the limit.*a.html:2: .*exceed the limit/,
    );
  });
});

describe('a replay that exceeds its event limit', () => {
  /** Does nothing, once a microsecond. */
  async function busy(): Promise<Story> {
    const story = await builtIn('hash-ring');
    const { model } = story.concept;
    const handle: typeof model.handle = (_state, _event, world) => void world.schedule(1, 'tick', null);
    return { ...story, concept: { ...story.concept, model: { ...model, handle, check() {}, copy: (state) => state } } };
  }

  it('fails a claim', async () => {
    const failed = await failedClaims(
      [{ attribute: 'expect', expect: 'keys>=0', timeMs: 60_000 }],
      await busy(),
      Infinity,
    );
    assert.match(inEnglish(failed[0]!.phrase), /only the first .* events are checked/);
  });

  it('does not prove a challenge', async () => {
    const rules = { openMs: 0, startMs: 0, turnMs: 0, endMs: 60_000 };
    const [problem] = await prove(await busy(), parseGoal('keys<0'), rules, null);
    assert.equal(problem?.id, 'challenge.error.too-long');
  });
});

describe('a protocol whose check gives up', () => {
  /** No write explains the read, but the search has to try every set of the writes to learn that. */
  const hard: ProtocolOptions = {
    settings: { nodes: 2 },
    init: () => ({}),
    onStart(node) {
      for (let n = 0; n < 20; n++) node.begin('write', n % 10);
      node.end('never written', node.begin('read'));
    },
    invariants: {
      first: (_, { history }) => linearizable(history),
      second: (_, { history }) => linearizable(history),
      other: () => true,
    },
  };
  const page = '<test-limit until="1s">Text</test-limit>';
  const define = (definition: ProtocolOptions): void => {
    importedConcepts.set('test-limit', protocol(definition).concept);
    protocolTags.add('test-limit');
  };
  afterEach(() => {
    importedConcepts.delete('test-limit');
    protocolTags.delete('test-limit');
  });

  it('does not show that the invariant holds', () => {
    const story = protocol(hard);
    const moment = momentOf(story, startRun(story));
    const { first, second, other } = story.concept.readouts(moment);
    assert.deepEqual([first, second, other], [null, null, true]);
    assert.deepEqual(
      story.concept
        .facts(moment)
        .slice(0, 3)
        .map(({ value }) => value),
      ['Undecided', 'Undecided', 'Holds'],
    );
  });

  it('fails check and find', async () => {
    define(hard);
    assert.match(await run(page), /^1 .*search limit/);
    assert.match(await run(page, 'find', '--runs', '2', '--faults', 'none'), /^2 .*could not decide 2 of 2 runs/);
  });

  it('fails check when the history is full', async () => {
    define({
      init: () => ({}),
      onStart(node) {
        for (let n = 0; n < 900; n++) node.begin('read');
      },
      settings: { nodes: 6 },
    });
    assert.match(await run(page), /^1 .*5000 operations, which is the limit/);
  });

  it('fails find if no run lasts until eventually is judged', async () => {
    define({
      settings: { nodes: 2 },
      init: () => ({}),
      onStart: (node) => node.setTimer('tick', '50ms'),
      onTimer: (node) => node.setTimer('tick', '50ms'),
      eventually: { done: () => false },
      settle: '1000s',
    });
    assert.match(await run(page, 'find', '--runs', '2', '--faults', 'none'), /^2 .*no run lasted/);
  });
});
