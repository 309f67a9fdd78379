/** Finds and changes one CSS declaration, and leaves the rest as it was typed. The CSSOM would reformat it. */
import type { Span } from '../../post/post.ts';

/** The same length, with comments blanked out, and without the punctuation in strings and brackets. */
const masked = (css: string): string =>
  css.replace(/\/\*[^]*?(?:\*\/|$)|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|\([^()"']*\)/g, (found) =>
    (found.startsWith('/') ? ' ' : '_').repeat(found.length),
  );

interface Declaration extends Span {
  readonly name: string;
  /** Without `!important`. */
  readonly value: Span;
}

function declarationsIn(css: string): Declaration[] {
  return [...masked(css).matchAll(/[^\s;][^;]*;?/g)].flatMap(({ 0: text, index: from }) => {
    const [, start, name, value] = /^((--[\w-]+)\s*:\s*)([^;!]*)/.exec(text) ?? [];
    if (!start) return [];
    const at = from + start.length;
    return {
      name: name!,
      from,
      to: from + text.trimEnd().length,
      value: { from: at, to: at + value!.trimEnd().length },
    };
  });
}

export const customProperties = (css: string): [name: string, value: string][] =>
  declarationsIn(css).map(({ name, value }) => [name, css.slice(value.from, value.to)]);

/** Sets a custom property in a list of declarations. Null removes it. */
export function withProperty(css: string, name: string, value: string | null): string {
  const last = declarationsIn(css)
    .filter((each) => each.name === name)
    .at(-1);
  if (value === null) {
    if (!last) return css;
    const before = css.slice(0, last.from);
    const after = css.slice(last.to);
    if (before.trim() === '') return before + after.trimStart();
    // A list that did not end in a semicolon still does not.
    return withProperty(
      (css[last.to - 1] === ';' ? before.trimEnd() : before.trimEnd().replace(/;$/, '')) + after,
      name,
      null,
    );
  }
  if (last) return css.slice(0, last.value.from) + value + css.slice(last.value.to);
  const end = masked(css).trimEnd().length;
  const added = `${name}: ${value}`;
  return css.slice(0, end) + (end === 0 ? added : css[end - 1] === ';' ? ` ${added};` : `; ${added}`) + css.slice(end);
}

export interface Rule extends Span {
  readonly selector: string;
  readonly body: Span;
}

/** The rules of a style sheet that always apply: those that neither are in a block nor contain one. */
export function plainRules(css: string): Rule[] {
  const text = masked(css);
  const rules: Rule[] = [];
  let depth = 0;
  let start = 0;
  let open = -1;
  for (const { 0: mark, index } of text.matchAll(/[{};]/g)) {
    if (mark === '{') open = depth++ === 0 ? index : -1;
    if (mark === '}' && depth > 0 && --depth === 0 && open >= 0) {
      const from = open - text.slice(start, open).trimStart().length;
      rules.push({ from, to: index + 1, selector: css.slice(from, open).trim(), body: { from: open + 1, to: index } });
    }
    if (depth === 0) start = index + 1;
  }
  return rules;
}
