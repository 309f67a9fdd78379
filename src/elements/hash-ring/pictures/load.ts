/** The latest lookups, piled on the servers that got them. */
import { serverId } from '../../../models/hash-ring/state.ts';
import { bodyOf } from '../../../scene/bodies/body.ts';
import { cardFor } from '../../../scene/kits/value-card.ts';
import type { PictureBuilder, Point } from '../../../scene/picture.ts';
import { keyName } from '../../../story/text/node-names.ts';
import { binsLayout, drawBins, drawLookups } from '../drawing/bins.ts';
import { ownerRole } from '../drawing/racks.ts';
import type { RingMoment, RingPicture } from '../hash-ring.types.ts';
import { mostRecent, recentLookups } from '../recent-lookups.ts';
import { placement } from './placement.ts';

/** A pile starts at this height, clear of its server. */
const base = 1.6;

/** Keys often differ only at their ends, so a long one loses its middle. */
const shortened = (key: string): string => key.replace(/^(.{4}).{2,}(.{3})$/u, '$1…$2');

/** Outlines the pile of a server that got all of the lookups before the latest, so that its relief shows. */
function drawEarlierPile(moment: RingMoment, node: string, { x, y: top, z }: Point, picture: PictureBuilder): void {
  const own = recentLookups(moment, 2 * mostRecent).map(({ server }) => server === node);
  if (own.length < 2 * mostRecent || own.indexOf(false) < mostRecent) return;
  const id = `${node}/earlier`;
  const points = [-1, -1, 1, 1].map((side, n) => ({ x: x + side, y: n % 3 ? top : base, z }));
  picture.paint({ form: 'line', id, tone: 'link', width: 0.04, dash: 'dash', over: true, points });
  const text = moment.text('hash-ring.earlier-pile', { count: mostRecent });
  const look = { role: 'text', priority: 'note', side: 'right', ground: 'plain' } as const;
  picture.label({ id, link: id, at: { x: x + 1, y: top - 0.4, z }, text, ...look });
}

export const load: RingPicture = {
  draw(moment, picture) {
    const bins = binsLayout(moment, 0);
    // No keys lie in front of the servers, so they stand in the middle.
    const places = new Map([...bins.places].map(([number, { x }]) => [number, { x, z: 0 }]));
    const layout = { ...bins, places, depth: 1.4, headroom: 6.1 };
    drawBins(moment, layout, picture);
    drawLookups(moment, { ...layout, front: 1.6 }, picture);
    const lookups = recentLookups(moment).map((each) => ({ ...each, text: shortened(keyName(moment.name, each.key)) }));
    const body = cardFor(lookups.map(({ text }) => text));
    const size = Math.min(1, (0.95 * layout.pitch) / bodyOf(body).width);
    for (const [number, place] of layout.places) {
      const card = { ...place, node: serverId(number), body, size, role: ownerRole(number), shadow: false };
      const own = lookups.filter(({ server }) => server === card.node);
      own.forEach(({ seq, text }, n) => picture.prop({ ...card, id: `lookup/${seq}`, y: base + 0.7 * size * n, text }));
      drawEarlierPile(moment, card.node, { ...place, y: base + 0.7 * size * mostRecent }, picture);
    }
    const cards = picture.picture().solids;
    if (cards.length > 0)
      picture.label({
        id: 'recent',
        at: {
          x: cards.reduce((sum, { x }) => sum + x, 0) / cards.length,
          y: Math.max(...cards.map(({ y = 0, height }) => y + height)),
          z: cards[0]!.z,
        },
        text: moment.text('hash-ring.recent', { count: lookups.length }),
        role: 'text',
        priority: 'note',
        side: 'above',
        ground: 'plain',
      });
    return layout;
  },
  omits: [...placement.omits!, 'keys', 'key-names', 'cause', 'heirs'],
  isCropped: true,
  limit: { fits: ({ state }) => state.servers.length <= 4, text: 'hash-ring.limit.few', otherwise: 'ownership' },
};
