/** Draws all the workers of a part: a cell for each, or a bar if they are too many to count. */
import type { SystemState, Replica } from '../../../models/system/state.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import type { Unit } from './bodies.ts';
import { BODY } from './footprints.ts';
import { terraceOf } from './ground.ts';
import type { Part } from './inputs.ts';

const COLUMNS = 10;
const ROWS = 2;
const DEPTH = 0.9;

const isSluggish = ({ slow, frozenSinceUs }: Replica): boolean => slow > 1 || frozenSinceUs !== null;

/** The calls of a part that wait for a slow or frozen callee. */
const stuckAt = ({ config, links, nodes }: SystemState, at: number): number =>
  config.links.reduce(
    (sum, { from, to, kind = 'call', fanOut }, link) =>
      from === at && kind === 'call' && nodes[to]!.replicas.every(isSluggish) ? sum + links[link]!.open / fanOut : sum,
    0,
  );

export function drawWorkers(state: SystemState, part: Part, units: readonly Unit[], picture: PictureBuilder): void {
  const { config, place, read } = part;
  const { feet, size, width: whole } = place.form;
  const width = feet.length > 1 ? BODY.width * size - 0.1 : whole;
  const groups = feet.length > 1 ? units.map(({ replicas }) => replicas) : [units.flatMap(({ replicas }) => replicas)];
  const stuckShare = Math.min(1, stuckAt(state, part.at) / (read.busy || 1));
  groups.forEach((replicas, body) => {
    const count = replicas.filter(({ up }) => up).length * config.workers;
    const busy = replicas.reduce((sum, replica) => sum + replica.busy, 0);
    // Those that wait for such a callee have the colour of its tag.
    const stuck = Math.round(stuckShare * busy);
    const left = place.x + feet[body]!.x - width / 2;
    const back = place.z + feet[body]!.z + (BODY.depth * size) / 2 + 0.25;
    const cell = (name: string | number, tone: string, from: number, to: number, row: number, rows: number): void => {
      const near = back + (DEPTH * row) / rows;
      const far = back + (DEPTH * (row + 1)) / rows - 0.06;
      const points = terraceOf(left + width * from, left + width * to - 0.03, near, far, 0.01);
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
        if (some > 0) cell(tone, tone, 0, Math.max(0.05, Math.min(1, some / count)), 0.2, 1.5);
      return;
    }
    const rows = count > 2 * COLUMNS * (width / 4) ? ROWS : 1;
    const columns = Math.max(4, Math.ceil(count / rows));
    const indent = (columns - Math.ceil(count / rows)) / 2;
    for (let n = 0; n < count; n += 1) {
      const column = indent + Math.floor(n / rows);
      const tone = n < stuck ? 'warn-body' : n < busy ? 'client' : 'lane';
      cell(n, tone, column / columns, (column + 1) / columns, n % rows, rows > 1 ? rows : 1.4);
    }
  });
}
