/** The forms in which a diagram's run can be saved and opened again. */
import { checkPage } from '../../src/document/check/page.ts';
import { readPage } from '../../src/document/source/page.ts';
import type { Figure } from './support.ts';

export interface Form {
  readonly name: string;
  /** The diagram may not be ready yet. */
  save(figure: Figure): string | Promise<string>;
  /**
   * Prepares the page, and returns the markup that opens what was saved.
   *
   * @param markup - The tag that it was saved from.
   */
  open(saved: string, markup: string): string;
  /** Undoes what `open` did to the page. */
  close?(): void;
  /** What the `check` command reports about it. */
  problemsIn?(saved: string): Promise<string[]>;
  /** It has the actions of readers and scripts as the author's own, and so may describe them in other words. */
  readonly adoptsActions?: true;
}

const html: Form = {
  name: 'HTML',
  save: async (figure) => (await figure.toHtml()).replace(/^<script.*\s*/, ''),
  open: (saved) => saved,
  async problemsIn(saved) {
    const files = {
      read: () => Promise.resolve(new TextEncoder().encode(saved)),
      beside: (_: string, path: string) => path,
    };
    return (await checkPage(await readPage('copy.html', files))).problems.map(({ text }) => text);
  },
  adoptsActions: true,
};

export const forms: readonly Form[] = [html];
