/** Collects everything that each participant will ever show, so that its card can be measured once. */
import { memoized } from '../../../../models/kernel/memoized.ts';
import { excludes } from '../../../../models/script/path.ts';
import { numbersOn, scaleOf } from '../../../../models/script/scale.ts';
import type { Note, Row, Script, Value } from '../../../../models/script/script.ts';
import type { Size } from '../../../../scene/chart-view.ts';
import type { Translate } from '../../../../story/text/strings.ts';
import { sharedBy } from '../shared-by.ts';
import { bodySizeOf } from './body.ts';
import { contentOf, signOf } from './contents.ts';
import type { Content } from './contents.ts';

/** The place of one name on a card. */
export interface Slot {
  /** Several names share the place if no branch sets more than one of them. */
  readonly names: readonly string[];
  /** Everything that this participant will show there. */
  readonly own: readonly Content[];
  /** What any participant shows under these names, on any branch. All get one size where possible, to be compared. */
  readonly alike: readonly Content[];
}

export interface Profile {
  readonly name: string;
  /** At scale 1, with its instances and the crown or sign that it will wear. */
  readonly body: Size;
  /** For each of `signKinds`, the words that it will have. */
  readonly signs: readonly (readonly string[])[];
  readonly slots: readonly Slot[];
  /** Every value that it will hold. */
  readonly contents: readonly Content[];
}

type StateNote = Note & { readonly values: readonly Value[] };

/** The values that are shown after the participant's name. */
export const signKinds = ['role', 'status'] as const;

const isStateNote = (row: Row): row is StateNote => row.kind === 'note' && row.values !== undefined;
const setsAny = (note: StateNote, names: readonly string[]): boolean =>
  note.values.some(({ name }) => names.includes(name));

/** Whether one note has always played by the time that another does. */
function alwaysPrecedes({ rows }: Script, earlier: Note, later: Note): boolean {
  const stepOf = (note: Note): number => note.joins ?? rows.indexOf(note);
  return stepOf(earlier) <= stepOf(later) && earlier.within.every((branch) => later.within.includes(branch));
}

/** The names in one participant's notes that need a slot. Signs, rulers and the pins on a ruler are drawn elsewhere. */
function namesWithSlots(script: Script, notes: readonly StateNote[]): string[] {
  const values = notes.flatMap((note) => note.values);
  const rulerNotes = notes.filter((note) => note.values.some(scaleOf));

  // A value of `scale` that is not a ruler is undefined here. It takes the ruler away, so all numbers need slots.
  const scales = values.filter(({ name }) => name.toLowerCase() === 'scale').map(scaleOf);
  const [firstScale] = scales;

  const isAlwaysOnRuler = (value: Value, note: Note): boolean => {
    const isRulerThere = rulerNotes.some((rulerNote) => alwaysPrecedes(script, rulerNote, note));
    if (!firstScale || !isRulerThere) return false;

    // An empty value fits any scale, so its name must also have a pin at some step. Any one scale can tell that.
    const fitsEveryScale = scales.every((scale) => scale && numbersOn(scale, value));
    return fitsEveryScale && values.some((each) => each.name === value.name && numbersOn(firstScale, each)?.length);
  };
  const needsSlot = (value: Value, note: Note): boolean =>
    !/status|role|network/.test(value.kind) && !scaleOf(value) && !isAlwaysOnRuler(value, note);

  const names = notes.flatMap((note) => note.values.filter((value) => needsSlot(value, note)).map(({ name }) => name));
  return [...new Set(names)];
}

/** The names of each slot. Names that are only set on different branches of a choice share one. */
function groupNames({ rows }: Script, notes: readonly StateNote[], names: readonly string[]): string[][] {
  // Only a note's branch matters here, so one note stands for all those on its branch.
  const notesSetting = (name: string): Note[] => {
    const setters = notes.filter((note) => setsAny(note, [name]));
    return [...new Map(setters.map((note) => [note.within.join(), note])).values()];
  };
  const neverMeet = (one: string, other: string): boolean => {
    const others = notesSetting(other);
    return notesSetting(one).every((a) => others.every((b) => excludes(rows, a, b)));
  };

  const groups: string[][] = [];
  for (const name of names) {
    const group = groups.find((members) => members.every((member) => neverMeet(member, name)));
    if (group) group.push(name);
    else groups.push([name]);
  }

  // A slot that only one branch uses comes last, where it leaves no hole on the other branches.
  const isOnOneBranch = (group: string[]): boolean => {
    const branches = new Set(group.flatMap(notesSetting).map(({ within }) => within[0]));
    return branches.size === 1 && !branches.has(undefined);
  };
  return groups.sort((a, b) => Number(isOnOneBranch(a)) - Number(isOnOneBranch(b)));
}

/** Peers often hold the same values. Equal contents and equal slots are one object, which is then measured only once. */
function sharedContents(script: Script, allNotes: readonly StateNote[], text: Translate) {
  const contentFor = sharedBy((value: Value) => contentOf(script, value, text));
  const contentsOfNote = memoized((note: StateNote) => note.values.map(contentFor));
  const contentsIn = (notes: readonly StateNote[]): Content[] => [...new Set(notes.flatMap(contentsOfNote))];
  const all = contentsIn(allNotes);

  // Indexes into `all` make a much shorter key than the contents would.
  const slotFor = sharedBy(([names, indexes]: [string[], number[]]): Slot => ({
    names,
    own: indexes.flatMap((at) => all[at] ?? []),
    alike: all.filter(({ value }) => names.includes(value.name)),
  }));
  const slotOf = (names: string[], contents: readonly Content[]): Slot => {
    const own = contents.filter(({ value }) => names.includes(value.name));
    return slotFor([names, own.map((content) => all.indexOf(content))]);
  };
  return { contentsIn, slotOf };
}

function signsOf(values: readonly Value[], text: Translate): string[][] {
  return signKinds.map((kind) => {
    const signs = values.filter((value) => value.kind === kind).map((value) => signOf(value, text));
    return signs.filter((words) => words !== '');
  });
}

/**
 * @param plays - Whether a row can play at all.
 * @param names - The participants' names, as the picture shows them.
 */
export function profilesOf(
  script: Script,
  plays: (row: Row) => boolean,
  names: readonly string[],
  text: Translate,
): Profile[] {
  const allNotes = script.rows.filter(isStateNote);
  const { contentsIn, slotOf } = sharedContents(script, allNotes, text);

  return names.map((name, participant) => {
    const notes = allNotes.filter((note) => note.from === participant && plays(note));
    const contents = contentsIn(notes);
    const values = contents.map(({ value }) => value);
    const slots = groupNames(script, notes, namesWithSlots(script, notes)).map((group) => slotOf(group, contents));

    // Names that others hold too come first, so that they line up.
    const isShared = (slot: Slot): boolean =>
      allNotes.some((note) => note.from !== participant && setsAny(note, slot.names));
    return {
      name,
      body: bodySizeOf(script, participant, values),
      signs: signsOf(values, text),
      slots: [...slots.filter(isShared), ...slots.filter((slot) => !isShared(slot))],
      contents,
    };
  });
}
