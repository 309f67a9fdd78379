/** The fields of a post's front matter that an article uses. */
import { TomlError } from 'smol-toml';
import { YAMLParseError } from 'yaml';
import { excerpt } from '../../models/kernel/grammar.ts';
import { reasonOf } from '../errors.ts';
import type { SourceProblem } from '../source/diagnostics.ts';
import { formatOfMatter } from '../source/markdown.ts';
import { isTable, parseData, textOf, valueAt } from './data.ts';
import { templateTag, uncommented } from './generators.ts';

/** A missing field is an empty string. */
export interface Fields {
  readonly title: string;
  readonly description: string;
  /** It may have Markdown links. */
  readonly author: string;
  readonly date: string;
  readonly language: string;
}

export const noFields: Fields = {
  title: '',
  description: '',
  author: '',
  date: '',
  language: '',
};

const rightToLeftScript = /^(Adlm|Arab|Hebr|Nkoo|Rohg|Syrc|Thaa)$/;

/** The value of `dir` that a language needs, if any. That depends on its script, which `ku-Arab` names and `ckb` implies. */
export const directionOf = ({ language }: Fields): string =>
  language && rightToLeftScript.test(new Intl.Locale(language).maximize().script ?? '') ? 'rtl' : '';

export const markdownLink = /\[([^[\]]+)\]\(((?:[^\s()]|\([^\s()]*\))+)(?: "[^"]*")?\)/g;
export const withoutLinks = (text: string): string => text.replace(markdownLink, '$1');

function parse(matter: string): unknown {
  // The opening line stays, empty, so that line numbers are those of the file.
  const text = matter.endsWith('}') ? matter : matter.replace(/\S.*/, '').replace(/.*$/, '');
  return parseData(text.replace(/^\ufeff/, '').replace(/\r\n?/g, '\n'), formatOfMatter(matter));
}

function problemOf(error: unknown): SourceProblem {
  const line = error instanceof YAMLParseError ? error.linePos?.[0].line : error instanceof TomlError ? error.line : 1;
  const reason = reasonOf(error).replace(/( at line \d+, column \d+:)?(\n[^]*)?$/, '');
  const cure =
    error instanceof SyntaxError
      ? 'In JSON, put double quotes around each name, and commas only between values'
      : 'Put quotes around a value that contains punctuation';
  return { line: line ?? 1, text: `Front matter: ${reason}. ${cure}` };
}

/**
 * All that front matter says, or else why it cannot be read.
 *
 * @param matter - With its first and last line, or empty.
 */
export function parseFrontMatter(matter: string): { values: Record<string, unknown>; problem?: SourceProblem } {
  try {
    const values = parse(matter) ?? {};
    if (isTable(values)) return { values };
    return { values: {}, problem: { line: 2, text: 'Front matter: expected lines such as title: My post' } };
  } catch (error) {
    return { values: {}, problem: problemOf(error) };
  }
}

function isLanguageTag(tag: string): boolean {
  try {
    return /^[a-z]{2,3}(-|$)/i.test(Intl.getCanonicalLocales(tag)[0]!);
  } catch {
    return false;
  }
}

const usualField = String.raw`["']?(?:title|\w*date|draft|private|published|headless|permalink|build|cascade)["']? *[:=]`;
/** This is never a line of prose, so it also counts below a blank line. */
const switchedField = String.raw`["']?(?:draft|private|published|headless|permalink)["']? *[:=] *["']?(?:true|false)\b`;
const lineEnd = String.raw`(?:\r\n|\r(?!\n)|\n)`;
const fieldBelow = String.raw`(?:.+${lineEnd})*?[ \t{]*${usualField}|(?:(?!---|[+]{3}|\x60{3}).*${lineEnd})*?[ \t]*${switchedField}`;
/** A mark (group 1) above a usual field. The mark may be mistyped, indented, or below a comment. */
const opening = new RegExp(
  String.raw`^\s*(?:<!--(?:(?!-->)[^])*-->\s*)?([-–—+;]{3}.*|[–—]-*)\s*[\r\n](?:${fieldBelow})`,
  'i',
);
/** Hugo also takes JSON without marks, and the keywords of Org mode. */
const openingWithoutMark = new RegExp(String.raw`^\s*(?:\{\s*(?:"[^"\n]*"\s*:|${usualField})|#\+\w+:)`, 'i');

/** For a text in which no front matter was found. Its fields would be published as a paragraph, even `draft: true`. */
export function unreadFrontMatter(source: string): SourceProblem[] {
  const mark = opening.exec(source)?.[1]!.trim();
  if (mark === undefined && !openingWithoutMark.test(source)) return [];
  const isUnclosed = /^\ufeff?(?:\s*[\r\n])?(?:---|\+\+\+)[ \t]*[\r\n]/.test(source);
  const text = isUnclosed
    ? `it is not closed. Add a line with only ${mark} below its fields`
    : 'its start or end cannot be read. Begin the file with a line of only ---, and put another below its YAML fields';
  return [{ line: 1, text: `Front matter: ${text}` }];
}

/** @param matter - With its first and last line, or empty. */
export function readFrontMatter(matter: string): { fields: Fields; problems: SourceProblem[] } {
  const { values, problem } = parseFrontMatter(matter);
  if (problem) return { fields: noFields, problems: [problem] };
  const field = (...names: string[]): string =>
    names.map((name) => uncommented(textOf(valueAt(values, name)))).find(Boolean) ?? '';
  const language = field('lang').replaceAll('_', '-');
  const isValid = language === '' || isLanguageTag(language);
  const fields = {
    title: field('title'),
    description: withoutLinks(field('description', 'summary')),
    author: field('author', 'authors'),
    date: field('date'),
    language: isValid ? language : '',
  };
  const rows = matter.split(/\r\n?|\n/);
  const line = rows.findIndex((text) => /^lang\b/i.test(text)) + 1 || 1;
  const text = `Front matter: lang "${excerpt(language)}" is not a language tag such as en or de-AT`;
  const notes = (Object.values(fields).join('\n').match(templateTag) ?? []).map((tag): SourceProblem => ({
    line: rows.findIndex((row) => row.includes(tag)) + 1 || 1,
    text: `Front matter: ${excerpt(tag)} is shown as typed, because templates are not run`,
    isNote: true,
  }));
  return { fields, problems: isValid ? notes : [{ line, text }, ...notes] };
}
