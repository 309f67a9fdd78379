import { assert } from '../../../../test/assert.ts';
import { observabilityReadouts } from '../../../models/observability/readouts.ts';
import { observabilityScenarios } from './scenarios.ts';
import { play, scenarioSystem } from '../../../../test/models/observability.ts';
import { columnsOf, isWorthFollowing } from '../../../models/observability/views.ts';

function at(name: string, ms: number) {
  const system = scenarioSystem(name);
  return observabilityReadouts(play(system, ms), system.nowUs);
}

function alertsOf(name: string, ms: number): readonly string[] {
  const system = scenarioSystem(name);
  play(system, ms);
  return system
    .events(0, system.nowUs + 1)
    .filter(({ type }) => type === 'obs.alert')
    .map(
      ({ timeUs, data }) =>
        `${String(data['name'])} ${data['firing'] === true ? 'fires' : 'ends'} ${Math.round(timeUs / 1000)}`,
    );
}

/** Playback time, in seconds, needed to reach a simulated time in a scenario. */
function viewed(name: string, ms: number): number {
  const paces = observabilityScenarios.get(name)!.paces ?? [{ fromMs: 0, pace: 50 }];
  return paces.reduce(
    (sum, { fromMs, pace }, index) =>
      sum + Math.max(0, Math.min(ms, paces[index + 1]?.fromMs ?? Infinity) - fromMs) / pace,
    0,
  );
}

describe('Observability scenarios', () => {
  it('default: a latency alert fires within 8 s of playback and later ends, while the median stays below 250 ms', () => {
    const [first] = alertsOf('default', 2400);
    assert.match(first ?? '', /^HighLatency fires/);
    assert.ok(
      viewed('default', Number(first!.split(' ')[2])) <= 8,
      `${first}, ${viewed('default', Number(first!.split(' ')[2]))} s`,
    );
    const read = at('default', 1600);
    assert.ok(read.latencyP50! < 250 && read.latencyP95! > 300, JSON.stringify(read));
    const ended = alertsOf('default', 5000).at(-1);
    assert.match(ended ?? '', /^HighLatency ends/);
  });

  it('default: the still frame has a five-span trace that spends over 40% of its time in the database', () => {
    const state = play(scenarioSystem('default'), observabilityScenarios.get('default')!.stillMs);
    const followed = isWorthFollowing(columnsOf(state));
    const spans = followed?.trace?.spans ?? [];
    const db = spans.find(({ service }) => service === 's5');
    assert.equal(spans.length, 5);
    assert.ok(db && (db.endUs - db.startUs) / followed!.durationUs > 0.4);
    assert.ok(followed!.logs.some(({ severity, service }) => severity === 'WARN' && service === 's5'));
  });

  it('slow-dependency: a slow database raises the median by over 100 ms and fires the latency alert', () => {
    const before = at('slow-dependency', 800),
      during = at('slow-dependency', 2500);
    assert.ok(during.latencyP50! > before.latencyP50! + 100, `${before.latencyP50} to ${during.latencyP50}`);
    assert.ok(alertsOf('slow-dependency', 3500)[0]?.startsWith('HighLatency fires'));
  });

  it('error-burst: the error share exceeds 30%, and an alert fires and then ends', () => {
    assert.equal(at('error-burst', 800).errorShare, 0);
    assert.ok(at('error-burst', 2200).errorShare! > 0.3);
    assert.ok(alertsOf('error-burst', 2600).some((alert) => alert.startsWith('HighErrorRate fires')));
    assert.ok(alertsOf('error-burst', 5000).some((alert) => alert.startsWith('HighErrorRate ends')));
  });

  it('cardinality-explosion: series multiply with a high-cardinality label, and drop once it is removed', () => {
    const before = at('cardinality-explosion', 800),
      during = at('cardinality-explosion', 4400),
      after = at('cardinality-explosion', 6000);
    assert.ok(during.activeSeries > 5 * before.activeSeries, `${before.activeSeries} to ${during.activeSeries}`);
    assert.ok(after.activeSeries < 200);
    assert.equal(during.labelProduct, 9600);
    assert.ok(during.bytesPerSecond.metrics! > 4 * before.bytesPerSecond.metrics!);
    assert.ok(alertsOf('cardinality-explosion', 4500).some((alert) => alert.startsWith('TooManySeries fires')));
  });

  it('broken-propagation: a lost context produces more traces than requests', () => {
    const read = at('broken-propagation', 2500);
    assert.ok(read.contextsLost > 20 && read.tracesStarted > read.requests + 20);
    assert.equal(at('broken-propagation', 390).contextsLost, 0);
  });

  it('sampling-misses-it: head sampling misses the slow traces, but tail sampling keeps them', () => {
    const slowKept = (ms: number): number => {
      const state = play(scenarioSystem('sampling-misses-it'), ms);
      return [...state.stores.traces.values()].filter(({ spans }) =>
        spans.some(({ service, endUs, startUs }) => service === 's1' && endUs - startUs > 320_000),
      ).length;
    };
    assert.ok(at('sampling-misses-it', 1600).alerts.includes('HighLatency'), 'the metrics know');
    assert.equal(slowKept(1600), 0, 'no trace shows it');
    assert.ok(slowKept(5000) > 0);
    assert.ok(at('sampling-misses-it', 5000).sampledOutByTail > 5);
  });

  it('from-alert-to-log: an alert leads to a log line that names the failure', () => {
    const state = play(scenarioSystem('from-alert-to-log'), 1500);
    assert.ok(state.alerts.some(({ name, firing }) => name === 'HighErrorRate' && firing));
    const followed = isWorthFollowing(columnsOf(state));
    assert.ok(followed?.error && followed.logs[0]?.severity === 'ERROR');
    assert.ok(followed.logs.some(({ service, body }) => service === 's5' && body === 'failed: internal error'));
  });

  it('collector-overload: the collector rejects batches, then catches up', () => {
    const read = at('collector-overload', 3900);
    assert.ok(read.batchesRefused > 0 && read.queue > 20, JSON.stringify(read));
    assert.equal(at('collector-overload', 6000).queue < 5, true);
  });

  it('each have a still time within 80 s of playback, and notes and actions that are in order', () => {
    for (const [name, { stillMs, notes = [], actions }] of observabilityScenarios) {
      assert.ok(stillMs >= 0 && viewed(name, stillMs) < 80, name);
      // A note of an introduction stays through the next one's time, until that one is true.
      const before = name.startsWith('intro') ? 2 : 1;
      // The notes of one beat are alternatives, and share their times.
      const beats = before === 1 ? notes : notes.filter(({ fromMs }, index) => fromMs !== notes[index - 1]?.fromMs);
      beats.forEach(({ fromMs, untilMs }, index) =>
        assert.ok(fromMs < untilMs && fromMs >= (beats[index - before]?.untilMs ?? 0), `${name} ${fromMs}`),
      );
      assert.ok(
        actions.every(({ timeMs }, index) => timeMs >= (actions[index - 1]?.timeMs ?? 0)),
        name,
      );
    }
  });
});
