/** Connects the Share menu to the editor. */
import { currentReport } from '../check/status.ts';
import { scriptRowAt } from '../preview/script-row.ts';
import type { Session } from '../session.ts';
import { openShareMenu } from './menu.ts';
import { checkWarnings } from './warnings.ts';

export function share(session: Session): void {
  const { post, preview, selected, figure } = session;
  // The moment must not pass while the author chooses. A figure that does not run has nothing to pause.
  const wasPlaying = preview.call('setPlaying', selected, false).catch(() => false);

  async function shown() {
    // The preview may still show an earlier text.
    if (!figure || (await preview.shown()) !== post)
      throw new Error('There is no figure to draw. Correct the text first.');
    const now = await preview.call('shown', selected);
    // The cursor also pauses a script, at whichever line was typed or pasted last.
    const row = scriptRowAt(post, figure, session.view.state.selection.main.head);
    const isAtCursor = row !== undefined && (await preview.call('isAtRow', selected, row));
    return { ...now, isAtCursor, isHeld: now.isUnderway && !isAtCursor && !(await wasPlaying) };
  }

  const title = figure?.attributes.get('label') || (figure?.id ?? '');
  const warnings = () => checkWarnings(currentReport(session));
  const menu = openShareMenu({ post, index: selected, title, shown, warnings });
  // The Back button can open another text.
  const stop = session.subscribe(() => (session.post === post ? menu.update() : menu.dialog.close()));
  menu.dialog.addEventListener('close', async () => {
    stop();
    if ((await wasPlaying) && session.post === post) await preview.call('setPlaying', selected, true);
  });
}
