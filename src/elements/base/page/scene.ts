/** A scene is one of several diagrams that take turns in a `<ds-steps>`. */
import type { Cast } from '../../../scene/glide.ts';
import { sceneSteps } from '../../../story/markup/scenes.ts';

/** `<ds-steps>` keeps the `SceneState` of each scene in this attribute. */
export const sceneAttribute = 'data-steps-scene';

/**
 * - `current`: shown.
 * - `entering`: about to be shown, as soon as it has drawn its step.
 * - `leaving`: frozen, but shown until the entering scene is ready.
 * - `near`: laid out but hidden, so that it loads.
 * - `far`: not laid out.
 */
export type SceneState = 'current' | 'entering' | 'leaving' | 'near' | 'far';

/** The interface that `<ds-steps>` and linked elements use on a loaded diagram. */
export interface Scene extends HTMLElement {
  /** Resolves when the diagram starts up. Null once it has. */
  readonly dormant: Promise<void> | null;
  wake(): void;
  readonly engine: {
    showStep(step: Element, asked: boolean): Promise<void>;
    readonly stage: { readonly shots: { readonly cast: Cast | null; continueFrom(before: Cast | null): void } };
  };
}

/** Also true before `<ds-steps>` has loaded and marked its scenes. */
export const isScene = (diagram: Element): boolean => sceneSteps(diagram).length > 0;

/** Whether `<ds-steps>` shows another scene instead of this one. */
export const isHiddenScene = (diagram: Element): boolean =>
  /leaving|near|far/.test(diagram.getAttribute(sceneAttribute) ?? '');

/** Starts up a dormant scene. Does nothing for any other element. */
export const wake = (element: Element | null): void => (element as Partial<Scene> | null)?.wake?.();
