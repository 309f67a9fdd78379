/** The participants, with one step of the script at a time. */
import { rowOf } from '../../../models/script/model.ts';
import type { PictureSpec } from '../../../story/concept.ts';
import { Drawing } from '../drawing/step.ts';
import type { ScriptMoment } from '../script.types.ts';

export const whole: PictureSpec<ScriptMoment, never> = {
  draw(moment, picture) {
    const drawing = new Drawing(moment, picture);
    const row = rowOf(moment.state);
    drawing.ground();
    drawing.participants();
    if (moment.state.path.length > 0) drawing.caption();
    if (row?.kind === 'message') drawing.message(row);
  },
};
