/** Which shapes the marks of a picture have, in the order in which they lie over each other. */
import { timerAside } from '../is-same.ts';
import type { Picture } from '../picture.ts';
import { GAUGE } from '../shapes.ts';
import { isGround } from '../solid-shapes.ts';
import {
  drawGaugeFloor,
  drawHalo,
  drawLink,
  drawNodeFloor,
  drawPacketFloor,
  drawRingFloor,
  drawSpecks,
  drawTimer,
  drawTrace,
  drawTraceRings,
  drawTrail,
  drawTray,
  drawWallFloor,
  drawWallSheet,
} from './ground.ts';
import { packetSize } from '../packet-looks.ts';
import { drawGauge, drawLane, drawNode, drawPacket } from './standing.ts';
import type { Company, Studio } from './studio.ts';
import { drawPaint, drawSolid, drawSolidFloor } from './vocabulary.ts';

/** Marks that are drawn in the same colours. */
export interface Part {
  readonly picture: Picture;
  readonly studio: Studio;
}

/** Adds marks of a kind. `also`: what their shapes follow from besides them. */
export type Add = <Mark extends { readonly id: string }>(
  kind: string,
  marks: readonly Mark[],
  draw: (company: Company, mark: Mark) => void,
  also?: unknown,
) => void;

export function addFloors({ picture, studio }: Part, add: Add): void {
  const { paints, halos, nodes, links, walls, rings, traces, specks, lanes, gauges, solids, packets } = picture;
  add('area', paints.filter(isGround), ({ floor }, paint) => drawPaint(floor, studio, paint));
  add(
    'pool',
    halos.filter(({ kind }) => kind === 'pool'),
    ({ floor }, halo) => drawHalo(floor, studio, halo),
  );
  add('node floor', nodes.map(timerAside), ({ floor }, node) => drawNodeFloor(floor, studio, node));
  add(
    'timer',
    nodes.filter(({ timer }) => timer),
    ({ floor }, node) => drawTimer(floor, studio, node),
  );
  add(
    'paint',
    paints.filter((paint) => !paint.over && !isGround(paint)),
    ({ floor }, paint) => drawPaint(floor, studio, paint),
  );
  add('link', links, ({ floor }, link) => drawLink(floor, studio, link));
  add('wall floor', walls, ({ floor }, wall) => drawWallFloor(floor, studio, wall));
  add('wall', walls, ({ floor }, wall) => drawWallSheet(floor, studio, wall));
  add('ring floor', rings, ({ floor }, ring) => drawRingFloor(floor, studio, ring));
  add('trace', traces, ({ floor }, trace) => drawTrace(floor, studio, trace));
  add('specks', specks, ({ floor }, each) => drawSpecks(floor, studio, each));
  add('tray', lanes, ({ floor }, lane) => drawTray(floor, studio, lane));
  add('gauge floor', gauges, ({ floor }, gauge) => drawGaugeFloor(floor, studio, gauge, gauge.width ?? GAUGE.width));
  add('solid floor', solids, ({ floor }, solid) => drawSolidFloor(floor, studio, solid));
  add(
    'halo',
    halos.filter(({ kind }) => kind !== 'pool'),
    ({ floor }, halo) => drawHalo(floor, studio, halo),
  );
  add('packet floor', packets, ({ floor }, packet) => drawPacketFloor(floor, studio, packet));
}

export function addStanding({ picture, studio }: Part, add: Add): void {
  const { paints, nodes, rings, traces, lanes, gauges, solids, packets } = picture;
  add('trace rings', traces, ({ overlay }, trace) => drawTraceRings(overlay, studio, trace, rings), rings);
  add('node', nodes.map(timerAside), (company, node) => drawNode(company, studio, node));
  add('lane', lanes, (company, lane) => drawLane(company, studio, lane));
  add('gauge', gauges, (company, gauge) => drawGauge(company, studio, gauge));
  add('solid', solids, (company, solid) => drawSolid(company, studio, solid));
  add('packet', packets, (company, packet) => {
    if (!packet.plain) drawTrail(company.overlay, studio, packet, packetSize(studio, packet));
    drawPacket(company, studio, packet);
  });
  add(
    'over',
    paints.filter(({ over }) => over),
    ({ overlay }, paint) => drawPaint(overlay, studio, paint),
  );
}
