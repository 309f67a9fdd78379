/** A value as a card shows it: in the page's language, with its colours, and with what a step has changed. */
import type { Holding } from '../../../../models/script/holdings.ts';
import type { Script, Tagged, Value } from '../../../../models/script/script.ts';
import type { Size } from '../../../../scene/chart-view.ts';
import type { Sketch } from '../../../../scene/kits/sketch.ts';
import type { Box } from '../../../../scene/layout/boxes.ts';
import type { Translate } from '../../../../story/text/strings.ts';
import type { Spot } from '../../../../scene/marks/point.ts';
import type { ScriptMoment } from '../../script.types.ts';
import { plainValue, shownName, wordOf } from '../../value-words.ts';
import { moodTones, plainTone, tonesOf } from '../tones.ts';

/** What one tile shows. */
export interface Item {
  /** Empty for a place with nothing in it. */
  readonly text: string;
  /** A colour token. */
  readonly tone: string;
  readonly tag: string;
  readonly tagTone: string;
}

/** A named value. Only a list has items. */
export interface Content extends Item {
  readonly value: Value;
  readonly name: string;
  readonly items: readonly Item[] | undefined;
}

/** A content at one step. */
export interface Shown extends Content {
  /** This step has changed it. */
  readonly isNew?: boolean;
  readonly before?: Content | undefined;
  /** A few words on what it was. */
  readonly past?: string;
  /** The positions of the items that are travelling to or from another list. */
  readonly away?: readonly number[];
}

/** What a cell is measured for. */
export interface CellRoom {
  /** The width at which it wraps. */
  readonly room: number;
  readonly fontSize: number;
  /** The width of the longest name above or below it, so that their tiles line up. It is 0 outside a column. */
  readonly nameColumn: number;
}

/** One name on a card, measured. It fits everything that the name will hold, so that nothing moves when it changes. */
export interface Cell extends Size {
  /** How many times its name and value, or its items, go on in a new line. */
  readonly wraps: number;
  /** A word in it had to be split. */
  readonly isSplit: boolean;
  /** The y of its first tile, which is not 0 if the name stands above it. */
  readonly tileTop: number;
  /** The tile at each position of a list, from the cell's corner. */
  readonly tiles?: readonly Box[];
  /** @param freeWidth - The width up to the next cell or the card's edge. */
  draw(sketch: Sketch, id: string, corner: Spot, shown: Shown, freeWidth: number): void;
}

/** The words for a role or a status. A participant that is up, or not there, needs none. */
export function signOf(value: Value, text: Translate): string {
  const word = value.text === 'up' ? '' : wordOf(value.text, text);
  return [word, wordOf(value.tag, text)].filter(Boolean).join(' · ');
}

export function contentOf(script: Script, value: Value, text: Translate): Content {
  const itemOf = (part: Tagged, usualTone: string): Item => {
    const tone = tonesOf(script)({ ...part, name: value.name });
    const tagTone = part.mood ? moodTones[part.mood] : plainTone;
    return { text: part.text, tone: tone === plainTone ? usualTone : tone, tag: wordOf(part.tag, text), tagTone };
  };

  return {
    ...itemOf(value, 'idle'),
    value,
    name: shownName(value, text),
    text: plainValue(value, text),
    items: value.kind === 'list' ? value.items.map((item) => itemOf(item, 'follower')) : undefined,
  };
}

/** A value's text, or those of its items, without tags. */
export const textsOf = (value: Value): string[] =>
  (value.kind === 'list' ? value.items : [value]).map(({ text }) => text);

function hasOnlyGrown(was: Value, now: Value): boolean {
  if (was.kind !== 'list' || now.kind !== 'list') return false;
  return was.items.every(({ text }, at) => text === now.items[at]?.text);
}

/** An earlier value in short: a list without its tags, and a count without a limit that has stayed the same. */
function briefly(was: Value, now: Value, text: Translate): string {
  if (was.kind === 'list') {
    const items = textsOf(was).map((item) => item || text('script.none'));
    return `[${items.join(', ')}]`;
  }

  const hasSameLimit = was.kind === 'count' && now.kind === 'count' && was.limit === now.limit;
  return hasSameLimit ? was.text.replace(/ of .*/i, '') : plainValue(was, text);
}

/** What a value was. Empty if the picture already shows that, as when it was empty or a list has only grown. */
function pastOf(was: Value | undefined, now: Value, text: Translate): string {
  if (!was?.text || was.text === now.text || hasOnlyGrown(was, now)) return '';
  return text('script.was', { value: briefly(was, now, text) });
}

/** Whether a change is worth a mark. To lose a tag is not, and a list decides that item by item. */
function isWorthMarking(was: Value | undefined, now: Value): boolean {
  if (!was || now.kind === 'list') return true;

  const hasNewText = textsOf(was).join('\n') !== now.text;
  return hasNewText || now.tag !== '' || now.mood !== undefined;
}

/** @param since - The first step whose changes are still marked. */
export function shownOf({ state, text }: ScriptMoment, { value, was, step }: Holding, since: number): Shown {
  const content = contentOf(state.script, value, text);
  if (step < since) return content;

  return {
    ...content,
    isNew: isWorthMarking(was, value),
    before: was && contentOf(state.script, was, text),
    past: pastOf(was, value, text),
  };
}
