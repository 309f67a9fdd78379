/** Every node, with as much of its data as fits. */
import type { Protocol } from '../../../models/protocol/definition.ts';
import type { PictureSpec } from '../../../story/concept.ts';
import type { StringId } from '../../../languages/words.ts';
import type { ProtocolMoment } from '../appearance.ts';
import { layoutOf, regular } from '../drawing/layout.ts';
import type { Sizing } from '../drawing/layout.ts';
import { drawMessages } from '../drawing/messages.ts';
import { drawSystem } from '../drawing/system.ts';

export interface ProtocolPicture extends PictureSpec<ProtocolMoment, StringId> {
  /** The height of the stage depends on it too. */
  readonly sizing: Sizing;
}

export const whole = (protocol: Protocol, sizing = regular): ProtocolPicture => ({
  sizing,
  draw(moment, picture) {
    const layout = layoutOf(protocol, moment, sizing);
    drawSystem(protocol, moment, layout, picture);
    drawMessages(moment, layout, picture);
  },
});
