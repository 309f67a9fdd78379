/**
 * The first step is current long before the reader gets to it. Its tracker notes that here, so that its diagram can
 * wait on the step's starting state.
 */
interface Arrival {
  readonly promise: Promise<void>;
  readonly resolve: () => void;
}

const arrivals = new WeakMap<Element, Arrival>();

export function markAhead(step: Element): void {
  let resolve = (): void => undefined;
  const promise = new Promise<void>((done) => (resolve = done));
  arrivals.set(step, { promise, resolve });
}

export function markReached(step: Element): void {
  arrivals.get(step)?.resolve();
  arrivals.delete(step);
}

/** Resolves when the reader reaches the step. Undefined if the step is not ahead of them. */
export const arrivalAt = (step: Element): Promise<void> | undefined => arrivals.get(step)?.promise;
