/**
 * The first step is current long before the reader gets to it. Its tracker notes that here, so that its diagram can
 * wait on the step's starting state.
 */

/** The steps that are ahead of the reader, each with what to do on arrival. */
const ahead = new WeakMap<Element, (() => void) | undefined>();

export const isAhead = (step: Element): boolean => ahead.has(step);

export function markAhead(step: Element): void {
  if (!isAhead(step)) ahead.set(step, undefined);
}

/** The diagram follows at once, because a control in the step may be about to act on it. */
export function markReached(step: Element): void {
  const arrive = ahead.get(step);
  ahead.delete(step);
  arrive?.();
}

export function onArrival(step: Element, arrive: () => void): void {
  if (isAhead(step)) ahead.set(step, arrive);
}
