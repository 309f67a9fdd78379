/** A diagram's tag, while it is put together from a URL. */
import { escapeText, quoted } from '../../scene/escape.ts';

export interface WrittenTag {
  readonly tag: string;
  readonly attributes: Map<string, string>;
  /** Its content, as markup. */
  readonly lines: string[];
  /** What could not be carried over. Each becomes a comment. */
  readonly problems: string[];
}

export function startTagOf({ tag, attributes }: Pick<WrittenTag, 'tag' | 'attributes'>): string {
  const written = [...attributes].map(([name, value]) => (value === '' ? name : `${name}=${quoted(value)}`));
  return `<${[tag, ...written].join(' ')}>`;
}

export function markupOf({ tag, attributes, lines, problems }: WrittenTag): string {
  return [
    ...problems.map((problem) => `<!-- ${escapeText(problem)} -->`),
    startTagOf({ tag, attributes }),
    ...lines.map((line) => `  ${line}`),
    `</${tag}>\n`,
  ].join('\n');
}
