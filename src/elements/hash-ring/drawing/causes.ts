/** Marks the arcs that changed hands when a server last joined or left. */
import { clamp } from '../../../scene/clamp.ts';
import { circle, tokenAt } from '../../../models/hash-ring/ring.ts';
import { turnOf } from '../../../models/hash-ring/state.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { ROLES } from '../../../scene/roles.ts';
import { adds, includes, shows } from '../../../story/picture/layers.ts';
import type { RingMoment } from '../hash-ring.types.ts';
import type { OwnersLayout } from './owners-layout.ts';
import { ownerRole, signOf } from './racks.ts';
import { at, radii } from './ring.ts';
import { drawPin, tokenRadius } from './tokens.ts';
import { ownerName } from '../named-keys.ts';
import { namesSlots } from './slot-ranges.ts';

const showsTaken = (moment: RingMoment): boolean => shows(moment, 'cause') && shows(moment, 'changes');

/** A slice's own label takes the place of that of its arc. */
export function letteredArcs(moment: RingMoment, layout: OwnersLayout): OwnersLayout['arcs'] {
  const { arcs: all, pins, slices } = layout;
  if (namesSlots(moment, layout)) return all.map((arc) => ({ ...arc, letter: '' }));

  // The letter of a short arc would seem to name its neighbour's pin.
  const arcs =
    adds(moment, 'full-names') && pins[0]
      ? all.map((arc) => (arc.end - arc.start < 0.1 ? { ...arc, letter: '' } : arc))
      : all;
  if (slices.length === 0 || !showsTaken(moment) || !shows(moment, 'heirs')) return arcs;
  return arcs.map((arc) =>
    slices.some(({ to }) => (to - arc.start + 1) % 1 <= arc.end - arc.start && to !== arc.start)
      ? { ...arc, letter: '' }
      : arc,
  );
}

/** Lines each arc that changed hands with its earlier owner's colour, and names the longest. */
export function drawTaken(moment: RingMoment, layout: OwnersLayout, picture: PictureBuilder): void {
  const { state, text } = moment;
  const { taken, slices, names, rim } = layout;
  if (!showsTaken(moment)) return;
  for (const { from, to, server } of taken) {
    const tone = ROLES[ownerRole(server)].body;
    picture.paint({ form: 'ring', id: `taken/${to}`, at: { x: 0, z: 0 }, width: 0.4, from, to, tone, ...rim });
  }
  const nameOf = (server: number): string => ownerName(moment, server);
  const hasGains = shows(moment, 'shares') && !includes(moment, 'keys') && slices.length <= 2;
  for (const { from, to, server, heir } of shows(moment, 'heirs') ? slices : []) {
    const gain = { name: signOf(moment, heir), percent: Math.round(100 * (to - from)) };
    picture.label({
      id: `taken/${to}/heir`,
      at: { ...at((from + to) / 2, tokenRadius), y: 0.21 },
      text: hasGains ? text('hash-ring.gain', gain) : gain.name,
      role: ownerRole(heir),
      priority: 'note',
      side: 'centre',
      ground: 'disc',
      strong: true,
      small: true,
      // On a short arc, a new server's own token is in the way, and has the same sign.
      sure: !state.placement.ring.owners.includes(server),
    });
    const { ring } = state.placement;
    if (ring.owners.includes(server)) continue;
    // A grey pin, where a server that has gone had a token.
    drawPin(`gone/${to}`, to, 'idle', picture);
    const turns = (turnOf(ring.positions[tokenAt(ring, to * circle)]!) - to + 1) % 1;
    const points = Array.from({ length: 17 }, (_, n) => at(to + (turns * n) / 16, radii.rail));
    picture.paint({ form: 'line', id: `taken/${to}/next`, tone: 'text', arrow: true, over: true, points });
    // Only the pin and the arrow at the front have room for their names, and on a phone only if they are alone.
    if (!hasGains || (moment.tall && slices.length > 1) || slices.some((other) => at(other.to, 1).z > at(to, 1).z))
      continue;
    const look = { role: 'text', priority: 'note', ground: 'rim', small: true } as const;
    const { x, z } = at(to, tokenRadius);
    const pin = {
      at: { x: x + (x > 0 ? -0.25 : 0.25), y: 0.95, z },
      text: text('hash-ring.token-of', { name: nameOf(server) }),
    };
    picture.label({ id: 'taken/pin', ...pin, side: x > 0 ? 'left' : 'right', ...look });
    const arrow = {
      at: { ...at(to + Math.min(0.08, turns / 2), radii.plate + 0.3), y: 0 },
      text: text('hash-ring.next-token'),
      link: `taken/${to}/next`,
    };
    picture.label({ id: 'taken/next', ...arrow, side: arrow.at.z > 0 ? 'below' : 'above', ...look });
  }
  names.forEach(({ server, heir, place, side, from, to }, n) =>
    picture.label({
      id: n === 0 ? 'taken' : `taken/name-${n}`,
      at: { ...place, y: 0 },
      // Inside the ring, it stands as close to the servers as to its arc.
      ...(side === 'centre' && {
        pointsAt: { ...at(clamp(Math.round(from + to) / 2, from, to), radii.inner - 0.15), y: 0 },
      }),
      text:
        taken.length === 1 || slices.length > 0
          ? text('hash-ring.was', { name: nameOf(server) })
          : text('hash-ring.to', { key: nameOf(server), owner: nameOf(heir) }),
      role: ownerRole(server),
      priority: n === 0 ? layout.nameRank : 'note',
      side,
      ground: 'plain',
      strong: true,
    }),
  );
}
