/** The call tree, stored as each service's caller. The first service is the entry point and has no caller. */

/**
 * The caller of service n is at index n − 1, with 0 for none. Callers have lower numbers than their callees. In a
 * recording, several services can have none, and there can be more calls than these.
 */
export type Callers = readonly number[];

/** With five services, 1 calls 2 and 3, 2 calls 4, and 4 calls 5. */
const usual: Callers = [0, 1, 1, 2, 4, 3, 6, 2, 3, 4, 6, 8];

/** The default tree for up to 12 services. */
export const callersOf = (services: number): Callers => usual.slice(0, services);

/** The numbers of the services that this one calls. For 0, they are the services that have no caller. */
export function calleesOf(number: number, callers: Callers): readonly number[] {
  const callees: number[] = [];
  for (let at = number; at < callers.length; at += 1) if (callers[at] === number) callees.push(at + 1);
  return callees;
}

/** Number of calls from the entry service to this one. */
export const depthOf = (number: number, callers: Callers): number =>
  callers[number - 1] ? 1 + depthOf(callers[number - 1]!, callers) : 0;

/** Number of calls in the longest chain. */
export const deepestOf = (callers: Callers): number => Math.max(1, ...callers.map((_, at) => depthOf(at + 1, callers)));

/** A service's mean own work time, in µs. Leaf services do the most, like databases. */
export function workUs(number: number, callers: Callers): number {
  if (number === 1) return 4000;
  return callers.includes(number) ? 9000 : 16_000;
}
