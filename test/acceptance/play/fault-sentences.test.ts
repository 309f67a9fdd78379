/** The status sentence names each fault first and says what follows, whether an author or a reader caused it. */
import { fetchWords, languages } from '../../../src/story/text/languages.ts';
import { lettersIn, mostLetters, wholeOf } from '../../../src/story/text/status.ts';
import { assert } from '../../assert.ts';
import { useIdleObservers } from '../../base/bare-diagram.ts';
import { assertCasesExist, assertNoneBut } from '../../exceptions.ts';
import { pairs } from '../../sample.ts';
import { opened, play, press } from './experiments.ts';
import type { Played } from './experiments.ts';
import { broken, faultsOffered, healthy, secondsOf, sentenceOf, systems } from './faults.ts';
import type { System } from './faults.ts';

/** The only node of its kind goes by its role, so these sentences may leave out the name of their target. */
const exceptions: Record<string, RegExp[]> = {
  'ds-service-mesh': [/does not name it first: The control plane is down/],
  'ds-service-mesh mode="ambient"': [/does not name it first: The waypoint is down/],
  'ds-observability': [/does not name it first: The collector is down/],
};

const markupOf = ({ slug, attributes }: System): string => `ds-${slug} ${attributes}`.trim();

function problemsOf(session: Played, target: string, usual: ReadonlySet<string>): string[] {
  const sentence = sentenceOf(session);
  const whole = wholeOf(sentence);
  const long = ['en', ...languages.keys()]
    .map((language) => wholeOf(sentenceOf(session, language)))
    .filter((each) => lettersIn(each) > mostLetters);

  return [
    ...(sentence.strong.includes(session.moment.name(target)) ? [] : [`does not name it first: ${whole}`]),
    ...(sentence.rest ? [] : [`does not say what follows: ${whole}`]),
    ...(usual.has(whole) ? [`reads as if nothing had happened: ${whole}`] : []),
    ...long.map((each) => `is too long for a phone: ${each}`),
  ];
}

async function sweep(system: System, by: 'author' | 'reader'): Promise<string[]> {
  const sound = await healthy(system);
  const usual = new Set(Array.from(secondsOf(sound), (session) => wholeOf(sentenceOf(session))));
  const problems = new Set<string>();

  for (const target of system.targets) {
    let tried = 0;
    for (const action of faultsOffered(sound)) {
      const session = await broken(system, action, target, by);
      if (!session) continue;

      tried += 1;
      for (const each of secondsOf(session))
        for (const problem of problemsOf(each, target, usual)) problems.add(`After ${action} ${target}, it ${problem}`);
    }
    if (tried === 0) problems.add(`${target} accepts no fault.`);
  }
  return [...problems];
}

/** The sentence after some actions of a reader, and so many seconds of playback. */
async function after(slug: string, attributes: string, commands: string, seconds: number): Promise<string> {
  const session = await opened(slug, attributes);
  if (session.figure.span) session.playhead.advance(session.figure.span.openMs);
  for (const [action = '', target] of commands.split('; ').map((each) => each.split(' ')))
    assert.ok(press(session, { action, ...(target && { target }) }).ok, action);

  play(session, seconds);
  return wholeOf(sentenceOf(session));
}

describe('the status sentence under a fault', () => {
  useIdleObservers();
  before(() => Promise.all([...languages.keys()].flatMap((tag) => systems.map(({ slug }) => fetchWords(tag, slug)))));

  for (const [system, by] of pairs(systems, ['author', 'reader'] as const, 'fault sentences'))
    it(`names what the ${by} has broken in <${markupOf(system)}>`, async () => {
      assertNoneBut(await sweep(system, by), exceptions[markupOf(system)]);
    });

  it('has exceptions only for systems that are tested', () => assertCasesExist(exceptions, systems.map(markupOf)));

  for (const [slug, attributes, commands, seconds, expected] of [
    ['raft-cluster', '', 'crash leader', 12, /^Server (\d) is down\. Server \d has taken over from Server \1\./],
    ['replication', 'failover="auto" replicas="2"', 'crash p1', 12, /is down\. .+ has taken over from /],
    ['network-partition', 'policy="fencing-token"', 'crash n1', 15, /is down\. .+ has taken over from /],
    ['message-queue', 'groups="A:3"', 'crash b1', 8, /^Broker 1 is down\. Broker \d has taken over from Broker 1\./],
    ['message-queue', 'groups="A:3"', 'freeze g1-1', 20, /is frozen\. .+ ha(s|ve) taken over from Consumer 1\./],
  ] as const)
    it(`says who has taken over in <ds-${slug}> after ${commands}`, async () => {
      assert.match(await after(slug, attributes, commands, seconds), expected);
    });

  for (const [slug, attributes, commands, expected] of [
    ['raft-cluster', '', 'crash n4; freeze n5', /^Server 5 is frozen\. Server 4 is down\. .*majority, 3 of 5/],
    ['load-balancer', 'backends="4"', 'crash b1; crash b2', /^Backend 1 and Backend 2 are down\./],
    ['observability', '', 'crash s3; crash o1', /^\w+ is down\. The collector is down\. Running services/],
    ['cap-theorem', 'choose="ap" replicas="3"', 'crash n1; slow n2', /messages take 4 times as long\. .+ is down\./],
  ] as const)
    it(`names both faults in <ds-${slug}> after ${commands}`, async () => {
      assert.match(await after(slug, attributes, commands, 6), expected);
    });

  it('blames an isolated broker, and not one of the others', async () => {
    assert.match(await after('message-queue', 'groups="A:3"', 'cut b1', 1), /^Broker 1 is cut off/);
  });

  it('says that the clients of a crashed balancer do not try the other one', async () => {
    const sentence = await after('load-balancer', 'balancers="2"', 'crash m1', 5);
    assert.match(sentence, /^Balancer 1 is down\. .+ being served\. Here, a client keeps its balancer’s address/);
  });

  it('does not suggest that asynchronous replication cannot lose a write', async () => {
    const sentence = await after('replication', 'mode="async" failover="auto"', 'crash p1', 12);
    assert.match(sentence, /only because .+ had sent them all|lost\. .+ took over without/);
  });

  it('says that a crash moves slots only here', async () => {
    assert.match(await after('hash-ring', 'algorithm="slots"', 'crash s1', 1), /Here, .+ Redis Cluster would/);
  });
});

describe('the readouts after a fault', () => {
  useIdleObservers();
  const factOf = ({ concept, moment }: Played, label: string) =>
    concept.facts(moment).find((each) => each.label === label);

  it('show no errors once a restarted backend is back in rotation', async () => {
    const session = await opened('load-balancer', 'backends="3"');
    for (const target of ['b1', 'b2', 'b3']) press(session, { action: 'crash', target });
    play(session, 10);
    assert.equal(factOf(session, 'Error rate')?.value, '100%');

    press(session, { action: 'recover', target: 'b1' });
    play(session, 12);
    assert.deepEqual(factOf(session, 'Error rate'), { label: 'Error rate', value: '0%' });
  });

  it('give the bucket of a median that no trace bears out', async () => {
    const session = await opened('observability', 'scenario="none" latency="90" jitter="0"');
    session.playhead.advance(4000);

    const [median] = session.concept.facts(session.moment);
    assert.match(median!.value, /^500–750\sms$/);
  });
});
