import { html, render } from 'lit';
import { formatTime } from '../../../story/text/format.ts';
import type { Session } from '../../session.ts';
import { hint } from '../tools/ui.ts';
import type { LoggedEvent } from './frame.ts';

const mostEvents = 50;
const everyMs = 300;

const row = ({ ms, type, text }: LoggedEvent) =>
  html`<li><span class="hint">${formatTime(ms, 'en')}</span> <code>${type}</code> ${text}</li>`;

/** A fold with the selected figure's latest events. It asks the preview for them only while it is in view. */
export function eventLog(session: Session): HTMLElement {
  const fold = Object.assign(document.createElement('details'), { className: 'event-log' });
  let isWatching = false;
  const draw = (content?: unknown) =>
    render(
      html`<summary>Events up to this moment</summary>
        ${content}`,
      fold,
    );

  async function watch(): Promise<void> {
    isWatching = fold.open;
    if (!isWatching) return;
    if (fold.offsetParent)
      await session.preview.call('recentEvents', session.selected, mostEvents).then(
        (events) =>
          draw(
            events.length > 0
              ? html`<ul aria-label="The last ${mostEvents} events, newest first">
                  ${events.map(row)}
                </ul>`
              : hint('Nothing has happened yet.'),
          ),
        (error: Error) => draw(hint(error.message)),
      );
    setTimeout(watch, everyMs);
  }

  fold.addEventListener('toggle', () => isWatching || watch());
  draw();
  return fold;
}
