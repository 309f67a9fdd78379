/**
 * Lays out all text in a picture: values on objects, names, labels and callouts. Those that can move are placed greedily
 * by priority next to their subjects, on the stage and clear of bodies, lines and each other. Both the HTML layer and the SVG
 * use the result.
 *
 * 1. A label tries each side of its subject, with small shifts, and takes the cheapest place (`costs.ts`) at which it is
 *    nearer to that subject than to anything else (`nearness.ts`). It stays within about 12 px of one of the subject's
 *    marks, or else gets a line to it (`reach.ts`).
 * 2. A label without such a place is left out. Names, strong labels and those with the priority `fact` or higher stay,
 *    and get a line to their subject.
 * 3. The callout is the one label that is drawn as a solid box. It always has a line, so it moves into the open sky
 *    rather than hide an arrow.
 * 4. During play, a label keeps its place until a body, a text or a new line runs into it.
 */
import type { Camera } from '../camera.ts';
import { PRIORITIES } from '../marks/priority.ts';
import type { Picture } from '../picture.ts';
import {
  boxAround,
  cardBoxes,
  gapBetween,
  grown,
  isInView,
  obstacles,
  overlaps,
  type Body,
  type Box,
} from './boxes.ts';
import { clamp } from '../clamp.ts';
import { isSame } from '../is-same.ts';
import { calloutLine, leaderOf } from './leader.ts';
import { contoursOf } from './contours.ts';
import { hasCloseRival, isOwn, isStruck, type Ground } from './costs.ts';
import { fixedTexts } from './fixed.ts';
import { measure, type LabelRequest, type Measured, type Said } from './measure.ts';
import { briefAmong, growthOf, isLong, namesIn, sizesDown, SMALLEST } from './names.ts';
import { crosses, nearestMark, REACH } from './nearness.ts';
import { belongingsOf, lineTo, withMarks } from './reach.ts';
import { findPlace, keepPlace, placeAnywhere, type Place, type Side, type Stand } from './sides.ts';
import { laid, type LaidText } from './text.ts';
import { labelRequests, messageBoxes, narrowed, nodeRequests, packetRequests } from './label-requests.ts';

export interface LayoutOptions {
  /** For phones: captions get only the room that is left over, unless the picture is cropped. */
  readonly badgesOnly?: boolean;
  /** The previous layout's memory, so that labels do not jump. */
  readonly previous?: LabelMemory;
  /** The viewing time in ms, for the memory. */
  readonly nowMs?: number;
  /** Whether the picture moves, so that a label that no longer fits waits before switching sides. Defaults to true if
   * there is a previous layout. */
  readonly waits?: boolean;
}

export type { LaidText };

/** Where a label stands, in which form, and since when. */
type Remembered = Stand & { readonly form: string; readonly sinceMs: number };

export type LabelMemory = ReadonlyMap<string, Remembered>;

export interface Layout {
  readonly texts: readonly LaidText[];
  /** Ids of the nodes and labels that did not fit. The readout must show them instead. */
  readonly hidden: readonly string[];
  readonly memory: LabelMemory;
}

/** The least distance from a label to the frame, in px. Below the picture, there is a caption instead of a frame. */
const MARGIN = 10;
/** On a stage that is lower than this, in px, a label may reach into the padding of the header. */
const LOW = 330;
/** The margin does not affect the label of a subject that is farther than this from the frame, in px. */
const FRAME_REACH = 100;
/** How long a label stays in a place before it may switch, in ms of viewing time. */
const HOLD_MS = 1000;
/** How much worse a label's place may get before it moves. A new line through it is reason enough, but an edge is not. */
const TOLERANCE = 65;
/** The faults of about three lines. A link's label in such a place would confuse more than it explains, so it is left out. */
const TANGLED = 200;
/** The cost of other line breaks than the preferred ones. */
const OTHER_FORM = 14;
/** How far beyond its reach a label may be without a line, in px. A shorter line would be only a dot. */
const SLACK = 3;
/** More lines to names would be a tangle. */
const MOST_LINES = 4;
/** In px. Longer lines would be a tangle too. */
const LONGEST_LINE = 110;

/** Places a label at its anchor, clamped to the stage. Null if the anchor is off the stage. */
function standing({ around, side }: LabelRequest, { width, height }: Measured, stage: Box): Place | null {
  if (!overlaps(around, stage)) return null;
  const middle = (around.left + around.right) / 2 + (side === 'right' ? width / 2 : 0);
  const x = clamp(middle, stage.left + width / 2, stage.right - width / 2);
  const y = clamp((around.top + around.bottom) / 2, stage.top + height / 2, stage.bottom - height / 2);
  // Texts that start at the same anchor must not be rounded apart.
  const box = boxAround(side === 'right' ? x : Math.round(x), Math.round(y), width, height);
  return { side: 'centre', across: 0, down: 0, faults: 0, cost: 0, box };
}

type Search = ((size: Measured) => Place | null) | false | undefined;

/** What a label's search starts from. */
interface Past {
  /** Where it stood in the previous layout. */
  readonly last: Remembered | undefined;
  /** It is too soon for it to move again. */
  readonly isHeld: boolean;
  /** The side of the text that it would replace. */
  readonly own: Side | undefined;
}

/** A text's words and line breaks, whatever it counts. */
const formOf = ({ text }: Said): string => text.replace(/\d/g, '');

const within = (faults: number, place: Place | null): Place | null => (place && place.faults <= faults ? place : null);

/** The ways to look for a place, in rounds. A label gives up its growth before it goes on to the next round. */
function searchesFor(request: LabelRequest, ground: Ground, { last, isHeld, own }: Past): Search[][] {
  if (request.sure) return [[(size) => standing(request, size, ground.stage)]];
  const tolerance = isHeld ? Infinity : TOLERANCE;
  const kept = (seeker: LabelRequest, size: Measured, side?: Side): Place | null =>
    last && (side ?? last.side) === last.side ? keepPlace(seeker, size, ground, last, tolerance) : null;
  const astray = { ...request, isAstray: true };
  // Another form may fit in the same place, but worse, and the label would go back and forth between the two.
  const asBefore = (seeker: LabelRequest): Search =>
    ground.isMoving &&
    !request.under &&
    ((size) => (formOf(size) === last?.form && (isHeld || size.text.includes('\n')) ? kept(seeker, size) : null));
  // A callout has its line, so it may stand anywhere.
  if (request.hasLine) return [[asBefore(astray), (size) => kept(astray, size) ?? placeAnywhere(astray, size, ground)]];
  const waits = isHeld && !request.needed;
  const worst = request.link && request.needed ? TANGLED : Infinity;
  const offLines = (size: Measured, side?: Side) => within(TOLERANCE, findPlace(request, size, ground, side));
  const on = (side: Side) => (size: Measured) => kept(request, size, side) ?? findPlace(request, size, ground, side);
  const atHome: Search = (size) => within(last!.faults, findPlace(request, size, ground, request.side));
  const near: Search[] = [
    asBefore(request),
    // A name that made way for a passing body returns to its own place.
    request.under &&
      !own &&
      !isHeld &&
      last &&
      (last.side !== request.side || (!ground.isMoving && last.down < -REACH)) &&
      atHome,
    // A name stays where it is if any form of its caption fits there, and lies on no line.
    own && ((size) => kept(request, size, own) ?? offLines(size, own)),
    // Beside its node, a wide name would reach the next one, so every form first tries below and above.
    ...(request.isWide && request.side === 'below' && !own ? [on('below'), on('above')] : []),
    !(own && request.fixed) &&
      ((size) =>
        kept(request, size) ?? (own ? offLines(size) : waits ? null : within(worst, findPlace(request, size, ground)))),
    own && on(own),
  ];
  return [near, [request.needed && ((size) => kept(astray, size) ?? within(worst, findPlace(astray, size, ground)))]];
}

/** What a text says, wherever its lines break. */
const wordsOf = ({ text, caption, badge, size }: Said): string => `${text}${caption}${badge}${size}`.replace(/\s/g, '');

/** Finds a place for the first of a request's texts that fits. Its lines break differently if that avoids a fault. */
function placeOne(request: LabelRequest, ground: Ground, past: Past): [Measured, Place] | null {
  const { stage, growth } = ground;
  const { look, says } = request;
  // Texts that state their sizes have made their own choice.
  const sizes = sizesDown(look.size, look.size - (says[0]?.size ? 0 : growth));
  const measured: Measured[][] = [];
  const cheapest = (search: Exclude<Search, false | undefined>, size: number) => {
    let best = null as [Measured, Place] | null;
    let words: string | undefined;
    for (const [at, said] of says.entries()) {
      if (words && wordsOf(said) !== words) continue;
      const box = ((measured[size] ??= [])[at] ??= measure(request, said, size, stage.right - stage.left, growth));
      const place = box.width > 0 && search(box);
      if (!place || place.cost + OTHER_FORM >= (best?.[1].cost ?? Infinity)) continue;
      best = [box, place];
      if (place.cost <= OTHER_FORM) break;
      words = wordsOf(said);
    }
    return best;
  };
  for (const searches of searchesFor(request, ground, past))
    for (const size of sizes)
      for (const search of searches) {
        const found = search && cheapest(search, size);
        if (found) return found;
      }
  return null;
}

/** Whether a label is whole, and stands by its subject. One that cannot move must not have been pushed from the frame onto a body. */
function isWellPlaced(request: LabelRequest, [size, { box }]: [Measured, Place], ground: Ground): boolean {
  if (size.text.endsWith('…')) return false;
  if (!request.sure) return isOwn(box, request, ground) || (!!request.hasLine && !hasCloseRival(box, request, ground));

  const isPushed = box.left <= ground.stage.left + 1 || box.right >= ground.stage.right - 1;
  return !isPushed || !ground.bodies.some((body) => overlaps(body, box));
}

/** A label comes closer to the frame only if the margin would cost it a good place. */
function placeWithMargin(request: LabelRequest, ground: Ground, past: Past): [Measured, Place] | null {
  const { stage } = ground;
  const { left, right } = request.around;
  const inside = placeOne(request, ground, past);
  // A callout may stand far from its subject, and a long text reaches the frame from anywhere.
  const isWide = request.hasLine || inside?.[0].text.endsWith('…');
  const isAtFrame = isWide || Math.min(left - stage.left, stage.right - right) < FRAME_REACH;
  if (!isAtFrame || (inside ? isWellPlaced(request, inside, ground) : !request.needed)) return inside;

  const whole = { ...grown(stage, MARGIN - 2, 0), top: stage.top === MARGIN ? 2 : stage.top };
  return placeOne(request, { ...ground, stage: whole }, past);
}

/** A text that could not avoid a line or an edge gets a background. */
const backed = ({ look }: LabelRequest, size: Measured, box: Box, ground: Ground): LaidText =>
  laid(!look.ground && isStruck(box, ground) ? { ...look, ground: 'pill' } : look, size, box);

/** A plain text beside its subject is fixed at the edge that faces it, so that a wider font cannot reach it. */
function anchored(text: LaidText, side: Side): LaidText {
  const isPlain = !text.ground && !text.caption && !text.badge;
  return isPlain && (side === 'left' || side === 'right')
    ? { ...text, starts: side === 'right', ends: side === 'left' }
    : text;
}

/** The line to a label's subject, where its place alone does not tell what it describes. */
function lineOf(request: LabelRequest, box: Box, ground: Ground): LaidText['leader'] {
  const { target, around, node, needed, sure, hasLine } = request;
  const pointer = target && leaderOf(grown(box, 9, 5), boxAround(target.x, target.y, 0, 0));
  if (pointer && !ground.texts.some((text) => crosses(pointer, text))) return pointer;
  const isAstray = needed && !sure && !overlaps(box, around) && !isOwn(box, request, ground);
  if (!hasLine) {
    const { mark, gap } = nearestMark(box, request.marks);
    // What merely lies at a label's anchor may not be its subject, so no line claims that it is.
    const isSubject =
      node ?? request.link ?? request.message ?? (mark as Body | undefined)?.id?.startsWith(request.look.id);
    const isFar = mark && isSubject && gap > REACH + ground.growth + SLACK;
    return isFar ? lineTo(grown(box, 3, 0), mark) : isAstray ? leaderOf(box, around) : undefined;
  }
  const own = ground.bodies.filter((body) => overlaps(body, around) || (node !== undefined && body.node === node));
  if (node !== undefined && own.length > 0) {
    const fromRoof = (body: Box): Box => ({ ...body, top: body.top + (request.roof ?? 0) });
    return calloutLine(box, fromRoof(around), own.map(fromRoof), own.map(fromRoof));
  }
  // A line to another node would make the callout describe that.
  const things = ground.bodies.filter((body) => body.node === undefined || body.node === request.owner);
  return calloutLine(box, around, own, [...things, ...ground.contours.filter(({ of }) => of !== 'ground')]);
}

/** Places labels one by one, the most important first. */
function place(requests: readonly LabelRequest[], open: Ground, { previous, nowMs = 0 }: LayoutOptions): Layout {
  const placed = new Map<string, LaidText>();
  const memory = new Map<string, Remembered>();
  const lines = new Map<string, Box>();
  const replaced = new Map<LabelRequest, LaidText | undefined>();
  const lost = new Set<string | undefined>();
  const subjects = new Map<string, string | undefined>();
  for (const asked of requests) {
    const { key } = asked.look;
    const subject = asked.link ?? asked.node;
    const stack = subject
      ? [...placed.values()].filter((text) => text.key !== key && subjects.get(text.key) === subject)
      : [];
    const request = asked.sure || asked.hasLine || asked.target ? asked : withMarks(asked, open, stack);
    const last = previous?.get(key);
    const isHeld = open.isMoving && last !== undefined && nowMs - last.sinceMs < HOLD_MS;
    const own = placed.has(key) ? memory.get(key)?.side : undefined;
    const texts = [...open.texts, ...open.cards.filter(({ node }) => node !== request.node)];
    for (const text of placed.values()) if (text.key !== key) texts.push(text);
    for (const [of, line] of lines) if (of !== key) texts.push(line);
    const ground = { ...open, texts };
    const found = !lost.has(request.group) && placeWithMargin(request, ground, { last, isHeld, own });
    if (!found) {
      if (last && !own) memory.set(key, last);
      if (request.group) lost.add(request.group);
      continue;
    }
    const [size, { side, across, down, faults, box }] = found;
    const leader = lineOf(request, box, ground);
    const text = anchored(backed(request, size, box, open), side);
    if (request.group) replaced.set(request, placed.get(key));
    placed.set(key, leader ? { ...text, leader } : text);
    subjects.set(key, request.hasLine ? undefined : subject);
    const form = formOf(size);
    const stays = last?.side === side && (request.under || isSame(last, { ...last, across, down, form }));
    memory.set(key, { side, across, down, faults, form, sinceMs: stays ? last.sinceMs : nowMs });
    lines.delete(key);
    if (!leader) continue;
    const { from, to } = leader;
    lines.set(
      key,
      boxAround((from.x + to.x) / 2, (from.y + to.y) / 2, Math.abs(from.x - to.x), Math.abs(from.y - to.y)),
    );
  }
  for (const [{ look, group }, before] of replaced) {
    if (!lost.has(group)) continue;
    if (before) placed.set(look.key, before);
    else placed.delete(look.key);
  }
  return {
    texts: [...(open.texts as readonly LaidText[]), ...placed.values()],
    hidden: [...new Set(requests.filter(({ look }) => !placed.has(look.key)).map(({ look }) => look.id))],
    memory,
  };
}

/** A name or fact that found no room may have lost its only free side to a neighbour that has others, so it gets a second try. */
function placeFairly(requests: readonly LabelRequest[], ground: Ground, options: LayoutOptions): Layout {
  const first = place(requests, ground, options);
  const isLeftOut = ({ priority, look }: LabelRequest): boolean =>
    priority >= PRIORITIES.fact && first.hidden.includes(look.id);
  if (!requests.some(isLeftOut)) return first;
  // Names still come before facts.
  const rankOf = (request: LabelRequest): number =>
    request.sure ? 4 : 2 * Number(request.priority === PRIORITIES.name) + Number(isLeftOut(request));
  const second = place(
    [...requests].sort((a, b) => rankOf(b) - rankOf(a)),
    ground,
    options,
  );
  const lossIn = ({ hidden }: Layout): number =>
    requests.reduce((sum, { priority, look }) => sum + (hidden.includes(look.id) ? priority ** 2 : 0), 0);
  return lossIn(second) < lossIn(first) ? second : first;
}

/** Long names can leave an important text no room beside its subject. It then stands nearby, with a line to it. */
function withLines(layout: Layout, lost: readonly LabelRequest[], ground: Ground): Layout {
  let { texts, hidden } = layout;
  for (const request of lost) {
    const others = texts.filter(({ key }) => key !== request.look.key);
    // A name keeps its caption and badge.
    const { caption, badge } = texts.find(({ key }) => key === request.look.key) ?? {};
    const { stage, growth } = ground;
    const [nearest] = request.says
      .filter(({ size = SMALLEST }) => size === SMALLEST)
      .flatMap((said) => {
        const size = measure(request, { caption, badge, ...said }, SMALLEST, stage.right - stage.left, growth);
        const box = placeAnywhere(
          { ...request, isAstray: true, hasLine: true },
          size,
          { ...ground, texts: others, isPacked: true },
          LONGEST_LINE,
        )?.box;
        return box ? { size, box, away: gapBetween(box, request.around) } : [];
      })
      .sort((a, b) => a.away - b.away);
    if (!nearest) continue;
    texts = [
      ...others,
      { ...backed(request, nearest.size, nearest.box, ground), leader: leaderOf(nearest.box, request.around) },
    ];
    hidden = hidden.filter((id) => id !== request.look.id);
  }
  return { ...layout, texts, hidden };
}

/** Lays out all text in a picture. */
export function layoutLabels(picture: Picture, camera: Camera, options: LayoutOptions = {}): Layout {
  const { width, height, inset, hasFreeTop } = camera.frame;
  const stage = {
    left: inset.left + MARGIN,
    top: hasFreeTop ? MARGIN : Math.max(MARGIN, inset.top + (height < LOW ? -4 : 1)),
    right: width - inset.right - MARGIN,
    bottom: height - inset.bottom - 2,
  };
  const unseen = new Set(picture.nodes.filter((node) => !isInView(camera, node)).map(({ id }) => id));
  // A text that belongs beside something out of view would be mistaken for a neighbour's.
  const isAway = ({ look: { kind }, node, spot, around }: LabelRequest): boolean =>
    node
      ? unseen.has(node) && (kind === 'name' || kind === 'callout' || !!spot)
      : unseen.size > 0 && kind === 'callout' && !overlaps(around, stage);
  const isMoving = options.waits ?? options.previous !== undefined;
  const bodies = obstacles(picture, camera);
  const requests = [
    ...nodeRequests(picture, camera, bodies, options.badgesOnly === true && !picture.plate.crop),
    ...packetRequests(picture, camera, isMoving),
    ...labelRequests(picture, camera),
  ]
    .filter((request) => !isAway(request))
    // Labels that cannot move come first, so that the others avoid them.
    .sort((a, b) => Number(b.sure ?? 0) - Number(a.sure ?? 0) || b.priority - a.priority);
  const ground: Ground = {
    stage,
    bodies,
    cards: cardBoxes(picture, camera),
    belongings: belongingsOf(picture, camera),
    texts: fixedTexts(picture, camera),
    contours: requests.length > 0 ? contoursOf(picture, camera) : [],
    claims: requests
      .filter(({ needed, hasLine, sure, look }) => needed && !hasLine && !sure && look.kind !== 'name')
      .map(({ around, spot = around, look }) => grown(spot, 1.5 * look.size, look.size)),
    messages: messageBoxes(isMoving ? { ...picture, solids: [] } : picture, camera),
    isMoving,
    growth: growthOf(camera),
  };
  const wide = placeFairly(requests, ground, options);
  const names = namesIn(picture);
  if (!names.some(isLong)) return wide;
  const needed = requests.filter(
    (request) => request.needed && !request.fixed && !request.group && overlaps(request.around, ground.stage),
  );
  // A name that is nearer to another node is as good as lost.
  const lostIn = ({ texts }: Layout): LabelRequest[] =>
    needed.filter((request) => {
      const text = texts.find(({ key }) => key === request.look.key);
      return text ? text.kind === 'name' && !isOwn(text, request, ground) : request.priority >= PRIORITIES.fact;
    });
  if (lostIn(wide).length === 0) return wide;
  const narrow = placeFairly(requests.map(narrowed), { ...ground, isPacked: true }, options);
  const best = lostIn(narrow).length <= lostIn(wide).length ? narrow : wide;
  if (lostIn(best).length > MOST_LINES) return best;
  const lined = withLines(best, lostIn(best), ground);
  // Part of a name is better than none.
  const nameless = needed.filter(({ look }) => look.kind === 'name' && lined.hidden.includes(look.id));
  const shortened = picture.nodes.flatMap(({ id, inlay }) =>
    nameless
      .filter(({ node }) => node === id && inlay)
      .map((request) => ({ ...request, says: [{ text: briefAmong(inlay, names, 6) }] })),
  );
  return withLines(lined, shortened, ground);
}
