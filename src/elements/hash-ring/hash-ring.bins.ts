/** The view with the ring hidden: a row of servers, each with its keys in front of it. */
import { serverId } from '../../models/hash-ring/state.ts';
import { tray } from '../../scene/kits/tray.ts';
import type { Floor, PictureBuilder } from '../../scene/picture.ts';
import { shows } from '../../story/picture/layers.ts';
import { loadOf, ownerRole } from './hash-ring.columns.ts';
import { drawMoved } from './hash-ring.moved.ts';
import type { RingMoment } from './hash-ring.types.ts';

/** In world units. */
const size = { row: 7.4, server: 1.85, trayBack: -0.55, trayDepth: 2.5, plateDepth: 6.4 } as const;
const serverZ = -1.65;
/** Above this count, keys are sampled evenly. */
const maxKeys = 200;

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
  const columns = Math.max(Math.round(width / 0.4), Math.ceil(Math.sqrt((most * width) / (size.trayDepth - 0.4))));
  const pitch = width / columns;
  for (const [server, keys] of held) {
    const origins = every === 1 ? originsOf(state, server) : [];
    keys.forEach((key, at) => {
      picture.solid({
        id: `key/${key}`,
        node: serverId(server),
        shape: 'block',
        x: places.get(server)!.x + ((at % columns) + 0.5) * pitch - width / 2,
        z: size.trayBack + 0.06 + (Math.floor(at / columns) + 0.5) * pitch,
        y: 0.004,
        width: pitch * 0.76,
        height: pitch * 0.4,
        role: ownerRole(origins[keys.length - 1 - at] ?? server),
        shadow: false,
      });
    });
  }
}

export function drawBins(moment: RingMoment, picture: PictureBuilder): void {
  const { state, nowUs, name, text, selected } = moment;
  const pitch = Math.min(size.server, size.row / state.servers.length);
  const plate = { width: size.row + 0.7, depth: size.plateDepth, radius: 0.9, dots: true, crop: { x: 0, z: 0 } };
  picture.plate({ shape: 'rectangle', ...plate });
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
      scale: Math.min(1, pitch / 1.3),
      selected: selected === id,
    });
    const z = size.trayBack + size.trayDepth / 2;
    if (shows(moment, 'keys'))
      tray(picture, { id: `${id}/keys`, x: at.x, z, width: pitch * 0.92, depth: size.trayDepth });
  }
  if (shows(moment, 'keys')) drawKeys(moment, places, pitch * 0.86, picture);
  drawMoved(moment, picture, size.plateDepth / 2 - 0.6);
  for (const { id, key, owner, startUs, endUs } of state.walks) {
    const to = places.get(owner);
    if (!to || nowUs >= endUs) continue;
    picture.packet({
      id,
      shape: 'key',
      role: 'key',
      path: { kind: 'line', from: { x: 0, z: size.plateDepth / 2 }, to },
      share: (nowUs - startUs) / Math.max(1, endUs - startUs),
      label: key,
      spoken: text('hash-ring.key-spoken', { key, owner: name(serverId(owner)) }),
    });
  }
}
