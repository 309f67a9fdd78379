/** Draws a link as a line whose pattern shows its kind. */
import type { LinkConfig, LinkKind } from '../../../models/system/config.ts';
import type { Heads, Line } from '../../../models/system/configuration/description.ts';
import type { LinkReadouts } from '../../../models/system/measures/readouts.ts';
import { along, beside, lengthOf, upTo } from '../../../scene/kits/polyline.ts';
import type { Floor, PictureBuilder, Role } from '../../../scene/picture.ts';
import { ROLES } from '../../../scene/roles.ts';
import { systemOf } from '../description.ts';
import { footOf } from './footprints.ts';
import type { Route } from './inputs.ts';
import type { Layout } from './layout.ts';
import type { SystemMoment } from '../system.types.ts';

interface LinkLook {
  readonly role: Role;
  readonly line?: 'dash' | 'dots' | 'double';
  readonly isThick?: boolean;
}

const linkLooks: Readonly<Record<LinkKind, LinkLook>> = {
  call: { role: 'client' },
  optional: { role: 'client', line: 'dash' },
  async: { role: 'client', line: 'dots' },
  replication: { role: 'replica', line: 'double' },
  telemetry: { role: 'muted', line: 'dots' },
  startup: { role: 'replica', line: 'dash' },
  drawn: { role: 'muted', line: 'dash' },
};

export const uncertainLook = { role: 'warn', line: 'dash' } as const;

export const kindOf = ({ closesCycle, kind = 'call' }: LinkConfig): LinkKind =>
  closesCycle && kind !== 'startup' ? 'drawn' : kind;

/** A flowchart arrow stays solid or dotted. Its kind determines the colour, and the pattern within that style. */
function lookOf(kind: LinkKind, stroke: Line['stroke']): LinkLook {
  const { role, line } = linkLooks[kind];
  const isBroken = line === 'dash' || line === 'dots';
  if (stroke === 'dotted') return isBroken ? linkLooks[kind] : { role, line: 'dots' };
  if (stroke === 'thick') return { role, isThick: true };
  return isBroken ? { role } : linkLooks[kind];
}

/** The lines that a link is drawn with. */
export function linesOf(
  { settings }: Pick<SystemMoment, 'settings'>,
  link: LinkConfig,
): readonly (LinkLook & { heads: Heads })[] {
  const { inferred, isImplied } = systemOf(settings).source.links.get(link.id) ?? {};
  return inferred && !isImplied
    ? inferred.lines.map(({ stroke, heads }) => ({ ...lookOf(kindOf(link), stroke), heads }))
    : [{ ...linkLooks[kindOf(link)], heads: 'end' }];
}

/** An implied link to a standby stays hidden until the standby takes over. */
export const isHiddenStandbyLink = ({ settings }: SystemMoment, { id }: LinkConfig, { calls }: LinkReadouts): boolean =>
  calls === 0 && systemOf(settings).source.links.get(id)?.isImplied === true;

/** The distance between parallel arrows. */
const apart = 0.2;

/** Where on a route its fault is drawn: before the middle, because a queue may cover the far end. */
export const faultAt = 0.4;

/** The length of the gap in a route that is cut. */
const GAP = 0.5;

const reversed = (path: readonly Floor[]): Floor[] => [...path].reverse();

/** What stands of a route: all of it, or the two sides of a cut. */
function stretchesOf(path: readonly Floor[], isCut: boolean): readonly (readonly Floor[])[] {
  if (!isCut) return [path];
  const gap = GAP / 2 / lengthOf(path);
  return [upTo(path, faultAt - gap), upTo(reversed(path), 1 - faultAt - gap)];
}

/** A link without a line, which makes a route selectable. A chart has none, because its routes bend. */
export function drawTarget({ cards, places }: Layout, { link, isCut }: Route, picture: PictureBuilder): void {
  if (cards) return;
  const [from, to] = [link.from, link.to].map((at) => {
    const { x, z, form } = places[at]!;
    return { x, z: z + footOf(form) };
  }) as [Floor, Floor];
  picture.link({ id: link.id, from, to, isHidden: true, role: 'client', state: isCut ? 'blocked' : 'idle' });
}

export function drawLink(moment: SystemMoment, layout: Layout, route: Route, picture: PictureBuilder): void {
  const { at, id, link, isCut, isFailing, isUncertain } = route;
  const { nodes } = moment.state.config;
  const points = layout.routes[at]!;
  drawTarget(layout, route, picture);
  const lines = linesOf(moment, link).map((look) => (isUncertain ? { ...look, ...uncertainLook } : look));
  lines.forEach(({ role, line, isThick, heads }, n, { length }) => {
    const own = n === 0 ? id : `${id}/${n}`;
    const whole = length === 1 ? points : beside(points, (n - (length - 1) / 2) * apart);
    const [hasStart, hasEnd] = ['start', 'end'].map((end) => heads === end || heads === 'both') as [boolean, boolean];
    // An arrowhead reaches a little beyond its line, and must not touch a card.
    const short = (way: readonly Floor[], hasHead: boolean) => (hasHead ? upTo(way, 1 - 0.1 / lengthOf(way)) : way);
    const path = short(reversed(short(reversed(whole), hasStart)), hasEnd);
    const tone = isFailing ? 'fail' : ROLES[role][role === 'client' ? 'line' : 'text'];
    const stroke = { form: 'line', tone, link: link.id } as const;
    const isPlain = !isCut && line !== 'double';
    stretchesOf(path, isCut).forEach((stretch, beyond) => {
      const part = beyond ? `${own}/beyond` : own;
      if (line === 'double') {
        picture.paint({ ...stroke, id: part, points: beside(stretch, 0.05) });
        picture.paint({ ...stroke, id: `${part}/twin`, points: beside(stretch, -0.05) });
      } else
        picture.paint({ ...stroke, id: part, points: stretch, arrow: isPlain && hasEnd, ...(line && { dash: line }) });
      // All strokes are equally wide, so a thick one has another on each side, which ends inside its arrowheads.
      for (const side of isThick && !line ? [-1, 1] : []) {
        const inner = short(reversed(short(reversed(stretch), hasStart)), hasEnd);
        picture.paint({ ...stroke, id: `${part}/side${side}`, points: beside(inner, 0.025 * side) });
      }
    });
    const head = (name: string, way: readonly Floor[]): void =>
      picture.paint({ ...stroke, id: `${own}/${name}`, points: [along(way, 0.99), way.at(-1)!], arrow: true });
    if (hasStart) head('start', reversed(path));
    if (hasEnd && !isPlain) head('end', path);
  });
  // The layout has no place for the label of a loop. An ellipsis shows where a label is left out.
  const isLoop = link.from === link.to;
  const isShown = isLoop || [link.id, nodes[link.from]!.id, nodes[link.to]!.id].includes(moment.selected ?? '');
  const isLeftOut = isLoop || !layout.cards?.labelled.has(link.id);
  if (link.label !== '' && isLeftOut && (isShown || layout.cards))
    picture.label({
      id: `${id}/label`,
      link: link.id,
      at: { ...along(points, 0.5), y: 0 },
      text: isShown ? link.label.replace(/\n/g, ' ') : '…',
      role: 'text',
      priority: 'note',
      side: isLoop ? 'below' : 'centre',
      ground: 'pill',
      small: true,
    });
}
