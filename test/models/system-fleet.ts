/** A test fixture in which `users` calls `api`, advanced step by step. */
import type { ActionArguments } from '../../src/models/kernel/model.ts';
import { systemConfig } from '../../src/models/system/configuration/index.ts';
import { capacityOf } from '../../src/models/system/measures/capacity.ts';
import { diagnose } from '../../src/models/system/diagnosis/diagnosis.ts';
import { readSystem } from '../../src/models/system/reading/children.ts';
import { run } from './system.ts';
import { TimeWindow } from '../../src/models/system/measures/window.ts';
import { fleetReadouts } from '../../src/models/system/fleet/readouts.ts';

type Attributes = Readonly<Record<string, string>>;

export class Fleet {
  readonly #run: ReturnType<typeof run>;

  constructor(rate: number, api: Attributes, others: Readonly<Record<string, Attributes>> = {}, seed = 1) {
    const children = Object.entries({ users: { rate: `${rate}`, calls: 'api' }, api, ...others }).map(
      ([part, own]) => ({
        localName: 'ds-node',
        attributes: Object.entries({ name: part, ...own }).map(([name, value]) => ({ name, value })),
      }),
    );
    const { config, problems } = systemConfig(readSystem({ children }).description);
    if (problems.length > 0) throw new Error(JSON.stringify(problems));
    this.#run = run(config, seed);
  }

  get state() {
    return this.#run.state;
  }

  get replicas() {
    return this.state.nodes[1]!.replicas;
  }

  get read() {
    return fleetReadouts(new TimeWindow(this.state, this.#run.nowUs), 1);
  }

  get capacity(): number | null {
    return capacityOf(new TimeWindow(this.state, this.#run.nowUs)).capacity;
  }

  get diagnosis(): readonly string[] {
    return diagnose(this.state, this.#run.nowUs).map(({ key }) => key);
  }

  do(action: string, target = 'api', args: ActionArguments = {}): this {
    const result = this.#run.act({ action, target, args });
    if (!result.ok) throw new Error(JSON.stringify(result));
    return this;
  }

  set(name: string, value: string, target?: string): this {
    return this.do('set', target, { name, value });
  }

  wait(seconds: number): this {
    this.#run.runTo(this.#run.nowUs + seconds * 1_000_000);
    return this;
  }

  /** Gives up after an hour. */
  secondsUntil(holds: () => boolean): number {
    const fromUs = this.#run.nowUs;
    while (!holds() && this.#run.nowUs - fromUs < 3_600_000_000) this.#run.step();
    return (this.#run.nowUs - fromUs) / 1_000_000;
  }

  goodputOver(seconds: number): number {
    const { answered } = this.state.outcomes;
    return (this.wait(seconds).state.outcomes.answered - answered) / seconds;
  }

  successOver(seconds: number): number {
    const ended = (): number => this.state.outcomes.asked - this.state.open;
    const before = ended();
    return Math.round(this.goodputOver(seconds) * seconds) / (ended() - before);
  }
}
