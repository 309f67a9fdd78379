/**
 * Prepares ring arcs for painting: merges arcs that are too short to see, and compares lists so that an unchanged ring
 * is not rebuilt.
 */
import { toneIn } from './ink.ts';
import { colour, dimmed } from './palette.ts';
import type { ArcMark, Role } from './picture.ts';
import { ROLES } from './roles.ts';
import { trimmedArc } from './shapes.ts';
import type { Shot } from './view.ts';

/** A stretch of the ring painted in one style. */
export interface Run {
  from: number;
  to: number;
  readonly role: Role;
  readonly pattern: ArcMark['pattern'];
  readonly dim: number;
  /** Whether a token sits at its end. False for merged arcs. */
  readonly token: boolean;
}

/** The colours of a run, shared by both painters. */
export function runColours(
  { colours }: Pick<Shot, 'colours'>,
  { role, dim }: Pick<Run, 'role' | 'dim'>,
): { readonly base: string; readonly line: string } {
  const faded = (token: string): string =>
    dim ? dimmed(colour(colours, token), colour(colours, 'plate'), dim) : colour(colours, token);
  return { base: faded(ROLES[role].body), line: faded(ROLES[role].line) };
}

const inks = new WeakMap<Shot['colours'], Map<Run['role'], string>>();

/** The token of the ink for the dots and patterns on a run. A ring has hundreds of runs, but few roles. */
export function inkOnRun({ colours }: Pick<Shot, 'colours'>, { role }: Pick<Run, 'role'>): string {
  const known = inks.get(colours) ?? new Map<Run['role'], string>();
  if (!known.has(role))
    inks.set(colours, known.set(role, toneIn(colours, { tone: 'ink', on: { tone: ROLES[role].line, isTop: true } })));
  return known.get(role)!;
}

/** Arcs shorter than this, in px along the outer edge, are merged. */
const MIN_RUN_PX = 0.75;

/**
 * Converts arcs to runs. Each arc is trimmed to leave gaps, and split while its owner is changing. Arcs under 0.75 px
 * are merged until they reach that length, in the style of the longest one.
 * @param turn The circumference of the outer edge, in px.
 */
export function runsOf(arcs: readonly ArcMark[], turn: number): Run[] {
  const runs: Run[] = [];
  let joined: { from: number; to: number; longest: number; arc: ArcMark } | null = null;
  const flush = (): void => {
    if (joined)
      runs.push({
        from: joined.from,
        to: joined.to,
        role: joined.arc.role,
        pattern: 'plain',
        dim: joined.arc.dim ?? 0,
        token: false,
      });
    joined = null;
  };
  for (const arc of arcs) {
    const span = arc.end - arc.start;
    if (span * turn < MIN_RUN_PX) {
      if (joined && Math.abs(joined.to - arc.start) > 1e-6) flush();
      if (!joined) joined = { from: arc.start, to: arc.end, longest: span, arc };
      else {
        joined.to = arc.end;
        if (span > joined.longest) Object.assign(joined, { longest: span, arc });
      }
      if ((joined.to - joined.from) * turn >= MIN_RUN_PX) flush();
      continue;
    }
    flush();
    addArc(runs, arc, span * turn);
  }
  flush();
  return runs;
}

function addArc(runs: Run[], arc: ArcMark, length: number): void {
  const trimmed = length < 3 ? { from: arc.start, to: arc.end } : trimmedArc(arc.start, arc.end);
  if (!trimmed) return;
  const look = { pattern: arc.pattern, dim: arc.dim ?? 0 };
  if (arc.tween && arc.tween.mix < 1 && arc.tween.from !== arc.role) {
    const seam = trimmed.to - (trimmed.to - trimmed.from) * arc.tween.mix;
    runs.push({ ...look, from: trimmed.from, to: seam, role: arc.tween.from, token: false });
    if (arc.tween.mix > 0) runs.push({ ...look, from: seam, to: trimmed.to, role: arc.role, token: true });
  } else runs.push({ ...look, ...trimmed, role: arc.role, token: true });
}

/** Whether two lists of arcs would be painted identically. */
export function sameArcs(one: readonly ArcMark[], other: readonly ArcMark[]): boolean {
  if (one === other) return true;
  if (one.length !== other.length) return false;
  for (let i = 0; i < one.length; i++) {
    const a = one[i]!;
    const b = other[i]!;
    if (a === b) continue;
    if (
      a.start !== b.start ||
      a.end !== b.end ||
      a.role !== b.role ||
      a.pattern !== b.pattern ||
      a.dim !== b.dim ||
      a.tween?.mix !== b.tween?.mix ||
      a.tween?.from !== b.tween?.from
    )
      return false;
  }
  return true;
}
