/** Checks the guarantees in `expect` and reports violations. */
import type { Breach } from '../../../story/concept.ts';
import type { DiagramContext } from '../context.ts';
import { fire } from '../events.ts';
import { parseList } from '../../../models/kernel/grammar.ts';
import type { Session } from './session.ts';

const everyMs = 250;

/** Checks at most four times per second. Each violation fires once per run, and is shown for as long as it applies. */
export class Expectations<Config extends object, State> {
  readonly #context: DiagramContext;
  readonly #session: Session<Config, State>;
  readonly #told = new Set<string>();
  #run: object | null = null;
  #judgedAt = -Infinity;
  #timer: ReturnType<typeof setTimeout> | null = null;
  /** The violations found by the last check. */
  #breaches: readonly Breach[] = [];

  constructor(context: DiagramContext, session: Session<Config, State>) {
    this.#context = context;
    this.#session = session;
    context.changes.listen((change) => {
      if (change === 'restart') this.#forget();
      else if (change !== 'words' && change !== 'view') this.#judge();
    });
  }

  /** Localized messages for the violations found by the last check. */
  get messages(): readonly string[] {
    const { text } = this.#context.language;
    return this.#breaches.map(({ verdict, message }) => text('expect.breached', { verdict, message }));
  }

  /** Checks now, or as soon as the throttle allows. */
  #judge(): void {
    const { host, ticker, settings } = this.#context;
    if (settings.get('expect') === '') return this.#show([]);
    // A saved run may have replaced the previous one.
    if (this.#run !== null && this.#run !== this.#session.run) this.#forget();
    this.#run = this.#session.run;
    const wait = everyMs - (ticker.now() - this.#judgedAt);
    if (wait <= 0) this.#look();
    else if (this.#timer === null)
      this.#timer = setTimeout(() => {
        this.#timer = null;
        if (host.isConnected) this.#look();
      }, wait);
  }

  #forget(): void {
    this.#run = null;
    this.#told.clear();
    this.#judgedAt = -Infinity;
    this.#show([]);
  }

  #look(): void {
    const { host, ticker, settings } = this.#context;
    const names = parseList(String(settings.get('expect'))).value ?? [];
    this.#judgedAt = ticker.now();
    const breaches = this.#session.breaches.filter(({ verdict }) => names.includes(verdict));
    this.#show(breaches);
    for (const breach of breaches) {
      const key = `${breach.verdict} ${breach.message}`;
      if (this.#told.has(key)) continue;
      this.#told.add(key);
      fire(host, 'ds-violation', { time: this.#session.nowMs, ...breach });
    }
  }

  #show(breaches: readonly Breach[]): void {
    const same = JSON.stringify(breaches) === JSON.stringify(this.#breaches);
    this.#breaches = breaches;
    if (!same) this.#context.updates.ask();
  }
}
