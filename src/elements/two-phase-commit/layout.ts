/** Floor positions of the machines, and of the things beside them. */
import type { TwoPhaseCommitState } from '../../models/two-phase-commit/state.ts';
import type { Floor, Plate } from '../../scene/picture.ts';
import { isSparse, showsNode } from '../../story/picture/layers.ts';
import type { CommitMoment } from './two-phase-commit.types.ts';

export interface Layout {
  readonly plate: Plate;
  readonly places: ReadonlyMap<string, Floor>;
  /** Scale of the machines and their pillars. */
  readonly scale: number;
  /** In the close form, how far to each side of a machine its things stand. Otherwise 0. */
  readonly spread: number;
  /** Scale of the coordinators, where a row of them must leave room for their disks. */
  readonly coordinatorScale?: number;
}

export const pillarRadius = 1.05;

/** Participants stand in one row, or in two. The back row then leaves a gap for the bridges to the front row. */
export function layoutOf({ coordinators, participants }: TwoPhaseCommitState, tall: boolean): Layout {
  const ids = [...participants.keys()];
  const back = ids.length <= (tall ? 4 : 6) ? [] : ids.splice(0, ids.length > 6 ? 4 : 2);
  const scale = back.length > 0 ? (tall ? 0.85 : 1) : ids.length > 3 ? 1 : 1.2;
  const radius = pillarRadius * scale;
  const pitch = 2 * radius + (tall ? 0.3 : ids.length > 4 ? 0.6 : 1.7) + (ids.length === 2 ? 1.8 : 0);
  const reach =
    (back.length > 0 ? (tall ? 12 : 10) : (tall && ids.length > 2) || coordinators.size > 1 ? 6.8 : 6) * scale;
  const places = new Map<string, Floor>();
  const row = (all: readonly string[], z: number, apart: number, gap = 0): void =>
    all.forEach((id, at) => {
      const step = at - (all.length - 1) / 2;
      places.set(id, { x: step * apart + (Math.sign(step) * gap) / 2, z });
    });
  row([...coordinators.keys()], -reach / 2, 2 * radius + (tall ? 0.5 : 2));
  row(back, coordinators.size > 1 ? 0.1 : -0.7, pitch, (back.length > 2 ? 1 : 2) * pitch - 0.6);
  row(ids, reach / 2, pitch);
  const width = 2 * (Math.max(3, ...[...places.values()].map(({ x }) => x)) + radius);
  // The front strip holds a second line of text.
  const depth = reach + 2 * radius + 1.4;
  return { plate: { shape: 'rectangle', width, depth, radius: 0.5 }, places, scale, spread: 0 };
}

/** The close form fills a phone's stage, and leaves room beside each machine for its row and its disk. */
function closeLayoutOf({ coordinators, participants }: TwoPhaseCommitState): Layout {
  const isShared = coordinators.size > 1;
  const isRoomy = participants.size < 3;
  const reach = isShared ? 5.2 : 6.6;
  const row = (ids: readonly string[], z: number, apart: number, shift = 0): [string, Floor][] =>
    ids.map((id, at) => [id, { x: (at - (ids.length - 1) / 2) * apart + shift, z }]);
  return {
    plate: {
      shape: 'rectangle',
      width: 10.4,
      depth: reach + 2.9,
      radius: 0.5,
      frontal: true,
      crop: { x: 0, z: 0 },
    },
    places: new Map([
      ...row([...coordinators.keys()], -reach / 2 - 0.3, 3.7, isShared ? 0.45 : 0),
      ...row([...participants.keys()], reach / 2 - 0.3, isRoomy ? 5.4 : 3.5),
    ]),
    scale: isRoomy && !isShared ? 1.25 : 1.05,
    spread: isRoomy ? 1.45 : 1,
    ...(isShared && { coordinatorScale: 0.9 }),
  };
}

export function layoutAt(moment: CommitMoment): Layout {
  const { state, tall } = moment;
  const ids = [...state.coordinators.keys(), ...state.participants.keys()];
  const isClose = isSparse(moment) && state.participants.size <= 3 && ids.every((id) => showsNode(moment, id));
  return isClose ? closeLayoutOf(state) : layoutOf(state, tall);
}

export const placeOf = ({ places }: Layout, id: string): Floor => places.get(id) ?? { x: 0, z: 0 };

/** A lock and a decision stand on the left of a machine, since the sign of a crash takes the right. */
export function besideOf(layout: Layout, id: string, thing: 'lock' | 'decision' | 'row' | 'vote') {
  const [{ x, z }, { scale, spread, coordinatorScale }] = [placeOf(layout, id), layout];
  if (spread === 0) {
    const [left, front] = thing === 'lock' ? [0.52, 0.74] : [0.85, 0.45];
    return { x: x - left * scale, z: z + front * scale, size: 0.9 * scale };
  }
  const size = 0.45 + 0.55 * spread;
  // With room, a row stands on the outer side, clear of the bridge.
  const side = spread > 1 && x > 0 ? 1 : -1;
  return {
    decision: { x: x - (coordinatorScale ? 1.35 : 0.9 * scale + 0.9), z: z + 0.4, size: coordinatorScale ? 0.95 : 1.7 },
    row: { x: x + side * (spread + 0.05), z: z + 0.2, size: 1.25 * size },
    lock: { x: x + side * (spread - 0.5), z: z + 1, size: 0.8 * size },
    vote: { x: x - side * spread, z: z + 0.65, size },
  }[thing];
}
