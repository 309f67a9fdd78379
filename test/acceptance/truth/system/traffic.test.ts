/** Random call policies under random faults, checked against the packets that the run has sent. */
import { Stream } from '../../../../src/models/kernel/random.ts';
import { Simulation } from '../../../../src/models/kernel/simulation.ts';
import type { SystemConfig } from '../../../../src/models/system/config.ts';
import type { Message, SystemState } from '../../../../src/models/system/state.ts';
import { configOf } from '../../../models/system.ts';
import { trafficSwarm } from '../../../swarms/system/traffic.ts';
import { assert } from '../../../assert.ts';
import { watchMap } from './watch-map.ts';

type Run = Simulation<SystemConfig, SystemState>;
type Packet = Message & { readonly atUs: number; readonly caller: number; readonly callee: number };

/** Records every packet from now on. */
function tap(run: Run, onPacket: (packet: Packet) => void): void {
  watchMap(run.state.network, 'inFlight', (inFlight) => {
    const set = inFlight.set.bind(inFlight);
    inFlight.set = (id, envelope) => {
      const { from, to } = run.state.config.links[envelope.message.call.link]!;
      if (!inFlight.has(id)) onPacket({ ...envelope.message, atUs: run.nowUs, caller: from, callee: to });
      return set(id, envelope);
    };
  });
}

/** Injects random faults into 40 runs of a system. `begin` returns the check to run after each fault. */
function shake(begin: (run: Run, seed: number) => () => void, config: SystemConfig): void {
  for (let seed = 1; seed <= 40; seed += 1) {
    const random = Stream.named(seed, 'traffic');
    const run = new Simulation({ model: trafficSwarm.model, config, seed });
    const look = begin(run, seed);
    for (let round = 0; round < 16; round += 1) {
      run.act(trafficSwarm.disturb(run.state, random));
      const untilUs = run.nowUs + 1_000_000;
      for (let event = 0; event < 400 && run.nowUs < untilUs; event += 1) run.step();
      look();
    }
  }
}

describe('random call policies under random faults', () => {
  it('send no further call for a request once its operation is closed', () => {
    // A lost one-way message is retried long after everything else that its request caused has ended.
    const lossy = { loss: '20%', timeout: '700ms', retries: '2' };
    const shop = configOf(
      {
        users: { rate: '5', calls: 'api' },
        api: { calls: 'db, kafka, audit' },
        db: { effects: '' },
        kafka: { calls: 'mailer' },
        mailer: { idempotent: '' },
        audit: { effects: '' },
      },
      { 'users > api': lossy, 'api > audit': { ...lossy, kind: 'async' }, 'api > kafka': { ...lossy, outbox: '' } },
    );
    let closed = 0;
    shake((run, seed) => {
      const begun = new Set<number>();
      tap(run, ({ call: { headers }, answer }) => {
        if (!headers || answer !== undefined) return;
        if (run.state.traffic!.operations.has(headers.operation)) begun.add(headers.operation);
        else assert.ok(!begun.has(headers.operation), `seed ${seed}: request ${headers.operation}`);
      });
      return () => (closed += [...begun].filter((id) => !run.state.traffic!.operations.has(id)).length);
    }, shop);
    assert.ok(closed > 1000, String(closed));
  });
});
