/** Draws a link as a line whose pattern shows its kind. */
import type { LinkConfig, LinkKind } from '../../models/system/config.ts';
import type { Heads, Line } from '../../models/system/configuration/description.ts';
import type { LinkReadouts } from '../../models/system/measures/readouts.ts';
import { along, beside } from '../../scene/kits/road.ts';
import type { PictureBuilder, Role } from '../../scene/picture.ts';
import { systemOf } from './description.ts';
import type { Layout } from './layout.ts';
import type { SystemMoment } from './system.types.ts';

interface LinkLook {
  /** Also the colour token of the line. */
  readonly role: Role;
  readonly width: number;
  readonly line?: 'dash' | 'dots' | 'double';
}

export const linkLooks: Readonly<Record<LinkKind, LinkLook>> = {
  call: { role: 'client', width: 0.035 },
  optional: { role: 'client', width: 0.05, line: 'dash' },
  async: { role: 'client', width: 0.075, line: 'dots' },
  replication: { role: 'replica', width: 0.028, line: 'double' },
  telemetry: { role: 'muted', width: 0.04, line: 'dots' },
  startup: { role: 'replica', width: 0.05, line: 'dash' },
  drawn: { role: 'muted', width: 0.025, line: 'dash' },
};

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

/** @param load - Its traffic, 0–1. */
export function drawLink(
  moment: SystemMoment,
  layout: Layout,
  at: number,
  read: LinkReadouts,
  load: number,
  picture: PictureBuilder,
): void {
  const { nodes, links } = moment.state.config;
  const link = links[at]!;
  const points = layout.roads[at]!;
  const id = `road/${link.id}`;
  const isFailing = read.refusals + read.failures + read.held > read.answers;
  linesOf(moment, link).forEach(({ role, width, line, heads }, n, { length }) => {
    const own = n === 0 ? id : `${id}/${n}`;
    const path = length === 1 ? points : beside(points, (n - (length - 1) / 2) * apart);
    const tone = isFailing ? 'fail' : role;
    const stroke = { form: 'line', tone, width: line ? width : width + Math.round(2 * load) / 100 } as const;
    if (line === 'double') {
      picture.paint({ ...stroke, id: own, link: link.id, points: beside(path, 0.04) });
      picture.paint({ ...stroke, id: `${own}/twin`, points: beside(path, -0.04) });
    } else picture.paint({ ...stroke, id: own, link: link.id, points: path, ...(line && { dash: line }) });
    for (const [end, last] of [
      ['start', [path[0]!, path[1]!]],
      ['end', [path.at(-1)!, path.at(-2)!]],
    ] as const)
      if (heads === end || heads === 'both')
        picture.paint({
          ...stroke,
          id: `${own}/${end}`,
          width: 0.04,
          arrow: true,
          points: [along(last, 0.1), last[0]],
        });
  });
  const isSelected = [link.id, nodes[link.from]!.id, nodes[link.to]!.id].includes(moment.selected ?? '');
  if (isSelected && link.label !== '' && !layout.cards?.labels.some((label) => label.id === `${id}/label`))
    picture.label({
      id: `${id}/label`,
      at: { ...along(points, 0.5), y: 0 },
      text: link.label.replace(/\n/g, ' '),
      role: 'text',
      priority: 30,
      side: 'centre',
      ground: 'pill',
      small: true,
    });
}
