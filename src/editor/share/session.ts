/** Connects the Share menu to the editor. */
import { currentReport } from '../check/status.ts';
import type { Session } from '../session.ts';
import { openShareMenu } from './menu.ts';
import { imageFile } from './picture.ts';
import type { ImageType } from './picture.ts';
import { checkWarnings } from './warnings.ts';

export function share(session: Session): void {
  const { post, preview, selected, figure } = session;
  // The moment must not pass while the author chooses. A figure that does not run has nothing to pause.
  const wasPlaying = preview.call('setPlaying', selected, false).catch(() => false);

  async function image(type: ImageType): Promise<File> {
    // The preview may still show an earlier text.
    if (!figure || (await preview.shown()) !== post)
      throw new Error('There is no figure to draw. Correct the text first.');
    const blob = await preview.call('toImage', selected, type);
    return imageFile(blob, type, figure.attributes.get('label') || figure.id, figure.tag);
  }

  const menu = openShareMenu({ post, image, warnings: () => checkWarnings(currentReport(session)) });
  // The Back button can open another text.
  const stop = session.subscribe(() => (session.post === post ? menu.update() : menu.dialog.close()));
  menu.dialog.addEventListener('close', async () => {
    stop();
    if ((await wasPlaying) && session.post === post) await preview.call('setPlaying', selected, true);
  });
}
