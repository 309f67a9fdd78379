/**
 * Builders for settings that are off by default and can change during a run. A part or link has one in its configuration
 * once it is set, even to its default, because the hashes of saved runs depend on that.
 */
export const optional = { change: 'live', isOptional: true } as const;
export const duration = (fallback: number, min = 100) =>
  ({ kind: 'duration', fallback, min, max: 3_600_000, never: fallback === Infinity, ...optional }) as const;
export const integer = (fallback: number, min = 1, max = 64) =>
  ({ kind: 'integer', fallback, min, max, ...optional }) as const;
export const keyword = <const Word extends string>(...words: Word[]) =>
  ({ kind: 'enum', fallback: words[0]!, words, ...optional }) as const;
export const flag = { kind: 'boolean', ...optional } as const;
