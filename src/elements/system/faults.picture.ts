/** Draws a system's faults. Each has a shape as well as a label, because labels are dropped if space is tight. */
import { outageOn, percent, rounded } from '../../models/system/diagnosis/causes.ts';
import { isSharded } from '../../models/system/fleet/shards.ts';
import { laggingConsumer, oldestOf } from '../../models/system/measures/backlog.ts';
import { cutShare, isFrozen, replicasOf } from '../../models/system/requests/reach.ts';
import type { Replica } from '../../models/system/state.ts';
import { TimeWindow } from '../../models/system/measures/window.ts';
import { along, beside } from '../../scene/kits/road.ts';
import { cornersAt } from '../../scene/kits/tray.ts';
import type { Floor, PictureBuilder } from '../../scene/picture.ts';
import type { Fault } from './fault-marks.ts';
import { drawCross } from './fault-marks.ts';
import { absenceFault, drawFleet, loadFault } from './fleet.picture.ts';
import type { Layout } from './layout.ts';
import { faultAt } from './roads.picture.ts';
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

/** Only a simplified diagram has room to show a configured error rate. */
function errorFault(moment: SystemMoment, at: number): Fault | undefined {
  const { errors } = moment.state.config.nodes[at]!;
  return errors > 0 && isSparse(moment)
    ? { key: 'errors', role: 'fail', values: { percent: percent(errors) } }
    : undefined;
}

function linkFault(recent: TimeWindow, link: number): Fault | undefined {
  const { inFlight, loss } = recent.state.config.links[link]!;
  const cut = cutShare(recent.state, link);
  if (cut > 0) return cut === 1 ? { key: 'cut', role: 'fail' } : { key: 'cut-part', role: 'warn' };
  if (outageOn(recent, link)?.key === 'open') return { key: 'open', role: 'fail' };
  if (inFlight > 0 && recent.link(link, 'capped') > 0)
    return { key: 'capped', role: 'fail', values: { limit: inFlight } };
  return loss > 0 ? { key: 'loss', role: 'warn', values: { percent: percent(loss) } } : undefined;
}

const mostLamps = 5;
const lampPitch = 0.26;

/** A row of lamps for a part that is drawn as one body: a dot for a healthy replica, a ring if impaired, a cross if crashed. */
function drawReplicas({ state }: SystemMoment, at: number, { x, z }: Floor, picture: PictureBuilder): void {
  const { id, lagUs } = state.config.nodes[at]!;
  const replicas = replicasOf(state, at);
  const primary = replicas.find(({ up }) => up);
  const all = replicas.map((replica) => {
    if (!replica.up) return 'fail';
    return isFrozen(replica) || replica.slow > 1 || (lagUs > 0 && replica !== primary) ? 'warn' : 'follower';
  });
  // With too many replicas, each condition that occurs gets one lamp.
  const tones = all.length > mostLamps ? [...new Set(all)] : all;
  const y = 0.34;
  const points = cornersAt(x, z, tones.length * lampPitch + 0.08, 0.32, 0.12).map((point) => ({ ...point, y }));
  picture.paint({ form: 'area', id: `${id}/fault/lamps`, tone: 'plate', edge: 'link', over: true, points });
  tones.forEach((tone, index) => {
    const lamp = {
      id: `${id}/fault/replica-${index}`,
      at: { x: x + (index - (tones.length - 1) / 2) * lampPitch, y: y + 0.01, z },
    };
    const width = tone === 'warn' ? 0.04 : 0.1;
    if (tone === 'fail') drawCross(lamp.id, lamp.at, 0.09, tone, picture);
    else picture.paint({ ...lamp, form: 'ring', tone, radius: 0.1 - width / 2, width, over: true });
  });
}

/** Labels the red tile of lost writes when the part's only tag shows something else, such as that it is down. */
function drawLostWrites({ state, text }: SystemMoment, at: number, layout: Layout, picture: PictureBuilder): void {
  const count = state.monitor.parts[at]!.lostWrites;
  if (!state.traffic || count === 0) return;
  const { id } = state.config.nodes[at]!;
  const { x, z, form } = layout.places[at]!;
  picture.label({
    id: `${id}/lost`,
    at: { x: x + form.width / 2 + 0.1, y: 0.1, z: z - form.depth / 2 - 0.25 },
    text: text('system.mark.lost', { count }),
    role: 'fail',
    priority: 47,
    side: 'above',
    ground: 'pill',
    small: true,
    strong: true,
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
      priority: 36,
      side: 'above',
      ground: 'pill',
      small: true,
    }) as const;
  state.config.nodes.forEach(({ id, kind }, at) => {
    const panel = drawFleet(recent, at, layout, picture);
    const stragglers = drawStragglers(recent, at, layout, picture);
    const policy = drawPartTraffic(recent, at, layout, picture) ?? stragglers;
    const backlog = backlogFault(recent, at);
    if (backlog) {
      const { x, z, form } = layout.places[at]!;
      picture.paint({
        form: 'glow',
        id: `${id}/backlog`,
        tone: 'warn-body',
        at: { x, z },
        radius: 0.9 + form.width,
        opacity: 1,
      });
    }
    const fault = partFault(recent, at) ?? loadFault(recent, at) ?? backlog ?? policy ?? errorFault(moment, at);
    if (fault?.key !== 'lost') drawLostWrites(moment, at, layout, picture);
    if (fault === undefined) return;
    const { x, z, form } = layout.places[at]!;
    const top = panel ?? { x, y: layout.cards ? 0.8 : 0.25, z: z - form.depth / 2 };
    // Cards are close together, so a label that moved aside would seem to belong to a neighbour.
    const place = layout.cards
      ? ({ at: top, side: 'centre', sure: true } as const)
      : layout.isDown && isSparse(moment) && !panel
        ? // Above the part, it would cover the road that leads there.
          ({ at: { x: x + form.width / 2, y: 0, z: top.z + 0.3 }, side: 'right' } as const)
        : { at: top };
    if (hasTags) picture.label({ ...labelOf(fault), id: `${id}/fault`, node: id, ...place });
    const isDown = fault.key === 'down' || (fault.key === 'unnoticed' && state.nodes[at]!.able === 0);
    // Databases and external services have their own crashed appearance.
    if (isDown && kind !== 'database' && kind !== 'external')
      drawCross(
        `${id}/fault`,
        { x, y: kind === 'queue' ? 0.1 : 0.62, z },
        kind === 'queue' ? 0.2 : 0.3,
        'fail',
        picture,
      );
    // One lamp says nothing that the tag does not, and a pared-down picture always has room for the tag.
    const isToldByTag = hasTags && isSparse(moment) && replicasOf(state, at).length === 1;
    if (
      !panel &&
      !isToldByTag &&
      fault !== policy &&
      fault !== backlog &&
      fault.key !== 'down' &&
      fault.key !== 'limit' &&
      fault.key !== 'errors' &&
      (kind !== 'service' || layout.isCrowded)
    )
      drawReplicas(moment, at, { x, z: z + form.depth / 2 }, picture);
  });
  state.config.links.forEach(({ id }, link) => {
    const policy = drawLinkTraffic(recent, link, layout, picture) ?? undeliveredFault(recent, link);
    const fault = linkFault(recent, link) ?? policy;
    if (fault === undefined) return;
    const stretch = [faultAt, faultAt + 0.01].map((share) => along(layout.roads[link]!, share));
    const at = { ...stretch[0]!, y: 0.1 };
    const isUpright = Math.abs(stretch[1]!.z - at.z) > Math.abs(stretch[1]!.x - at.x);
    if (fault.key === 'open' || fault.key === 'capped' || fault.key === 'throttled') {
      const points = [-0.36, 0.36].map((offset) => ({ ...beside(stretch, offset)[0]!, y: at.y }));
      picture.paint({ form: 'line', id: `${id}/fault/gate`, tone: fault.role, width: 0.12, over: true, points });
    } else if (fault !== policy) drawCross(`${id}/fault`, at, fault.key === 'cut' ? 0.22 : 0.15, fault.role, picture);
    // Clear the rate label above the road.
    const above = 0.3 + (layout.cards || layout.isDown ? 0 : 2 * layout.spot.z);
    if (hasTags)
      picture.label({
        ...labelOf(fault),
        id: `${id}/fault`,
        ...(isUpright ? { at: { ...at, x: at.x - 0.3 }, side: 'left' } : { at: { ...at, z: at.z - above } }),
      });
  });
}
