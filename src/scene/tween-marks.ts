/**
 * Tweens solids and paints between pictures, matched by id. Position, size, opacity and colour are interpolated.
 * New marks fade in, new solids also drop into place, and removed marks fade out.
 */
import { isSame } from './is-same.ts';
import type { Floor, IslandMark, PaintMark, PaintPoint, SolidMark } from './picture.ts';
import { toneOf } from './solid-shapes.ts';

/** The eased progress, 0–1, of a transition that started at `sinceMs`. Eases out, or eases in if `falls` is set. */
export type Progress = (sinceMs: number, falls?: boolean) => number;

interface Track<Mark> {
  mark: Mark;
  /** Its state at the start of the last change. */
  from: Mark;
  changedMs: number;
  enteredMs: number;
  leftMs: number;
}

const LONG_AGO = -1e9;

/** The height that bodies drop from, in world units. */
const DROP = 0.55;

interface TweenRules<Mark> {
  /** `lift` is a new mark's height above its resting position. */
  readonly between: (from: Mark, to: Mark, share: number, presence: number, lift: number) => Mark;
  /** Whether the change should accelerate, like a fall. */
  readonly falls?: (from: Mark, to: Mark) => boolean;
  /** Whether a body has replaced an outline. */
  readonly arises?: (from: Mark, to: Mark) => boolean;
}

/** Tracks the marks of one kind and their transitions. */
export class MarkTweener<Mark extends { readonly id: string; readonly moves?: boolean }> {
  readonly #tracks = new Map<string, Track<Mark>>();
  readonly #ways: TweenRules<Mark>;
  /** The last marks, if none of them is in a transition. */
  #settled: readonly Mark[] | undefined;

  constructor(ways: TweenRules<Mark>) {
    this.#ways = ways;
  }

  clear(): void {
    this.#tracks.clear();
    this.#settled = undefined;
  }

  /** The marks to show now. If `fresh`, there is no previous picture, so nothing is animated. */
  next(marks: readonly Mark[], nowMs: number, fresh: boolean, progress: Progress): readonly Mark[] {
    if (marks === this.#settled) return marks;
    const present = new Set<string>();
    const shown = marks.map((mark) => {
      if (mark.moves) return mark;
      present.add(mark.id);
      return this.#show(mark, nowMs, fresh, progress);
    });
    for (const [id, track] of this.#tracks) {
      if (present.has(id)) continue;
      if (track.leftMs === LONG_AGO) track.leftMs = nowMs;
      const presence = 1 - progress(track.leftMs);
      if (presence <= 0) this.#tracks.delete(id);
      else shown.push(this.#ways.between(track.mark, track.mark, 1, presence, 0));
    }
    this.#settled = shown.every((mark, at) => mark === marks[at]) ? marks : undefined;
    return this.#settled ?? shown;
  }

  #show(mark: Mark, nowMs: number, fresh: boolean, progress: Progress): Mark {
    let track = this.#tracks.get(mark.id);
    if (!track) {
      track = { mark, from: mark, changedMs: LONG_AGO, enteredMs: fresh ? LONG_AGO : nowMs, leftMs: LONG_AGO };
      this.#tracks.set(mark.id, track);
    } else if (this.#ways.arises?.(track.mark, mark)) {
      Object.assign(track, { from: mark, changedMs: LONG_AGO, enteredMs: nowMs });
    } else if (!isSame(track.mark, mark)) {
      // Without its drop, which is added to every frame and would otherwise pile up.
      const before = this.#now(track, progress, 0);
      Object.assign(track, { from: before, changedMs: nowMs });
    }
    if (track.leftMs !== LONG_AGO) Object.assign(track, { leftMs: LONG_AGO, enteredMs: nowMs });
    track.mark = mark;
    return this.#now(track, progress);
  }

  #now({ mark, from, changedMs, enteredMs }: Track<Mark>, progress: Progress, drop = DROP): Mark {
    if (changedMs === LONG_AGO && enteredMs === LONG_AGO) return mark;
    const share = progress(changedMs, this.#ways.falls?.(from, mark));
    const presence = progress(enteredMs);
    const fallen = progress(enteredMs, true);
    return share >= 1 && presence >= 1 && fallen >= 1
      ? mark
      : this.#ways.between(from, mark, share, presence, drop * (1 - fallen));
  }
}

const run = (a: number, b: number, share: number): number => a + (b - a) * share;

/** Interpolates between two solids. Shape and finish switch immediately. */
function solidBetween(from: SolidMark, to: SolidMark, share: number, presence: number, lift: number): SolidMark {
  const depth = run(from.depth ?? from.width, to.depth ?? to.width, share);
  return {
    ...to,
    x: run(from.x, to.x, share),
    y: run(from.y ?? 0, to.y ?? 0, share) + (to.finish === 'outline' ? 0 : lift),
    z: run(from.z, to.z, share),
    width: run(from.width, to.width, share),
    depth,
    height: run(from.height, to.height, share),
    opacity: run(from.opacity ?? 1, to.opacity ?? 1, share),
    tween: { from: toneOf(from), mix: share, presence },
  };
}

function pointsBetween(from: readonly PaintPoint[], to: readonly PaintPoint[], share: number): readonly PaintPoint[] {
  if (from.length !== to.length) return to;
  return to.map((at, i) => pointBetween(from[i]!, at, share));
}

function pointBetween(from: PaintPoint, to: PaintPoint, share: number): PaintPoint {
  const y = to.y === undefined && from.y === undefined ? {} : { y: run(from.y ?? 0, to.y ?? 0, share) };
  return { x: run(from.x, to.x, share), z: run(from.z, to.z, share), ...y };
}

/** Interpolates between two paints. Geometry is interpolated only if they have the same form. */
function paintBetween(from: PaintMark, to: PaintMark, share: number, presence: number): PaintMark {
  const common = { opacity: run(from.opacity ?? 1, to.opacity ?? 1, share), presence };
  if (to.form === 'area')
    return {
      ...to,
      ...common,
      points: from.form === 'area' ? pointsBetween(from.points, to.points, share) : to.points,
    };
  if (to.form === 'line')
    return from.form === 'line'
      ? {
          ...to,
          ...common,
          points: pointsBetween(from.points, to.points, share),
          ...(to.width !== undefined && { width: run(from.width ?? to.width, to.width, share) }),
        }
      : { ...to, ...common };
  if (to.form === 'glow')
    return from.form === 'glow'
      ? { ...to, ...common, at: pointBetween(from.at, to.at, share), radius: run(from.radius, to.radius, share) }
      : { ...to, ...common };
  if (from.form !== 'ring') return { ...to, ...common };
  return {
    ...to,
    ...common,
    at: pointBetween(from.at, to.at, share),
    radius: run(from.radius, to.radius, share),
    width: run(from.width, to.width, share),
    from: run(from.from ?? 0, to.from ?? 0, share),
    to: run(from.to ?? 1, to.to ?? 1, share),
  };
}

export const solidTweenRules: TweenRules<SolidMark> = {
  between: solidBetween,
  // A crashed solid sinks, and a solid falls when the one beneath it is removed.
  falls: (from, to) => to.height < 0.6 * from.height || (to.y ?? 0) < (from.y ?? 0) - 0.03,
  arises: (from, to) => from.finish === 'outline' && to.finish !== 'outline',
};

export const paintTweenRules: TweenRules<PaintMark> = { between: paintBetween };

/** An outline with as many corners as `to`, so that ground which gains or loses corners can still change gradually. */
function matched(from: readonly Floor[], to: readonly Floor[]): readonly Floor[] {
  if (from.length === to.length) return from;
  const far = (one: Floor, other: Floor): number => Math.hypot(one.x - other.x, one.z - other.z);
  return to.map((at) => from.reduce((best, each) => (far(each, at) < far(best, at) ? each : best)));
}

export const islandTweenRules: TweenRules<IslandMark> = {
  between: (from, to, share, presence) => ({
    ...to,
    outline: pointsBetween(matched(from.outline, to.outline), to.outline, share),
    presence,
  }),
};
