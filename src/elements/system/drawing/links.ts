/** Draws a link as a line whose pattern shows its kind. */
import type { LinkConfig, LinkKind } from '../../../models/system/config.ts';
import type { Heads, Line } from '../../../models/system/configuration/description.ts';
import type { LinkReadouts } from '../../../models/system/measures/readouts.ts';
import { along, beside, lengthOf, upTo } from '../../../scene/kits/road.ts';
import type { Floor, PictureBuilder, Role } from '../../../scene/picture.ts';
import { ROLES } from '../../../scene/roles.ts';
import { systemOf } from '../description.ts';
import type { Road } from './inputs.ts';
import type { Layout } from './layout.ts';
import type { SystemMoment } from '../system.types.ts';

interface LinkLook {
  readonly role: Role;
  readonly width: number;
  readonly line?: 'dash' | 'dots' | 'double';
}

const linkLooks: Readonly<Record<LinkKind, LinkLook>> = {
  call: { role: 'client', width: 0.04 },
  optional: { role: 'client', width: 0.05, line: 'dash' },
  async: { role: 'client', width: 0.075, line: 'dots' },
  replication: { role: 'replica', width: 0.028, line: 'double' },
  telemetry: { role: 'muted', width: 0.04, line: 'dots' },
  startup: { role: 'replica', width: 0.05, line: 'dash' },
  drawn: { role: 'muted', width: 0.03, line: 'dash' },
};

export const uncertainLook = { role: 'warn', width: 0.06, line: 'dash' } as const;

export const kindOf = ({ closesCycle, kind = 'call' }: LinkConfig): LinkKind =>
  closesCycle && kind !== 'startup' ? 'drawn' : kind;

/** A flowchart arrow stays solid or dotted. Its kind determines the colour, and the pattern within that style. */
function lookOf(kind: LinkKind, stroke: Line['stroke']): LinkLook {
  const { role, width, line } = linkLooks[kind];
  const isBroken = line === 'dash' || line === 'dots';
  if (stroke === 'dotted') return isBroken ? linkLooks[kind] : { role, width: 0.05, line: 'dots' };
  if (stroke === 'thick') return { role, width: 0.075 };
  return isBroken ? { role, width: Math.min(width, linkLooks.call.width) } : linkLooks[kind];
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

/** Where on a road its fault is drawn: before the middle, because a pile may cover the far end. */
export const faultAt = 0.4;

/** The length of the gap in a road that is cut. */
const GAP = 0.5;

const reversed = (path: readonly Floor[]): Floor[] => [...path].reverse();

/** What stands of a road: all of it, or the two sides of a cut. */
function stretchesOf(path: readonly Floor[], isCut: boolean): readonly (readonly Floor[])[] {
  if (!isCut) return [path];
  const gap = GAP / 2 / lengthOf(path);
  return [upTo(path, faultAt - gap), upTo(reversed(path), 1 - faultAt - gap)];
}

/** @param load - Its traffic, 0–1. */
export function drawLink(
  moment: SystemMoment,
  layout: Layout,
  { id, link, points, isCut, isFailing, isUncertain }: Road,
  load: number,
  picture: PictureBuilder,
): void {
  const { nodes } = moment.state.config;
  const tip = (layout.cards ? 10 : 11) / (layout.plate.scale ?? 42);
  const lines = linesOf(moment, link).map((look) => (isUncertain ? { ...look, ...uncertainLook } : look));
  lines.forEach(({ role, width, line, heads }, n, { length }) => {
    const own = n === 0 ? id : `${id}/${n}`;
    const path = length === 1 ? points : beside(points, (n - (length - 1) / 2) * apart);
    // The colour for text stands out better from the ground, but calls in a chart must also differ from gray lines.
    const tone = isFailing ? 'fail' : ROLES[role].text;
    const shaftTone = layout.cards && !isFailing && role === 'client' ? ROLES[role].line : tone;
    const whole = lengthOf(path);
    const pointed = { start: heads === 'start' || heads === 'both', end: heads === 'end' || heads === 'both' };
    // The line ends inside an arrowhead, so that the tip stays sharp.
    const short = (way: readonly Floor[], hasHead: boolean) => (hasHead ? upTo(way, 1 - tip / 2 / whole) : way);
    const shaft = short(reversed(short(reversed(path), pointed.start)), pointed.end);
    // A chart's lines are as wide in px however small its bodies are.
    const wide = ((line ? width : width + Math.round(2 * load) / 100) * 42) / (layout.plate.scale ?? 42);
    const stroke = { form: 'line', tone: shaftTone, width: wide } as const;
    stretchesOf(shaft, isCut).forEach((stretch, beyond) => {
      const part = beyond ? `${own}/beyond` : own;
      if (line === 'double') {
        picture.paint({ ...stroke, id: part, link: link.id, points: beside(stretch, 0.04) });
        picture.paint({ ...stroke, id: `${part}/twin`, points: beside(stretch, -0.04) });
      } else picture.paint({ ...stroke, id: part, link: link.id, points: stretch, ...(line && { dash: line }) });
    });
    for (const end of ['start', 'end'] as const) {
      if (!pointed[end]) continue;
      const way = end === 'end' ? reversed(path) : path;
      const head = [way[0]!, along(way, tip / whole)];
      const wings = [-0.44, 0.44].map((side) => beside(head, side * tip)[1]!);
      picture.paint({ form: 'area', id: `${own}/${end}`, tone, over: true, points: [way[0]!, ...wings] });
    }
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
