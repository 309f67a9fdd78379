/** Mermaid 13 draws a whole diagram inside one node, written `mermaid id["Title"] { … }`. */

const opening = /^([^\S\n]*)mermaid[^\S\n]+([^\s[{]+[^\S\n]*(?:\[.*\])?)[^\S\n]*\{[^\S\n]*$/;

/** Replaces each block by its node, and keeps the line numbers. A block that is never closed is left for the parser to report. */
export function withoutEmbedded(text: string): string {
  const lines = text.split('\n');
  let start = -1;
  let depth = 0;
  for (const [at, line] of lines.entries()) {
    if (depth === 0) {
      if (opening.test(line)) {
        start = at;
        depth = 1;
      }
      continue;
    }
    if (line.trimStart().startsWith('}')) depth -= 1;
    if (depth > 0 && line.trimEnd().endsWith('{')) depth += 1;
    if (depth > 0) continue;
    lines[start] = lines[start]!.replace(
      opening,
      (_, indent: string, node: string) => indent + node.replace(/\s+(?=\[)/, ''),
    );
    lines.fill('', start + 1, at + 1);
  }
  return lines.join('\n');
}
