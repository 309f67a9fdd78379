/** The town's ground: a pillar for each participant or box, bridges, and the chasms of `network = cut`. */
import type { Holding } from '../../../../models/script/holdings.ts';
import { idOf } from '../../../../models/script/script.ts';
import type { Message } from '../../../../models/script/script.ts';
import { causeway } from '../../../../scene/ground/outlines.ts';
import { crackAt } from '../../../../scene/kits/banks.ts';
import { roundedBox } from '../../../../scene/kits/sketch.ts';
import type { Sketch } from '../../../../scene/kits/sketch.ts';
import type { Box } from '../../../../scene/layout/boxes.ts';
import type { Pair } from './arrangement.ts';
import { grown, union } from './boxes.ts';
import type { Town } from './plan.ts';
import { groundUnder } from './station.ts';
import { along, routeBetween } from './ways.ts';

/** With more, the bridges would hide the pillars. Each message still has its arrow. */
const mostRoads = 14;

const isOpen = ({ value }: Holding): boolean => value.text === 'cut';

/** A crack across the middle of one road, or its seam. A chasm would also cut the roads beside it. */
function drawCrack(sketch: Sketch, town: Town, cut: Holding): void {
  const { way } = routeBetween(town, cut.owner, cut.peer);
  const before = along(way, 0.4);
  const at = along(way, 0.5);
  const after = along(way, 0.6);
  const length = Math.hypot(after.x - before.x, after.y - before.y);
  const dx = (after.x - before.x) / length;
  const dy = (after.y - before.y) / length;
  const points = crackAt(0, -20, 20).map(({ x, z }) =>
    sketch.floor({ x: at.x + 18 * x * dx - z * dy, y: at.y + 18 * x * dy + z * dx }),
  );
  const look = isOpen(cut) ? { tone: 'fail', width: 0.1 } : ({ tone: 'link', width: 0.04, dash: 'dash' } as const);
  sketch.picture.paint({ id: `cut-${cut.owner}-${cut.peer}`, form: 'line', points, over: true, ...look });
}

function drawRoad({ picture, floor }: Sketch, town: Town, [a, b]: Pair, isCut: boolean): void {
  const { road, way, isBlocked } = routeBetween(town, a, b);
  const id = `road/${idOf(a)}>${idOf(b)}`;
  const { side } = town.sites.get(a)!;
  const isShared = side !== 0 || town.districts.some(({ members }) => members.includes(a) || members.includes(b));
  const line = { id, form: 'line', tone: 'plate-edge' } as const;
  // On shared ground it is a path, and behind another participant only a thread.
  if (isBlocked && !isCut) return picture.paint({ ...line, points: way.map(floor), width: 0.1, dash: 'dash' });
  if (isShared && !isCut && side === town.sites.get(b)!.side)
    picture.paint({ ...line, points: way.map(floor), width: 0.14, opacity: 0.7 });
  if (isBlocked || side !== 0) return;
  const middle = road.indexOf(way[way.length >> 1]!);
  for (const [at, part] of (isCut ? [road.slice(0, middle - 1), road.slice(middle + 1)] : [road]).entries()) {
    const path = part.filter((_, point) => (point % 4 === 0 && point < part.length - 2) || point === part.length - 1);
    const outline = causeway(path.map(floor), town.roads.length > 4 ? 0.36 : 0.46);
    if (path.length > 1) picture.island({ id: `${id}/${isCut ? at : 'whole'}`, outline, drop: 0.14 });
  }
}

/**
 * @param cuts - The links that are cut, or were.
 * @param ending - What is held at the end of this branch. A pillar has no ground for the names of other branches.
 * @param links - The messages and cuts of this branch. Only they get a road.
 */
export function drawGround(
  sketch: Sketch,
  town: Town,
  cuts: readonly Holding[],
  ending: readonly Holding[],
  links: readonly Pick<Message, 'from' | 'to'>[],
): void {
  const { picture, floor } = sketch;
  const sites = [...town.sites.values()];
  const isParted = sites.some(({ side }) => side !== 0);
  const island = (id: string, box: Box, radius: number): void =>
    picture.island({ id, outline: roundedBox(box, radius).map(floor), drop: 1.1 });
  if (isParted) {
    const all = union([...sites.map(({ ground }) => ground), ...town.districts.map(({ ground }) => ground)]);
    island('left', { ...all, right: 2 }, 26);
    island('right', { ...all, left: -2 }, 26);
    island('waist', { ...grown(all, 0, -12), left: -40, right: 40 }, 4);
    const points = crackAt(0, floor({ x: 0, y: all.top + 14 }).z, floor({ x: 0, y: all.bottom - 14 }).z);
    for (const cut of cuts) picture.wall({ id: 'chasm', points, gap: 0.6, state: isOpen(cut) ? 'open' : 'healed' });
  } else {
    for (const {
      solids,
      slots,
      scale,
      resident: { participant },
    } of sites) {
      if (town.districts.some(({ members }) => members.includes(participant))) continue;
      const isUsed = (keys: readonly string[]) =>
        ending.some(({ owner, value }) => owner === participant && keys.includes(value.name));
      const used = solids.filter((_, at) => at < 2 || isUsed(slots[at - 2]!.keys));
      island(`${idOf(participant)}/pillar`, groundUnder(used, scale), 24);
    }
    for (const [at, { ground }] of town.districts.entries()) island(`box-${at}`, ground, 22);
    for (const cut of cuts) drawCrack(sketch, town, cut);
  }
  const used = town.roads.filter(([a, b]) =>
    links.some(({ from, to }) => Math.min(from, to) === a && Math.max(from, to) === b),
  );
  for (const pair of used.length > mostRoads ? [] : used)
    drawRoad(
      sketch,
      town,
      pair,
      cuts.some((cut) => isOpen(cut) && cut.owner === pair[0] && cut.peer === pair[1]),
    );
  for (const [at, { title }] of town.districts.entries())
    sketch.write(`box-${at}`, title.lines.join('\n'), title, { size: title.size, weight: title.weight }, 'muted');
}
