/** For tests of the panels that work with the preview's diagrams. */
import type { Diagram } from '../../src/preview/story-lines.ts';
import { until } from '../until.ts';
import { openEditor } from './page.ts';

export async function openTools() {
  const editor = await openEditor('', { isInspected: true });
  const { session, one, all, tab } = editor;
  const inPreview = (selector: string) => session.preview.frame.contentDocument!.querySelectorAll<Diagram>(selector);
  return {
    ...editor,
    inPreview,
    /** Opens a text with a panel. */
    async start(text: string, panel: string): Promise<void> {
      session.open(text);
      tab(panel);
      await session.preview.state(0);
    },
    /** An edit may replace the element. */
    diagram: (index = 0): Diagram => inPreview(session.post.figures[index]!.tag)[index]!,
    enter(selector: string, value: string): void {
      one<HTMLInputElement>(selector).value = value;
      for (const type of ['input', 'change']) one(selector).dispatchEvent(new Event(type, { bubbles: true }));
    },
    shows: (selector: string, text: RegExp): Promise<void> =>
      until(() => all(selector).some(({ textContent }) => text.test(textContent)), `${text} in ${selector}`),
  };
}

export type Tools = Awaited<ReturnType<typeof openTools>>;
