/** What the pictures of a Raft cluster show agrees with the servers' logs and with the messages that reached them. */
import { drawMarks } from '../../../../src/story/picture/picture-of.ts';
import { concept } from '../../../../src/elements/raft-cluster/raft-cluster.concept.ts';
import { Stream } from '../../../../src/models/kernel/random.ts';
import { pick } from '../../../../src/models/kernel/testing.ts';
import { Timeline } from '../../../../src/models/kernel/timeline.ts';
import type { ClusterState, Member, Message } from '../../../../src/models/raft-cluster/cluster.ts';
import { clusterConfig } from '../../../../src/models/raft-cluster/config.ts';
import { entriesFrom } from '../../../../src/models/raft-cluster/log.ts';
import type { LogEntry } from '../../../../src/models/raft-cluster/log.ts';
import { PictureBuilder } from '../../../../src/scene/picture.ts';
import type { Moment } from '../../../../src/story/concept.ts';
import { addStrings, translator } from '../../../../src/story/text/strings.ts';
import { assert } from '../../../assert.ts';
import { isDeep } from '../../../options.ts';
import { at } from '../support/scripts.ts';
import type { Timed } from '../support/scripts.ts';
import { onlyNodes } from '../../../../src/story/text/names.ts';

const ids = ['n1', 'n2', 'n3'];
const logOf = ({ node: { durable } }: Member): readonly LogEntry[] => entriesFrom(durable.log, 1, Infinity);

/** Rounds in which one server is cut off with a write, returns, and meets a crash or an election. */
function trouble(seed: number): Timed[] {
  const random = Stream.named(seed, 'trouble');
  return [1, 2, 3].flatMap((round) => {
    const [ms, id] = [round * 1500 - 700, pick(random, ids)];
    return [
      at(ms, 'cut', id),
      at(ms + 1, 'write', id, { command: `x=${round}` }),
      at(ms + 2, 'write', id, { command: `y=${round}` }),
      at(ms + 700, 'heal'),
      at(ms + 701, pick(random, ['timeout', 'crash']), pick(random, ids)),
      at(ms + 1200, 'recover'),
    ];
  });
}

/** A run's pictures, with the messages that have arrived and the entries that each log has ever held. */
function* framesOf(
  seed: number,
  actions: readonly Timed[],
  settings: Moment<unknown>['settings'],
  everyMs = 10,
  more = {},
) {
  addStrings('en', concept.strings);
  const view = { tall: true, usPerViewingMs: 25, name: onlyNodes(), text: translator('en'), selected: null };
  const run = new Timeline({
    model: concept.model,
    config: clusterConfig({ nodes: 3, latency: 30, jitter: 5, clientRate: 0, ...more }),
    seed,
    commands: actions.map(({ timeMs, ...action }) => ({ ...action, timeUs: timeMs * 1000, by: 'scenario' as const })),
  });
  const arrived: Message[] = [];
  const held = new Map<string, Map<string, LogEntry>>();
  for (let ms = 0; ms < 5500; ms += 10) {
    const flying = [...run.state.network.inFlight.values()];
    run.advance(ms * 1000);
    const { state, nowUs } = run;
    for (const { id, message } of flying)
      if (!state.network.inFlight.has(id) && !state.network.lost.some((each) => each.id === id)) arrived.push(message);
    for (const [id, member] of state.members) {
      if (!held.has(id)) held.set(id, new Map());
      for (const entry of logOf(member)) held.get(id)!.set(`${entry.index} ${entry.term}`, entry);
    }
    if (ms % everyMs > 0) continue;
    const builder = new PictureBuilder();
    const moment = { state, nowUs, settings, last: run.last.bind(run), ...view };
    const { layout } = drawMarks(concept, moment, builder);
    const { nodes, solids, labels } = builder.picture();
    yield { state, moment, layout, arrived, held, nodes, solids, labels, where: `seed ${seed}, ${ms} ms` };
  }
}

function* troubledFrames(picture: string) {
  for (let seed = 1; seed <= 8; seed += 1) yield* framesOf(seed, trouble(seed), { picture }, isDeep ? 10 : 30);
}

/** The servers whose vote or refusal has reached a server in its current term. */
function repliesTo({ node }: Member, arrived: readonly Message[], granted: boolean): ReadonlySet<string> {
  const replies = arrived.filter(
    (each) =>
      each.kind === 'vote-reply' &&
      each.to === node.id &&
      each.term === node.durable.currentTerm &&
      each.granted === granted,
  );
  return new Set(replies.map(({ from }) => from));
}

/** The voters in the last configuration in any log, including the outgoing ones. */
function votersByLog({ members }: ClusterState): readonly string[] {
  const [latest] = [...members.values()]
    .flatMap(logOf)
    .filter(({ membership }) => membership)
    .sort((a, b) => b.index - a.index);
  return latest ? [...new Set([...latest.membership!.voters, ...latest.membership!.outgoing])].sort() : ids;
}

describe('a picture of a Raft cluster', () => {
  it('gives the client a tick only after a yes has reached it, and not while it waits', () => {
    let ticks = 0;
    for (const { state, arrived, solids, where } of framesOf(1, [at(600, 'write'), ...trouble(1)], {
      picture: 'writes',
    })) {
      if (!solids.some(({ id }) => id === 'c1/confirmed')) continue;
      ticks += 1;
      assert.equal(state.client.outstanding.size, 0, where);
      assert.ok(
        arrived.some((each) => each.kind === 'client-reply' && each.ok),
        where,
      );
    }
    assert.ok(ticks > 0);
  });

  it('says that a server has no writes, or is still a voter, only if its log or the configuration agrees', () => {
    const said = new Set<string>();
    for (const picture of ['writes', 'membership'])
      for (const { state, labels, where } of troubledFrames(picture))
        for (const { id: label } of labels) {
          const [id = '', kind = ''] = label.split('/');
          const member = state.members.get(id)!;
          if (kind === 'empty')
            assert.ok(
              logOf(member).every(({ command }) => !command),
              where,
            );
          if (kind === 'voter') assert.ok(!member.up && votersByLog(state).includes(id), where);
          said.add(kind);
        }
    assert.ok(said.has('empty') && said.has('voter'));
  });

  it('lists the voters of the latest configuration, but beside logs only if they are not the servers that run', () => {
    const changes = [at(800, 'crash', 'n3'), at(1600, 'add'), at(3200, 'remove', 'n3')];
    const listed = new Set<string | undefined>();
    for (const settings of [{ picture: 'membership' }, { follow: true }] as Moment<unknown>['settings'][])
      for (const { state, labels, where } of framesOf(1, changes, settings)) {
        const voters = votersByLog(state);
        const isPlain = [...state.members].every(([id, { up }]) => up && voters.includes(id));
        const label = labels.find(({ id }) => id === 'voters');
        const said = label?.text.replace('May vote: ', '').split(', ').sort().join(', ');
        assert.equal(said, isPlain && 'follow' in settings ? undefined : voters.join(', '), where);
        listed.add(said);
      }
    for (const voters of ['n1, n2, n3', 'n1, n2, n3, n4', 'n1, n2, n4']) assert.ok(listed.has(voters));
    for (const { labels } of framesOf(1, changes, { picture: 'membership', hide: 'voters' }))
      assert.ok(labels.every(({ id }) => id !== 'voters'));
  });

  it('shows a cross, and names who says no, exactly while a candidate has received a refusal', () => {
    let shown = 0;
    for (const { state, arrived, labels, solids, where } of troubledFrames('writes'))
      for (const [id, member] of state.members) {
        const isCandidate = member.up && member.node.volatile.role === 'candidate';
        const refusers = isCandidate ? [...repliesTo(member, arrived, false)] : [];
        const said = labels.find((label) => label.id === `${id}/refusal`)?.text;
        const hasCross = solids.some((solid) => solid.id === `${id}/refusal`);
        assert.deepEqual([hasCross, said !== undefined], [refusers.length > 0, refusers.length > 0], where);
        if (!hasCross) continue;
        assert.ok(
          refusers.some((voter) => said === `${voter} says no`),
          where,
        );
        shown += 1;
      }
    assert.ok(shown > 10);
  });

  it('gives a candidate a tick for its own vote and each one received, and a cross for each refusal', () => {
    let crosses = 0;
    for (const { state, arrived, solids, where } of troubledFrames('election'))
      for (const [id, member] of state.members) {
        if (!member.up || member.node.volatile.role !== 'candidate') continue;
        const count = (kind: string): number => solids.filter((each) => each.id.startsWith(`${id}/${kind}-`)).length;
        const [yes, no] = [1 + repliesTo(member, arrived, true).size, repliesTo(member, arrived, false).size];
        assert.deepEqual(['vote', 'refusal', 'no-vote'].map(count), [yes, no, ids.length - yes - no], where);
        crosses += no;
      }
    assert.ok(crosses > 10);
  });

  it('takes the ticks of its election from a leader that has accepted a command', () => {
    let leaders = 0;
    for (const { state, solids, where } of framesOf(1, trouble(1), { picture: 'election' }, 50))
      for (const [id, member] of state.members) {
        if (member.node.volatile.role !== 'leader' || !logOf(member).at(-1)?.command) continue;
        assert.ok(!solids.some((each) => each.id.startsWith(`${id}/vote-`)), where);
        leaders += 1;
      }
    assert.ok(leaders > 0);
  });

  it('writes only commands on the logs of `orders`, and a term only beside a server that leads in it', () => {
    let rivals = 0;
    for (const { state, nodes, solids, where } of troubledFrames('orders')) {
      for (const { id, badge } of nodes) {
        const { up, node } = state.members.get(id)!;
        const leads = up && node.volatile.role === 'leader';
        assert.equal(badge, leads ? `term ${node.durable.currentTerm}` : undefined, where);
      }
      for (const { entry, text } of solids.filter((each) => each.entry && each.text)) {
        const [id = '', index] = entry!.split(':');
        const log = logOf(state.members.get(id)!).slice(0, Number(index));
        const count = `+${log.filter(({ command }) => command).length}`;
        assert.equal(text, text!.startsWith('+') ? count : log.at(-1)!.command, where);
      }
      rivals += Number(nodes.filter(({ badge }) => badge).length > 1);
    }
    assert.ok(rivals > 10);
  });

  it('shows or counts every command, and puts equal entries in the same place on every rail', () => {
    let counts = 0;
    const orders = ['Paris', 'Rio', 'Tokyo', 'Lima'].map((command, nth) =>
      at(600 + 100 * nth, 'write', 'n1', { command }),
    );
    for (const picture of ['orders', 'writes'])
      for (const { state, solids, where } of framesOf(
        1,
        [...orders, ...trouble(1)].sort((a, b) => a.timeMs - b.timeMs),
        { picture },
        30,
      )) {
        const places = new Map<LogEntry, number>();
        for (const [id, member] of state.members) {
          const entries = logOf(member).filter(({ command }) => command);
          const texts = solids.flatMap(({ entry, text }) => (entry?.startsWith(`${id}:`) && text) || []);
          const hidden = texts[0]?.startsWith('+') ? Number(texts.shift()) : 0;
          assert.deepEqual(
            texts,
            entries.slice(hidden).map(({ command }) => command),
            where,
          );
          entries.forEach((entry, nth) => {
            const place = Math.max(-1, nth - hidden);
            assert.equal(place, places.get(entry) ?? place, where);
            places.set(entry, place);
          });
          counts += Math.sign(hidden);
        }
      }
    assert.ok(counts > 10);
  });

  it('shows the command that only a deposed leader holds, however far ahead the others are', () => {
    const orders = ['Paris', 'Tokyo', 'Oslo', 'Rome'].map((command, nth) =>
      at(1500 + 200 * nth, 'write', 'leader', { command }),
    );
    const story = [
      at(1, 'timeout', 'n1'),
      at(600, 'cut', 'n1'),
      at(610, 'write', 'n1', { command: 'Lima' }),
      ...orders,
    ];
    const { solids } = [...framesOf(1, story, { picture: 'orders' }, 500)].at(-1)!;
    const lastOn = (id: string) => solids.filter(({ entry, text }) => entry?.startsWith(`${id}:`) && text).at(-1)?.text;
    assert.deepEqual(['n1', 'n2'].map(lastOn), ['Lima', 'Rome']);
  });

  it('writes its term on each entry of arranged logs in `terms`, and its index in `logs`', () => {
    const arranged = [at(0, 'arrange', undefined, { logs: '4 5 5|4 6 6 6|4 6', committed: 1 })];
    const logsIn = (picture: string, hide = '') => {
      const [first] = framesOf(1, arranged, { picture, hide });
      return ids.map((id) =>
        first!.solids.flatMap(({ entry, text }) => (entry?.startsWith(`${id}:`) && text) || []).join(' '),
      );
    };
    assert.deepEqual(logsIn('terms'), ['T4 T5 T5', 'T4 T6 T6 T6', 'T4 T6']);
    assert.deepEqual(logsIn('logs'), ['1 2 3', '1 2 3 4', '1 2']);
    assert.deepEqual(logsIn('terms', 'terms'), logsIn('logs'));
  });

  it('keeps writing terms on arranged logs after a snapshot', () => {
    const writes = Array.from({ length: 12 }, (_, nth) => at(1000 + 200 * nth, 'write', 'leader'));
    const story = [at(0, 'arrange', undefined, { logs: '1 1|1 1|1 1', committed: 1 }), ...writes];
    const { state, solids } = [...framesOf(1, story, { picture: 'terms' }, 500, { snapshotAfter: 4 })].at(-1)!;
    assert.ok([...state.members.values()].every(({ node }) => node.durable.log.snapshotIndex > 0));
    assert.ok(solids.every(({ entry, text }) => !entry || !text || /^T\d+$/.test(text)));
  });

  it('gives the reason for a refusal, whichever of two candidates has received it', () => {
    const rivals = [at(1, 'timeout', 'n1'), at(1, 'timeout', 'n2'), at(1, 'crash', 'n3')];
    let refused = 0;
    for (let seed = 1; seed <= 6; seed += 1)
      for (const { state, moment, layout, where } of framesOf(seed, rivals, { picture: 'election' }, 10, {
        jitter: 25,
      })) {
        if (moment.nowUs > 140_000) break;
        if (![...state.members.values()].some(({ node }) => [...node.volatile.votes.values()].includes(false)))
          continue;
        const answers = concept.following!.answers!(moment as never, layout as never);
        assert.equal(answers.filter(({ outcome }) => outcome === 'fail').length, 1, where);
        refused += 1;
      }
    assert.ok(refused > 0);
  });

  it('has countdowns in `orders` only while a leader has to be elected', () => {
    const frames = [...framesOf(1, [at(950, 'crash', 'leader')], { picture: 'orders' }, 100)];
    assert.deepEqual(
      [9, 10, 50].map((nth) => frames[nth]!.nodes.filter(({ timer }) => timer).length),
      [0, 2, 0],
    );
  });

  it('crosses out only a command that the server held, no longer holds, and that nobody has committed', () => {
    let shown = 0;
    for (const { state, held, solids, where } of troubledFrames('terms'))
      for (const { node, text } of solids.filter(({ id }) => id.endsWith('/discarded'))) {
        const entries = [...held.get(node!)!.values()].filter(({ command }) => command === text);
        const isGone = ({ index, term }: LogEntry): boolean =>
          [...state.members].every(
            ([id, member]) =>
              logOf(member)[index - 1]?.term !== term || (id !== node && member.node.volatile.commitIndex < index),
          );
        assert.ok(entries.some(isGone), `${text} at ${node}, ${where}`);
        shown += 1;
      }
    assert.ok(shown > 10);
  });
});
