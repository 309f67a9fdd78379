/** The view with the ring hidden: a row of servers, each on a pier with its keys in front of it. */
import { serverId } from '../../models/hash-ring/state.ts';
import { block } from '../../scene/ground/outlines.ts';
import type { Floor, PictureBuilder } from '../../scene/picture.ts';
import { shows } from '../../story/picture/layers.ts';
import { loadOf, ownerRole } from './hash-ring.racks.ts';
import { drawMoved } from './hash-ring.moved.ts';
import type { RingMoment } from './hash-ring.types.ts';

/** In world units. */
const size = { row: 7.6, server: 2.3, keysBack: -0.2, keysDepth: 3.4, back: -2.9, front: 3.2 } as const;
const serverZ = -1.9;
/** Above the first count, keys are plain blocks. Above the second, they are sampled evenly. */
const [maxShaped, maxKeys] = [64, 200];

/** The previous owner of each key that a server gained in the last change. The key keeps that owner's colour. */
function originsOf({ lastMove, lastChange }: RingMoment['state'], server: number): readonly number[] {
  const gained =
    lastChange?.kind === 'rebuild' ? [] : (lastMove?.pairs ?? []).filter(({ to }) => to === serverId(server));
  return gained.flatMap(({ from, count }) => Array<number>(count).fill(Number(from?.slice(1) ?? server)));
}

function drawKeys(
  { state, nowUs }: RingMoment,
  places: ReadonlyMap<number, Floor>,
  width: number,
  picture: PictureBuilder,
) {
  const { owners } = state.placement;
  const every = Math.max(1, Math.ceil(owners.length / maxKeys));
  const moved = new Map(state.handOvers.map((handOver) => [handOver.key, handOver]));
  const held = new Map([...places.keys()].map((server): [number, number[]] => [server, []]));
  for (let key = 0; key < owners.length; key += every) {
    const move = moved.get(key);
    held.get(move && nowUs < move.startUs ? move.from : owners[key]!)?.push(key);
  }
  const most = Math.max(1, ...[...held.values()].map(({ length }) => length));
  const columns = Math.max(Math.round(width / 0.6), Math.ceil(Math.sqrt((most * width * 0.85) / size.keysDepth)));
  const pitch = width / columns;
  const rowPitch = Math.min(1.25 * pitch, size.keysDepth / Math.ceil(most / columns));
  for (const [server, keys] of held) {
    const origins = every === 1 ? originsOf(state, server) : [];
    keys.forEach((key, at) => {
      const mark = {
        id: `key/${key}`,
        node: serverId(server),
        x: places.get(server)!.x + ((at % columns) + 0.5) * pitch - width / 2,
        z: size.keysBack + (Math.floor(at / columns) + 0.5) * rowPitch,
        role: ownerRole(origins[keys.length - 1 - at] ?? server),
        shadow: false,
      };
      if (owners.length <= maxShaped) picture.prop({ ...mark, body: 'key', size: pitch * 0.92 });
      else picture.solid({ ...mark, shape: 'block', width: pitch * 0.76, height: pitch * 0.4 });
    });
  }
}

export function drawBins(moment: RingMoment, picture: PictureBuilder): void {
  const { state, nowUs, name, text, selected } = moment;
  const pitch = Math.min(size.server, size.row / state.servers.length);
  const [width, depth] = [size.row + 0.2, 2 * size.front];
  picture.plate({ shape: 'rectangle', width, depth, radius: 0.3, headroom: 1.3, crop: { x: 0, z: 0 } });
  const places = new Map(
    state.servers.map(({ number }, at, { length }) => [number, { x: (at - (length - 1) / 2) * pitch, z: serverZ }]),
  );
  for (const server of state.servers) {
    const [id, at] = [serverId(server.number), places.get(server.number)!];
    const percent = Math.round(loadOf(state, server, false).part * 100);
    picture.node({
      id,
      role: server.up ? ownerRole(server.number) : 'crashed',
      ...at,
      inlay: name(id),
      caption: server.up && shows(moment, 'shares') ? text('hash-ring.percent', { percent }) : '',
      spoken: server.up ? text('hash-ring.spoken-keys', { percent }) : text('hash-ring.spoken-down'),
      scale: Math.min(1, pitch / 1.6),
      selected: selected === id,
    });
    const front = shows(moment, 'keys') ? size.front : size.keysBack;
    const outline = block({ x: at.x, z: (size.back + front) / 2 }, pitch * 0.9, front - size.back);
    picture.island({ id: `${id}/pier`, outline });
  }
  if (shows(moment, 'keys')) drawKeys(moment, places, pitch * 0.84, picture);
  drawMoved(moment, picture, size.front + 1.2);
  for (const { id, key, owner, startUs, endUs } of state.walks) {
    const to = places.get(owner);
    if (!to || nowUs >= endUs) continue;
    picture.packet({
      id,
      shape: 'key',
      role: 'key',
      path: { kind: 'line', from: { x: 0, z: size.front }, to },
      share: (nowUs - startUs) / Math.max(1, endUs - startUs),
      label: key,
      spoken: text('hash-ring.key-spoken', { key, owner: name(serverId(owner)) }),
    });
  }
}
