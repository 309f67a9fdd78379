/** A status panel behind a part: a lamp for each replica, a bar for each shard, and a CPU gauge. */
import { rounded } from '../../models/system/diagnosis/causes.ts';
import { contention, hotShard } from '../../models/system/fleet/findings.ts';
import { cpuOf, slowdownOf } from '../../models/system/fleet/readouts.ts';
import { isSharded } from '../../models/system/fleet/shards.ts';
import { shardLoads } from '../../models/system/measures/shard-load.ts';
import { isFrozen, isStarting, isUnnoticed, replicasOf } from '../../models/system/requests/reach.ts';
import type { Replica } from '../../models/system/state.ts';
import type { TimeWindow } from '../../models/system/measures/window.ts';
import { sumOf } from '../../models/system/measures/window.ts';
import { cornersAt } from '../../scene/kits/tray.ts';
import type { PictureBuilder, Point } from '../../scene/picture.ts';
import type { Fault } from './fault-marks.ts';
import { drawCross } from './fault-marks.ts';
import type { Layout } from './layout.ts';

interface Row {
  readonly depth: number;
  /** @param corner - The back left corner of the row. */
  draw(id: string, corner: Point, picture: PictureBuilder): void;
}

const padding = 0.07;
const lampPitch = 0.26;

function drawBar(
  id: string,
  { x, y, z }: Point,
  width: number,
  depth: number,
  tone: string,
  picture: PictureBuilder,
): void {
  if (width <= 0 || depth <= 0) return;
  const points = [
    { x, y, z },
    { x: x + width, y, z },
    { x: x + width, y, z: z + depth },
    { x, y, z: z + depth },
  ];
  picture.paint({ form: 'area', id, tone, over: true, points });
}

/**
 * A dot if serving, a ring if impaired or out of rotation, a growing arc while starting, or a cross if down. The cross
 * has a ring while the replica still gets calls.
 */
function drawLamp(
  id: string,
  replica: Replica,
  at: Point,
  radius: number,
  nowUs: number,
  picture: PictureBuilder,
): void {
  const { life, up, slow } = replica;
  const ring = { form: 'ring', at, radius: 0.78 * radius, width: 0.44 * radius, over: true } as const;
  if (isUnnoticed(replica)) {
    picture.paint({ ...ring, id: `${id}/unnoticed`, tone: 'fail', radius: 1.05 * radius, width: 0.25 * radius });
    drawCross(id, at, 0.6 * radius, 'fail', picture);
  } else if (life && isStarting(replica)) {
    const progress = life.phase === 'booting' ? (nowUs - life.sinceUs) / (life.untilUs - life.sinceUs) : 1;
    picture.paint({ ...ring, id: `${id}/starting`, tone: 'client', to: 0.2 + 0.55 * progress });
  } else if (!up) drawCross(id, at, 0.8 * radius, 'fail', picture);
  else if (life?.isEjected || life?.isHealthy === false || isFrozen(replica) || slow > 1)
    picture.paint({ ...ring, id: `${id}/impaired`, tone: 'warn' });
  else picture.paint({ ...ring, id: `${id}/ready`, tone: 'follower', radius: radius / 2, width: radius });
}

function lamps(replicas: readonly Replica[], width: number, columns: number, nowUs: number): Row {
  const pitch = width / columns;
  const size = Math.min(lampPitch, pitch);
  return {
    depth: Math.ceil(replicas.length / columns) * size,
    draw(id, { x, y, z }, picture) {
      replicas.forEach((replica, index) => {
        const at = { x: x + ((index % columns) + 0.5) * pitch, y, z: z + (Math.floor(index / columns) + 0.5) * size };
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
    draw(id, { x, y, z }, picture) {
      shares.forEach((share, shard) => {
        const height = share && Math.max(0.03, (depth * share) / Math.max(most, 2 / shares.length));
        const corner = { x: x + (shard + 0.15) * pitch, y, z: z + depth - height };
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
    draw(id, { x, y, z }, picture) {
      drawBar(`${id}/idle`, { x: x + width * cpu, y, z }, width * (1 - cpu), depth, 'grid', picture);
      drawBar(`${id}/cpu`, { x, y, z }, useful, depth, 'client', picture);
      drawBar(
        `${id}/contention`,
        { x: x + useful, y, z: z + depth / 4 },
        width * cpu - useful,
        depth / 2,
        'fail',
        picture,
      );
    },
  };
}

/** Returns the position for the part's label, or undefined if it needs no panel. */
export function drawFleet(recent: TimeWindow, at: number, layout: Layout, picture: PictureBuilder): Point | undefined {
  const part = recent.state.config.nodes[at]!;
  const { life, usage } = recent.state.nodes[at]!.replicas[0] ?? {};
  if (part.kind === 'clients' || !(life || usage || isSharded(part))) return undefined;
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
  const id = `${part.id}/fleet`;
  const y = part.kind === 'database' ? 0.7 : 0.45;
  const back = z - form.depth / 2 - depth + 0.1;
  const points = cornersAt(x, back + depth / 2, width + 2 * padding, depth, 0.1).map((point) => ({ ...point, y }));
  picture.paint({ form: 'area', id, tone: 'plate', edge: 'link', over: true, points });
  let next = back + padding;
  for (const row of rows) {
    row.draw(id, { x: x - width / 2, y: y + 0.01, z: next }, picture);
    next += row.depth + padding;
  }
  if (layout.cards) return { x, y, z: back - 0.26 };
  // A road from above pushes the label aside, and it must not land on the panel.
  return { x, y, z: back - (layout.isDown ? 1.5 * layout.spot.z : 0) };
}

/** The label for replicas that are restarting, out of rotation, or down but still in it. */
export function absenceFault({ state }: Pick<TimeWindow, 'state'>, at: number): Fault | undefined {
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

export function loadFault(recent: TimeWindow, at: number): Fault | undefined {
  if (hotShard(recent, at)) return { key: 'hot-shard', role: 'warn' };
  return (
    contention(recent, at) && { key: 'contention', role: 'warn', values: { factor: rounded(slowdownOf(recent, at)!) } }
  );
}
