import { scenarioFor } from '../../../../src/models/kernel/scenario.ts';
import { serviceMeshConfig } from '../../../../src/models/service-mesh/config.ts';
import { pictureOf } from '../../../../src/story/picture/picture-of.ts';
import { startRun } from '../../../../src/story/story.ts';
import { noteAt } from '../../../../src/story/text/choose-caption.ts';
import { assert } from '../../../assert.ts';
import { momentAfter, openedTag } from '../../subjects/tags.ts';
import { useIdleObservers } from '../../../base/bare-diagram.ts';
import { opened, play, press } from '../../play/experiments.ts';
import { loadOracle } from '../support/oracles.ts';
import { playScript } from '../support/verify.ts';
import { settingClaims, subjectClaims } from './subjects.ts';

const endings = {
  'mtls="strict" cert-ttl="24h"': 'outsider-rejected',
  'mtls="permissive"': 'outsider-permitted',
  'mtls="off"': 'outsider-served',
  'services="a,b" split="v1:3,v2:1"': 'shared',
  'services="a,b" split="blue:0,green:100"': 'all-to-one',
  'services="a,b" match="x-canary=true:canary"': 'matched-only',
  'services="a,b" split="v1:9,v2:1" match="user=beta:v2"': 'matched',
  'fault-delay="7s@50%"': 'delayed',
  'fault-delay="7s@50%" timeout="2s"': 'timed-out',
  'fault-abort="429@20%"': 'aborted',
  'fault-abort="503@20%" fault-delay="400ms@20%"': 'delayed-and-aborted',
  'retries="3" services="web > api > db"': 'errors-hidden',
  'retries="0"': 'errors-passed',
  'mtls="strict" retries="3"': 'errors-hidden',
  'retries="3" retry-backoff="2s" retry-budget="20%"': 'retries-fall-short',
  'breaker="classic"': 'circuit-opens',
  'outlier-errors="3" outlier-interval="10s"': 'host-avoided',
  'max-ejection="10%"': 'host-spared',
  'breaker="envoy" max-requests="1" max-pending="1"': 'overflows',
  'mode="ambient"': 'waypoint-ejects',
};

/** The numbers in a tag's last picture and readouts, and the requests that its event log has. */
async function endOf(attributes: string) {
  const tag = await openedTag('service-mesh', attributes);
  const moment = await momentAfter(tag, 1);
  const run = startRun(tag.story);
  run.seek(tag.span!.endMs);

  const events = run.events(0, run.nowMs);
  const requests = events.flatMap(({ type, data }) => (type === 'mesh.request' ? [data] : []));
  const { labels, nodes, links } = pictureOf(tag.concept, moment);
  const shown = (id: string) => Number.parseInt(labels.find((label) => label.id === id)!.text);
  const facts = tag.concept.facts(moment).map(({ value }) => Number.parseInt(value));
  return { events, requests, shown, facts, nodes, links, legend: tag.concept.legend(moment) };
}

describe('The subjects of <ds-service-mesh>', () => {
  it('end on their outcomes, and say only what the ledger confirms', async () => {
    const { concept, oracle } = await loadOracle('service-mesh');
    const unreached = new Set([
      ...Object.keys(subjectClaims).map((key) => `service-mesh.note.${key}`),
      ...Object.keys(settingClaims).map((key) => `service-mesh.set.${key}`),
    ]);
    const claims = new Proxy(oracle.claims, {
      get(all, key: string) {
        unreached.delete(key);
        return all[key];
      },
    });

    for (const [attributes, ending] of Object.entries(endings)) {
      const tag = await openedTag('service-mesh', attributes);
      const scenario = scenarioFor(concept, tag.recipe)!;
      assert.equal(
        noteAt(scenario, concept.captions, await momentAfter(tag, 1))?.text,
        `service-mesh.note.${ending}`,
        attributes,
      );

      const settings = Object.fromEntries(
        ['seed', ...Object.keys(concept.settings)].map((name) => [name, String(tag.settings.get(name))]),
      );
      // A script plays `none`. A late request gives a quiet story an event at which to check its ending.
      const told = { ...concept, scenarios: new Map([...concept.scenarios, ['none', scenario]]) };
      const actions = [...scenario.actions, { timeMs: scenario.stillMs, action: 'request' }];
      playScript(
        told,
        { ...oracle, claims },
        { settings: { ...settings, scenario: tag.recipe.scenario }, actions, untilMs: scenario.stillMs, everyMs: 100 },
      );
    }
    assert.deepEqual([...unreached], []);
  });

  it('count what the caller got as the event log does', async () => {
    const { requests, shown, facts } = await endOf('fault-abort="429@20%" fault-delay="2s@20%"');
    const failed = requests.filter(({ status }) => status !== 200).length;
    const slow = requests.filter(({ status, latency }) => status === 200 && Number(latency) > 2000).length;

    assert.deepEqual(
      ['fast', 'slow', 'failed'].map((key) => shown(`outcomes/${key}`)),
      [requests.length - failed - slow, slow, failed],
    );
    assert.deepEqual(facts, [requests.length, Math.round((100 * failed) / requests.length)]);
  });

  it('count timeouts as such', async () => {
    const { requests, shown } = await endOf('fault-delay="2s@50%" timeout="500ms"');
    assert.equal(shown('outcomes/timed-out'), requests.filter(({ status }) => status === 504).length);
  });

  it('say a default that the author wrote, and none that the story is not about', async () => {
    const tag = await openedTag('service-mesh', 'retries="2" mtls="strict"');
    assert.match(tag.concept.subtitle(await momentAfter(tag, 0)), /^[^·]+ · 2 retries$/);
  });

  it('say the ejection limit that decides an ending, unless the breaker ejects no hosts', async () => {
    const subtitleOf = async (attributes: string) => {
      const tag = await openedTag('service-mesh', attributes);
      return tag.concept.subtitle(await momentAfter(tag, 1));
    };
    assert.match(await subtitleOf('outlier-errors="3"'), /at most 50% ejected$/);
    assert.match(await subtitleOf('breaker="classic"'), /^circuit opens [^·]+$/);
  });

  it('name the assumptions in which the model differs from Istio, if they decide an ending', async () => {
    const captionOf = async (attributes: string) => {
      const tag = await openedTag('service-mesh', attributes);
      const moment = await momentAfter(tag, 1);
      const note = noteAt(scenarioFor(tag.concept, tag.recipe)!, tag.concept.captions, moment)!;
      return moment.text(note.text as never);
    };
    assert.match(await captionOf('fault-delay="2s@50%" timeout="1s"'), /the caller’s own deadline/);
    assert.match(await captionOf('retries="3"'), /every kind of 5xx error/);
  });

  it('count the calls to each version, including those that a header sends there', async () => {
    const { requests, shown, facts } = await endOf('services="a,b" match="user=beta:v2"');
    const second = requests.filter(({ version }) => version === 'v2').length;

    assert.deepEqual([shown('h2/calls'), shown('h4/calls')], [requests.length - second, second]);
    assert.deepEqual(facts, [requests.length, Math.round((100 * second) / requests.length)]);
  });

  it('make and draw the calls that arrows describe, without a canary', async () => {
    const { events, links, facts } = await endOf('services="web > api > orders > db; web > auth" mtls="strict"');
    const made = events.flatMap(({ type, node, peer, data }) =>
      type === 'mesh.handshake' && data['ok'] ? `${node}-${peer}` : [],
    );
    const calls = ['h1-h2', 'h1-h6', 'h2-h3', 'h3-h4', 'h3-h5'];

    assert.deepEqual(made.sort(), calls);
    assert.deepEqual(links.map(({ id }) => id).sort(), calls);
    assert.deepEqual(facts, [calls.length, 1]);
  });

  it('do not blame a host for an injected delay', async () => {
    const tag = await openedTag('service-mesh', 'fault-delay="500ms@100%"');
    for (const share of [0.3, 0.5, 0.7]) {
      const { labels } = pictureOf(tag.concept, await momentAfter(tag, share));
      assert.ok(labels.every(({ id }) => !id.endsWith('/waiting')));
    }
  });

  it('treat arrows that spell out a plain list as that list', () => {
    assert.deepEqual(serviceMeshConfig({ services: 'web > cart > payment, stock' }), serviceMeshConfig());
  });

  it('add hosts only for names that need them', async () => {
    assert.equal((await endOf('names="h1=shop"')).nodes.length, 3);
    assert.equal((await endOf('names="h6=shop"')).nodes.length, 6);
  });

  it('have no sidecar in the legend of ambient mode', async () => {
    const { legend } = await endOf('mode="ambient"');
    assert.equal(legend.find(({ role }) => role === 'sidecar')!.label, 'ztunnel or waypoint');
  });
});

describe('Free play after a subject of <ds-service-mesh>', () => {
  useIdleObservers();

  for (const attributes of ['mtls="strict"', 'split="v1:9,v2:1"', 'retries="1" services="a > b, c"', 'mode="ambient"'])
    it(`shows a crash and the control plane with ${attributes}`, async () => {
      const session = await opened('service-mesh', attributes);
      const roleOf = (id: string) =>
        pictureOf(session.concept, session.moment).nodes.find((node) => node.id === id)?.role;
      session.playhead.advance(session.figure.span!.endMs);

      for (const target of ['h3', 'p1']) {
        assert.ok(press(session, { action: 'crash', target }).ok);
        play(session, 2);
        assert.equal(roleOf(target), 'crashed');
      }
    });
});

describe('the proxy that injects a delay', () => {
  useIdleObservers();

  it('counts the calls that it is holding, once the reader has acted', async () => {
    const session = await opened('service-mesh', 'fault-delay="7s@50%"');
    session.run.seek(20_000);

    for (let presses = 0; presses < 12; presses += 1) {
      assert.ok(press(session, { action: 'request', args: {} }).ok);
      play(session, 4);

      const { concept, moment, run, nowMs } = session;
      const held = run.events(nowMs - 7000, nowMs + 0.001).filter(({ type }) => type === 'mesh.fault').length;
      const { badge } = pictureOf(concept, moment).labels.find(({ id }) => id === 'h1/proxy')!;
      assert.ok(held > 0, `no call is delayed at ${nowMs} ms`);
      assert.equal(badge, `${held} waiting`);
    }
  });
});
