/** Fits an author's text into a width, without leaving any of it out. */
import { isPlainAscii } from '../../../models/script/arrows.ts';
import { asOneParagraph } from '../../../scene/layout/direction.ts';
import { LINE_HEIGHT } from '../../../scene/layout/text.ts';
import { textWidth } from '../../../scene/layout/widths.ts';
import { sharedBy } from './shared-by.ts';

export interface Lines {
  readonly lines: readonly string[];
  readonly size: number;
  readonly weight: number;
  readonly width: number;
  readonly height: number;
  /** A word had to be split. */
  readonly isSplit: boolean;
  /** A word had to be split at an arbitrary letter, rather than at punctuation or between its parts. */
  readonly isBroken: boolean;
}

/** No text of a script is smaller than this, in px. */
export const smallestSize = 12;

/** Japanese and Chinese start no line with closing punctuation, a small kana or a mark that prolongs or repeats. */
const neverFirst =
  '、。，．・：；？！）］｝〕〉》」』】〗〙’”％…‥〜～ー々〻ゝゞヽヾ゛゜ぁぃぅぇぉっゃゅょゎゕゖァィゥェォッャュョヮヵヶｰｧ-ｯ｡｣､ﾞﾟ';
/** Nor do they end a line with an opening bracket or quote. */
const neverLast = '（［｛〔〈《「『【〖〘‘“｢';
const katakana = '[ァ-ヺー]';
/** Before an accent or a skin tone, and at either side of the joiner within an emoji. */
const insideGlyph = /(?<=\u200d)|(?=[\p{M}\p{Emoji_Modifier}\u200d])/u.source;

/** Matches where any of these patterns does, unless a line may not start or end there. */
function breakAt(...patterns: (RegExp | string)[]): RegExp {
  const any = patterns.map((pattern) => new RegExp(pattern).source).join('|');
  return new RegExp(`(?:${any})(?<![${neverLast}])(?![${neverFirst}]|${insideGlyph})`, 'u');
}

const afterSpaces = /(?<= )(?! )/;
/** East Asian text has no spaces. It breaks after any character, except within a katakana word or before punctuation. */
const afterEastAsian = `(?<=[\u3001-\u9fff\uff01-\uff1f])(?![ ,.:;!?)\\]]|(?<=${katakana})${katakana})`;
const beforeOpeningBracket = `(?=[${neverLast}])`;

const afterPunctuation = /(?<=\S{2}[-/_.,:=&?])(?=[\p{L}\d{])/u;
const beforeArguments = /(?<=\w)(?=\()/;
/** As in `camel|Case` and `HTTP|Server`. */
const withinCamelCase = /(?<=\p{Ll})(?=\p{Lu})|(?<=\p{Lu}{2})(?=\p{Lu}\p{Ll}{2})/u;
const withinLongKatakana = /(?<=[ァ-ー]{3})(?=[ァ-ー]{3})/u;

/** Where a line may break, from best to worst. A text that is too wide is split at one level, and its pieces at the next. */
const breaks = [
  breakAt(afterSpaces, afterEastAsian, beforeOpeningBracket),
  breakAt(afterPunctuation, beforeArguments, withinCamelCase, withinLongKatakana),
  // At any letter where a line may start and end, and as a last resort between any two glyphs.
  breakAt(''),
  new RegExp(`(?!${insideGlyph})`, 'u'),
];
/** Indexes into `breaks`. The last resort counts as a split at any letter. */
const levels = { betweenWords: 0, withinWord: 1, atAnyLetter: 2 };

/** DejaVu Sans and Verdana are this much wider than the estimate. */
const reserve = 1.08;

/** Undefined if no level is left. */
function splitAt(text: string, level: number): string[] | undefined {
  const pattern = breaks[level];
  if (!pattern) return undefined;

  // For plain ASCII, much quicker patterns give the same pieces.
  if (level === levels.withinWord || !isPlainAscii(text)) return text.split(pattern);
  return text.split(level === levels.betweenWords ? afterSpaces : '');
}

/** Fills lines with a text that has no line breaks of its own. The worst level is that of the worst split it needed. */
function fillLines(paragraph: string, room: number, widthOf: (line: string) => number) {
  const lines: string[] = [];
  let line = '';
  let worstLevel = levels.betweenWords;

  // This is a stack, with the next piece last. A piece that is too wide for any line is replaced by its parts.
  // Its level says where it would be split, so a whole word has the level `withinWord`.
  const pending = [{ piece: paragraph, level: levels.betweenWords }];
  for (let next = pending.pop(); next; next = pending.pop()) {
    const { piece, level } = next;
    if (widthOf(line + piece) <= room) {
      line += piece;
      continue;
    }

    const parts = widthOf(piece) > room ? splitAt(piece, level) : undefined;
    if (!parts) {
      if (line !== '') lines.push(line);
      line = piece;
      continue;
    }

    // A long word starts a line, so that it is split as seldom as possible.
    if (level === levels.withinWord && widthOf(line) > room / 3) {
      lines.push(line);
      line = '';
    }
    worstLevel = Math.max(worstLevel, level);
    pending.push(...parts.reverse().map((part) => ({ piece: part, level: level + 1 })));
  }
  return { lines: [...lines, line], worstLevel };
}

function wrapped(text: string, room: number, size: number, weight: number): Lines {
  const widthOf = (line: string): number => textWidth(line.trimEnd(), size, weight) * reserve;
  const paragraphs = text === '' ? [] : text.split('\n');
  const filled = paragraphs.map((paragraph) => fillLines(paragraph, room, widthOf));
  const lines = filled.flatMap((paragraph) => asOneParagraph(paragraph.lines));

  return {
    lines: lines.map((line) => line.trimEnd()),
    size,
    weight,
    width: Math.max(0, ...lines.map(widthOf)),
    height: lines.length * size * LINE_HEIGHT,
    isSplit: filled.some(({ worstLevel }) => worstLevel >= levels.withinWord),
    isBroken: filled.some(({ worstLevel }) => worstLevel >= levels.atAnyLetter),
  };
}

/** A layout tries the same texts many times, and so does each frame. */
const wrappedOnce = sharedBy((input: Parameters<typeof wrapped>) => wrapped(...input), 2000);

/** Breaks a text into lines that are at most as wide as the room, and measures them. In px. */
export function typeset(text: string, room: number, size: number, weight = 400): Lines {
  const line = text.trimEnd();
  const width = textWidth(line, size, weight) * reserve;
  if (width > room || text.includes('\n')) return wrappedOnce([text, room, size, weight]);

  // Most texts fit in one line, which is quicker to return than to look up.
  const lines = text === '' ? [] : [line];
  return { lines, size, weight, width, height: lines.length * size * LINE_HEIGHT, isSplit: false, isBroken: false };
}
