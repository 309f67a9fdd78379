/** An empty table. V8 interns property names, so a lookup is faster than in a Map. */
export const byName = <Value>(): { [name: string]: Value | undefined } =>
  Object.create(null) as { [name: string]: Value };

/**
 * Returns a function that prefixes a name, such as a node id. Results are cached, because a newly built string must be
 * hashed again for each Map lookup.
 */
export function prefixed(prefix: string): (name: string) => string {
  const known = byName<string>();
  return (name) => (known[name] ??= [prefix, name].join(''));
}
