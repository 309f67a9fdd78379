import type { Action } from '../../src/models/kernel/model.ts';
import { collection, definitionOf } from '../../src/protocols/testing.ts';
import { withCaptions } from '../../src/story/search/captions.ts';
import { findViolation, prepareSearch } from '../../src/story/search/find.ts';
import { runsOf } from '../../src/story/search/batch.ts';
import type { FindViolationOptions, SearchResult } from '../../src/story/search/types.ts';
import { momentOf } from '../../src/story/moment.ts';
import type { Recipe } from '../../src/story/run/recipe.ts';
import { readSnapshot } from '../../src/story/run/read-snapshot.ts';
import { startRun } from '../../src/story/story.ts';
import type { Story } from '../../src/story/story.ts';
import { assert } from '../assert.ts';
import { isDeep } from '../options.ts';
import { planted } from './planted.ts';
import { builtIn, protocol } from './stories.ts';

const find = (story: Story, options: FindViolationOptions = {}) => findViolation(story, 'a-tag', options);
const recipeOf = (story: Story, { snapshot }: SearchResult): Recipe =>
  readSnapshot(JSON.stringify(snapshot), 'a-tag', story.specs, story.recipe.settings, story.concept).recipe;
const failureOf = (search: Promise<unknown>): Promise<string> => search.then(() => 'no error', String);

function replay(story: Story, recipe: Recipe, { time, guarantee }: SearchResult) {
  const run = startRun({ ...story, recipe });
  run.seek(time!);
  const isViolated = story.concept.verdicts!(momentOf(story, run)).some(({ verdict }) => verdict === guarantee);
  return { isViolated, hash: run.timeline.hash() };
}

/** Finds a violation, and checks that it is short, replays, and needs each of its actions. */
async function assertFinds(story: Story, options: FindViolationOptions = {}): Promise<SearchResult> {
  const found = await find(story, options);
  assert.ok(found.snapshot && found.actions.length <= 12, JSON.stringify(found));
  const recipe = recipeOf(story, found);
  assert.deepEqual(replay(story, recipe, found), { isViolated: true, hash: found.snapshot!.hash });
  for (const action of recipe.actions) {
    const actions = recipe.actions.filter((other) => other !== action);
    assert.ok(!replay(story, { ...recipe, actions }, found).isViolated, `${action.action} is not needed`);
  }
  return found;
}

/** The actions that the search applies in each of 20 runs. */
async function actionsTried(story: Story, options: FindViolationOptions) {
  const plan = await prepareSearch(story, options);
  const runs: Action[][] = [[]];
  const { model } = plan.parameters;
  const act: typeof model.act = (state, action, world) => {
    const result = model.act(state, action, world);
    if (result.ok) runs.at(-1)!.push(action);
    return result;
  };
  const spied = { ...plan, parameters: { ...plan.parameters, model: { ...model, act } } };
  for (const hit of runsOf(spied, 'test', 20, 0)) if (hit !== undefined) runs.push([]);
  return runs;
}

describe('the search for violations', () => {
  /** These seeds end the search sooner than the default does. */
  const quickSeeds: Readonly<Record<string, number>> = {
    'abd-register': 3,
    ...(!isDeep && { 'chain-replication': 6, paxos: 11 }),
  };

  for (const { tag, rule } of collection)
    it(`breaks ${tag} with ${rule}`, async () => {
      const attribute = rule.replace(/[A-Z]/g, '-$&').toLowerCase();
      await assertFinds(protocol(await definitionOf(tag), { [attribute]: '' }), { seed: quickSeeds[tag] ?? 1 });
    });

  it('finds planted bugs in Paxos, Raft, a lock and an election', async () => {
    await assertFinds(protocol(planted.paxos, { bug: 'keeps-promise-low' }), { seed: quickSeeds['paxos'] ?? 1 });
    await assertFinds(protocol(planted.raft, { bug: 'ignores-log' }));
    await assertFinds(protocol(planted.lock, { bug: 'counts-duplicates' }));
    await assertFinds(protocol(planted.election, { bug: 'small-quorum' }));
  });

  it('finds a read without write-back among background requests', async () => {
    const story = await builtIn('cap-theorem', { 'no-write-back': '' });
    const { expected } = await assertFinds(story, { runs: 500, seed: 5 });
    assert.match(expected!, /^Without write-back/);
  });

  it('finds no violation of what each built-in diagram promises by default', async () => {
    for (const slug of ['raft-cluster', 'cap-theorem', 'network-partition', 'two-phase-commit']) {
      const { guarantee, runs } = await find(await builtIn(slug), { runs: 10 });
      assert.deepEqual([slug, guarantee, runs], [slug, null, 10]);
    }
  });

  it('does not count a guarantee that does not apply as a promise', async () => {
    const searched = async (slug: string, mode: string) =>
      (await prepareSearch(await builtIn(slug, { mode }), {})).guarantees.join(' ');
    assert.equal(await searched('replication', 'leaderless'), 'no-stale-read');
    assert.equal(await searched('replication', 'multi-leader'), 'no-loss no-lost-write no-stale-read');
    assert.equal(await searched('message-queue', 'queue'), 'no-loss no-lost-write no-duplicates');
  });

  it('expects a last-writer-wins register to lose a write, though it is a CRDT', async () => {
    const story = await builtIn('network-partition', { resolve: 'crdt', crdt: 'lww-register' });
    const { expected } = await find(story, { guarantee: 'no-lost-write' });
    assert.match(expected!, /^The write with the highest timestamp wins/);
  });

  it('finds a lost write, split brain and blocking', async () => {
    await assertFinds(await builtIn('replication', { failover: 'auto' }), {
      guarantee: 'no-lost-write',
      faults: ['cut'],
    });
    await assertFinds(await builtIn('network-partition'), { guarantee: 'one-primary' });
    await assertFinds(await builtIn('two-phase-commit'), { guarantee: 'no-blocking' });
  });

  it('promotes a replica only after a crash, though an early promotion alone would lose a write', async () => {
    const story = await builtIn('replication');
    const found = await find(story, { guarantee: 'no-lost-write', faults: ['crash'], seed: 3 });
    assert.match(found.actions.map(({ action }) => action).join(' '), /^(?:crash promote ?)+$/);
    assert.ok(replay(story, recipeOf(story, found), found).isViolated);
  });

  it('finds no violation in 20 runs of each protocol without its planted bugs', async () => {
    for (const definition of Object.values(planted))
      assert.deepEqual(await find(protocol(definition), { runs: 20 }), {
        runs: 20,
        reached: {},
        settled: null,
        undecided: 0,
        guarantee: null,
        message: null,
        expected: null,
        time: null,
        actions: [],
        snapshot: null,
      });
  });

  it('gives the same result for the same seed, and makes random loss explicit', async () => {
    const story = protocol(planted.lock, { bug: 'no-tie-break', loss: '30%' });
    const found = await assertFinds(story, { seed: 'a' });
    assert.deepEqual(await find(story, { seed: 'a' }), found);
    assert.equal(found.snapshot!.config['loss'], 0);
  });

  it('respects the given faults and limits', async () => {
    const verbs = (runs: { action: string }[][]): string[] =>
      [...new Set(runs.flat().map(({ action }) => action))].sort();
    const paxos = protocol(planted.paxos);
    assert.deepEqual(verbs(await actionsTried(paxos, { faults: [] })), ['propose']);
    const crashes = await actionsTried(paxos, { faults: ['crash'], down: 1 });
    assert.deepEqual(verbs(crashes), ['crash', 'propose', 'recover']);
    for (const run of crashes) assert.ok(!/crash(,propose)*,crash/.test(run.map(({ action }) => action).join()));

    const tolerates = { faults: ['crash', 'cut', 'drop'], recover: false, links: 1 };
    const limited = await actionsTried(protocol({ ...planted.paxos, tolerates }), {});
    assert.deepEqual(verbs(limited), ['crash', 'cut', 'drop', 'heal', 'propose']);
    for (const run of limited) {
      const links = run
        .filter(({ action }) => /cut|drop/.test(action))
        .map(({ target }) => target!.split(/[->]/).sort().join());
      assert.ok(new Set(links).size <= 1);
    }
  });

  it('does not name a client in a partition that has no effect on it', async () => {
    const runs = await actionsTried(await builtIn('message-queue', { groups: 'A:1' }), { faults: ['cut'] });
    const named = runs.flat().flatMap(({ args }) => String(args?.['groups'] ?? '').match(/[^,|]+/g) ?? []);
    assert.deepEqual([...new Set(named)].sort(), ['b1', 'b2', 'b3']);
  });

  it('spends no run on rounds if there is only one server', async () => {
    const roles = { client: { count: 2, actions: { ask() {} } }, server: { count: 1 } };
    const runs = await actionsTried(protocol({ roles, invariants: { holds: () => true } }), {});
    const idle = runs.slice(0, -1).filter((run) => !run.some(({ action }) => action === 'ask'));
    assert.deepEqual(idle, []);
  });

  it('captions a dropped message and the violation, and discards a false violation claim', async () => {
    const story = await builtIn('two-phase-commit');
    const base = recipeOf(story, await find(story, { guarantee: 'no-blocking', faults: ['drop'] }));
    const { violation } = await withCaptions({ ...story, recipe: base });
    const text = violation!.notes!.map((note) => note.text).join(' ');
    assert.match(text, /One “\w+” message from .+ to .+ is lost\. .*“No blocking” is violated at /);
    assert.equal(
      (await withCaptions({ ...story, recipe: { ...base, actions: [], violation: { ...violation!, timeMs: 1 } } }))
        .violation,
      undefined,
    );
  });

  it('explains invalid options', async () => {
    const story = protocol(planted.paxos);
    assert.match(await failureOf(find(story, { guarantee: 'agrement' })), /^RangeError.*Did you mean agreement\?/);
    assert.match(await failureOf(find(story, { runs: 1e9 })), /runs must be a whole number from 1 to 1,000,000/);
    assert.match(await failureOf(find(story, { faults: ['wipe'] })), /"wipe" is not a fault.*Use one of: crash/);
    assert.match(await failureOf(find(await builtIn('hash-ring'))), /has no guarantees/);
  });

  it('reports a handler that throws, with the actions that lead to it', async () => {
    const onMessage = (): never => {
      throw new Error('oops');
    };
    const failure = await failureOf(find(protocol({ ...planted.lock, onMessage })));
    assert.match(failure, /onMessage\("request" from n\d\) on n\d threw Error: oops/);
    assert.equal(failure.match(/<ds-at time="\w+" do="acquire"/g)?.length, 1);
  });

  it('stops when its signal aborts', async () => {
    const controller = new AbortController();
    const search = find(protocol(planted.paxos), { signal: controller.signal, onProgress: () => controller.abort() });
    assert.match(await failureOf(search), /AbortError/);
  });
});
