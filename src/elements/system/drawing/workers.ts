/** Draws all the workers of a part: a cell for each, or a bar if they are too many to count. */
import type { SystemState, Replica } from '../../../models/system/state.ts';
import { sumOf } from '../../../models/system/measures/window.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { shownNumber } from '../../../story/text/number-text.ts';
import type { SystemMoment } from '../system.types.ts';
import type { Unit } from './bodies.ts';
import { BODY, outlineOf } from './footprints.ts';
import type { Part } from './inputs.ts';
import { quiet, usualRate } from './routes.ts';

const COLUMNS = 10;
const ROWS = 2;
const DEPTH = 0.7;

const isSluggish = ({ slow, frozenSinceUs }: Replica): boolean => slow > 1 || frozenSinceUs !== null;

/** The replica of each worker that waits for a slow or frozen callee. Undefined if the part has no such callee. */
function stuckAt({ config, nodes, calls, jobs }: SystemState, at: number): number[] | undefined {
  const isSlow = config.links.map(
    ({ from, to, kind = 'call' }) =>
      from === at && kind === 'call' && nodes[to]!.able > 0 && nodes[to]!.replicas.every(isSluggish),
  );
  if (!isSlow.includes(true)) return undefined;
  const workers = new Map<number, number>();
  for (const { link, by, from } of calls.values()) if (isSlow[link] && jobs.get(by)?.call) workers.set(by, from);
  return [...workers.values()];
}

/** Workers that were removed still finish their requests, but are not among those that the part has. */
export const busyOf = ({ config, node }: Part, replicas: readonly Replica[] = node.replicas): number =>
  sumOf(replicas, ({ busy, isLeaving }) => (isLeaving ? 0 : Math.min(busy, config.workers)));

/** In steady traffic, the count of one instant is noise, and would contradict the `utilisation` readout. */
const meanOf = (state: SystemState, { read }: Part): number | null =>
  usualRate(state) > quiet ? (read.utilisation ?? 0) : null;

/** @param isFirst - The first part with workers says what the cells are. On a phone, the others speak only if busy. */
export function workersCaption({ state, text, tall }: SystemMoment, part: Part, isFirst: boolean): string {
  const blocked = stuckAt(state, part.at);
  if (blocked) return text('system.blocked-workers', { count: Math.min(blocked.length, busyOf(part)) });
  const mean = meanOf(state, part);
  if (mean === null) return text('system.busy-workers', { busy: busyOf(part), workers: part.read.workers });
  const percent = shownNumber(mean, 'share');
  if (isFirst) return text('system.workers-share', { percent });
  return tall && mean < 0.5 ? '' : text('system.busy-share', { percent });
}

export function drawWorkers(state: SystemState, part: Part, units: readonly Unit[], picture: PictureBuilder): void {
  const { config, place, read } = part;
  const { feet, size, width: whole } = place.form;
  const width = feet.length > 1 ? BODY.width * size - 0.1 : whole;
  const groups = feet.length > 1 ? units.map(({ replicas }) => replicas) : [units.flatMap(({ replicas }) => replicas)];
  const blocked = stuckAt(state, part.at);
  const now = busyOf(part) / (read.workers || 1);
  const share = blocked ? now : (meanOf(state, part) ?? now);
  let filled = 0;
  groups.forEach((replicas, body) => {
    const count = replicas.filter(({ up }) => up).length * config.workers;
    const own = busyOf(part, replicas);
    // The cells add up to the caption, but a replica that is busier than the others still looks so.
    const before = Math.round(filled);
    filled += share > now ? count - ((count - own) * (1 - share)) / (1 - now) : (own * share) / (now || 1);
    const busy = Math.round(filled) - before;
    // Those that wait for a slow or frozen callee have the colour of its tag.
    const stuck = blocked?.filter((at) => replicas.some((replica) => replica.at === at)).length ?? 0;
    const left = place.x + feet[body]!.x - width / 2;
    const back = place.z + feet[body]!.z + (BODY.depth * size) / 2 + 0.25;
    picture.room({
      id: `${config.id}/workers-${body}`,
      x: left + width / 2,
      z: back + DEPTH / 2,
      width,
      depth: DEPTH - 0.2,
    });
    const cell = (name: string | number, tone: string, from: number, to: number, row: number, rows: number): void => {
      const near = back + (DEPTH * row) / rows;
      const far = back + (DEPTH * (row + 1)) / rows - 0.06;
      const points = outlineOf(left + width * from, left + width * to - 0.03, near, far, 0.03);
      picture.paint({
        form: 'area',
        id: `${config.id}/worker-${body}-${name}`,
        tone,
        edge: 'link',
        points,
        moves: true,
      });
    };
    if (count > COLUMNS * ROWS) {
      for (const [tone, some] of Object.entries({ lane: count, client: busy, 'warn-body': stuck }))
        if (some > 0) cell(tone, tone, 0, Math.max(0.05, Math.min(1, some / count)), 0, 1.2);
      return;
    }
    const rows = count > 2 * COLUMNS * (width / 4) ? ROWS : 1;
    const columns = Math.max(4, Math.ceil(count / rows));
    const indent = (columns - Math.ceil(count / rows)) / 2;
    for (let n = 0; n < count; n += 1) {
      const column = indent + Math.floor(n / rows);
      const tone = n < stuck ? 'warn-body' : n < busy ? 'client' : 'lane';
      cell(n, tone, column / columns, (column + 1) / columns, n % rows, rows > 1 ? rows : 1.2);
    }
  });
}
