/** The cable between two replicas, and the fall of a message that it no longer carries. */
import { isCut } from '../../../models/kernel/network-state.ts';
import { defineBody } from '../../../scene/bodies/body.ts';
import { tube } from '../../../scene/bodies/parts.ts';
import type { Pair } from '../../../scene/bodies/parts.ts';
import { packetPoint } from '../../../scene/packet-path.ts';
import type { Floor, PacketMark, PictureBuilder } from '../../../scene/picture.ts';
import type { CapMoment } from '../cap-theorem.types.ts';
import { placeOf } from './layout.ts';
import type { Layout } from './layout.ts';

const HEIGHT = 0.42;

export function drawCable({ state: { network } }: CapMoment, layout: Layout, picture: PictureBuilder): void {
  if (!layout.cable) return;
  const [from, to] = layout.cable;
  const { x, z } = placeOf(layout, from);
  const isSnapped = isCut(network, from, to) || isCut(network, to, from);
  // The distance from the middle to a replica's side.
  const end = Math.round((Math.abs(x) - 0.55 * layout.scale) * 10) / 10;
  const snapped: Pair[] = [
    [end, HEIGHT],
    [0.95, HEIGHT],
    [0.68, 0.36],
    [0.52, 0.18],
    [0.45, -0.2],
  ];
  const path: Pair[] = isSnapped
    ? snapped
    : [
        [end, HEIGHT],
        [0, HEIGHT],
      ];
  const body = defineBody(`${isSnapped ? 'snapped-' : ''}cable-${end}`, () =>
    [-1, 1].map((side) =>
      tube(
        'tone',
        0.09,
        path.map(([x, y]): Pair => [side * x, y]),
      ),
    ),
  );
  picture.prop({
    id: `${from}-${to}/${isSnapped ? 'snapped' : 'cable'}`,
    body,
    role: 'replica',
    x: 0,
    z,
    shadow: false,
  });
}

/** A dotted arrow from the top of the sender to a packet on its way down the chasm. */
export function drawFall(packet: PacketMark, picture: PictureBuilder): void {
  if (packet.path.kind !== 'line') return;
  const from: Floor = packet.path.from;
  const to = packetPoint(packet);
  const side = Math.sign(from.x);
  picture.paint({
    form: 'line',
    id: 'cut/fall',
    tone: 'text',
    width: 0.09,
    dash: 'dots',
    smooth: true,
    arrow: true,
    over: true,
    points: [
      { x: from.x - 1.05 * side, y: 1.6, z: from.z },
      { x: 0.55 * side, y: 1.6, z: from.z + 0.5 },
      { x: to.x + 0.05 * side, y: to.y + 0.85, z: to.z },
    ],
  });
}
