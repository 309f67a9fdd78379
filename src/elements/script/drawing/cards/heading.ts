/** A card's heading: the participant's name, followed by a pill for its role and one for its status. In px. */
import type { Size } from '../../../../scene/chart-view.ts';
import type { Sketch } from '../../../../scene/kits/sketch.ts';
import type { Spot } from '../../../../scene/marks/point.ts';
import type { Translate } from '../../../../story/text/strings.ts';
import { boxAt, flow, plus, roomFor, runsOf, sumBy } from '../packing.ts';
import type { Flow } from '../packing.ts';
import { drawPill, pillOf, writeIn } from '../pill.ts';
import { smallestSize, typeset } from '../typeset.ts';
import type { Lines } from '../typeset.ts';
import { signOf } from './contents.ts';
import type { Shown } from './contents.ts';
import { signKinds } from './profile.ts';
import type { Profile } from './profile.ts';

/** Its places are those of the name, the role and the status, each with room for its longest text. */
export interface Heading extends Flow {
  readonly name: Lines;
  /** The width at which it wraps. */
  readonly room: number;
  /** A role or a status will stand in the name's line at some step. */
  readonly hasSignBesideName: boolean;
  readonly isSplit: boolean;
}

const gap = 5;

/** A name that fits badly gets smaller, and may reach a little into the margin. */
function typesetName(words: string, room: number, fontSize: number): Lines {
  const usual = typeset(words, room, fontSize, 600);
  const fits = !usual.isSplit && usual.lines.length <= 2;
  return fits ? usual : typeset(words, room + 4, smallestSize, 600);
}

export function headingOf(profile: Profile, room: number, fontSize: number): Heading {
  const name = typesetName(profile.name, room, fontSize);
  const pillsByKind = profile.signs.map((texts) => texts.map((words) => pillOf(words, room)));
  const layout = flow([name, ...pillsByKind.map(roomFor)], room, gap);

  const signPlaces = layout.places.slice(1);
  return {
    ...layout,
    name,
    room,
    hasSignBesideName: pillsByKind.some((pills, kind) => pills.length > 0 && signPlaces[kind]?.line === 0),
    isSplit: name.isSplit || pillsByKind.flat().some(({ text }) => text.isSplit),
  };
}

/** The corners of the name, the role and the status at their present sizes. Each keeps its line, and closes up in it. */
function cornersOf(heading: Heading, sizes: readonly Size[], isCentred: boolean): Spot[] {
  const parts = heading.places.map(({ y, line }, at) => ({ y, line, width: sizes[at]?.width ?? 0 }));
  const widthWithGaps = (some: typeof parts): number => sumBy(some, ({ width }) => (width > 0 ? width + gap : 0));

  return runsOf(parts, ({ line }) => line).flatMap((inLine) => {
    // Centring the name's line would move the name whenever a sign joins it.
    const staysLeft = !isCentred || (inLine[0].line === 0 && heading.hasSignBesideName);
    const left = staysLeft ? 0 : (heading.width - widthWithGaps(inLine) + gap) / 2;
    return inLine.map(({ y }, at) => ({ x: left + widthWithGaps(inLine.slice(0, at)), y }));
  });
}

/** @param held - Everything that the participant holds at this step, including any role and status. */
export function drawHeading(
  sketch: Sketch,
  id: string,
  heading: Heading & Spot,
  { held, text, isCentred }: { readonly held: readonly Shown[]; readonly text: Translate; readonly isCentred: boolean },
): void {
  const signs = signKinds.map((kind) => {
    const shown = held.find(({ value }) => value.kind === kind);
    return { kind, shown, pill: pillOf(shown ? signOf(shown.value, text) : '', heading.room) };
  });
  const sizes = [heading.name, ...signs.map(({ pill }) => pill)];
  const [nameCorner = heading, ...signCorners] = cornersOf(heading, sizes, isCentred).map((at) => plus(heading, at));

  // Beside a pill, the name moves down to be level with the pill's text.
  const drop = heading.hasSignBesideName ? 1 : 0;
  writeIn(sketch, `${id}/name`, heading.name, boxAt(plus(nameCorner, { x: 0, y: drop }), heading.name), 'text');

  for (const [at, { kind, shown, pill }] of signs.entries()) {
    const corner = signCorners[at];
    if (!shown || !corner) continue;
    const tone = shown.isNew && !shown.value.mood ? 'client' : shown.tagTone;
    drawPill(sketch, `${id}/${kind}`, pill, corner, { tone });
  }
}
