/** What the Record, Seeds, Colours and Review panels share. */
import './tools.css';
import { html, render } from 'lit';
import type { TemplateResult } from 'lit';
import { loadManifest } from '../../manifest.ts';
import type { Manifest } from '../../manifest.ts';
import type { Session } from '../../session.ts';

export const hint = (text: string | readonly unknown[]): TemplateResult => html`<p class="hint">${text}</p>`;

/** Starts to load the manifest, and calls `draw` once the result has it or a problem. */
export function useManifest(draw: () => void): { readonly manifest?: Manifest; readonly problem?: string } {
  const result = {};
  void loadManifest()
    .then(
      (manifest) => Object.assign(result, { manifest }),
      (error: Error) => Object.assign(result, { problem: error.message }),
    )
    .then(draw);
  return result;
}

/**
 * A bar over the preview for a mode that lasts while other tabs are shown. Returns a function that sets its text, and
 * hides it if that is empty.
 */
export function modeBar(
  session: Session,
  kind: 'recording' | 'trial',
  label: string,
  leave: () => void,
): (text: string) => void {
  const { frame } = session.preview;
  const bar = Object.assign(document.createElement('div'), { className: `mode-bar ${kind}` });
  return (text) => {
    render(html`<span>${text}</span><button type="button" @click=${leave}>${label}</button>`, bar);
    if (text) {
      if (!bar.isConnected) frame.before(bar);
      session.announce(text);
      return;
    }
    if (bar.contains(document.activeElement)) frame.focus();
    bar.remove();
  };
}

/** Pauses a figure at a moment of the latest text, without anything that the author has only tried on the picture. */
export async function showAsWritten(session: Session, figure: number, ms: number): Promise<void> {
  const { preview } = session;

  if (await preview.call('isPlayedWith', figure)) await preview.reset();
  await preview.seek(figure, ms);
}
