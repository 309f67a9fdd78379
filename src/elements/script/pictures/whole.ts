/** The participants, with one step of the script at a time. */
import { nodeMarks } from '../../../scene/flat/nodes.ts';
import { packetMarks } from '../../../scene/flat/packets.ts';
import { paintMarks } from '../../../scene/flat/paint.ts';
import { solidMarks } from '../../../scene/flat/solids.ts';
import { Sketch } from '../../../scene/kits/sketch.ts';
import { textWidth } from '../../../scene/layout/widths.ts';
import type { PictureSpec } from '../../../story/concept.ts';
import { layoutOf, plateOf, seated } from '../drawing/layout.ts';
import { drawTown } from '../drawing/town/draw.ts';
import type { ScriptMoment } from '../script.types.ts';

export const marks = [nodeMarks, solidMarks, paintMarks, packetMarks];

export const whole: PictureSpec<ScriptMoment, never> = {
  draw(moment, picture) {
    const layout = layoutOf(moment, moment.room ?? { width: moment.tall ? 358 : 728, height: Infinity });
    const sketch = new Sketch(picture, (layout.height - layout.sky) / 2);
    picture.plate(plateOf(layout));
    if ('sites' in layout) drawTown(sketch, moment, layout);
    else seated!.drawSeated(sketch, moment, layout);
    const shown = ('sites' in layout ? layout.sites : layout.seats).size;
    const participants = moment.state.script.participants.length;
    if (shown === participants) return;
    const count = `${shown} / ${moment.text('script.subtitle', { participants })}`;
    const x = (layout.measure - 1.08 * textWidth(count, 12)) / 2;
    sketch.write('count', count, { x, y: layout.height + 9 }, { size: 12, weight: 400 });
  },
};
