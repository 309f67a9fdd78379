/** Removes nodes from a picture, with everything that belongs to them. */
import { leadingTo, ownedBy } from './ownership.ts';
import type { PaintMark, Picture } from './picture.ts';

export function without(picture: Picture, ids: ReadonlySet<string>): Picture {
  if (ids.size === 0) return picture;
  const owns = ownedBy(picture, ids);
  const leads = leadingTo(picture, ids);
  const isKept = (mark: { readonly id: string }): boolean => owns(mark) !== true;
  const links = picture.links.filter((link) => !(owns(link) ?? leads(link)));
  const endsAtHidden = (paint: PaintMark): boolean =>
    paint.form === 'line' && paint.tone !== 'fail' && leads({ from: paint.points[0]!, to: paint.points.at(-1)! });
  return {
    ...picture,
    nodes: picture.nodes.filter(({ id }) => !ids.has(id)),
    islands: picture.islands.filter(isKept),
    panels: picture.panels.filter(isKept),
    links,
    packets: picture.packets.filter(({ path }) => path.kind === 'arc' || !leads(path)),
    // A gap in the ring would suggest that those keys have no owner.
    rings: picture.rings.map((ring) => ({
      ...ring,
      arcs: ring.arcs.map((arc) =>
        ids.has(arc.node) ? { ...arc, role: 'idle', pattern: 'plain', letter: '', node: '' } : arc,
      ),
    })),
    labels: picture.labels.filter(
      (label) => isKept(label) && isKept({ id: label.id }) && (!label.link || isKept({ id: label.link })),
    ),
    solids: picture.solids.filter(isKept),
    paints: picture.paints.filter((paint) => !(owns(paint) ?? endsAtHidden(paint))),
  };
}
