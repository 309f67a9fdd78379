/** In the preview's frame: plays a crash on a diagram of its own, over the post, which stays as it is. */
import './frame.css';
import type { DsSystem } from '../../../elements/system/ds-system.ts';
import type { BareSystem } from './bare-system.ts';

export interface Trial extends Pick<BareSystem, 'attributes'> {
  readonly part: string;
  /** When the part crashes, and when its effect was measured, in simulated ms. */
  readonly crashMs: number;
  readonly effectMs: number;
}

const cover = Object.assign(document.createElement('div'), { className: 'crash-trial' });

/** Null returns to the post. */
export async function showTrial(trial: Trial | null): Promise<void> {
  document.querySelector('main')!.inert = trial !== null;
  cover.replaceChildren();
  if (!trial) return cover.remove();
  const { attributes, part, crashMs, effectMs } = trial;
  const create = (tag: string, pairs: Trial['attributes']): HTMLElement => {
    const element = document.createElement(tag);
    for (const [name, value] of pairs) element.setAttribute(name, value);
    return element;
  };
  const isStill = matchMedia('(prefers-reduced-motion: reduce)').matches;
  const system = create('ds-system', [...attributes, ['time', `${isStill ? effectMs : crashMs}ms`]]) as DsSystem;
  system.append(create('ds-at', Object.entries({ time: `${crashMs}ms`, do: 'crash', target: part })));
  // The frame's style sheet fits it as it fits the post's figures.
  system.dataset['preview'] = 'story';
  cover.append(system);
  document.body.append(cover);
  await customElements.whenDefined('ds-system');
  if (system.isConnected) await system.reveal(part);
}
