const KEPT = 8;

/** Keeps the latest few results. */
export function cached<Value>(cache: Map<string, Value>, key: string, create: () => Value, kept = KEPT): Value {
  const value = cache.get(key) ?? create();
  cache.set(key, value);
  if (cache.size > kept) cache.delete(cache.keys().next().value!);
  return value;
}
