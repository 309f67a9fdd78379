/** Chooses the layout of a script for a stage: tiers, or for a cast that is too large, seats along an aisle. In px. */
import { assignmentsAt, holdingsAfter } from '../../../models/script/holdings.ts';
import { rowOf } from '../../../models/script/model.ts';
import { onlyAlt, optionsOf, pathOf, skip, takenIn } from '../../../models/script/path.ts';
import type { Block, Row, Script } from '../../../models/script/script.ts';
import { CHART_MARGIN, FORESHORTENING } from '../../../scene/chart-view.ts';
import type { Size } from '../../../scene/chart-view.ts';
import { pxPerUnit } from '../../../scene/kits/sketch.ts';
import type { Plate } from '../../../scene/picture.ts';
import { hasSwitch } from '../script.settings.ts';
import type { ScriptMoment } from '../script.types.ts';
import { nameLines } from '../script.words.ts';
import { profilesOf } from './cards/profile.ts';
import { arrowsAt, linksOf } from './links.ts';
import type { Link } from './links.ts';
import { needsSeats } from './needs-seats.ts';
import { runsOf } from './packing.ts';
import { pad } from './question-panel.ts';
import type * as Seated from './seated.ts';
import type { SeatedLayout } from './seated-layout.ts';
import { captionAreaFor } from './caption-area.ts';
import type { CaptionArea } from './caption-area.ts';
import { fitTiers, phoneWidth, squeezeTiers, tallestPlan } from './tiers/fit.ts';
import type { Fitted, BranchContents } from './tiers/fit.ts';
import { castOn } from './tiers/branch-cast.ts';

/** Its height is that of the tallest branch, so that the figure keeps its height when the reader switches. */
export type TieredLayout = Fitted & CaptionArea & Size;

/** The ground starts at y = 0, under the caption area. */
export type Layout = SeatedLayout | TieredLayout;

/** The code of the seats, once a script has needed it. Until then, or if it fails to load, any cast gets tiers. */
export let seated: typeof Seated | undefined;

export const useSeats = (code: typeof Seated): unknown => (seated = code);

export const loadLayout = ({ state }: ScriptMoment): Promise<unknown> | null =>
  seated || !needsSeats(state.script) ? null : import('./seated.ts').then(useSeats);

const heightOf = ({ height, captionHeight }: Pick<Layout, 'height' | 'captionHeight'>): number =>
  height + captionHeight + CHART_MARGIN.top + CHART_MARGIN.bottom;
/** A wide stage shows the layout enlarged. */
const zoomAt = (width: number): number => Math.max(1, Math.min(1.25, width / 730));
const roomIn = (width: number): number => Math.max(200, Math.min(920, Math.floor(width) - 2 * CHART_MARGIN.side));
const captionWidthIn = (room: number): number => Math.min(room - 2 * pad, 620);

/** On a phone, the picture then takes 620 px with its heading and controls. */
const wantedHeightAt = (room: number): number => (room > phoneWidth ? 540 : 490);

const cache = new WeakMap<Script, Map<string, unknown>>();
const maxCached = 64;
/** More branches than this share one plan, which bounds the work. */
const mostPlans = 8;

const namesOf = (moment: ScriptMoment): string[] =>
  moment.state.script.participants.map((_, at) => nameLines(moment, at));

function cached<Result>(moment: ScriptMoment, what: readonly unknown[], plan: () => Result): Result {
  const { state, text, settings } = moment;
  const key = [...what, text('script.opening'), hasSwitch(settings), ...namesOf(moment)].join('|');
  const layouts = cache.get(state.script) ?? cache.set(state.script, new Map()).get(state.script)!;
  if (layouts.size >= maxCached && !layouts.has(key)) layouts.clear();
  return (layouts.has(key) ? layouts : layouts.set(key, plan())).get(key) as Result;
}

/** A figure's switch replays the story, so each of its branches keeps room only for what it shows. */
function switchIn({ state, settings }: ScriptMoment): Block | undefined {
  const block = hasSwitch(settings) ? onlyAlt(state.script)!.block : undefined;
  return block && block.branches.length <= mostPlans ? block : undefined;
}

function subjectsOf(moment: ScriptMoment): BranchContents[] {
  const { script } = moment.state;
  const block = switchIn(moment);
  return cached(moment, ['subjects'], () => {
    return (block ? optionsOf(block) : [skip]).map((option) => {
      const links: Link[][] = [];
      const plays = ({ within }: Row): boolean => within.every((at) => at === option || !block?.branches.includes(at));
      return {
        script,
        profiles: profilesOf(script, plays, namesOf(moment), moment.text),
        cast: block
          ? castOn(script, pathOf(script, { [block.branches[0]!]: option }))
          : [...script.participants.keys()],
        linksAt: (depth) => (links[depth] ??= linksOf(script, plays, moment.text, depth)),
      };
    });
  });
}

function branchOf(moment: ScriptMoment): number {
  const block = switchIn(moment);
  return block ? optionsOf(block).indexOf(takenIn(block, moment.state.picks)) : 0;
}

function seatsOf(moment: ScriptMoment, room: number, height: number, ends?: readonly number[]): Layout | undefined {
  const { script, path, step } = moment.state;
  const code = needsSeats(script) ? seated : undefined;
  return (
    code &&
    cached(moment, ['seats', room, height, ends, ends && path[step - 1]], () =>
      code.seatedLayoutOf(moment, room, height, ends),
    )
  );
}

/** The tiers of each branch, on a stage that is as tall as they need. */
export function naturalTiers(moment: ScriptMoment, width: number): readonly TieredLayout[] {
  const room = roomIn(width / zoomAt(width));
  return cached(moment, ['tiers', room], () => {
    const captionArea = captionAreaFor(moment, moment.state.script.rows, captionWidthIn(room));
    const height = wantedHeightAt(room) - heightOf({ ...captionArea, height: 0 });
    const branches = runsOf(subjectsOf(moment), ({ cast }) => cast.join()).flatMap((run) =>
      fitTiers(run, room, height),
    );
    return branches.map((fitted) => ({
      ...fitted,
      ...captionArea,
      width: room,
      height: tallestPlan(branches),
    }));
  });
}

const naturalLayout = (moment: ScriptMoment, width: number): Layout =>
  seatsOf(moment, roomIn(width / zoomAt(width)), Infinity) ?? naturalTiers(moment, width)[branchOf(moment)]!;

/** The size at which every participant has its full size. */
export const sizeOf = (moment: ScriptMoment, width: number): Size => ({
  width,
  height: Math.ceil(heightOf(naturalLayout(moment, width)) * zoomAt(width)),
});

/** The participants that a step is about, with fewer and fewer of the others. The last cast has only its two ends. */
function closeCasts(moment: ScriptMoment): number[][] {
  const { script, path, step } = moment.state;
  const latest = [...path.slice(0, step).reverse(), ...path].find((at) => 'from' in script.rows[at]!) ?? -1;
  const row = script.rows[latest];
  const ends = row && 'from' in row ? [row.from, row.to] : [0];
  const changed = [...ends, ...assignmentsAt(script, latest).map(({ owner }) => owner)];
  // Those whose values changed last stay longest.
  const holders = [...holdingsAfter(script, path, step)].sort((a, b) => b.step - a.step).map(({ owner }) => owner);
  const others = [...new Set([...holders, ...script.participants.keys()])].filter((at) => !changed.includes(at));
  return [...[3, 2, 1, 0].map((more) => [...changed, ...others.slice(0, more)]), ends];
}

function squeezed(subject: BranchContents, captionArea: CaptionArea, { width, height }: Size): TieredLayout {
  const fitted = squeezeTiers(subject, width, height - heightOf({ ...captionArea, height: 0 }));
  return { ...fitted, ...captionArea, width, height: fitted.plan.height };
}

const fits = (layout: Layout, { height }: Size): boolean => heightOf(layout) <= height + 0.5;

/** The tiers of a single step, with as many participants as fit. */
function closeUp(moment: ScriptMoment, subject: BranchContents, captionArea: CaptionArea, room: Size): TieredLayout {
  const current = arrowsAt(moment.state, subject.linksAt(0)).map(({ link }) => link);
  const links = subject.linksAt(0).filter((link) => !link.message || current.includes(link));
  const only = (cast: readonly number[]): BranchContents => ({
    ...subject,
    cast: subject.cast.filter((at) => cast.includes(at)),
    linksAt: () => links,
  });
  const casts = closeCasts(moment);
  const inFlight = current.flatMap(({ from, to }) => [from, to]);
  for (const cast of [[...inFlight, ...casts[0]!], [...inFlight, ...casts.at(-2)!], ...casts.slice(1)]) {
    const layout = squeezed(only(cast), captionArea, room);
    if (fits(layout, room)) return layout;
  }
  // The last resort has room only for this step's text, and none for the frames of boxes.
  const bare = { ...only(casts.at(-1)!), script: { ...subject.script, boxes: [] } };
  const row = rowOf(moment.state);
  const ownArea = captionAreaFor(moment, [row], captionArea.captionWidth, true);
  const layout = squeezed(bare, ownArea, room);
  return fits(layout, room) || row?.kind === 'message'
    ? layout
    : squeezed({ ...bare, cast: bare.cast.slice(0, 1) }, ownArea, room);
}

/**
 * On a low stage the text keeps its size. The bodies shrink first. Then the name of the block goes, then the
 * kept arrows, and last the participants that the step is not about.
 */
export function layoutOf(moment: ScriptMoment, size: Size): Layout {
  const natural = naturalLayout(moment, size.width);
  if (fits(natural, size)) return natural;
  const room = { width: roomIn(size.width), height: Math.floor(size.height) };
  if ('seats' in natural) return seatsOf(moment, room.width, room.height, closeCasts(moment).at(-1))!;
  const { script, picks, step } = moment.state;
  const subject = subjectsOf(moment)[branchOf(moment)]!;
  const key = [room.width, room.height, branchOf(moment)];
  const areaOf = (isBrief: boolean): CaptionArea =>
    captionAreaFor(moment, script.rows, captionWidthIn(room.width), isBrief);
  for (const isBrief of [false, true]) {
    const whole = cached(moment, ['low', ...key, isBrief], () => squeezed(subject, areaOf(isBrief), room));
    if (fits(whole, room) && (isBrief || whole.depth > 1)) return whole;
  }
  return cached(moment, ['close', ...key, step, JSON.stringify(picks)], () => ({
    ...closeUp(moment, subject, areaOf(true), room),
    castSize: subject.cast.length,
  }));
}

export const plateOf = ({ width, height, captionHeight, captionWidth }: Layout): Plate => ({
  shape: 'rectangle',
  width: Math.max(width, captionWidth) / pxPerUnit,
  depth: (height + captionHeight) / (pxPerUnit * FORESHORTENING),
  radius: 0,
  scale: pxPerUnit,
  level: true,
  // The ground has room for strong cliffs.
  crop: { x: 0, z: 0 },
});
