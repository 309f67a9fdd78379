/** What a participant has in every layout: its words for screen readers, and the ring of a note or an activation. */
import { idOf } from '../../../models/script/script.ts';
import type { Sketch } from '../../../scene/kits/sketch.ts';
import type { Spot } from '../../../scene/marks/point.ts';
import type { ScriptMoment } from '../script.types.ts';
import { statusOf } from '../script.words.ts';

/** The fields of a participant's node that do not depend on its place. Its visible name is written separately. */
export function nodeWords({ state, text, selected }: ScriptMoment, participant: number) {
  const id = idOf(participant);
  const status = statusOf(state, participant);
  const { kind } = state.script.participants[participant]!;

  return {
    id,
    inlay: '',
    caption: '',
    kinds: [kind],
    word: text(kind === 'actor' ? 'script.actor' : 'script.participant'),
    spoken: status && status !== 'absent' ? text(`script.${status}`) : '',
    selected: selected === id,
  };
}

/**
 * Draws a ring on the floor around a participant's foot: dashed for a note, or else solid while it is activated.
 *
 * @param hasNote - A note is about it, and it has no card to outline.
 */
export function drawRing(
  sketch: Sketch,
  moment: ScriptMoment,
  participant: number,
  foot: Spot,
  scale: number,
  hasNote = false,
): void {
  const id = idOf(participant);
  const ring = { form: 'ring', at: sketch.floor(foot), width: 0.08, radius: 0.68 * scale } as const;
  const isActive = statusOf(moment.state, participant) === 'active';

  if (hasNote) sketch.picture.paint({ id: `${id}/note`, ...ring, tone: 'accent', dash: 'dash' });
  else if (isActive) sketch.picture.paint({ id: `${id}/active`, ...ring, tone: 'ok' });
}
