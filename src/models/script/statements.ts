/** Splits the text of a sequence diagram into statements, without its comments. */
import { decoded } from '../kernel/mermaid-entities.ts';
import { withPlainRules } from '../kernel/typography.ts';
import { isPlainAscii, splitMessage, wideNamesIn, withNarrowSigns, withPlainArrow } from './arrows.ts';
import type { BlockKind } from './script.ts';

export interface Statement {
  readonly line: number;
  readonly text: string;
  /** The semicolon and the spaces between it and the statement before it on its line. */
  readonly joint?: string;
}

/** A keyword is a whole word, so `end-user` and `loop_runner` can be participants. */
export const keywordOf = (text: string): string =>
  /^(?:sequenceDiagram|participant|actor|create|destroy|box|(?:de)?activate|note|autonumber|loop|rect|opt|alt|else|par(?:_over)?|and|critical|option|break|end|links?|properties|details|title|accTitle|accDescr)(?![\p{L}\d_]|-\S)/iu
    .exec(text)?.[0]
    .toLowerCase() ?? '';

export const startsBlock = (keyword: string): boolean =>
  /^(?:loop|alt|opt|par|par_over|critical|break|rect)$/.test(keyword);

export const blockOfBranch: Readonly<Record<string, BlockKind>> = { else: 'alt', and: 'par', option: 'critical' };

export const lineBreak = /(\\n|<\/?br\s{0,9}\/?>)/gi;
/** A tag without its end is text, as in `List<U>`. So are `<sup>` and `<s>`, because dropping them changes the meaning. */
export const formatted = /<([abiu]|em|strong|ins|sub)(?:\s[^<>]*)?>(.*?)<\/\1>/gi;

export function withoutFormatting(text: string): string {
  const next = text.replace(formatted, '$2');
  return next === text ? text : withoutFormatting(next);
}

/** Display text: entity codes decoded, formatting dropped, and a line for each `<br>` or `\n`. */
export const displayText = (written: string): string =>
  decoded(withoutFormatting(written.replace(/^\s*:?(?:no)?wrap:/, '')).replace(lineBreak, '\n'))
    .split('\n')
    .map((line) => line.replace(/[\s\p{Cc}]+/gu, ' ').trim())
    .join('\n')
    .trim();

const isComment = (text: string): boolean => /^(?:#|%(?!%\{))/.test(text);

/** Mermaid ends a statement at every semicolon. One that no statement follows was meant as text, and stays. */
function splitLine(written: string, line: number): Statement[] {
  if (/^acc(?:Title|Descr)/i.test(written)) return [{ line, text: written }];
  const statements: string[] = [];
  for (const raw of written.split(';')) {
    // After a keyword or a semicolon, `→` is prose.
    const mayBeMessage = keywordOf(raw.trim()) === '' && (statements.length === 0 || />>|»/.test(raw));
    const piece = mayBeMessage ? withPlainArrow(raw) : raw;
    const last = statements.at(-1);
    const text = piece.trim();
    const endsEntity = last !== undefined && /[#&]\w{1,8}$/.test(last.slice(-9));
    const startsOne = text === '' || text.startsWith('%%') || keywordOf(text) !== '' || splitMessage(text) !== null;
    if (last !== undefined && (endsEntity || !startsOne)) statements[statements.length - 1] += `;${raw}`;
    else if (isComment(text)) break;
    else statements.push(piece);
  }
  return statements
    .filter((text) => text.trim() !== '')
    .map((text, at) => ({ line, text: text.trim(), ...(at > 0 && { joint: `;${/^\s*/.exec(text)![0]}` }) }));
}

/** What ends a statement that can span lines, or undefined for any other. */
function closerOf(text: string): string | undefined {
  if (text.startsWith('%%{')) return '}%%';
  return /^(?:accDescr\s*\{|(?:create\s+)?(?:participant|actor)\s[^@]*@\{)/i.test(text) ? '}' : undefined;
}

export const endsNote = (text: string): boolean => /^\s*end ?note$/i.test(text);

/** Front matter is one statement that starts with `---`. A closing fence that text follows is the last one. */
export function statementsOf(source: string): Statement[] {
  const lines = withPlainRules(source)
    .split(/\r\n?|\n/)
    .map((line) => line.replace(/[\u200b\ufeff]/g, '').trimEnd());
  const statements: Statement[] = [];
  // Without this, each of many unclosed statements would search the rest of the text.
  const lastBrace = lines.map((line) => line.includes('}')).lastIndexOf(true);
  const lastDirective = lines.map((line) => line.includes('}%%')).lastIndexOf(true);
  const lastText = lines.map((line) => /[^\s`~]/.test(line)).lastIndexOf(true);
  const names = isPlainAscii(source) ? [] : wideNamesIn(source);
  for (let at = 0; at < lines.length; at++) {
    const line = at + 1;
    // A note on several lines, as in PlantUML, is one mistake, so only its `end note` is kept.
    const below = /^\s*note\s/i.test(lines[at]!) ? lines.slice(line, line + 50) : [];
    const end = below.findIndex((each) => endsNote(each) || /^\s*note (?:over|left|right)|->>/i.test(each));
    if (endsNote(below[end] ?? '')) at += end + 1;
    const written = lines[at]!.trim();
    const text = withNarrowSigns(written, keywordOf(written), names);
    const isFrontMatter = text === '---' && statements.length === 0;
    const closer = isFrontMatter ? '---' : closerOf(text);
    if (closer === undefined || (closer === '}' && text.includes('}'))) {
      // A `.mmd` file is often saved with the fence that it was copied from.
      const bare = at === lastText ? text.replace(/`{3}$(?<!`{3}.*`{3})/, '') : text;
      if (!/^(?:```|~~~)/.test(text)) statements.push(...splitLine(bare, line));
      else if (at < lastText && statements.slice(0, -1).some((each) => keywordOf(each.text) === 'sequencediagram'))
        return [...statements, { line, text: '```' }];
      continue;
    }
    let last = isFrontMatter ? at + 1 : at > (closer === '}' ? lastBrace : lastDirective) ? lines.length : at;
    while (last < lines.length && !(isFrontMatter ? lines[last]!.trim() === closer : lines[last]!.includes(closer)))
      last++;
    if (last === lines.length) last = at;
    const [whole, rest] = lines
      .slice(at, last + 1)
      .join('\n')
      .split(/(?<=\}%%)/, 2);
    statements.push({ line, text: whole!.trim() });
    statements.push(...splitLine(rest?.trim() ?? '', last + 1));
    at = last;
  }
  return statements;
}
