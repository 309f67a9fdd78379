/** Reviews a system of the text, as `ds-elements explain` does. */
import type { Assumptions, Explanation } from '../../../elements/system/explain/index.ts';
import { translator } from '../../../story/text/strings.ts';
import { diagramOf } from '../tools/diagram.ts';
import type { BareSystem } from './bare-system.ts';

/** It arrives in pieces, the crashes last. */
export interface Review {
  readonly system?: BareSystem;
  readonly assumptions?: Assumptions;
  /** The fraction of the crashes that have run. */
  readonly share?: number;
  readonly explanation?: Explanation;
}

export async function reviewSystem(
  { text, figure }: { readonly text: string; readonly figure: number },
  send: (piece: Review) => void,
): Promise<void> {
  const [{ story }, { explain }, { bareSystem }] = await Promise.all([
    diagramOf(text, figure),
    import('../../../elements/system/explain/index.ts'),
    import('./bare-system.ts'),
  ]);
  const explanation = await explain(
    // The editor is in English, whatever the language of the post.
    { ...story, text: translator('en') },
    {
      onAssumptions: (assumptions) => send({ assumptions, system: bareSystem(story) }),
      onProgress: (share) => send({ share }),
    },
  );
  send({ explanation });
}
