/** A tag with `fault` opens healthy, breaks as its author wrote, and stops on the result. */
import type { Played } from '../play/experiments.ts';
import { choosePicture } from '../../../src/story/picture/choose-picture.ts';
import { includesNode } from '../../../src/story/picture/layers.ts';
import { wholeOf } from '../../../src/story/text/status.ts';
import { assert } from '../../assert.ts';
import { useIdleObservers } from '../../base/bare-diagram.ts';
import { conceptOf, modelSlugs } from '../../golden.ts';
import { opened, press } from '../play/experiments.ts';
import { fallbackOf } from '../../../src/models/kernel/settings.ts';
import { pictureOf } from '../../../src/story/picture/picture-of.ts';

/** For each element, timers as long as real ones, and the result that each of its usual faults must end on. */
const expected: {
  readonly [slug: string]: readonly [attributes: string, timers: string, { [fault: string]: RegExp }];
} = {
  'raft-cluster': [
    '',
    'election-timeout="5s" heartbeat="1s"',
    {
      'crash leader': /^Server (\d) is down\. Server \d has taken over from Server \1\. Writes can still commit/,
      'crash follower': /^Server \d is down\. Writes can still commit, because Server \d reaches a majority, 4 of 5/,
      'cut leader': /^Server (\d) is cut off\. Server \d has taken over from Server \1\./,
      'crash leader then recover': /^Server (\d) is back\. .*Server (?!\1)\d leads/,
    },
  ],
  replication: [
    'failover="auto"',
    'failover-after="30s"',
    {
      'crash primary': /^Server 1 is down\. Server 2 has taken over from Server 1\. One confirmed write is lost\./,
      'crash r1': /^Server 2 is down\. .*(at risk|Writes continue)/,
      'cut primary': /^Server 1 is cut off from Server 2\. Server 2 has taken over from Server 1\./,
      'slow r1 factor=10': /^Server 2’s messages take 10 times as long\. .*(gets each write late|have been lost)/,
    },
  ],
  'load-balancer': [
    '',
    'health-interval="10s"',
    {
      'crash b2': /^Backend 2 is down\. The balancer keeps Backend 2 out of rotation\. 2 backends carry/,
      'slow b2 factor=10': /^Backend 2 (is slow|takes 10 times as long)/,
      'drain b2': /^Backend 2 is draining\. It gets no new requests, and has none/,
      'crash b2 then recover': /^Backend 2 is back\. (?!.*out of rotation)/,
    },
  ],
  'hash-ring': [
    '',
    '',
    {
      'crash s2': /^Server B crashed: \d+ of \d+ keys moved/,
      add: /^Server \w joined: \d+ of \d+ keys moved/,
      'remove s2': /^Server B left: \d+ of \d+ keys moved/,
    },
  ],
  'message-queue': [
    '',
    'session-timeout="45s" broker-session="18s"',
    {
      'crash member': /^Consumer 1 is down\. .+ taken over from Consumer 1\./,
      'freeze member': /^Consumer 1 is frozen\. .+ taken over from Consumer 1\./,
      'add-member': /^Consumer \d (now reads|has nothing to read)/,
      'crash b1': /^Broker( 1)? is down\. .*(taken over from Broker 1|has no leader)/,
    },
  ],
  'cap-theorem': [
    'replicas="3"',
    'timeout="5s"',
    {
      cut: /is cut off from .+ returns errors/,
      'cut then heal': /^The network has healed\. Every running replica now holds/,
      'crash n2': /^Replica 2 is down\. 2 of 3 replicas are running, which is enough/,
    },
  ],
  'network-partition': [
    '',
    'detect-timeout="30s"',
    {
      cut: /cut off from .+ Split brain: 2 primaries/,
      'cut then heal': /^The network has healed\. .*(conflict|lost)/,
      'crash primary': /^Server 1 is down\. Server \d has taken over from Server 1\./,
      'freeze primary': /^Server 1 is frozen\. Server \d has taken over from Server 1\./,
    },
  ],
  'service-mesh': [
    '',
    'timeout="10s"',
    {
      'crash h2': /^stock A has crashed\. .+ No recent request has failed/,
      'fail h2': /^stock A returns errors\. /,
      'slow h2 factor=10': /^stock A takes 10 times as long\. .*[Rr]equest/,
      'crash control-plane': /The control plane is down\./,
    },
  ],
  observability: [
    '',
    '',
    {
      'slow s2': /^(\w+) takes 10 times as long\. In a recent trace, \1 takes the most time/,
      'fail s2': /^\w+ fails 50% of its requests\. /,
      'crash s2': /^(\w+) is down\. Calls to \1 cannot succeed, so any request that needs one fails/,
      'crash collector': /^The collector is down\./,
    },
  ],
  system: [
    '',
    '',
    {
      'crash redis': /^redis is down/,
      'slow postgres factor=10': /^Every request is answered\. postgres takes up to 10 times as long/,
      'crash postgres then recover': /^postgres is back\./,
    },
  ],
};

const statusOf = ({ concept, moment }: Played): string => wholeOf(concept.sentence(moment));

const faultsOf = ({ run }: Played): string[] =>
  run
    .events(0, run.nowMs + 0.001)
    .flatMap(({ type, node }) => (type.startsWith('fault.') ? `${type} ${node ?? ''}`.trim() : []));

function playToEnd(session: Played): Played {
  session.playhead.advance(session.figure.span!.endMs);
  return session;
}

const ended = async (slug: string, attributes: string, children = ''): Promise<Played> =>
  playToEnd(await opened(slug, attributes, children));

/** The seconds of playback that the whole story takes. */
function secondsOf({ run, figure }: Played): number {
  const { openMs, endMs } = figure.span!;
  const starts = [openMs, ...run.paces.map(({ fromMs }) => fromMs).filter((ms) => ms > openMs), endMs];
  return starts.slice(1).reduce((sum, ms, at) => sum + (ms - starts[at]!) / run.paceAt(starts[at]!), 0);
}

const concepts = await Promise.all(modelSlugs.map(conceptOf));

describe('a tag with fault', () => {
  useIdleObservers();

  it('is one of the nine main elements, or a system', () => {
    const taking = concepts.flatMap(({ slug, usualFaults }) => (usualFaults ? slug : []));
    assert.deepEqual(taking.sort(), Object.keys(expected).sort());
    assert.deepEqual(concepts.flatMap(({ slug, faults }) => (faults ? slug : [])).sort(), taking);
  });

  for (const { slug, usualFaults = [] } of concepts)
    for (const fault of usualFaults) {
      const [own, timers, results] = expected[slug]!;
      for (const attributes of new Set([own, `${own} ${timers}`.trim()]))
        it(`ends on the result of <ds-${`${slug} ${attributes}`.trim()} fault="${fault}">`, async () => {
          const session = await opened(slug, `${attributes} fault="${fault}"`);
          assert.deepEqual(faultsOf(session), []);
          assert.ok(session.narration.caption?.text, 'It opens on a caption.');
          assert.equal(Math.round(secondsOf(session)) <= 6 + 9 * fault.split(' then ').length, true);

          playToEnd(session);
          assert.match(statusOf(session), results[fault]!);
          assert.equal(session.narration.caption, null);

          const shown = choosePicture(session.concept, session.moment).moment;
          const struck = session.run.timeline.commands.flatMap(({ isFault, target }) => (isFault && target) || []);
          assert.deepEqual(
            struck.filter((id) => !includesNode(shown, id)),
            [],
          );
        });
    }

  it('breaks only what its author wrote', async () => {
    assert.equal(faultsOf(await ended('raft-cluster', 'nodes="3" fault="crash follower"')).length, 1);
    assert.deepEqual(faultsOf(await ended('cap-theorem', 'replicas="3" fault="crash n3"')), ['fault.crash n3']);
  });

  for (const slug of Object.keys(expected))
    it(`breaks nothing in <ds-${slug} fault="none">, and plays on`, async () => {
      const session = await opened(slug, 'fault="none"');
      session.playhead.advance(session.nowMs + 30 * session.pace);

      assert.deepEqual(faultsOf(session), []);
      assert.equal(session.figure.span!.endMs, Infinity);
    });

  it('leaves out a fault that the story keeps in its settings, but not one that the author wrote', async () => {
    const errorRateOf = async (more: string) =>
      (await opened('observability', `sampling="0.1" ${more}`)).settings.get('errorRate');
    const usual = fallbackOf((await conceptOf('observability')).settings['errorRate']!);
    assert.deepEqual(
      [await errorRateOf('fault="none"'), await errorRateOf('fault="none" error-rate="0.2"')],
      [usual, 0.2],
    );
  });

  it('resolves a role anew in each step', async () => {
    const faults = faultsOf(await ended('raft-cluster', 'fault="crash leader THEN crash leader"'));
    assert.equal(new Set(faults).size, 2);
  });

  for (const [slug, fault, faults] of [
    ['raft-cluster', 'crash n1; crash n2 then recover', 'crash n1, crash n2, recover n1, recover n2'],
    ['raft-cluster', 'freeze leader then thaw leader', 'freeze n1, thaw n1'],
    ['raft-cluster', 'freeze n2; crash n3 then thaw then recover', 'freeze n2, crash n3, thaw n2, recover n3'],
    ['hash-ring', 'crash s2 then recover', 'crash s2, recover s2'],
    ['load-balancer', 'slow Backend 2 factor=10 then recover', 'slow b2, slow b2'],
    ['raft-cluster', 'crash Server 2; crash Server 3', 'crash n2, crash n3'],
    ['raft-cluster', 'slow follower; slow follower; slow follower', 'slow n2, slow n3, slow n4'],
    ['raft-cluster', 'crash leader then recover the leader', 'crash n1, recover n1'],
    ['raft-cluster', 'slow n2 then recover Server 2', 'slow n2, slow n2'],
    ['load-balancer', 'slow Backend 2', 'slow b2'],
    ['load-balancer', 'crash backend; crash backend', 'crash b1, crash b2'],
    ['load-balancer', 'add name=Spare then crash Spare', 'crash b4'],
    ['hash-ring', 'crash server', 'crash s1'],
  ] as const)
    it(`understands <ds-${slug} fault="${fault}">`, async () => {
      const session = await ended(slug, `fault="${fault}"`);
      assert.equal(faultsOf(session).join(', ').replaceAll('fault.', ''), faults);
    });

  for (const [slug, attributes, ending] of [
    ['raft-cluster', `names="O'Hare, Oslo, Rome" fault="crash Oslo then crash O'Hare"`, /^O'Hare and Oslo are down/],
    ['raft-cluster', 'names="New York, Oslo, Rome" fault="cut groups=New York|Oslo,Rome"', /^New York is cut off/],
    ['raft-cluster', 'fault="cut n1; cut n2; cut n3"', /^Server 1, Server 2 and Server 3 are cut off\./],
    ['raft-cluster', 'nodes="3" fault="cut leader-follower"', /^Server 1 is cut off from Server 2\./],
    ['raft-cluster', 'fault="add"', /\b6\b/],
    ['service-mesh', 'fault="cut control-plane"', /^Control plane is cut off/i],
    ['service-mesh', 'breaker="classic" fault="crash stock then recover"', /are back\. No recent request has failed/],
    ['replication', 'mode="leaderless" fault="crash replica"', /is down\. Reads still return the latest value/],
    ['replication', 'mode="multi-leader" replicas="3" fault="cut l2 then heal"', /confirmed writes have been lost/],
    ['load-balancer', 'request-rate="200" capacity="10" fault="crash b1; crash b2"', /rejected requests with 503\.$/],
    ['system', 'flow="users > lb > api" fault="scale api replicas=3"', /^api now has 3 replicas\./],
    ['system', 'flow="users > api" overrides="api.restart=10s" fault="crash api"', /^api is back\. Every request/],
  ] as const)
    it(`names the result of <ds-${slug} ${attributes}>`, async () => {
      assert.match(statusOf(await ended(slug, attributes)), ending);
    });

  it('shows a write that a leader has confirmed and lost', async () => {
    const { concept, moment } = await ended('replication', 'mode="multi-leader" fault="cut l2 then heal"');
    assert.match(
      pictureOf(concept, moment)
        .labels.map(({ text }) => text)
        .join(),
      /\d lost/,
    );
  });

  it('labels a breaker that has closed again', async () => {
    const system = 'flow="users > checkout > fraud" overrides="checkout>fraud.breaker=5"';
    const { concept, moment } = await ended('system', `${system} fault="crash fraud then recover"`);
    assert.ok(pictureOf(concept, moment).labels.some(({ text }) => text === 'Breaker closed'));
  });

  it('ends soon after a burst, before the rate limit has refilled', async () => {
    const parts =
      '<ds-node name="client" rate="0"></ds-node><ds-link from="client" to="api" limit="5" burst="5"></ds-link>';
    const session = await ended('system', 'flow="client > api" fault="request count=12"', parts);
    assert.ok(Object.values(session.readouts['tokensLeft']!).every((tokens) => tokens < 5));
  });

  it('says only one short sentence between an author’s notes', async () => {
    const notes = '<ds-note time="0s">Before.</ds-note><ds-note>At risk.</ds-note><ds-note>Lost.</ds-note>';
    const session = await opened('replication', 'fault="cut primary then crash primary; promote"', notes);
    const said = new Set<string>();
    for (let quarter = 0; quarter < 120; quarter++) {
      said.add(session.narration.caption?.text ?? statusOf(session));
      session.playhead.advance(Math.min(session.figure.span!.endMs, session.nowMs + session.pace / 4));
    }
    assert.deepEqual([...said], ['Before.', 'Server 1 is cut off.', 'At risk.', 'Server 1 is down.', 'Lost.']);
  });

  it('finds the steps before a name with an apostrophe', async () => {
    const names = `names="Oslo, St John's, Rome"`;
    const session = await ended('raft-cluster', `${names} fault="crash Oslo then crash &quot;St John's&quot;"`);
    assert.deepEqual(faultsOf(session), ['fault.crash n1', 'fault.crash n2']);
  });

  for (const [slug, fault, ending] of [
    ['load-balancer', 'slow b2 factor=10 then recover', /^Backend 2 is back\. /],
    ['load-balancer', 'crash b1; freeze b2 then recover', /^Backend 1 and Backend 2 are back\. /],
    ['service-mesh', 'slow h2 then recover', /^stock A is back\. /],
    ['system', 'slow postgres factor=10 then recover', /^postgres is back\. /],
    ['hash-ring', 'crash s2 then recover', /^Server B is back: /],
  ] as const)
    it(`names all that <ds-${slug} fault="${fault}"> has repaired, once`, async () => {
      assert.match(statusOf(await ended(slug, `fault="${fault}"`)), ending);
    });

  for (const [fault, old] of [
    ['crash b1 then crash b2', 2],
    ['crash b2 then crash b1', 1],
  ] as const)
    it(`names the broker that had the queue last, after ${fault}`, async () => {
      const session = await ended('message-queue', `mode="queue" brokers="3" fault="${fault}"`);
      assert.match(statusOf(session), new RegExp(`Broker 3 has taken over from Broker ${old}\\.`));
    });

  it('means all the hosts of a service by its name', async () => {
    const mesh = 'services="web > cart > payments" breaker="classic"';
    const session = await ended('service-mesh', `${mesh} fault="crash payments then recover"`);
    assert.deepEqual(faultsOf(session), ['fault.crash h3', 'fault.crash h4', 'fault.recover h3', 'fault.recover h4']);
  });

  it('ends on the answer that the minority’s client gets', async () => {
    for (const choice of ['cp', 'ap']) {
      const { concept, moment } = await ended('cap-theorem', `choose="${choice}" fault="cut"`);
      const labels = pictureOf(concept, moment).labels.map(({ text }) => text);
      assert.match(labels.join(), choice === 'cp' ? /Rejected/ : /stale/i);
    }
  });

  it('gives the last backend all the requests since the others left the rotation', async () => {
    const { concept, moment } = await ended('load-balancer', 'algorithm="round-robin" fault="crash b1 then crash b2"');
    const shares = pictureOf(concept, moment).labels.flatMap(({ id, text }) =>
      id.endsWith('/share') ? text.split(' ')[0] : [],
    );
    assert.deepEqual(shares, ['0%', '0%', '100%']);
  });

  it('recovers the node that a random crash has hit', async () => {
    const [crash, recovery] = faultsOf(await ended('system', 'fault="crash random then recover"'));
    assert.equal(recovery, crash!.replace('crash', 'recover'));
  });

  it('strikes all the actions of a step at once', async () => {
    const { run } = await ended('load-balancer', 'backends="4" fault="crash b1; crash b2"');
    assert.equal(new Set(run.timeline.commands.flatMap(({ isFault, timeUs }) => (isFault ? timeUs : []))).size, 1);
  });

  it('has the target in its picture from the opening', async () => {
    const session = await opened('service-mesh', 'fault="crash control-plane"');
    assert.ok(includesNode(choosePicture(session.concept, session.moment).moment, 'p1'));
  });

  it('strikes a consumer while it has a record, so that at most once loses it', async () => {
    const session = await ended('message-queue', 'delivery="at-most-once" fault="crash member"');
    assert.ok(Number(session.readouts['losses']) > 0);
  });

  it('says so if a crash could have repeated a record, but has not', async () => {
    const session = await ended('message-queue', 'delivery="at-least-once" fault="crash member"');
    const ending = Number(session.readouts['duplicates']) > 0 ? /processed twice\./ : /depends on the instant/;
    assert.match(statusOf(session), ending);
  });

  it('counts the clients that a new backend moves', async () => {
    const session = await ended('load-balancer', 'algorithm="ip-hash" fault="add"');
    assert.ok(Number(session.readouts['clientsMoved']) > 0);
  });

  it('names a surge that the system absorbs', async () => {
    assert.match(statusOf(await ended('system', 'fault="surge factor=2"')), /^\w+ send 2 times as many requests/);
  });

  it('waits for a queue to deliver a frozen consumer’s message again', async () => {
    const session = await ended('message-queue', 'mode="queue" visibility-timeout="30s" fault="freeze member"');
    assert.match(statusOf(session), /^Consumer 1 is frozen\. Consumer 2 has taken over from Consumer 1\./);
  });

  it('isolates a node of the partition by its name', async () => {
    assert.match(
      statusOf(await ended('network-partition', 'nodes="5" policy="quorum" fault="cut n1"')),
      /^Server 1 is cut off/,
    );
  });

  it('names a crashed region', async () => {
    const chart = `<pre>flowchart TD
      users[Users] --> lb[Load balancer] --> a1 & a2
      subgraph east [us-east-1]
        a1[App] --> d1[(Database)]
      end
      subgraph west [eu-west-1]
        a2[App] --> d2[(Database)]
      end</pre>`;
    assert.match(statusOf(await ended('system', 'fault="crash us-east-1"', chart)), /^us-east-1 is down\./);
  });

  it('keeps a rate that its author wrote', async () => {
    const session = await ended('service-mesh', 'request-rate="0" fault="crash h2"');
    assert.equal(session.run.settings['requestRate'], 0);
  });

  it('yields to a reader’s fault, but not to a reader’s choice', async () => {
    const faultsAfter = async (action: string, target: string) => {
      const session = await opened('cap-theorem', 'replicas="3" fault="crash n3"');
      assert.ok(press(session, { action, target }).ok);
      return faultsOf(playToEnd(session));
    };
    assert.deepEqual(await faultsAfter('crash', 'n2'), ['fault.crash n2']);
    assert.deepEqual(await faultsAfter('choose', 'ap'), ['fault.crash n3']);
  });

  it('has no switch that would take its target away', async () => {
    const switchOf = async (attributes: string) =>
      (await opened('replication', attributes)).whatIf.switch?.subject?.name;
    assert.equal(await switchOf('mode="async" fault="crash primary"'), 'mode');

    const ring = (more: string) => opened('message-queue', `consumers="4" partitions="3" ${more}`);
    assert.ok((await ring('')).whatIf.switch);
    assert.equal((await ring('fault="crash g1-4"')).whatIf.switch, null);
  });
});

describe('an author’s own system', () => {
  useIdleObservers();
  const flow = 'flow="users > lb > api > postgres"';

  async function faultsIn(attributes: string, children = ''): Promise<string[]> {
    const session = await opened('system', attributes, children);
    session.playhead.advance(15_000);
    return faultsOf(session);
  }

  it('opens on traffic, and offers to crash a part', async () => {
    assert.deepEqual(await faultsIn(flow), []);
    assert.deepEqual(await faultsIn(flow, '<ds-note>This is our system.</ds-note>'), []);

    const { concept, state, settings } = await opened('system', flow);
    const button = concept.actions.find(({ verb }) => verb?.label === 'system.crash-part')!.verb!;
    assert.ok(button.when!(state, settings.values));
  });

  for (const scenario of ['auto', 'intro'])
    it(`keeps its crash with scenario="${scenario}"`, async () => {
      assert.equal((await faultsIn(`${flow} scenario="${scenario}"`)).length, 2);
    });

  it('is not the bare tag, which keeps its crash', async () => {
    assert.ok((await faultsIn('')).length > 0);
  });
});

describe('a note without a time', () => {
  useIdleObservers();
  const note = '<ds-note>The end.</ds-note>';

  for (const [slug, attributes] of [
    ['raft-cluster', 'nodes="3" fault="crash follower"'],
    ['load-balancer', 'health-interval="10s" fault="crash b2"'],
    ['service-mesh', 'retries="2"'],
    ['hash-ring', ''],
    ['paxos', ''],
    ['raft-cluster', 'scenario="leader-election" election-timeout="1s"'],
  ] as const)
    it(`captions the ending of <ds-${`${slug} ${attributes}`.trim()}>, and changes nothing else`, async () => {
      const [plain, noted] = [await opened(slug, attributes), await opened(slug, attributes, note)];
      assert.deepEqual(noted.run.actions, plain.run.actions);
      assert.deepEqual(noted.figure.span, plain.figure.span);
      assert.equal(noted.narration.caption?.text, plain.narration.caption?.text);

      assert.equal(playToEnd(noted).narration.caption?.text, 'The end.');
      assert.deepEqual(noted.children.problems, []);
    });

  it('captions the last action of an author’s own story', async () => {
    const session = await opened('raft-cluster', 'scenario="none"', `<ds-at time="1s" do="crash n2"></ds-at>${note}`);
    const captionAt = (ms: number) => (session.playhead.advance(ms), session.narration.caption?.text);
    assert.deepEqual([captionAt(999), captionAt(1000)], [undefined, 'The end.']);
  });

  it('is the last of several, which caption the steps before it', async () => {
    const session = await opened(
      'raft-cluster',
      'fault="crash leader then recover"',
      `<ds-note>A new leader.</ds-note>${note}`,
    );
    const captions = session.scenario!.fault!.steps.map(({ resultMs }) => {
      session.playhead.advance(resultMs);
      return session.narration.caption?.text;
    });
    assert.deepEqual(captions, ['A new leader.', 'The end.']);
  });

  it('stands beside a note at 0, which replaces the first caption until the fault', async () => {
    const session = await opened(
      'raft-cluster',
      'fault="crash follower"',
      `<ds-note time="0s">Five servers.</ds-note>${note}`,
    );
    assert.equal(session.narration.caption?.text, 'Five servers.');

    session.playhead.advance(session.scenario!.fault!.steps[0]!.atMs);
    assert.equal(session.narration.caption?.text, 'Server 2 is down.');
  });

  it('removes the ending’s caption if it is empty, without a warning', async () => {
    const session = await ended('raft-cluster', '', '<ds-note></ds-note>');
    assert.deepEqual([session.narration.caption?.text, session.children.problems], ['', []]);
  });

  it('is still a mistake if its time has another name', async () => {
    const { children } = await opened('raft-cluster', '', '<ds-note at="2s">The end.</ds-note>');
    assert.deepEqual([children.notes.length, children.problems.length], [0, 2]);
  });
});

describe('a note with a time from the clock', () => {
  useIdleObservers();

  it('replaces the caption that began within the clock’s last digit', async () => {
    const { fromMs } = (await opened('raft-cluster')).scenario!.notes!.find(
      (each) => each.fromMs > 1000 && each.fromMs % 10 >= 1,
    )!;
    const time = (Math.floor(fromMs / 10) / 100).toFixed(2);
    const session = await opened('raft-cluster', 'scenario="auto"', `<ds-note time="${time}s">Mine.</ds-note>`);

    session.playhead.advance(fromMs + 1);
    assert.equal(session.narration.caption?.text, 'Mine.');
  });
});

describe('the caption that blames a slow service', () => {
  useIdleObservers();

  it('is left out once the trace shown blames another', async () => {
    const attributes = 'scenario="auto" services="gateway,orders,payments,postgres"';
    const session = await ended('observability', attributes, '<ds-at time="0" do="slow payments factor=60"></ds-at>');
    assert.ok(!/postgres takes the most/.test(session.narration.caption?.text ?? ''));
  });
});
