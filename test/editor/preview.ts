/** Opens a preview without the editor around it. */
import type { Diagram } from '../../src/preview/story-lines.ts';
import { readPost } from '../../src/editor/post/post.ts';
import type { FrameOptions } from '../../src/editor/preview/channel.ts';
import { Preview } from '../../src/editor/preview/preview.ts';

export async function openPreview(
  text: string,
  { width = 700, height = 450, ...options }: FrameOptions & { width?: number; height?: number } = {},
) {
  const host = document.body.appendChild(document.createElement('div'));
  const preview = new Preview(host, { src: '/demo/preview.html', isInspected: true, ...options });
  preview.frame.style.cssText = `border:0;width:${width}px;height:${height}px`;
  const show = (next: string): Promise<void> => preview.show(readPost(next));
  await show(text);
  await preview.state(0);
  const page = preview.frame.contentDocument!;
  return {
    host,
    preview,
    page,
    show,
    /** Replaces a piece of the latest text. */
    edit: (from: string, to: string) => show((text = text.replace(from, to))),
    one: <Found extends Element = Diagram>(selector: string) => page.querySelector<Found>(selector)!,
    notice: () => host.querySelector('[role=status]')!.textContent,
  };
}

export function closePreviews(): void {
  for (const host of document.querySelectorAll('.preview-host')) host.remove();
}
