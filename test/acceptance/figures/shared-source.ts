import { sourceOf } from '../../../src/document/source/figure-source.ts';

const sources = new Map<object, Promise<string>>();

/** The source of one of `builtInFigures`. Writing it plays the story several times, so a process does it only once. */
export const sharedSourceOf: typeof sourceOf = (figure) => {
  if (!sources.has(figure)) sources.set(figure, sourceOf(figure));
  return sources.get(figure)!;
};
