/** Draws what can be counted on a link: the tokens in its bucket, and the calls that one request fans out into. */
import { bucketSize, tokensLeft } from '../../../models/system/traffic/admission.ts';
import { times } from '../../../scene/bodies/parts.ts';
import { along, lengthOf, besideAt } from '../../../scene/kits/polyline.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import type { SystemMoment } from '../system.types.ts';
import type { Route } from './inputs.ts';
import type { Layout } from './layout.ts';
import { note } from './note.ts';

/** The most tokens that are drawn singly. */
const TOKENS = 10;
/** The most calls that are drawn singly. */
const CALLS = 9;

export function drawBucket(moment: SystemMoment, layout: Layout, { at, link }: Route, picture: PictureBuilder): void {
  if (!link.limit) return;
  const { cards, isDown, routes } = layout;
  const id = `${link.id}/bucket`;
  const left = tokensLeft(moment.state, at, moment.nowUs);
  const size = bucketSize(link);
  const isRoomy = !cards && !isDown;
  const spot = besideAt(routes[at]!, 0.5, isRoomy ? 1.35 : 0.4);
  const count = isRoomy && size <= TOKENS ? Math.floor(size) : 1;
  const pitch = Math.min(0.6, lengthOf(routes[at]!) / count);
  const radius = 0.42 * pitch;
  // Each ring fills as its token is earned. A single one stands for the whole bucket.
  times(count, (n) => {
    const ring = { form: 'ring', at: { x: spot.x + (n - (count - 1) / 2) * pitch, z: spot.z }, over: true } as const;
    const fill = Math.min(1, count > 1 ? left - n : left / size);
    picture.paint({ ...ring, id: `${id}-${n}`, tone: left < 1 ? 'fail' : 'link', radius, width: 0.04 });
    const tone = fill < 1 && count > 1 ? 'link' : 'client';
    if (fill > 0)
      picture.paint({
        ...ring,
        id: `${id}/token-${n}`,
        tone,
        radius: radius / 2,
        width: radius,
        to: fill,
        moves: true,
      });
  });
  const text = moment.text('system.tokens', { count: Math.floor(left), size: Math.floor(size) });
  picture.label(note(id, { ...spot, y: -0.15 }, text, { strong: true, small: !isRoomy }));
}

export function drawFanOut({ text }: SystemMoment, { cards }: Layout, route: Route, picture: PictureBuilder): void {
  const { id, link, points } = route;
  if (link.fanOut < 2 || route.isCut) return;
  const count = Math.min(CALLS, link.fanOut);
  const share = Math.max(0.15, 1 - 2.2 / lengthOf(points));
  const from = along(points, share);
  times(count, (n) =>
    picture.paint({
      form: 'line',
      id: `${id}/fan-${n}`,
      tone: 'client',
      width: 0.025,
      points: [from, besideAt(points, 0.97, (n - (count - 1) / 2) * (cards ? 0.11 : 0.18))],
    }),
  );
  // Between the cards of a chart, it would hide the whole fan.
  const at = { ...(cards ? besideAt(points, 0.5, -0.6) : along(points, 0.4)), y: 0 };
  const look = { role: 'client', ground: 'disc', side: 'centre', strong: true, sure: true, small: true } as const;
  picture.label(note(`${id}/fan`, at, text('system.times', { count: link.fanOut }), look));
}
