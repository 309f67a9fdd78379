/** Draws a protocol: its nodes with their data, their links and partitions. */
import type { Protocol } from '../../../models/protocol/definition.ts';
import { violationsAt } from '../../../models/protocol/observe.ts';
import { isRunning, presentIn, roleOf } from '../../../models/protocol/state.ts';
import type { Member, ProtocolState } from '../../../models/protocol/state.ts';
import { linkMarks } from '../../../scene/flat/links.ts';
import { nodeMarks } from '../../../scene/flat/nodes.ts';
import { packetMarks } from '../../../scene/flat/packets.ts';
import { paintMarks } from '../../../scene/flat/paint.ts';
import { solidMarks } from '../../../scene/flat/solids.ts';
import { causeLook } from '../../../scene/marks/label.ts';
import type { PictureBuilder, Timer } from '../../../scene/picture.ts';
import { frameShows, includesNode, shows } from '../../../story/picture/layers.ts';
import { keyName, withNames } from '../../../story/text/node-names.ts';
import { drawData, drawRing } from './data.ts';
import { clockOf } from './items.ts';
import { extentOf, unit } from './layout.ts';
import type { Layout } from './layout.ts';
import { drawLinks } from './links.ts';
import { drawProtocolTable } from './table.ts';
import { bodies, describeData, sceneRoleOf, statusOf, titleOf } from '../appearance.ts';
import type { ProtocolMoment } from '../appearance.ts';

export const marks = [nodeMarks, linkMarks, solidMarks, paintMarks, packetMarks];
export const layers = [
  'labels',
  'callouts',
  'cells',
  'tables',
  'keys',
  'links',
  'timers',
  'background',
  'log',
  'violation',
];

function timerOf(member: Member, nowUs: number): Timer | undefined {
  const [next] = [...member.timers.values()].sort((a, b) => a.dueUs - b.dueUs);
  if (!next || !isRunning(member)) return undefined;
  return { share: Math.max(0, next.dueUs - nowUs) / Math.max(1, next.dueUs - next.setUs), urgent: false };
}

/** A node's status and badge, which are only spoken unless it `hasText`. */
function wordsOf(moment: ProtocolMoment, member: Member, hasText: boolean) {
  const { name, text } = moment;
  const status = statusOf(member, moment);
  const badge = member.up ? withNames(member.label.badge, name) : '';
  const ownRole = member.role ? keyName(name, titleOf(member.role)) : text('protocol.column.node');
  return {
    caption: hasText ? status : '',
    word: status || ownRole,
    badge: (hasText && badge) || undefined,
    spoken: [hasText ? '' : badge, status && member.role && ownRole, describeData(member, moment)]
      .filter(Boolean)
      .join(text.comma),
  };
}

function drawNode(protocol: Protocol, moment: ProtocolMoment, layout: Layout, member: Member, picture: PictureBuilder) {
  const { state, name, nowUs, selected } = moment;
  const { id, up, label } = member;
  const { shape = 'server' } = roleOf(protocol, member);
  const role = sceneRoleOf(protocol, member);
  const isCrowded = layout.width === 0 && state.members.size > 12;
  const hasText = selected === id || (!isCrowded && (shows(moment, 'labels') || !isRunning(member)));
  // A table stands under the name, where the items would go.
  const { items, name: nameEnd, bottom } = extentOf(layout, member);
  picture.node({
    id,
    role,
    ...layout.places.get(id)!,
    scale: layout.scale,
    body: bodies[shape],
    kinds: [member.role ?? shape, shape],
    inlay: name(id),
    ...(layout.namedAbove.has(id) ? { nameSide: 'above' } : { isNamedFirst: items > 0 && bottom === nameEnd }),
    ...wordsOf(moment, member, hasText),
    needsCaption: true,
    carries: label.clock && up ? clockOf(moment, layout, member) : undefined,
    timer: shows(moment, 'timers') && !isCrowded ? timerOf(member, nowUs) : undefined,
    strain: (state.network.slow.get(id) ?? 1) > 1 ? 'slow' : undefined,
    selected: selected === id,
  });
}

/** A node that has left is drawn only while a message or a link leads to it. */
function isDrawn({ id, left }: Member, state: ProtocolState): boolean {
  if (!left) return true;
  const messages = [...state.network.inFlight.values()].map(({ message }) => message);
  const arrows = presentIn(state).flatMap((member) => member.arrows ?? []);
  return [...messages, ...arrows].some(({ from, to }) => from === id || to === id);
}

/** Drawn in the picture, because a page can hide the status sentence and the readouts. */
function drawViolation(
  protocol: Protocol,
  { state, nowUs, settings, text, name }: ProtocolMoment,
  { plate, tableBand }: Layout,
  picture: PictureBuilder,
): void {
  const [invariant] = violationsAt(protocol, state, nowUs).keys();
  if (invariant === undefined) return;
  const words = { text: withNames(titleOf(invariant), name), badge: text('protocol.violated') };
  // Below a table there may be no room, and the label would cover the row that shows the violation.
  if (tableBand && frameShows(settings, 'readouts')) return;
  const at = { x: 0, y: 0, z: plate.depth / 2 + (tableBand ? 16 * unit.z : 0.1) };
  picture.label({
    id: 'violation',
    at,
    ...words,
    role: 'fail',
    priority: 'fact',
    side: 'centre',
    ground: 'pill',
    sure: true,
  });
}

function drawCallout(moment: ProtocolMoment, layout: Layout, picture: PictureBuilder): void {
  const member = presentIn(moment.state)
    .filter(({ id, label }) => label.callout && includesNode(moment, id))
    .at(-1);
  if (!member || !shows(moment, 'callouts')) return;
  picture.label({
    id: `${member.id}/callout`,
    // The smoke of a crash would push a callout that clears its node off the stage.
    ...(member.up && { node: member.id }),
    at: { ...layout.places.get(member.id)!, y: member.up ? 0 : layout.scale },
    text: withNames(member.label.callout!, moment.name),
    role: 'text',
    ...causeLook,
  });
}

/** A fatal mistake stops the picture's time too. */
export const stopped = (moment: ProtocolMoment): ProtocolMoment => ({
  ...moment,
  nowUs: moment.state.failure?.timeUs ?? moment.nowUs,
});

/** Draws everything but the messages. */
export function drawSystem(protocol: Protocol, live: ProtocolMoment, layout: Layout, picture: PictureBuilder): void {
  const { state } = live;
  const moment = stopped(live);
  const members = presentIn(state);
  // The text of a table is level, so a turned camera would slant its rows and its tray.
  picture.plate(layout.tableBand ? { ...layout.plate, level: true } : layout.plate);
  drawRing(moment, layout, shows(moment, 'keys') ? members.flatMap(({ label }) => label.keys ?? []) : [], picture);
  const drawn = [...state.members.values()].filter((member) => isDrawn(member, state));
  const covered = new Map(drawn.map((member) => [member.id, drawData(moment, layout, member, picture)]));
  drawLinks(moment, layout, covered, picture);
  for (const member of drawn) drawNode(protocol, moment, layout, member, picture);
  drawCallout(moment, layout, picture);
  if (shows(moment, 'tables')) drawProtocolTable(moment, layout, picture);
  if (shows(moment, 'violation')) drawViolation(protocol, moment, layout, picture);
}
