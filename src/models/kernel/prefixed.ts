/** The models do not use this module. It remains because the package exports its path. */

/** An empty table without inherited properties. */
export const byName = <Value>(): { [name: string]: Value | undefined } =>
  Object.create(null) as { [name: string]: Value };

/** Returns a function that prefixes a name, such as a node id. */
export function prefixed(prefix: string): (name: string) => string {
  return (name) => prefix + name;
}
