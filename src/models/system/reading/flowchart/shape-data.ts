/** Parses `@{ shape: cyl, label: "Orders" }`. Mermaid reads it as YAML, but a YAML library would outweigh this parser. */
import { Scanner } from './scanner.ts';

const escapes: Readonly<Record<string, string>> = { n: '\n', r: '\n', t: ' ', _: ' ' };

const unescaped = (text: string): string =>
  text.replace(/\\(x[\da-fA-F]{2}|u[\da-fA-F]{4}|U000[\da-fA-F]{5}|[nrt_ "/\\])/g, (_, code: string) =>
    code.length > 1 ? String.fromCodePoint(parseInt(code.slice(1), 16)) : (escapes[code] ?? code),
  );

function readQuoted(scanner: Scanner): string | undefined {
  const double = scanner.take(/"((?:[^"\\]|\\[^])*)"/y)?.[1];
  if (double !== undefined) return unescaped(double);
  return scanner
    .take(/'((?:[^']|'')*)'/y)?.[1]!
    .replace(/''/g, "'")
    .replace(/\s+/g, ' ');
}

/** The following lines that are indented more than their key. */
const readIndented = (scanner: Scanner, indent: number): string =>
  scanner.take(new RegExp(`(?:\\n(?: *\\n)* {${indent + 1}}.*)*`, 'y'))![0];

/** @param indent - That of the key, if each key has its own line. Commas then separate nothing. */
function readValue(scanner: Scanner, indent: number | undefined): string {
  const quoted = readQuoted(scanner) ?? scanner.take(/\[[^[\]]*\]/y)?.[0].slice(1, -1);
  if (quoted !== undefined) return quoted;
  const style = indent === undefined ? undefined : scanner.take(/([|>])[-+]? *(?=\n)/y)?.[1];
  const text =
    indent === undefined
      ? scanner.take(/(?:(?!\s#(?!\w+;))[^,])*/y)![0]
      : scanner.take(/.*/y)![0] + readIndented(scanner, indent);
  if (style) return style === '|' ? text : text.replace(/\n/g, ' ');
  const plain = text
    .replace(/(?:^|\s)#(?!\w+;).*/g, '')
    .replace(/\s+/g, ' ')
    .trim();
  return /^(?:null|false|~)$/.test(plain) ? '' : plain;
}

/** Returns null if the block is not closed, or undefined if there is none. */
export function readData(outer: Scanner): ReadonlyMap<string, string> | null | undefined {
  if (!outer.take(/[^\S\n]*@\{/y)) return undefined;
  const inside = outer.take(/((?:[^}"]|"[^"]*")*)\}/y)?.[1];
  if (inside === undefined) return null;
  const text = inside.replace(/"[^"]*"/g, (quoted) => quoted.replace(/\n\s*/g, '<br/>'));
  // Mermaid rejects commas between the fields on several lines, but their meaning is clear.
  const hasCommas = /,\s*(?:$|["'\w]+ ?:\s)/.test(text.replace(/"[^"]*"/g, '""'));
  const isBlock = text.includes('\n') && (!hasCommas || /: +[|>][-+]? *\n/.test(text));
  const scanner = new Scanner(isBlock ? text : text.replace(/\n/g, ','));
  const fields = new Map<string, string>();
  while (scanner.take(/(?:[\s,]|#.*)*/y) && !scanner.isAtEnd) {
    const indent = isBlock ? scanner.at - text.lastIndexOf('\n', scanner.at) - 1 : undefined;
    const key = readQuoted(scanner) ?? scanner.take(/[^:,\n]*/y)![0].trim();
    if (scanner.take(/[^\S\n]*:[^\S\n]*(?:\n\s*(?=["'][^:\n]*$))?/my)) fields.set(key, readValue(scanner, indent));
  }
  return fields;
}
