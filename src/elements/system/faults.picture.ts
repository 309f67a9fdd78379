/** Draws a system's faults. Each has a shape as well as a label, because labels are dropped if space is tight. */
import { outageOn, percent, rounded } from '../../models/system/diagnosis/causes.ts';
import { isSharded } from '../../models/system/fleet/shards.ts';
import { laggingConsumer, oldestOf } from '../../models/system/measures/backlog.ts';
import { cutShare, isFrozen, replicasOf } from '../../models/system/requests/reach.ts';
import type { Replica } from '../../models/system/state.ts';
import { TimeWindow } from '../../models/system/measures/window.ts';
import { along, lengthOf, roadside } from '../../scene/kits/road.ts';
import type { PictureBuilder } from '../../scene/picture.ts';
import { figuresOf, isTroubled } from './bodies.ts';
import { partAt } from './moment.ts';
import type { Fault } from './fault-marks.ts';
import { drawSign } from './fault-marks.ts';
import { absenceFault, drawFleet, loadFault } from './fleet.picture.ts';
import type { Layout } from './layout.ts';
import { faultAt } from './links.picture.ts';
import { hasBin } from './relief.picture.ts';
import { isKeptFull } from './retries.picture.ts';
import { hasPlatform } from './roads.picture.ts';
import { drawLinkTraffic, drawPartTraffic, drawStragglers } from './traffic.picture.ts';
import { isSparse, shows } from '../../story/picture/layers.ts';
import type { Key, SystemMoment } from './system.types.ts';

/** The most serious fault of a part. */
function partFault(recent: TimeWindow, at: number): Fault | undefined {
  const replicas = replicasOf(recent.state, at);
  const affecting = (
    key: Key<'mark.'> & Key<'mark.', '-part'>,
    role: Fault['role'],
    { length: count }: readonly Replica[],
  ): Fault | undefined =>
    count === 0
      ? undefined
      : { key: count === replicas.length ? key : `${key}-part`, role, values: { count, replicas: replicas.length } };
  const stopped =
    absenceFault(recent, at) ??
    affecting(
      'down',
      'fail',
      replicas.filter(({ up }) => !up),
    ) ??
    affecting('frozen', 'warn', replicas.filter(isFrozen));
  if (stopped) return stopped;
  if (
    (['requestLimit', 'messageLimit', 'fanOutLimit', 'paceLimit'] as const).some((limit) => recent.part(at, limit) > 0)
  )
    return { key: 'limit', role: 'muted' };
  const factor = Math.max(1, ...replicas.map(({ slow }) => slow));
  if (factor > 1) return { key: 'slow', role: 'warn', values: { factor: rounded(factor) } };
  const part = recent.state.config.nodes[at]!;
  const { lagUs } = part;
  // Shards do not replicate each other.
  return lagUs > 0 && replicas.length > 1 && !isSharded(part)
    ? { key: 'lag', role: 'warn', values: { ms: rounded(lagUs / 1000) } }
    : undefined;
}

function backlogFault({ state, nowUs }: TimeWindow, at: number): Fault | undefined {
  if (laggingConsumer(state, at) === undefined) return undefined;
  return { key: 'backlog', role: 'warn', values: { seconds: rounded(oldestOf(state, at, nowUs) / 1000) } };
}

/** The label for a link whose sender is giving up on messages. */
function undeliveredFault(recent: TimeWindow, link: number): Fault | undefined {
  const { config, monitor } = recent.state;
  return recent.link(link, 'undelivered') > 0 && config.links[link]!.kind !== 'telemetry'
    ? { key: 'undelivered', role: 'fail', values: { count: monitor.links[link]!.undelivered } }
    : undefined;
}

/** Only a simplified diagram has room to show a configured error rate. From top to bottom, it is the part's caption. */
function errorFault(moment: SystemMoment, { isDown }: Layout, at: number): Fault | undefined {
  const { errors } = moment.state.config.nodes[at]!;
  return errors > 0 && isSparse(moment) && !isDown
    ? { key: 'errors', role: 'fail', values: { percent: percent(errors) } }
    : undefined;
}

/** In a close view of a storm, what matters is the fault that is not there. */
const stormFault = (moment: SystemMoment, layout: Layout, at: number): Fault | undefined =>
  hasPlatform(moment, layout) && moment.state.config.links[0]!.to === at && isKeptFull(moment, 0)
    ? { key: 'normal-speed', role: 'muted' }
    : undefined;

function linkFault(recent: TimeWindow, link: number): Fault | undefined {
  const { inFlight, loss } = recent.state.config.links[link]!;
  const cut = cutShare(recent.state, link);
  if (cut > 0) return cut === 1 ? { key: 'cut', role: 'fail' } : { key: 'cut-part', role: 'warn' };
  if (outageOn(recent, link)?.key === 'open') return { key: 'open', role: 'fail' };
  if (inFlight > 0 && recent.link(link, 'capped') > 0)
    return { key: 'capped', role: 'fail', values: { limit: inFlight } };
  return loss > 0 ? { key: 'loss', role: 'warn', values: { percent: percent(loss) } } : undefined;
}

/** Labels the outlines of lost writes when the part's only tag shows something else, such as that it is down. */
function drawLostWrites({ state, text }: SystemMoment, at: number, layout: Layout, picture: PictureBuilder): void {
  const count = state.monitor.parts[at]!.lostWrites;
  if (!state.traffic || count === 0) return;
  const { id } = state.config.nodes[at]!;
  const { x, z, form } = layout.places[at]!;
  picture.label({
    id: `${id}/lost`,
    node: id,
    at: { x: x + form.width / 2, y: 0.5, z },
    text: text('system.mark.lost', { count }),
    role: 'fail',
    priority: 47,
    side: 'right',
    ground: 'rim',
  });
}

export function drawFaults(moment: SystemMoment, layout: Layout, picture: PictureBuilder): void {
  const { state, nowUs, text } = moment;
  const recent = new TimeWindow(state, nowUs);
  const hasTags = shows(moment, 'faults');
  const labelOf = ({ key, role, values }: Fault) =>
    ({
      text: text(`system.mark.${key}`, values),
      role,
      priority: key === 'lag' || role === 'muted' ? 36 : 39,
      strong: key !== 'lag' && role !== 'muted',
      side: 'above',
      ground: 'pill',
      small: layout.cards !== undefined,
    }) as const;
  state.config.nodes.forEach(({ id }, at) => {
    drawFleet(recent, at, layout, picture);
    const stragglers = drawStragglers(recent, at, layout, picture);
    const policy = drawPartTraffic(recent, at, layout, hasBin(moment, layout), picture) ?? stragglers;
    const backlog = backlogFault(recent, at);
    const fault =
      partFault(recent, at) ??
      loadFault(recent, at) ??
      backlog ??
      policy ??
      errorFault(moment, layout, at) ??
      stormFault(moment, layout, at);
    if (fault?.key !== 'lost') drawLostWrites(moment, at, layout, picture);
    if (fault === undefined || !hasTags) return;
    const figures = figuresOf(moment, partAt(moment, layout, at));
    const troubled = figures.find(isTroubled);
    const { x, z, scale, strain, role, carries } = troubled ?? figures.at(-1)!;
    // Clear the smoke, snail or flames on top.
    const isTopped = (troubled && role !== 'down') || strain || carries;
    const top = { x, y: (strain === 'overloaded' ? 2 : isTopped ? 1.5 : 0.85) * scale, z };
    picture.label({ ...labelOf(fault), id: `${id}/fault`, node: id, at: top });
  });
  for (const { id, outline, links } of layout.cards?.zones ?? [])
    if (links.length > 0 && links.every((link) => cutShare(state, link) === 1))
      picture.paint({ form: 'line', id: `${id}/fault`, tone: 'fail', width: 0.1, closed: true, points: outline });
  state.config.links.forEach(({ id }, link) => {
    const policy = drawLinkTraffic(recent, link, layout, picture) ?? undeliveredFault(recent, link);
    const fault = linkFault(recent, link) ?? policy;
    if (fault === undefined) return;
    const road = layout.roads[link]!;
    const at = along(road, faultAt);
    if (fault.key === 'cut') {
      // Among the roads of a chart, there is room only for a straight crack.
      const points = layout.cards
        ? [-0.05, 0.05].map((aside) => roadside(road, faultAt, aside))
        : [-2, -1, 0, 1, 2].map((step) =>
            roadside(road, faultAt + (step % 2 ? 0.06 : -0.06) / lengthOf(road), 0.3 * step),
          );
      points.sort((a, b) => a.z - b.z);
      picture.wall({ id: `${id}/fault`, state: 'open', gap: layout.cards ? 0.26 : 0.6, points });
    }
    const isBarred = fault.key === 'open' || fault.key === 'capped' || fault.key === 'throttled';
    if (isBarred || fault !== policy)
      drawSign(`${id}/fault/sign`, isBarred ? 'no-entry' : 'cross', fault.role, at, picture);
    // A fault of the network is a cause, so it outranks what it does to a part.
    if (hasTags)
      picture.label({
        ...labelOf(fault),
        ...(fault !== policy && { priority: 40 }),
        id: `${id}/fault`,
        at: { ...at, y: 0.1 },
      });
  });
}
