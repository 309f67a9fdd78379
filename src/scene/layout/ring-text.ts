/** Labels the arcs of a ring that are long enough, abbreviating names that do not fit. */
import type { Camera } from '../camera.ts';
import type { ArcMark, RingMark } from '../picture.ts';
import { ROLES } from '../roles.ts';
import { onCircle, tokenSpan } from '../shapes.ts';
import { growthOf, signOf, sizesDown, SMALLEST } from './names.ts';
import { write, type LaidText } from './text.ts';
import { textWidth } from './widths.ts';

/** The minimum length of a labelled arc, in px along its centre line. */
const MIN_ARC_PX = 24;
/** The maximum number of labels on one ring. Other arcs rely on colour and pattern. */
const MAX_LABELS = 96;

/** An arc's length on screen, which is foreshortened where it runs away from the viewer. */
function lengthSeen(camera: Camera, ring: RingMark, arc: ArcMark): number {
  const radius = (ring.inner + ring.outer) / 2;
  const a = camera.project({ ...onCircle(radius, arc.start), y: ring.height });
  const b = camera.project({ ...onCircle(radius, arc.end), y: ring.height });
  return arc.end - arc.start > 0.4 ? Infinity : Math.hypot(a.x - b.x, a.y - b.y);
}

export function ringTexts(camera: Camera, ring: RingMark): LaidText[] {
  const radius = (ring.inner + ring.outer) / 2;
  const turn = 2 * Math.PI * radius * camera.scale;
  const candidates = ring.arcs.filter((arc) => arc.letter !== '' && (arc.end - arc.start) * turn >= MIN_ARC_PX);
  candidates.sort((a, b) => b.end - b.start - (a.end - a.start));
  return candidates.slice(0, MAX_LABELS).flatMap((arc) => {
    const { id, node, role, letter, start, end } = arc;
    const seen = lengthSeen(camera, ring, arc);
    const dot = ring.tokens ? tokenSpan(ring, end - start) : 0;
    const along = seen * (1 - dot / (end - start)) - 2;
    // Centre the label on a long arc. On a short one, centre it in the space that the token leaves.
    const middle = seen < 90 ? (start + end - dot) / 2 : (start + end) / 2;
    // Where the ring runs vertically on screen, the text has to fit across the band.
    const across = Math.abs(Math.cos(2 * Math.PI * middle)) > 0.8 ? along : (ring.outer - ring.inner) * camera.scale;
    const short = arc.sign ?? signOf(letter);
    const text = textWidth(letter, SMALLEST, 600) <= Math.min(along, across) ? letter : short;
    const least = text.length > 2 ? SMALLEST : 13;
    if (seen < MIN_ARC_PX || textWidth(text, least, 600) > along) return [];
    const fits = (size: number): boolean => size <= along && textWidth(text, size, 600) <= Math.min(along, across);
    const size = sizesDown(least + growthOf(camera), least).find(fits) ?? least;
    const at = { ...onCircle(radius, middle), y: ring.height };
    const on = { tone: ROLES[role].line, isTop: true };
    return [write(camera, at, { key: `arc/${id}`, id: node, kind: 'arc', text, role, size, tone: 'ink', on })];
  });
}
