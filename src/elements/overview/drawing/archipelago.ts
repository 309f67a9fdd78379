/** Draws the islands with their machines and bridges, heartbeats as pulses, and requests in flight. */
import { idOf, numberOf, regionOf } from '../../../models/overview/topology.ts';
import { isRunning } from '../../../models/overview/state.ts';
import type { OverviewState } from '../../../models/overview/state.ts';
import { causeway } from './causeway.ts';
import type { Floor, NodeMark, PictureBuilder } from '../../../scene/picture.ts';
import { shows } from '../../../story/picture/layers.ts';
import type { Layout } from './islands.ts';
import { bridgeOf, islandOf, islands, layoutOf, MOST_DRAWN, nodesOf } from './islands.ts';
import { drawShop } from './lazy-shop.ts';
import type { OverviewMoment } from '../overview.types.ts';
import { drawPillar, machinesOn } from './pillars.ts';
import type { Machine } from './pillars.ts';
import { drawRequests } from './requests.ts';

/** How long a heartbeat's pulse lasts, in µs. */
const PULSE_US = 420_000;
/** A small machine in trouble is drawn at this scale, so that it is seen. */
const TROUBLE_SCALE = 0.44;

export function drawOverview(moment: OverviewMoment, picture: PictureBuilder): void {
  const { state, tall, settings } = moment;
  const layout = layoutOf(tall, settings['noControls'] !== true, state.shop !== undefined);
  const { width, depth, places, shop } = layout;
  // A page may lay links over the islands, so hiding their names must not crop the picture.
  picture.plate({
    shape: 'rectangle',
    width,
    depth,
    radius: 0,
    headroom: layout.isLow ? 0.9 : 0.7,
    crop: { x: 0, z: 0 },
  });
  for (const [at, to] of places.slice(1).entries())
    picture.island({
      id: `bridge-${at}`,
      outline: causeway(bridgeOf(layout, at), (layout.isLow ? 0.3 : 0.5) * to.scale),
      drop: 0.15,
    });
  const spots = new Map<number, Floor>();
  for (const at of places.keys()) drawIsland(moment, picture, at, layout, spots);
  if (state.shop && shop) drawShop?.(moment, picture, state.shop, shop);
  drawRequests(moment, picture, layout, (id) => spots.get(numberOf(id)) ?? places[islandOf(numberOf(id))]!);
}

function drawIsland(
  moment: OverviewMoment,
  picture: PictureBuilder,
  at: number,
  { places, isLow = false }: Layout,
  spots: Map<number, Floor>,
): void {
  const slug = islands[at]!;
  const place = places[at]!;
  const { state, text, selected } = moment;
  const mine = nodesOf(at, state.config.nodes);
  const up = mine.filter((node) => state.up[node] === 1).length;
  const title = text(`overview.island.${slug}`);
  const share = { title, up, nodes: mine.length };
  const isEachDrawn = state.config.nodes <= MOST_DRAWN;
  // In a large cluster, seven machines represent the island, and are down in proportion.
  const runs = isEachDrawn
    ? mine.map((node) => isRunning(state, node))
    : Array.from({ length: 7 }, (_, slot) => slot < Math.ceil((7 * up) / mine.length));
  const machines = machinesOn(slug, place, runs);
  drawPillar(picture, slug, place, isLow, selected === slug);
  const write = (id: string, words: string, across: number, y: number): void =>
    picture.label({
      id,
      at: { x: place.x + across, y, z: place.z + 1.55 * place.scale },
      text: words,
      role: 'text',
      priority: 'fact',
      side: 'centre',
      ground: 'plain',
      strong: id === slug && !moment.tall,
      sure: true,
      small: moment.tall || id !== slug,
    });
  if (shows(moment, 'names')) write(slug, title, 0, isLow ? -0.42 : -0.7);
  // Without room for a second line, the count stands beside the landmark.
  if (!isEachDrawn && isLow)
    write(
      `${slug}/count`,
      text(moment.tall ? '{up}/{nodes}' : 'overview.island-count', share),
      moment.tall ? -1.4 : 1.75,
      moment.tall ? 2.25 : 2.7,
    );
  else if (!isEachDrawn) write(`${slug}/count`, text('overview.island-count', share), 0, -1.3);
  machines.forEach((machine, slot) => {
    const node = mine[slot]!;
    const standing = isEachDrawn ? statusOf(state, node) : runs[slot] ? 'up' : 'down';
    const mark: NodeMark = {
      ...machine,
      id: `${slug}-${slot}`,
      inlay: '',
      caption: '',
      word: text('role.server'),
      spoken: isEachDrawn ? spokenOf(moment, node) : text('overview.share-spoken', share),
      ...(isEachDrawn && { id: idOf(node), selected: selected === idOf(node) }),
      ...(!runs[slot] && {
        role: standing === 'frozen' ? 'frozen' : 'crashed',
        scale: Math.max(machine.scale, TROUBLE_SCALE * place.scale),
      }),
    };
    picture.node(mark);
    if (!isEachDrawn) return;
    spots.set(node, machine);
    drawHeartbeat(moment, picture, node, machine);
  });
}

export function spokenOf({ state, name, text }: OverviewMoment, node: number): string {
  const { nodes, regions } = state.config;
  return text('overview.spoken', {
    name: name(idOf(node)),
    standing: text(`overview.standing.${statusOf(state, node)}`),
    region: regionOf(node, nodes, regions) + 1,
  });
}

/** A ring expands from a machine on each heartbeat. A dashed ring means that it is down and suspected. */
export function drawHeartbeat(
  moment: OverviewMoment,
  picture: PictureBuilder,
  node: number,
  { x, z, scale }: Machine,
): void {
  const { state, nowUs } = moment;
  if (!shows(moment, 'heartbeats')) return;
  const id = idOf(node);
  const ring = { form: 'ring', at: { x, z }, width: 0.03 } as const;
  const radius = 0.7 * scale;
  const age = (nowUs - state.beatUs[node]!) / PULSE_US;
  if (state.up[node] === 0) {
    if (state.suspectedBy[node]! > 0)
      picture.paint({ ...ring, id: `${id}/suspected`, tone: 'fail', radius: radius + 0.15, dash: 'dash' });
  } else if (state.beatUs[node]! >= 0 && age < 1)
    picture.paint({
      ...ring,
      id: `${id}/beat`,
      tone: 'follower',
      opacity: 0.6 * (1 - age),
      radius: radius + 0.12 * age,
      moves: true,
    });
}

/** A machine's status, as a text key. */
export function statusOf(state: OverviewState, node: number): 'up' | 'down' | 'frozen' | 'suspected' {
  if (state.up[node] === 0) return 'down';
  if (state.frozen[node] === 1) return 'frozen';
  return state.suspectedBy[node]! > 0 ? 'suspected' : 'up';
}
