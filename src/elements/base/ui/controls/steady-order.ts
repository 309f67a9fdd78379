/**
 * Orders a new list of actions so that those of the earlier list keep their places, and new ones fill the gaps. The
 * button under the reader's pointer then becomes the action's opposite, and not an unrelated one.
 */
export function steadyOrder(before: readonly string[], now: readonly string[]): string[] {
  const added = now.filter((name) => !before.includes(name));
  const inPlace = before.flatMap((name) => (now.includes(name) ? name : (added.shift() ?? [])));
  return [...inPlace, ...added];
}
