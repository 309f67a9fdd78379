/** A raw log of requests as their clients see them, including those that never get an answer. */
export class RequestLog {
  readonly #open = new Map<string, { readonly startUs: number; readonly patience: number }>();
  readonly startedUs = new Map<string, number>();
  readonly ended: { readonly endUs: number; readonly latencyUs: number; readonly ok: boolean }[] = [];

  /** `patience` is how many times longer than usual this request is expected to take. */
  start(id: string, startUs: number, patience = 1): void {
    if (this.startedUs.has(id)) return;
    this.startedUs.set(id, startUs);
    this.#open.set(id, { startUs, patience });
  }

  end(id: string, endUs: number, ok: boolean): void {
    this.ended.push({ endUs, latencyUs: endUs - (this.#open.get(id)?.startUs ?? endUs), ok });
    this.#open.delete(id);
  }

  /** How long each open request has waited, for those beyond the limit. */
  waits(nowUs: number, limitUs: number): readonly number[] {
    return [...this.#open.values()]
      .filter(({ startUs, patience }) => nowUs - startUs > limitUs * patience)
      .map(({ startUs }) => nowUs - startUs);
  }

  /** In ms, over the waits and the latest 512 successes. Successes count only if there has been one since `sinceUs`. */
  percentile(percent: number, sinceUs: number, waitsUs: readonly number[]): number | null {
    const good = this.ended.filter(({ ok }) => ok).slice(-512);
    const latencies = good.some(({ endUs }) => endUs >= sinceUs) ? good.map(({ latencyUs }) => latencyUs) : [];
    const sorted = [...latencies, ...waitsUs].sort((a, b) => a - b);
    return sorted.length === 0 ? null : sorted[Math.ceil((percent * sorted.length) / 100) - 1]! / 1000;
  }
}
