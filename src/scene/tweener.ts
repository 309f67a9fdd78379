/**
 * Animates between pictures: remembers the previous state and returns the in-between picture. It runs on viewing time
 * and is independent of models. Once nothing differs it is idle, and pictures pass through unchanged.
 */
import { sameArcs } from './arcs.ts';
import { arcsBetween } from './tween-arcs.ts';
import { islandTweenRules, MarkTweener, paintTweenRules, solidTweenRules } from './tween-marks.ts';
import type { Progress } from './tween-marks.ts';
import type { ArcMark, Floor, LinkMark, NodeMark, Picture, Plate, RingMark, Role, WallMark } from './picture.ts';
import { shifted } from './crop.ts';
import { Glide } from './glide.ts';
import { isSame } from './is-same.ts';
import { smooth } from './palette.ts';
import { ROLES } from './roles.ts';

/** `play`: full duration. `step`: faster, so that a new role takes 250 ms. `cut`: no animation, for scrubbing and reduced motion. */
export type TweenMode = 'play' | 'step' | 'cut';

/** Durations in ms of viewing time, except `flow`, which is in world units per second. */
export const TWEEN = {
  role: 320,
  crownDelay: 120,
  crash: 260,
  slump: 650,
  arc: 500,
  wall: 500,
  heal: 500,
  presence: 320,
  flow: 0.4,
  step: 250,
} as const;

/** A cubic Bézier easing from 0, 0 to 1, 1 with two control points, solved by bisection. */
export function bezier(x1: number, y1: number, x2: number, y2: number): (share: number) => number {
  const at = (t: number, a: number, b: number): number =>
    3 * (1 - t) * (1 - t) * t * a + 3 * (1 - t) * t * t * b + t * t * t;
  return (share) => {
    if (share <= 0) return 0;
    if (share >= 1) return 1;
    let low = 0;
    let high = 1;
    for (let i = 0; i < 16; i++) {
      const middle = (low + high) / 2;
      if (at(middle, x1, x2) < share) low = middle;
      else high = middle;
    }
    return at((low + high) / 2, y1, y2);
  };
}

export const easeOut = bezier(0.2, 0.8, 0.2, 1);
export const easeIn = bezier(0.5, 0, 0.9, 0.5);

/** An easing that overshoots once by 6% and settles back. */
export function overshoot(share: number): number {
  if (share <= 0) return 0;
  if (share >= 1) return 1;
  const seat = 0.62;
  if (share < seat) return easeOut(share / seat) * 1.06;
  return 1 + 0.06 * (1 - easeOut((share - seat) / (1 - seat)));
}

interface NodeTrack {
  mark: NodeMark;
  from: Role;
  changedMs: number;
  enteredMs: number;
  leftMs: number;
}

interface WallTrack {
  mark: WallMark;
  sinceMs: number;
  gone: boolean;
}

interface RingTrack {
  arcs: readonly ArcMark[];
  blend: readonly ArcMark[];
  changedMs: number;
}

const LONG_AGO = -1e9;

/** Turns target pictures into the intermediate pictures to show. */
export class Tweener {
  readonly glide = new Glide();
  readonly #nodes = new Map<string, NodeTrack>();
  readonly #walls = new Map<string, WallTrack>();
  readonly #rings = new Map<string, RingTrack>();
  readonly #solids = new MarkTweener(solidTweenRules);
  readonly #paints = new MarkTweener(paintTweenRules);
  readonly #islands = new MarkTweener(islandTweenRules);
  #busy = false;
  #plate: Plate | undefined;
  /** Marks are tweened in the coordinates of this crop, so that a new one does not animate them. */
  #origin: Floor = { x: 0, z: 0 };
  #fresh = true;
  #lastMs = 0;
  #phase = 0;
  #pace = 1;

  /** True while a transition is running, so the next picture will differ even if the target does not. */
  get busy(): boolean {
    return this.#busy;
  }

  /** Clears all state, so that the next picture is shown without animation. */
  reset(): void {
    for (const tracks of [this.#nodes, this.#walls, this.#rings, this.#solids, this.#paints]) tracks.clear();
    this.#islands.clear();
    this.glide.clear();
    this.#fresh = true;
    this.#busy = false;
  }

  /**
   * The picture to show now.
   * @param nowMs The viewing time. Going backwards counts as a cut.
   */
  next(target: Picture, nowMs: number, mode: TweenMode = 'play'): Picture {
    const { crop = { x: 0, z: 0 } } = target.plate;
    if (mode === 'cut' || this.#fresh) this.#origin = crop;
    const x = crop.x - this.#origin.x;
    const z = crop.z - this.#origin.z;
    const shown = shifted(this.#between(shifted(target, x, z), nowMs, mode), -x, -z);
    // Shifting copies every mark, so start again from the new crop once all have arrived.
    return (x === 0 && z === 0) || this.#busy ? shown : this.next(target, nowMs, 'cut');
  }

  #between(target: Picture, nowMs: number, mode: TweenMode): Picture {
    // A chart is laid out anew when its stage is resized, and a resize is not part of the story.
    const isRefitted = target.plate.scale !== undefined && !isSame(target.plate, this.#plate);
    this.#plate = target.plate;
    if (mode === 'cut' || nowMs < this.#lastMs || isRefitted) this.reset();
    const longest = TWEEN.crownDelay + TWEEN.role;
    this.#pace = mode === 'step' ? longest / TWEEN.step : 1;
    if (mode === 'play' && !this.#fresh) this.#phase += (TWEEN.flow * Math.min(100, nowMs - this.#lastMs)) / 1000;
    this.#lastMs = nowMs;
    const { glide } = this;
    glide.aim(target, nowMs);
    this.#busy = glide.share(nowMs) < 1;
    const progress: Progress = (sinceMs, falls) => {
      // Marks that changed with the layout keep pace with the nodes.
      if (sinceMs === glide.sinceMs) return glide.share(nowMs);
      const share = this.#share(sinceMs, nowMs, falls ? TWEEN.crash : TWEEN.presence);
      return falls ? easeIn(share) : easeOut(share);
    };
    const shown: Picture = {
      ...target,
      nodes: this.#tweenNodes(target.nodes, nowMs),
      islands: this.#islands.next(target.islands, nowMs, this.#fresh, progress),
      walls: this.#tweenWalls(target.walls, nowMs),
      rings: target.rings.map((ring) => this.#tweenRing(ring, nowMs)),
      solids: this.#solids.next(target.solids, nowMs, this.#fresh, progress),
      paints: this.#paints.next(target.paints, nowMs, this.#fresh, progress),
      links:
        this.#phase > 0 && target.links.some((link) => link.flow)
          ? target.links.map((link) => this.#flowing(link))
          : target.links,
    };
    this.#forget(target);
    this.#fresh = false;
    return glide.apply(shown, nowMs);
  }

  /** The progress of a transition that started at `sinceMs`, at the current pace. Sets `busy` while it is below 1. */
  #share(sinceMs: number, nowMs: number, length: number): number {
    const share = ((nowMs - sinceMs) * this.#pace) / length;
    if (share < 1) this.#busy = true;
    return Math.max(0, Math.min(1, share));
  }

  #flowing(link: LinkMark): LinkMark {
    return link.flow ? { ...link, phase: this.#phase } : link;
  }

  #tweenNodes(nodes: readonly NodeMark[], nowMs: number): NodeMark[] {
    const present = new Set<string>();
    const shown = nodes.map((mark) => {
      present.add(mark.id);
      const known = this.#nodes.get(mark.id);
      const start = this.#fresh ? LONG_AGO : nowMs;
      const track = known ?? { mark, from: mark.role, changedMs: LONG_AGO, enteredMs: start, leftMs: LONG_AGO };
      if (known && known.leftMs !== LONG_AGO) Object.assign(known, { leftMs: LONG_AGO, enteredMs: nowMs });
      if (known && known.mark.role !== mark.role) Object.assign(known, { from: known.mark.role, changedMs: nowMs });
      track.mark = mark;
      this.#nodes.set(mark.id, track);
      return this.#tweenNode(track, nowMs);
    });
    for (const [id, track] of this.#nodes) {
      if (present.has(id)) continue;
      if (track.leftMs === LONG_AGO) track.leftMs = nowMs;
      const presence = 1 - easeOut(this.#share(track.leftMs, nowMs, TWEEN.presence));
      if (presence <= 0) this.#nodes.delete(id);
      else shown.push({ ...track.mark, tween: { from: track.mark.role, mix: 1, crown: 1, presence } });
    }
    return shown;
  }

  #tweenNode({ mark, from, changedMs, enteredMs }: NodeTrack, nowMs: number): NodeMark {
    const slumps = [from, mark.role].some((role) => role === 'crashed' || role === 'down');
    const change = this.#share(changedMs, nowMs, slumps ? TWEEN.slump : TWEEN.role);
    const crown =
      ROLES[mark.role].wears === 'crown'
        ? this.#share(changedMs + TWEEN.crownDelay / this.#pace, nowMs, TWEEN.role)
        : 1;
    const presence = this.#share(enteredMs, nowMs, TWEEN.presence);
    if (change >= 1 && crown >= 1 && presence >= 1) return mark;
    return {
      ...mark,
      tween: {
        from,
        mix: slumps ? smooth(0, 1, change) : easeOut(change),
        crown: overshoot(crown),
        presence: easeOut(presence),
      },
    };
  }

  #tweenWalls(walls: readonly WallMark[], nowMs: number): WallMark[] {
    const present = new Set<string>();
    const shown = walls.map((mark) => {
      present.add(mark.id);
      const known = this.#walls.get(mark.id);
      const changed = !known || known.gone || known.mark.state !== mark.state;
      const isSettled = this.#fresh || (!known && mark.state === 'healed');
      const sinceMs = !changed ? known.sinceMs : isSettled ? LONG_AGO : nowMs;
      this.#walls.set(mark.id, { mark, sinceMs, gone: false });
      return this.#tweenWall(mark, sinceMs, nowMs);
    });
    for (const [id, track] of this.#walls) {
      if (present.has(id)) continue;
      if (!track.gone) Object.assign(track, { gone: true, sinceMs: track.mark.state === 'open' ? nowMs : LONG_AGO });
      const strength = 1 - this.#share(track.sinceMs, nowMs, TWEEN.heal);
      if (strength <= 0) this.#walls.delete(id);
      else shown.push({ ...track.mark, open: smooth(0, 1, strength) });
    }
    return shown;
  }

  #tweenWall(mark: WallMark, sinceMs: number, nowMs: number): WallMark {
    const share = this.#share(sinceMs, nowMs, mark.state === 'open' ? TWEEN.wall : TWEEN.heal);
    if (share >= 1) return mark;
    return { ...mark, open: mark.state === 'open' ? easeOut(share) : smooth(0, 1, 1 - share) };
  }

  #tweenRing(mark: RingMark, nowMs: number): RingMark {
    const known = this.#rings.get(mark.id);
    if (!known) {
      this.#rings.set(mark.id, { arcs: mark.arcs, blend: mark.arcs, changedMs: LONG_AGO });
      return mark;
    }
    if (!sameArcs(known.arcs, mark.arcs)) {
      const blend = arcsBetween(known.arcs, mark.arcs);
      Object.assign(known, { blend, changedMs: blend.some((arc) => arc.tween) ? nowMs : LONG_AGO });
    }
    known.arcs = mark.arcs;
    const share = easeOut(this.#share(known.changedMs, nowMs, TWEEN.arc));
    if (share >= 1) return mark;
    return {
      ...mark,
      arcs: known.blend.map((arc) => (arc.tween ? { ...arc, tween: { from: arc.tween.from, mix: share } } : arc)),
    };
  }

  /** Evicts the state of marks that are no longer in the picture. */
  #forget(target: Picture): void {
    const rings = new Set(target.rings.map((ring) => ring.id));
    for (const id of this.#rings.keys()) if (!rings.has(id)) this.#rings.delete(id);
  }
}
