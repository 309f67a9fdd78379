/** The names of an attribute in the manifest: its own, and its alias if it has one. */
export const namesOf = ({ name, 'x-grammar': grammar }) => [name].concat(grammar?.alias ?? []);

/** The sentences that describe the other ways to write a setting's attribute. */
export function otherFormsOf({ alias, aliasPrefix, whenEmpty }) {
  if (whenEmpty) return ` Without a value, it means \`${whenEmpty}\`.`;
  if (aliasPrefix) return ` The attribute \`${alias}="3"\` is short for the value \`${aliasPrefix}3\`.`;
  return alias ? ` The attribute can also be written as \`${alias}\`.` : '';
}

/** The values that a setting accepts and the effect of changing it, as `x-grammar` in the manifest. */
export function grammarOf({ kind, min, max, never, end, words, length, items, number, duration, change, alias }) {
  return {
    kind,
    ...(min !== undefined && { min }),
    ...(max !== undefined && { max }),
    ...(never && { never }),
    ...(end && { end }),
    ...(Array.isArray(words) && words.length > 0 && { words }),
    ...(kind === 'string' && { length: length ?? 64 }),
    ...(items !== undefined && { items }),
    ...(number && { item: { min: number.min, max: number.max } }),
    ...(duration && { itemDuration: duration }),
    ...(alias && { alias }),
    change,
  };
}
