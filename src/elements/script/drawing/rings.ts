/** What a participant has in every layout: its words for screen readers, and the ring of a note or an activation. */
import { rowOf } from '../../../models/script/model.ts';
import { idOf } from '../../../models/script/script.ts';
import type { Sketch } from '../../../scene/kits/sketch.ts';
import type { ScriptMoment, Spot } from '../script.types.ts';
import { statusOf } from '../script.words.ts';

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

export function drawRings(
  sketch: Sketch,
  { state }: ScriptMoment,
  participant: number,
  foot: Spot,
  scale: number,
): void {
  const id = idOf(participant);
  const row = rowOf(state);
  const ring = { form: 'ring', at: sketch.floor(foot), width: 0.08, radius: 0.68 * scale } as const;
  if (row?.kind === 'note' && (row.from === participant || row.to === participant))
    sketch.picture.paint({ id: `${id}/note`, ...ring, tone: 'accent', dash: 'dash' });
  else if (statusOf(state, participant) === 'active') sketch.picture.paint({ id: `${id}/active`, ...ring, tone: 'ok' });
}
