/** Keeps a script's layouts, because the picture asks for one in every frame. */
import { memoized } from '../../../models/kernel/memoized.ts';
import type { Script } from '../../../models/script/script.ts';
import { hasSwitch } from '../script.settings.ts';
import type { ScriptMoment } from '../script.types.ts';
import { nameLines } from '../script.words.ts';

/** Resizing a window asks for a new layout at each width, so the cache starts again once it has this many. */
const mostCached = 64;

const cacheOf = memoized((_: Script) => new Map<string, unknown>());

/** The name to draw for each participant. */
export const namesOf = (moment: ScriptMoment): string[] =>
  moment.state.script.participants.map((_, at) => nameLines(moment, at));

/** @param inputs - What the result depends on, besides the script, the language, the switch and the names. */
export function cached<Result>(moment: ScriptMoment, inputs: readonly unknown[], compute: () => Result): Result {
  const { state, text, settings } = moment;
  // Any translated text tells the languages apart.
  const language = text('script.opening');
  const key = [...inputs, language, hasSwitch(settings), ...namesOf(moment)].join('|');

  const cache = cacheOf(state.script);
  if (!cache.has(key)) {
    if (cache.size >= mostCached) cache.clear();
    cache.set(key, compute());
  }
  return cache.get(key) as Result;
}
