/** How the Markdown plugins report errors during a build. */
import { inEnglish } from '../story/text/message.ts';
import { literalMarkdown } from './literal-markdown.ts';
import type { Warning } from './literal-markdown.ts';
import type { Fence } from './tree.ts';

export interface PluginOptions {
  /** Throws if a file has errors, which fails the build. */
  readonly failOnError?: boolean;
  /** Receives each error as `file:line: message`. Defaults to `console.warn`. */
  readonly onError?: (message: string) => void;
  /** Set it to false to write no styles, if your Content Security Policy forbids them. Defaults to true. */
  readonly reserveSpace?: boolean;
}

const below = (line: number, warnings: readonly Warning[]): Warning[] =>
  warnings.map((warning) => ({ ...warning, line: warning.line + line }));

/** @param line - The line of the opening backticks. */
export const errorsInFence = ({ problems }: Fence, source: string, line: number): Warning[] =>
  below(line, [...problems.map(({ line, phrase }) => ({ line, text: inEnglish(phrase) })), ...literalMarkdown(source)]);

/** @param line - The first line of the block. */
export const errorsInHtml = (source: string, line: number): Warning[] => below(line - 1, literalMarkdown(source));

export function reportErrors(errors: readonly Warning[], path: unknown, options: PluginOptions = {}): void {
  const { failOnError, onError = (message) => console.warn(`ds-elements: ${message}`) } = options;
  const messages = errors.map(({ line, text }) => `${typeof path === 'string' ? `${path}:` : 'line '}${line}: ${text}`);
  if (failOnError && messages.length > 0) throw new Error(`ds-elements: ${messages.join('\n')}`);
  for (const message of messages) onError(message);
}
