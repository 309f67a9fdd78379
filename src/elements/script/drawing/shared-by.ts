/** Remembers a pure function's results by the JSON of its argument. It starts afresh when it has `most` of them. */
export function sharedBy<Input, Result>(compute: (input: Input) => Result, most = Infinity): (input: Input) => Result {
  const known = new Map<string, Result>();
  return (input) => {
    const key = JSON.stringify(input);
    if (!known.has(key)) {
      if (known.size >= most) known.clear();
      known.set(key, compute(input));
    }
    return known.get(key) as Result;
  };
}
