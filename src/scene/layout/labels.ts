/**
 * Lays out all text in a picture: values on objects, names, labels and callouts. Those that can move are placed greedily
 * by priority next to their subjects, on the stage and clear of bodies and each other. Both the HTML layer and the SVG
 * use the result.
 */
import type { Camera } from '../camera.ts';
import { PRIORITIES } from '../marks/priority.ts';
import type { Picture } from '../picture.ts';
import { boxAround, cardBoxes, gapBetween, isInView, obstacles, overlaps, overRing } from './boxes.ts';
import type { Box } from './boxes.ts';
import { leaderOf, placeAbove, placeAnywhere } from './callout.ts';
import { fixedTexts } from './fixed.ts';
import { crosses, waysOf } from './link-paths.ts';
import { clamp, measure } from './measure.ts';
import type { Measured, Wish } from './measure.ts';
import { briefAmong, growthOf, isLong, namesIn, sizesDown, SMALLEST } from './names.ts';
import { findPlace, isOwn, type Ground, type Place, type Side } from './sides.ts';
import { laid, type LaidText } from './text.ts';
import { labelWishes, narrowed, nodeWishes, packetWishes } from './wishes.ts';

export interface LayoutOptions {
  /** For phones: captions get only the room that is left over, unless the picture is cropped. */
  readonly badgesOnly?: boolean;
  /** The previous layout's memory, so that labels do not jump. */
  readonly previous?: LabelMemory;
  /** The viewing time in ms, for the memory. */
  readonly nowMs?: number;
  /** Whether a label that no longer fits on its side waits before switching sides. Defaults to true. */
  readonly waits?: boolean;
}

export type { LaidText };

/** Each label's side, and when it moved there. */
export type LabelMemory = ReadonlyMap<string, { readonly side: Side; readonly sinceMs: number }>;

export interface Layout {
  readonly texts: readonly LaidText[];
  /** Ids of the nodes and labels that did not fit. The readout must show them instead. */
  readonly hidden: readonly string[];
  readonly memory: LabelMemory;
}

/** How long a label stays on a side before it may switch, in ms of viewing time. */
const HOLD_MS = 600;
/** More lines to names would be a tangle. */
const MOST_LINES = 4;
/** In px. Longer lines would be a tangle too. */
const LONGEST_LINE = 110;

/** Places a label at its anchor, clamped to the stage. Null if the anchor is off the stage. */
function standing({ around }: Wish, { width, height }: Measured, stage: Box): Place | null {
  if (!overlaps(around, stage)) return null;
  const x = clamp((around.left + around.right) / 2, stage.left + width / 2, stage.right - width / 2);
  const y = clamp((around.top + around.bottom) / 2, stage.top + height / 2, stage.bottom - height / 2);
  return { side: 'centre', box: boxAround(Math.round(x), Math.round(y), width, height) };
}

type Search = ((size: Measured) => Place | null) | false | undefined;

/** The ways to look for a place, in rounds. A label gives up its growth before it goes on to the next round. */
function searchesFor(wish: Wish, ground: Ground, last?: Side, held = false, own?: Side): Search[][] {
  if (wish.sure) return [[(size) => standing(wish, size, ground.stage)]];
  const near: Search[] = [
    // A name stays where it is if any form of its caption fits there.
    own && ((size) => findPlace(wish, size, ground, own, true)),
    // Beside its node, a wide name would reach the next one, so every form first tries below and above.
    ...(wish.isWide && wish.side === 'below' && !own ? (['below', 'above'] as const) : []).map(
      (side) => (size: Measured) => findPlace(wish, size, ground, side, true),
    ),
    !(own && wish.fixed) &&
      ((size) =>
        (wish.look.kind === 'callout' && placeAbove(wish, size, ground)) || findPlace(wish, size, ground, last, held)),
  ];
  const astray: Search = wish.needed && ((size) => findPlace({ ...wish, node: undefined }, size, ground, last, false));
  // A callout has its line, so it may stand anywhere.
  return wish.look.kind === 'callout'
    ? [[...near, astray, (size) => placeAnywhere(wish, size, ground)]]
    : [near, [astray]];
}

/** Finds a place for the first of a wish's texts that fits. `own` is the side of the text that it would replace. */
function fulfil(wish: Wish, ground: Ground, last?: Side, held = false, own?: Side): [Measured, Place] | null {
  const { stage, growth } = ground;
  const { look, says } = wish;
  // Texts that state their sizes have made their own choice.
  const sizes = sizesDown(look.size, look.size - (says[0]?.size ? 0 : growth));
  const measured: Measured[][] = [];
  for (const searches of searchesFor(wish, ground, last, held, own))
    for (const size of sizes)
      for (const search of searches)
        for (const [at, said] of search ? says.entries() : []) {
          const box = ((measured[size] ??= [])[at] ??= measure(wish, said, size, stage.right - stage.left, growth));
          const place = search && box.width > 0 && search(box);
          if (place) return [box, place];
        }
  return null;
}

/** Places labels one by one, the most important first. */
function place(wishes: readonly Wish[], open: Ground, { previous, nowMs = 0, waits = true }: LayoutOptions): Layout {
  const placed = new Map<string, LaidText>();
  const memory = new Map<string, { side: Side; sinceMs: number }>();
  const lines: Box[] = [];
  const replaced = new Map<Wish, LaidText | undefined>();
  const lost = new Set<string | undefined>();
  for (const wish of wishes) {
    const { key, kind } = wish.look;
    const last = previous?.get(key);
    const held = waits && !wish.needed && last !== undefined && nowMs - last.sinceMs < HOLD_MS;
    const own = placed.has(key) ? memory.get(key)?.side : undefined;
    const texts = [...open.texts, ...lines, ...open.cards.filter(({ node }) => node !== wish.node)];
    for (const text of placed.values()) if (text.key !== key) texts.push(text);
    const found = !lost.has(wish.group) && fulfil(wish, { ...open, texts }, last?.side, held, own);
    if (!found) {
      if (last && !own) memory.set(key, last);
      if (wish.group) lost.add(wish.group);
      continue;
    }
    const [size, { side, box }] = found;
    const leader = kind === 'callout' && leaderOf(box, wish.around);
    // A line through plain text would strike it out.
    const isCrossed = kind === 'plain' && key.startsWith('label/') && open.ways.some((way) => crosses(way, box));
    const text = laid(isCrossed ? { ...wish.look, ground: 'pill' } : wish.look, size, box);
    if (wish.group) replaced.set(wish, placed.get(key));
    placed.set(key, leader ? { ...text, leader } : text);
    memory.set(key, last?.side === side ? last : { side, sinceMs: nowMs });
    if (!leader) continue;
    const { from, to } = leader;
    lines.push(boxAround((from.x + to.x) / 2, (from.y + to.y) / 2, Math.abs(from.x - to.x), Math.abs(from.y - to.y)));
  }
  for (const [{ look, group }, before] of replaced) {
    if (!lost.has(group)) continue;
    if (before) placed.set(look.key, before);
    else placed.delete(look.key);
  }
  return {
    texts: [...(open.texts as readonly LaidText[]), ...placed.values()],
    hidden: [...new Set(wishes.filter(({ look }) => !placed.has(look.key)).map(({ look }) => look.id))],
    memory,
  };
}

/** A name that found no room may have lost its only free side to a neighbour that has others, so it gets a second try. */
function placeFairly(wishes: readonly Wish[], ground: Ground, options: LayoutOptions): Layout {
  const first = place(wishes, ground, options);
  const isLeftOut = ({ priority, look }: Wish): boolean =>
    priority === PRIORITIES.name && first.hidden.includes(look.id);
  if (!wishes.some(isLeftOut)) return first;
  const isUrgent = (wish: Wish): boolean => wish.sure || isLeftOut(wish);
  const second = place([...wishes.filter(isUrgent), ...wishes.filter((wish) => !isUrgent(wish))], ground, options);
  return second.hidden.length < first.hidden.length ? second : first;
}

/** Long names can leave an important text no room beside its subject. It then stands nearby, with a line to it. */
function withLines(layout: Layout, lost: readonly Wish[], ground: Ground): Layout {
  let { texts, hidden } = layout;
  for (const wish of lost) {
    const others = texts.filter(({ key }) => key !== wish.look.key);
    // A name keeps its caption and badge.
    const { caption, badge } = texts.find(({ key }) => key === wish.look.key) ?? {};
    const { stage, growth } = ground;
    const [nearest] = wish.says
      .filter(({ size = SMALLEST }) => size === SMALLEST)
      .flatMap((said) => {
        const size = measure(wish, { caption, badge, ...said }, SMALLEST, stage.right - stage.left, growth);
        const box = placeAnywhere(wish, size, { ...ground, texts: others })?.box;
        return box ? { size, box, away: gapBetween(box, wish.around) } : [];
      })
      .sort((a, b) => a.away - b.away);
    if (!nearest || nearest.away > LONGEST_LINE) continue;
    texts = [...others, { ...laid(wish.look, nearest.size, nearest.box), leader: leaderOf(nearest.box, wish.around) }];
    hidden = hidden.filter((id) => id !== wish.look.id);
  }
  return { ...layout, texts, hidden };
}

/** Lays out all text in a picture. */
export function layoutLabels(picture: Picture, camera: Camera, options: LayoutOptions = {}): Layout {
  const { width, height, inset, hasFreeTop } = camera.frame;
  const stage = {
    left: 2,
    top: hasFreeTop ? 2 : Math.max(2, inset.top - 4),
    right: width - inset.right - 2,
    bottom: height - inset.bottom - 2,
  };
  const unseen = new Set(picture.nodes.filter((node) => !isInView(camera, node)).map(({ id }) => id));
  // A text that belongs beside something out of view would be mistaken for a neighbour's.
  const isAway = ({ look: { kind }, node, spot, around }: Wish): boolean =>
    node
      ? unseen.has(node) && (kind === 'name' || kind === 'callout' || !!spot)
      : unseen.size > 0 && kind === 'callout' && !overlaps(around, stage);
  const bodies = obstacles(picture, camera);
  const wishes = [
    ...nodeWishes(picture, camera, bodies, options.badgesOnly === true && !picture.plate.crop),
    ...packetWishes(picture, camera),
    ...labelWishes(picture, camera),
  ]
    .filter((wish) => !isAway(wish))
    // Labels that cannot move come first, so that the others avoid them.
    .sort((a, b) => Number(b.sure ?? 0) - Number(a.sure ?? 0) || b.priority - a.priority);
  const ground: Ground = {
    stage,
    bodies,
    cards: cardBoxes(picture, camera),
    texts: fixedTexts(picture, camera),
    ways: waysOf(picture, camera),
    growth: growthOf(camera),
    dear: (box: Box) => overRing(picture, camera, box),
  };
  const wide = placeFairly(wishes, ground, options);
  const names = namesIn(picture);
  if (!names.some(isLong)) return wide;
  const needed = wishes.filter(
    (wish) => wish.needed && !wish.fixed && !wish.group && overlaps(wish.around, ground.stage),
  );
  // A name that is nearer to another node is as good as lost.
  const lostIn = ({ texts }: Layout): Wish[] =>
    needed.filter((wish) => {
      const text = texts.find(({ key }) => key === wish.look.key);
      return text ? text.kind === 'name' && !isOwn(text, wish, ground) : wish.priority >= PRIORITIES.fact;
    });
  if (lostIn(wide).length === 0) return wide;
  const narrow = placeFairly(wishes.map(narrowed), ground, options);
  const best = lostIn(narrow).length < lostIn(wide).length ? narrow : wide;
  if (lostIn(best).length > MOST_LINES) return best;
  const lined = withLines(best, lostIn(best), ground);
  // Part of a name is better than none.
  const nameless = needed.filter(({ look }) => look.kind === 'name' && lined.hidden.includes(look.id));
  const shortened = picture.nodes.flatMap(({ id, inlay }) =>
    nameless
      .filter(({ node }) => node === id && inlay)
      .map((wish) => ({ ...wish, says: [{ text: briefAmong(inlay, names, 6) }] })),
  );
  return withLines(lined, shortened, ground);
}
