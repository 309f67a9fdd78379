import type { FlatMarks } from '../flat/marks.ts';
import type { Primitive } from '../flat/pen.ts';
import { FlatScene } from '../flat/shapes-2d.ts';
import type { Shot } from '../view.ts';

/** The paths of a single shot, without caching. */
export const primitives = (shot: Shot, marks: readonly FlatMarks[]): readonly Primitive[] =>
  new FlatScene(marks).primitives(shot);
