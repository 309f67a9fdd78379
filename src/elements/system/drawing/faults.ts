/** Draws a system's faults. Each has a shape as well as a label, because labels are dropped if space is tight. */
import { isEmpty } from '../../../models/system/config.ts';
import { outageOn, percent, rounded } from '../../../models/system/diagnosis/causes.ts';
import { isSharded } from '../../../models/system/fleet/shards.ts';
import { laggingConsumer, oldestOf } from '../../../models/system/measures/backlog.ts';
import { cutShare, isFrozen, replicasOf } from '../../../models/system/requests/reach.ts';
import type { Replica } from '../../../models/system/state.ts';
import { TimeWindow } from '../../../models/system/measures/window.ts';
import { along, lengthOf, besideAt } from '../../../scene/kits/polyline.ts';
import type { PictureBuilder, Point } from '../../../scene/picture.ts';
import { unitsOf, isTroubled } from './bodies.ts';
import type { Design } from './design.ts';
import { partAt } from './inputs.ts';
import type { Route } from './inputs.ts';
import type { FaultLabel } from './fault-marks.ts';
import { drawSign } from './fault-marks.ts';
import { absenceFault, drawFleet, loadFault } from './fleet.ts';
import type { Layout } from './layout.ts';
import { faultAt } from './links.ts';
import { isKeptFull } from './retries.ts';
import { drawLinkTraffic, drawPartTraffic, drawRateLimit, drawStragglers } from './policies.ts';
import { note } from './note.ts';
import { adds, shows } from '../../../story/picture/layers.ts';
import type { Key, SystemMoment } from '../system.types.ts';
import { isWhatIf } from '../stories/intro.ts';
import { isFounded } from '../metrics.ts';

/** The most serious fault of a part. */
function partFault(recent: TimeWindow, at: number, moment: SystemMoment): FaultLabel | undefined {
  if (isEmpty(recent.state.config.nodes[at]!)) return { key: 'empty', role: 'muted' };
  const replicas = replicasOf(recent.state, at);
  const affecting = (
    key: Key<'mark.'> & Key<'mark.', '-part'>,
    role: FaultLabel['role'],
    { length: count }: readonly Replica[],
  ): FaultLabel | undefined =>
    count === 0
      ? undefined
      : { key: count === replicas.length ? key : `${key}-part`, role, values: { count, replicas: replicas.length } };
  const down = replicas.filter(({ up }) => !up);
  const stopped =
    absenceFault(recent, at) ??
    affecting('down', 'fail', down) ??
    affecting('frozen', 'warn', replicas.filter(isFrozen));
  if (stopped) return stopped.key === 'down' && isWhatIf(moment, at) ? { ...stopped, key: 'what-if' } : stopped;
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

function backlogFault({ state, nowUs }: TimeWindow, at: number): FaultLabel | undefined {
  if (laggingConsumer(state, at) === undefined) return undefined;
  return { key: 'backlog', role: 'warn', values: { seconds: rounded(oldestOf(state, at, nowUs) / 1000) } };
}

/** The label for a link whose sender is giving up on messages. */
function undeliveredFault(recent: TimeWindow, link: number): FaultLabel | undefined {
  const { config, monitor } = recent.state;
  return recent.link(link, 'undelivered') > 0 && config.links[link]!.kind !== 'telemetry'
    ? { key: 'undelivered', role: 'fail', values: { count: monitor.links[link]!.undelivered } }
    : undefined;
}

function errorFault({ state }: SystemMoment, { errorRate }: Design, at: number): FaultLabel | undefined {
  const { errors } = state.config.nodes[at]!;
  return errors > 0 && errorRate === 'tag'
    ? { key: 'errors', role: 'fail', values: { percent: percent(errors) } }
    : undefined;
}

/** The queries that a cache has saved by coalescing leave no other trace. */
function sharingFault(moment: SystemMoment, { hasFlows }: Design, at: number): FaultLabel | undefined {
  const count = moment.state.monitor.parts[at]!.shared;
  return count > 0 && hasFlows && isFounded(moment, 'calls', at)
    ? { key: 'shared', role: 'ok', values: { count } }
    : undefined;
}

/** In a storm, what matters is the fault that is not there. */
export const stormFault = (moment: SystemMoment, route: Route, at: number): FaultLabel | undefined =>
  route.late > 0 && route.link.to === at && isKeptFull(moment, route.at)
    ? { key: 'normal-speed', role: 'muted' }
    : undefined;

function linkFault(recent: TimeWindow, link: number): FaultLabel | undefined {
  const { inFlight, loss } = recent.state.config.links[link]!;
  const cut = cutShare(recent.state, link);
  if (cut > 0) return cut === 1 ? { key: 'cut', role: 'fail' } : { key: 'cut-part', role: 'warn' };
  if (outageOn(recent, link)?.key === 'open') {
    const { trial } = recent.state.links[link]!.circuit;
    if (trial === null) return { key: 'open', role: 'fail' };
    return recent.state.calls.has(trial) ? { key: 'half-open', role: 'warn' } : { key: 'reopened', role: 'fail' };
  }
  if (inFlight > 0 && recent.link(link, 'capped') > 0)
    return { key: 'capped', role: 'fail', values: { limit: inFlight } };
  return loss > 0 ? { key: 'loss', role: 'warn', values: { percent: percent(loss) } } : undefined;
}

/** Without it, a breaker that has closed again after a repair would leave no trace. */
function closedBreaker({ state, last, changedUs = Infinity }: SystemMoment, link: number): FaultLabel | undefined {
  const { from, to, breaker } = state.config.links[link]!;
  const [node, peer] = [from, to].map((at) => state.config.nodes[at]!.id);
  const closed = breaker > 0 && last?.('system.closed', (event) => event.node === node && event.peer === peer);
  return closed && closed.timeUs >= changedUs ? { key: 'closed', role: 'ok' } : undefined;
}

/** Labels the outlines of lost writes when the part's only tag shows something else, such as that it is down. */
function drawLostWrites({ state, text }: SystemMoment, at: number, layout: Layout, picture: PictureBuilder): void {
  const count = state.monitor.parts[at]!.lostWrites;
  if (!state.traffic || count === 0) return;
  const { id } = state.config.nodes[at]!;
  const { x, z, form } = layout.places[at]!;
  const look = { node: id, role: 'fail', priority: 'fact', side: 'right' } as const;
  picture.label(note(`${id}/lost`, { x: x + form.width / 2, y: 0.5, z }, text('system.mark.lost', { count }), look));
}

const tagOf = ({ text }: SystemMoment, { cards }: Layout, { key, role, values }: FaultLabel) =>
  ({
    text: text(`system.mark.${key}`, values),
    role,
    priority: key === 'lag' || role === 'muted' ? 'note' : 'fact',
    strong: key !== 'lag' && role !== 'muted',
    side: 'above',
    ground: 'pill',
    small: cards !== undefined,
  }) as const;

/** Where a part's tag is anchored. */
function topOf(moment: SystemMoment, layout: Design, at: number): Point {
  const units = unitsOf(moment, layout, partAt(moment, layout, at));
  // The middle one leaves the most room for a tag.
  const all = units.filter(isTroubled);
  const troubled = all[Math.floor(all.length / 2)];
  const { x, z, scale, strain, role, carries } = troubled ?? units.at(-1)!;
  // Clear the smoke, snail or flames on top. Over a row of bodies a tag cannot step aside, but only a top-down layout
  // lacks the room to go higher.
  const clear = units.length > 1 && !layout.isDown ? 2 : 1.5;
  const isTopped = (troubled && role !== 'down') || strain || carries;
  const height = strain === 'overloaded' ? 2 : isTopped ? clear : 0.85;
  // The arrows to a database's replicas come from above.
  const isAimedAt = role === 'replica' && adds(moment, 'replica-reads');
  return { x, y: (isAimedAt ? 2.9 : height) * scale, z };
}

interface Additions {
  /** A bin replaces the sign and the tag of a part that sheds load. */
  readonly hasBin?: boolean;
  /** The tag of a part that has no other. */
  readonly otherwise?: (at: number) => FaultLabel | undefined;
}

export function drawPartFaults(
  moment: SystemMoment,
  layout: Design,
  picture: PictureBuilder,
  { hasBin = false, otherwise }: Additions = {},
): void {
  const { state, nowUs } = moment;
  const recent = new TimeWindow(state, nowUs);
  state.config.nodes.forEach(({ id }, at) => {
    drawFleet(recent, at, layout, picture);
    const stragglers = drawStragglers(recent, at, layout, picture);
    const policy = drawPartTraffic(recent, at, layout, hasBin, picture);
    const limit = drawRateLimit(recent, at, layout, picture);
    const fault =
      partFault(recent, at, moment) ??
      loadFault(recent, at) ??
      [backlogFault(recent, at), policy, stragglers, errorFault(moment, layout, at), limit].find(Boolean) ??
      otherwise?.(at) ??
      sharingFault(moment, layout, at);
    if (fault?.key !== 'lost') drawLostWrites(moment, at, layout, picture);
    if (fault === undefined || !shows(moment, 'faults')) return;
    picture.label({ ...tagOf(moment, layout, fault), at: topOf(moment, layout, at), id: `${id}/fault`, node: id });
  });
}

export function drawQuestionMark({ id, link, points }: Route, picture: PictureBuilder): void {
  // It would cover the arrow's own text. The dashes and the legend say the same.
  if (link.label !== '') return;
  const look = { link: link.id, role: 'warn', side: 'centre', ground: 'pill', strong: true, sure: true } as const;
  picture.label(note(`${id}/uncertain`, { ...along(points, faultAt), y: 0 }, '?', look));
}

/** The caller's name is under a link that falls, so its tag hangs below that name. */
function tagPlace({ tall }: SystemMoment, { isShort, routes }: Layout, link: number) {
  const [from, to] = routes[link]!;
  const { x, z } = along(routes[link]!, faultAt);
  if (!isShort || to!.z <= from!.z) return { at: { x, y: 0.1, z } };
  return { at: { x: tall ? x - 2 : x, y: 0, z: z + (tall ? 6.5 : 4.5) }, pointsAt: { x, y: 0, z: z + 0.1 } };
}

export function drawLinkFaults(moment: SystemMoment, layout: Layout, picture: PictureBuilder): void {
  const { state, nowUs } = moment;
  const recent = new TimeWindow(state, nowUs);
  for (const { id, outline, links } of layout.cards?.zones ?? [])
    if (links.length > 0 && links.every((link) => cutShare(state, link) === 1))
      picture.paint({ form: 'line', id: `${id}/fault`, tone: 'fail', closed: true, points: outline });
  state.config.links.forEach(({ id, to }, link) => {
    const policy =
      drawLinkTraffic(recent, link, layout, picture) ?? undeliveredFault(recent, link) ?? closedBreaker(moment, link);
    const fault = linkFault(recent, link) ?? policy;
    if (fault === undefined) return;
    const route = layout.routes[link]!;
    const at = along(route, faultAt);
    if (fault.key === 'cut') {
      // Cards are drawn at a small scale, at which the sign would cover the whole crack.
      const size = layout.cards ? 1.3 : 1;
      const points = [-3, -2, -1, 0, 1, 2, 3].map((step) =>
        besideAt(route, faultAt + (size * (step % 2 ? 0.05 : -0.05)) / lengthOf(route), 0.22 * size * step),
      );
      points.sort((a, b) => a.z - b.z);
      picture.wall({ id: `${id}/fault`, state: 'open', points });
    }
    const isBarred = ['open', 'reopened', 'capped', 'throttled'].includes(fault.key);
    if (isBarred || (fault !== policy && fault.key !== 'half-open'))
      drawSign(`${id}/fault/sign`, isBarred ? 'no-entry' : 'cross', fault.role, at, picture);
    // A fault of the network is a cause, so it outranks what it does to a part.
    if (shows(moment, 'faults'))
      picture.label({
        ...tagOf(moment, layout, fault),
        ...(fault.key === 'hedged' &&
          !isFounded(moment, 'outcome', to) && { text: moment.text('system.plain.mark.hedged', fault.values) }),
        ...(fault !== policy && { priority: 'cause' }),
        id: `${id}/fault`,
        link: id,
        ...tagPlace(moment, layout, link),
      });
  });
}
