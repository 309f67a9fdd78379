/** The participants, with one step of the script at a time. */
import { holdingsOf } from '../../../models/script/model.ts';
import { islandMarks } from '../../../scene/flat/islands.ts';
import { nodeMarks } from '../../../scene/flat/nodes.ts';
import { packetMarks } from '../../../scene/flat/packets.ts';
import { paintMarks } from '../../../scene/flat/paint.ts';
import { solidMarks } from '../../../scene/flat/solids.ts';
import { Sketch } from '../../../scene/kits/sketch.ts';
import { textWidth } from '../../../scene/layout/widths.ts';
import type { PictureSpec } from '../../../story/concept.ts';
import { layoutOf, plateOf, seated } from '../drawing/layout.ts';
import { drawCaptionArea } from '../drawing/caption-area.ts';
import { drawTiers } from '../drawing/tiers/draw.ts';
import { captionToneOf } from '../drawing/tones.ts';
import type { ScriptMoment } from '../script.types.ts';

export const marks = [islandMarks, nodeMarks, solidMarks, paintMarks, packetMarks];

export const whole: PictureSpec<ScriptMoment, never> = {
  draw(moment, picture) {
    const layout = layoutOf(moment, moment.room ?? { width: moment.tall ? 358 : 728, height: Infinity });
    const sketch = new Sketch(picture, (layout.height - layout.captionHeight) / 2);
    picture.plate({ ...plateOf(layout), isScene: !('plan' in layout) });
    if ('plan' in layout) {
      const { plan, links, captionHeight } = layout;
      const tone = captionToneOf(holdingsOf(moment.state).filter(({ step }) => step === moment.state.step));
      // A branch that is lower than the others stands in the middle of their height.
      drawTiers(new Sketch(picture, plan.top + (plan.height - captionHeight) / 2), moment, plan, links, tone);
      drawCaptionArea(sketch, moment, layout, tone);
    } else seated!.drawSeated(sketch, moment, layout);
    const [shown, participants] =
      'plan' in layout
        ? [layout.plan.cards.length, layout.castSize]
        : [layout.seats.size, moment.state.script.participants.length];
    if (shown === participants) return;
    const count = `${shown} / ${moment.text('script.subtitle', { participants })}`;
    const x = (layout.captionWidth - 1.08 * textWidth(count, 12)) / 2;
    sketch.write('count', count, { x, y: layout.height + 9 }, { size: 12, weight: 400, ground: 'pill' });
  },
};
