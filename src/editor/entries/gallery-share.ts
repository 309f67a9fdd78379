/** Connects the Share menu to the gallery, which imports this on demand. */
import '../share/gallery.css';
import '../share/share.css';
import type { Diagram } from '../../preview/story-lines.ts';
import { withLineBreaks } from '../../document/source/line-breaks.ts';
import { escapeText } from '../../scene/escape.ts';
import { readPost } from '../post/post.ts';
import { openShareMenu } from '../share/menu.ts';
import { shownBy } from '../share/shown.ts';

/** @param diagram - Its code may still be loading, which only the source and the pictures wait for. */
export function share(
  diagram: Diagram,
  { id, title, summary, markup }: Record<'id' | 'title' | 'summary' | 'markup', string>,
): void {
  const loaded = customElements.whenDefined(diagram.localName);
  // The moment must not pass while the author chooses.
  const wasPlaying = diagram.playing;
  if (wasPlaying) diagram.pause();
  // Fallback text fills the reserved space from the first paint, and is all that a reader without JavaScript gets.
  const post = readPost(markup.replace(/^<ds-[^>]*>(?=<\/)/, (tag) => `${tag}\n  ${escapeText(summary)}\n`));
  async function source() {
    await loaded;
    const html = await diagram.toHtml({ source: true });
    return readPost(withLineBreaks(html.slice(html.indexOf('<ds-')).trimEnd()));
  }
  const { dialog } = openShareMenu({
    post,
    galleryUrl: new URL(`${location.pathname}#${id}`, location.href).href,
    // A script's text is already its source.
    ...(post.format === 'html' && { source }),
    index: 0,
    title,
    async shown() {
      const now = await loaded.then(() => shownBy(diagram));
      return { ...now, isHeld: now.isUnderway && !wasPlaying };
    },
  });
  // The Back button leaves the figure.
  const close = (): void => dialog.close();
  addEventListener('popstate', close);
  dialog.addEventListener('close', () => {
    removeEventListener('popstate', close);
    if (wasPlaying && diagram.isConnected) diagram.play();
  });
}
