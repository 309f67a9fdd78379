/** A status panel in front of a part: a lamp for each replica, a bar for each shard, and a CPU gauge. */
import { rounded } from '../../../models/system/diagnosis/causes.ts';
import { contention, hotShard } from '../../../models/system/fleet/findings.ts';
import { cpuOf, slowdownOf } from '../../../models/system/fleet/readouts.ts';
import { isSharded } from '../../../models/system/fleet/shards.ts';
import { shardLoads } from '../../../models/system/measures/shard-load.ts';
import { isFrozen, isStarting, isUnnoticed, replicasOf } from '../../../models/system/requests/reach.ts';
import type { Replica } from '../../../models/system/state.ts';
import type { TimeWindow } from '../../../models/system/measures/window.ts';
import { sumOf } from '../../../models/system/measures/window.ts';
import { FORESHORTENING } from '../../../scene/chart-view.ts';
import { block, onCircle } from '../../../scene/shapes.ts';
import type { Floor, PictureBuilder } from '../../../scene/picture.ts';
import type { FaultLabel } from './fault-marks.ts';
import type { Layout } from './layout.ts';

/** Depths are as they appear on screen. */
interface Row {
  readonly depth: number;
  /** @param corner - The back left corner of the row. */
  draw(id: string, corner: Floor, picture: PictureBuilder): void;
}

const padding = 0.07;
const lampPitch = 0.26;

const onFloor = (points: readonly Floor[]): Floor[] => points.map(({ x, z }) => ({ x, z: z / FORESHORTENING }));

function drawBar(
  id: string,
  { x, z }: Floor,
  width: number,
  depth: number,
  tone: string,
  picture: PictureBuilder,
): void {
  if (width <= 0 || depth <= 0) return;
  const points = onFloor(block({ x: x + width / 2, z: z + depth / 2 }, width, depth));
  picture.paint({ form: 'area', id, tone, over: true, points });
}

/**
 * A dot if serving, a ring if impaired or out of rotation, a growing arc while starting, or a cross if down. The cross
 * has a ring while the replica still gets calls.
 */
function drawLamp(
  id: string,
  replica: Replica,
  at: Floor,
  radius: number,
  nowUs: number,
  picture: PictureBuilder,
): void {
  const { life, up, slow } = replica;
  const line = (name: string, tone: string, width: number, offsets: readonly Floor[]): void => {
    const points = onFloor(offsets.map(({ x, z }) => ({ x: at.x + x * radius, z: at.z + z * radius })));
    picture.paint({ form: 'line', id: `${id}/${name}`, tone, width: width * radius, over: true, points });
  };
  const ring = (size: number, to = 1): Floor[] => Array.from({ length: 13 }, (_, i) => onCircle(size, (to * i) / 12));
  const cross = (reach: number): void =>
    [-1, 1].forEach((slope) =>
      line(
        `cross${slope}`,
        'fail',
        0.35,
        [-reach, reach].map((x) => ({ x, z: slope * x })),
      ),
    );
  if (isUnnoticed(replica)) {
    line('unnoticed', 'fail', 0.25, ring(1.05));
    cross(0.55);
  } else if (life && isStarting(replica)) {
    const progress = life.phase === 'booting' ? (nowUs - life.sinceUs) / (life.untilUs - life.sinceUs) : 1;
    line('starting', 'client', 0.44, ring(0.78, 0.2 + 0.55 * progress));
  } else if (!up) cross(0.75);
  else if (life?.isEjected || life?.isHealthy === false || isFrozen(replica) || slow > 1)
    line('impaired', 'warn', 0.44, ring(0.78));
  else line('ready', 'follower', 1.2, ring(0.4));
}

function lamps(replicas: readonly Replica[], width: number, columns: number, nowUs: number): Row {
  const pitch = width / columns;
  const size = Math.min(lampPitch, pitch);
  return {
    depth: Math.ceil(replicas.length / columns) * size,
    draw(id, { x, z }, picture) {
      replicas.forEach((replica, index) => {
        const at = { x: x + ((index % columns) + 0.5) * pitch, z: z + (Math.floor(index / columns) + 0.5) * size };
        drawLamp(`${id}/replica-${index}`, replica, at, 0.4 * size, nowUs, picture);
      });
    },
  };
}

function shardBars(shares: readonly number[], width: number, isHot: boolean): Row {
  const depth = 0.4;
  const pitch = width / shares.length;
  const most = Math.max(...shares);
  return {
    depth,
    draw(id, { x, z }, picture) {
      shares.forEach((share, shard) => {
        const height = share && Math.max(0.03, (depth * share) / Math.max(most, 2 / shares.length));
        const corner = { x: x + (shard + 0.15) * pitch, z: z + depth - height };
        drawBar(
          `${id}/shard-${shard}`,
          corner,
          0.7 * pitch,
          height,
          isHot && share === most ? 'warn-body' : 'client',
          picture,
        );
      });
    },
  };
}

/** Useful work, then the CPU time lost to contention as a thinner bar. */
function cpuGauge(cpu: number, slowdown: number, width: number): Row {
  const depth = 0.16;
  const useful = (width * cpu) / slowdown;
  return {
    depth,
    draw(id, { x, z }, picture) {
      drawBar(`${id}/idle`, { x: x + width * cpu, z }, width * (1 - cpu), depth, 'grid', picture);
      drawBar(`${id}/cpu`, { x, z }, useful, depth, 'client', picture);
      drawBar(
        `${id}/contention`,
        { x: x + useful, z: z + depth / 4 },
        width * cpu - useful,
        depth / 2,
        'fail',
        picture,
      );
    },
  };
}

export function drawFleet(recent: TimeWindow, at: number, layout: Layout, picture: PictureBuilder): void {
  const part = recent.state.config.nodes[at]!;
  const { life, usage } = recent.state.nodes[at]!.replicas[0] ?? {};
  if (part.kind === 'clients' || part.replicas === 0 || !(life || usage || isSharded(part))) return;
  const replicas = replicasOf(recent.state, at);
  const { x, z, form } = layout.places[at]!;
  const width = Math.min(Math.max(1, form.width - 2 * padding), Math.max(1, replicas.length * lampPitch));
  const lines = Math.ceil(Math.sqrt((replicas.length * 0.19) / width));
  const rows = [
    isSharded(part) ? shardBars(shardLoads(recent, at), width, hotShard(recent, at) !== undefined) : [],
    life || replicas.length > 1 ? lamps(replicas, width, Math.ceil(replicas.length / lines), recent.nowUs) : [],
    usage ? cpuGauge(cpuOf(recent, at) ?? 0, slowdownOf(recent, at) ?? 1, width) : [],
  ].flat();
  const depth = sumOf(rows, (row) => row.depth + padding) + padding;
  // Under an id of the part's own, the scene would move the panel with the body, but not the lines on it.
  const id = `at/${part.id}/fleet`;
  const back = (z + form.depth / 2 - form.panel + 0.15) * FORESHORTENING;
  const points = onFloor(block({ x, z: back + depth / 2 }, width + 2 * padding, depth));
  picture.paint({ form: 'area', id, tone: 'pill', edge: 'link', points });
  let next = back + padding;
  for (const row of rows) {
    row.draw(id, { x: x - width / 2, z: next }, picture);
    next += row.depth + padding;
  }
}

/** The label for replicas that are restarting, out of rotation, or down but still in it. */
export function absenceFault({ state }: Pick<TimeWindow, 'state'>, at: number): FaultLabel | undefined {
  const replicas = replicasOf(state, at);
  const unnoticed = replicas.filter(isUnnoticed).length;
  if (unnoticed > 0) return { key: 'unnoticed', role: 'fail', values: { count: unnoticed } };
  const absent = replicas.filter(({ up, life }) => !up || life?.isEjected);
  const isReturning = (replica: Replica): boolean => isStarting(replica) || replica.life?.phase === 'backoff';
  if (!absent.some((replica) => replica.up || isReturning(replica))) return undefined;
  const values = { count: absent.length, replicas: replicas.length };
  if (absent.every(isStarting)) return { key: 'starting', role: 'warn', values };
  return { key: absent.every(isReturning) ? 'restarting' : 'unready', role: 'fail', values };
}

export function loadFault(recent: TimeWindow, at: number): FaultLabel | undefined {
  if (hotShard(recent, at)) return { key: 'hot-shard', role: 'warn' };
  return (
    contention(recent, at) && { key: 'contention', role: 'warn', values: { factor: rounded(slowdownOf(recent, at)!) } }
  );
}
