/** Splits a value such as `[1,000, "Lee, Kim", (2, b)]` into its items. */

const enclosed = /(?<![^ ,、([{:=])(?:"[^"]*"|'[^']*'|[“„«][^“”»]*[“”»])|[([{][^()[\]{}]*[)\]}]/g;

/** Blanks out quotes and brackets, from the inside out, because their commas do not separate items. */
function masked(text: string): string {
  const next = text.replace(enclosed, (part) => '_'.repeat(part.length));
  return next === text ? text : masked(next);
}

/** Undefined unless the whole text is one list, which `[0, 5], [7, 9]` is not. */
export function listIn(text: string): { readonly items: string[]; readonly isUnclear: boolean } | undefined {
  const inner = /^\[(.*)\]$/.exec(text)?.[1];
  const outline = masked(inner ?? '');
  if (inner === undefined || /[)\]].*[([]/.test(outline)) return undefined;
  const isSpaced = /, |、/.test(outline);
  const parts = outline.split(isSpaced ? /,(?=[ ,]|$)|、/ : ',');
  if (parts.at(-1)!.trim() === '') parts.pop();
  let start = 0;
  const items = parts.map(({ length }) => inner.slice(start, (start += length + 1) - 1));
  // `[1,2, 3]` may lack a space, and `[2,500]` may be one number.
  const isUnclear = isSpaced
    ? parts.some((part) => /\D,|,(?!\d{3}\b)/.test(part)) && !parts.every((part) => /^[^,]*\d,\d[^,]*$/.test(part))
    : /\d,0\d\d\b|\b[1-9]\d?,\d{3}\b/.test(outline);
  return { items, isUnclear: isUnclear || /[[\]]|(?:^|, ?)"/.test(outline) };
}
