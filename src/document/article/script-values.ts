/** Reads the values that an author's JavaScript gives to names, without running it. */

/** Stands for a value that only running the code would tell. */
export class Computed {
  /** The whole script, without its comments. */
  readonly code: string;

  constructor(code: string) {
    this.code = code;
  }
}

const text = String.raw`"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|\x60(?:\\.|[^\x60\\])*\x60`;
const textOrComment = new RegExp(String.raw`(${text})|\\.|//.*|/\*[^]*?\*/`, 'g');
/** An operator on the next line would continue the expression. */
const literal = String.raw`(${text}|true|false|null|\d+)(?=\s*(?:[,;}]|$)|[ \t]*[\r\n]\s*[\w$])`;
/** A property, a variable or a method. The last choice passes over any other text in quotes. */
const definition = new RegExp(
  String.raw`(?<![\w$])["']?([\w$]+)["']?\]?\s*(?:(?::|=(?![=>]))\s*(?:${literal})?|\([^()]*\)\s*\{)|${text}`,
  'g',
);

/** A property that takes its value from a variable, as in `{ draft }`. */
const shorthand = /(?<=[{,]\s*)[\w$]+(?=\s*[,}])/g;

function valueOf(written: string | undefined, computed: Computed): unknown {
  if (written === undefined || /^`[^]*\$\{/.test(written)) return computed;
  return /^["'`]/.test(written) ? written.slice(1, -1).replace(/\\(["'`\\])/g, '$1') : JSON.parse(written);
}

/** Nesting is ignored, so a name that gets two different values counts as computed. */
function valuesIn(code: string, computed: Computed): Record<string, unknown> {
  const values = new Map<string, unknown>();
  for (const [, name, written] of code.matchAll(definition)) {
    if (name === undefined) continue;
    const value = valueOf(written, computed);
    values.set(name, values.has(name) && values.get(name) !== value ? computed : value);
  }
  // If the script does not define that variable, it has imported it.
  for (const [name] of code.matchAll(shorthand)) if (!values.has(name)) values.set(name, computed);
  return Object.fromEntries(values);
}

/** Eleventy lets the values in `eleventyComputed` override all others, so they are kept apart. */
export function scriptValues(script: string): Record<string, unknown> {
  const code = script.replace(textOrComment, (_, quoted?: string) => quoted ?? ' ');
  const computed = new Computed(code);
  const [plain = '', ...overriding] = code.split(/["']?eleventyComputed["']?/);
  return { ...valuesIn(plain, computed), eleventyComputed: valuesIn(overriding.join(' '), computed) };
}
