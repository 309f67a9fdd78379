/** Our reader accepts more than Mermaid does. Where Mermaid may draw a script too, its author needs to know. */
import { excerpt } from '../../models/kernel/grammar.ts';
import { decoded } from '../../models/kernel/mermaid-entities.ts';
import { splitMessage } from '../../models/script/arrows.ts';
import type { WrittenMessage } from '../../models/script/arrows.ts';
import { namesIn } from '../../models/script/doubts.ts';
import { withLiteralValues } from '../../models/script/read-state.ts';
import { readScript } from '../../models/script/read.ts';
import { isHarmless } from '../../models/script/script.ts';
import { keywordOf, statementsOf, withoutFormatting } from '../../models/script/statements.ts';

const label = /^(?:note[^:]*:|[^@]*?\sas\s|.*\}\s*as\s|loop|alt|else|opt|par(?!t)|and|critical|break|box|title)(.*)/i;
const signs = /(?:&#?|#)\w+;|&#\d+|[#;]|<\/?(?:[abisu]|br|em|strong|su[bp]|del|ins|strike)(?:[\s/][^<>]*)?>/gi;
const isReserved = (name: string): boolean =>
  /-x|^(?:off|over)\b/i.test(name) ||
  (keywordOf(name.split('-')[0]!) !== '' && !/^(?:link|prop|details)\S*$/i.test(name));

function adviceOnSign(sign: string): string | string[] {
  if (/^(?:#\d+;|<br\s*\/?>)$/i.test(sign)) return [];
  if (sign === '#') return 'drops the text after "#". Write #35; for that sign';
  if (/^<\/?br/i.test(sign)) return `does not break the line at "${sign}". Write <br/>`;
  if (sign[0] === '<') return `reads "${sign}" as formatting, but here it is text. Remove it, or write #60; for its <`;
  if (decoded(sign) !== sign)
    return /^(?:&|#x|#hash)/i.test(sign) ? `does not read "${sign}". Write #${decoded(sign).codePointAt(0)};` : [];
  if (sign[0] === '#') return `may read "${sign}" as a character, but here it is text. Type the character itself`;
  return 'ends the statement at ";". Write #59; for that sign';
}

/** Mermaid follows activations, `create` and `destroy` from top to bottom, whatever the branches are. */
function orderChecker() {
  const depths = new Map<string, number>();
  const awaited = new Map<string, string>();
  return function* (text: string, message: WrittenMessage | null): Generator<string> {
    const { sign = keywordOf(text), first, second } = message ?? {};
    const name = (sign === '+' ? second : first) ?? namesIn(text.replace(/%%.*|\s#.*/, ''))[0]!;
    const change = { '+': 1, activate: 1, '-': -1, deactivate: -1 }[sign] ?? 0;
    if (change < 0 && !depths.get(name)) yield `has already deactivated ${name}. Deactivate it once, after the block`;
    else depths.set(name, (depths.get(name) ?? 0) + change);
    if (sign === 'create' || sign === 'destroy') awaited.set(sign, name);
    for (const [keyword, key] of message ? awaited : [])
      if (key !== second && (key !== first || keyword === 'create'))
        yield `expects a message to ${key} here. Move ${keyword} directly above such a message`;
    if (message) awaited.clear();
  };
}

/** Each text says what Mermaid does, and gives a form that both read. */
export function mermaidDifferences(source: string): { readonly line: number; readonly text: string }[] {
  const { rows, problems, keepsState } = readScript(source);
  if (!problems.every(isHarmless)) return [];
  const lines = source.split(/\r\n?|\n/);
  const adviceOnOrder = orderChecker();
  return statementsOf(source).flatMap(({ line, text }) => {
    const message = rows.some((row) => row.line === line && row.kind === 'message') ? splitMessage(text) : null;
    if (!message && /^(?:$|acc|link|prop|details)/.test(keywordOf(text))) return [];
    const isNote = !message && keywordOf(text) === 'note';
    const written = message?.text ?? label.exec(text)?.[1] ?? '';
    const literal = isNote && keepsState ? withLiteralValues(written) : written;
    const found = (withoutFormatting(literal).match(signs) ?? []).flatMap(adviceOnSign);
    if (literal !== written)
      found.push('formats a value that is text here. Write #60; for <, and #92; for a backslash');
    found.push(...adviceOnOrder(text, message));
    const name = [message?.first, message?.second].find((each) => each && isReserved(each));
    if (name) found.push(`may read the name "${name}" as syntax. Write participant P as ${name}, and use P here`);
    if (isNote && !/^note\s+(?:over[^,:]+,?|\w+\s+of\s)[^,:]*:/i.test(text))
      found.push('cannot read this note. Write Note over A,C with only the outer two names, or Note left of A');
    if (!text.includes('\n') && !lines[line - 1]!.includes(text))
      found.push(`cannot read a sign in this line. Write ${excerpt(text)}`);
    return [...new Set(found)].map((advice) => ({ line, text: `plays this line, but Mermaid ${advice}` }));
  });
}
