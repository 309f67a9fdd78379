/** Pairs `activate` with `deactivate`. Only one branch of a choice plays, so each can end the same activation. */
import type { Activation } from './script.ts';

/** Mermaid lets `activate` come before the participant's first mention, so an activation first has only its key. */
export interface Bar extends Omit<Activation, 'participant' | 'last'> {
  readonly key: string;
  readonly line: number;
  /** Undefined while it is active. */
  last?: number;
  /** It continues one that another branch ended, and is drawn only if this branch ends it too. */
  readonly isResumed?: true;
}

export class Activations {
  #bars: Bar[] = [];

  get all(): readonly Bar[] {
    return this.#bars.filter(({ isResumed, last }) => !isResumed || last !== undefined);
  }

  get active(): readonly Bar[] {
    return this.#bars.filter(({ last }) => last === undefined);
  }

  start(key: string, row: number, line: number): void {
    const depth = this.active.filter((bar) => bar.key === key && !bar.isResumed).length;
    this.#bars.push({ key, line, depth, first: row });
  }

  /** False if the participant is not active. */
  end(key: string, row: number): boolean {
    const bars = this.active.filter((bar) => bar.key === key);
    const innermost = bars.sort((a, b) => a.depth - b.depth).at(-1);
    if (innermost) innermost.last = row;
    return innermost !== undefined;
  }

  /** Goes on as if the last branch had not played. `before` were active when its block began. */
  resume(before: readonly Bar[], row: number): void {
    const { active } = this;
    for (const { key, line, depth } of before)
      if (!active.some((bar) => bar.key === key && bar.depth === depth))
        this.#bars.push({ key, line, depth, first: row, isResumed: true });
  }

  /** Forgets what was resumed from this row on, and has not been ended. */
  settle(row: number): void {
    this.#bars = this.#bars.filter(({ isResumed, first, last }) => !isResumed || first < row || last !== undefined);
  }
}
