/** Draws the opening scene: islands with their machines, heartbeats as pulses, and requests in flight. */
import { progressOf } from '../../models/kernel/progress.ts';
import { idOf, numberOf, regionOf } from '../../models/overview/topology.ts';
import { isRunning } from '../../models/overview/state.ts';
import type { OverviewState } from '../../models/overview/state.ts';
import { cable, island } from '../../scene/kits/island.ts';
import type { Floor, NodeMark, PictureBuilder } from '../../scene/picture.ts';
import { ROLES } from '../../scene/roles.ts';
import { TOKEN } from '../../scene/shapes.ts';
import { drawPackets } from '../../story/picture/packets.ts';
import type { Layout } from './islands.ts';
import { islandOf, islands, layoutOf, MOST_DRAWN, nodesOf } from './islands.ts';
import type { Machine } from './miniatures.ts';
import { drawMiniature } from './miniatures.ts';
import type { OverviewMoment } from './overview.types.ts';

/** How long a heartbeat's pulse lasts, in µs. */
const PULSE_US = 420_000;

/** Whether machines are drawn individually. */
export const isEachDrawn = (state: OverviewState): boolean => state.config.nodes <= MOST_DRAWN;

export const isCut = ({ network }: OverviewState): boolean => network.groups !== null || network.cutLinks.size > 0;

export const layoutFor = ({ tall, settings }: OverviewMoment): Layout =>
  layoutOf(tall, settings['noControls'] !== true);

export function drawOverview(moment: OverviewMoment, picture: PictureBuilder): void {
  const layout = layoutFor(moment);
  picture.plate({ shape: 'rectangle', width: layout.width, depth: layout.depth, radius: 1, dots: false, hidden: true });
  drawCables(moment, picture, layout);
  const spots = new Map<number, Floor>();
  for (const at of islands.keys()) drawIsland(moment, picture, at, layout, spots);
  drawRequests(moment, picture, layout, spots);
}

/** A cable shows a light while a request travels along it. */
function drawCables({ state, nowUs }: OverviewMoment, picture: PictureBuilder, { cables, places }: Layout): void {
  const hops = [...state.network.inFlight.values()]
    .filter(({ lostUs }) => lostUs === null)
    .map((envelope) => ({
      from: numberOf(envelope.message.from),
      to: numberOf(envelope.message.to),
      share: progressOf(envelope, nowUs),
    }));
  cables.forEach(([from, to], at) => {
    const hop = hops.find((each) => [each.from, each.to].map(islandOf).sort().join() === [from, to].sort().join());
    const share = hop && (islandOf(hop.from) === from ? hop.share : 1 - hop.share);
    const tone = ['follower', 'leader', 'replica', 'client'][at % 4]!;
    cable(picture, {
      id: `cable-${from}-${to}`,
      from: places[from]!,
      to: places[to]!,
      tone,
      ...(share === undefined ? {} : { light: share }),
    });
  });
}

/** Draws requests as small balls. If machines are only shown as a count, the cable lights are enough. */
function drawRequests(
  moment: OverviewMoment,
  picture: PictureBuilder,
  { places }: Layout,
  spots: ReadonlyMap<number, Floor>,
): void {
  const { state, text, name } = moment;
  if (!isEachDrawn(state)) return;
  const placeOf = (id: string): Floor => spots.get(numberOf(id)) ?? places[islandOf(numberOf(id))]!;
  drawPackets(moment, picture, {
    packetOf({ message: { kind, from, to }, lostUs }) {
      if (lostUs !== null) return null;
      const refused = kind === 'refused';
      return {
        shape: refused ? 'octahedron' : 'ball',
        role: refused ? 'fail' : 'key',
        from: placeOf(from),
        to: placeOf(to),
        scale: 0.6,
        spoken: text(refused ? 'overview.refused-spoken' : 'overview.request-spoken', {
          from: name(from),
          to: name(to),
        }),
      };
    },
  });
}

function drawIsland(
  moment: OverviewMoment,
  picture: PictureBuilder,
  at: number,
  { places, small }: Layout,
  spots: Map<number, Floor>,
): void {
  const place = places[at]!;
  const { slug } = islands[at]!;
  const { state, text, selected } = moment;
  const mine = nodesOf(at, state.config.nodes);
  const up = mine.filter((node) => state.up[node] === 1).length;
  const title = text(`overview.island.${slug}`);
  const drawn = isEachDrawn(state);
  island(picture, {
    id: slug,
    ...place,
    name: drawn ? title : text('overview.island-count', { title, up, nodes: mine.length }),
    selected: selected === slug,
    small,
    ...(slug === 'network-partition' && { broken: true }),
  });
  // Hit target for the parts of the island that no machine covers.
  picture.solid({
    id: `${slug}/ground`,
    shape: 'round',
    finish: 'outline',
    x: place.x,
    z: place.z,
    width: place.radius * 1.9,
    height: 0.01,
    role: 'link',
    tone: 'plate',
    contour: 0,
    shadow: false,
    entry: slug,
  });
  // In a large cluster, seven machines represent the island, darkened in proportion to how many are down.
  const count = drawn ? mine.length : 7;
  const runs = Array.from({ length: count }, (_, slot) =>
    drawn ? isRunning(state, mine[slot]!) : slot < Math.ceil((7 * up) / Math.max(1, mine.length)),
  );
  const ids = runs.map((_, slot) => (drawn ? idOf(mine[slot]!) : `${slug}-${slot}`));
  const machines = drawMiniature(picture, slug, place, ids, runs, state.requests.size, isCut(state));
  machines.forEach((machine, slot) => {
    if (drawn) {
      spots.set(mine[slot]!, machine);
      drawMachine(moment, picture, mine[slot]!, machine);
    } else
      drawNode(picture, machine, text('overview.share-spoken', { title, up, nodes: mine.length }), {
        word: text('role.server'),
      });
  });
}

/**
 * Adds the node for pointer, keyboard and screen reader access. Its body is drawn separately, except for a leader's.
 */
function drawNode(picture: PictureBuilder, machine: Machine, spoken: string, more: Partial<NodeMark> = {}): void {
  const { id, x, z, role, runs, width } = machine;
  picture.node({
    id,
    x,
    z,
    role: runs ? role : 'crashed',
    inlay: '',
    caption: '',
    spoken,
    scale: width / (2 * TOKEN.radius * (runs ? ROLES[role].size : 1)),
    ...(runs && role === 'leader' ? {} : { body: 'none' }),
    ...more,
  });
}

/**
 * Draws a selectable machine. A ring expands from it on each heartbeat, and a dashed ring means that it is suspected.
 */
function drawMachine(
  { state, nowUs, name, text, selected }: OverviewMoment,
  picture: PictureBuilder,
  node: number,
  machine: Machine,
): void {
  const { id, x, z, width } = machine;
  const standing = statusOf(state, node);
  const { nodes, regions } = state.config;
  drawNode(
    picture,
    machine,
    text('overview.spoken', {
      name: name(id),
      standing: text(`overview.standing.${standing}`),
      region: regionOf(node, nodes, regions) + 1,
    }),
    { word: text('role.server'), selected: selected === id, ...(standing === 'frozen' && { role: 'frozen' }) },
  );
  const ring = (key: string, tone: string, opacity: number, grown: number, more: object = {}): void =>
    picture.paint({
      form: 'ring',
      id: `${id}/${key}`,
      tone,
      opacity,
      at: { x, z, y: 0.006 },
      radius: Math.min(width / 2, 0.28) + grown,
      width: 0.02,
      ...more,
    });
  const age = (nowUs - state.beatUs[node]!) / PULSE_US;
  if (standing === 'down') {
    if (state.suspectedBy[node]! > 0) ring('suspected', 'fail', 0.8, 0.05, { dash: 'dash' });
  } else if (state.beatUs[node]! >= 0 && age < 1)
    ring('beat', 'follower', 0.55 * (1 - age), 0.02 + 0.1 * age, { moves: true });
}

/** A machine's status, as a text key. */
export function statusOf(state: OverviewState, node: number): 'up' | 'down' | 'frozen' | 'suspected' {
  if (state.up[node] === 0) return 'down';
  if (state.frozen[node] === 1) return 'frozen';
  return state.suspectedBy[node]! > 0 ? 'suspected' : 'up';
}
