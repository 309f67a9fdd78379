/**
 * Separates what stands from what moves. A concept draws its whole picture for every frame, but few marks differ from
 * the frame before. The others keep their identity here, so that all later stages can skip them.
 */
import { isSame } from './is-same.ts';
import type { Picture } from './picture.ts';

type Marks = readonly { readonly id: string }[];

function keepMarks(before: Marks, marks: Marks): Marks {
  let byId: Map<string, Marks[number]> | undefined;
  const kept = marks.map((mark, at) => {
    const old =
      before[at]?.id === mark.id ? before[at] : (byId ??= new Map(before.map((each) => [each.id, each]))).get(mark.id);
    return isSame(old, mark) ? old! : mark;
  });
  return kept.length === before.length && kept.every((mark, at) => mark === before[at]) ? before : kept;
}

/** A picture equal to `picture`, in which every mark or list that has not changed is the same object as in `before`. */
export function keepStanding(before: Picture | undefined, picture: Picture): Picture {
  if (!before) return picture;
  const { plate, ...lists } = picture;
  const kept: Record<string, unknown> = { plate: isSame(before.plate, plate) ? before.plate : plate };
  for (const kind of Object.keys(lists) as (keyof typeof lists)[]) kept[kind] = keepMarks(before[kind], lists[kind]);
  return kept as unknown as Picture;
}

/** Computes a value once for each mark or list, and keeps it for as long as that stands. */
export function whileStanding<Mark extends object, Value>(compute: (mark: Mark) => Value): (mark: Mark) => Value {
  const values = new WeakMap<Mark, Value>();
  return (mark) => {
    if (!values.has(mark)) values.set(mark, compute(mark));
    return values.get(mark)!;
  };
}
