/** The attributes of `<ds-script>`. */
import { memoized } from '../../models/kernel/memoized.ts';
import type { SettingTable } from '../../models/kernel/settings.ts';
import { onlyAlt } from '../../models/script/path.ts';
import { withStateLine } from '../../models/script/read-state.ts';
import { readScript } from '../../models/script/read.ts';
import { limits } from '../../models/script/script.ts';
import type { Script } from '../../models/script/script.ts';
import type { GivenValues } from '../../story/scripted.ts';

export const own = {
  // One more than the limit, so that the reader can report a text that is too long.
  source: { kind: 'string', fallback: '', length: limits.characters + 1, change: 'restart' },
  state: { kind: 'boolean', change: 'restart', isOptional: true },
} as const satisfies SettingTable;

/** The text that the model reads, which every frame asks for. The attribute `state` becomes its line. */
export const sourceOf = memoized((settings: GivenValues): string => {
  const source = String(settings['source'] ?? '');
  return settings['state'] === true ? withStateLine(source) : source;
});

export const scriptOf = (settings: GivenValues): Script => readScript(sourceOf(settings));

export const playsAsFigure = (settings: GivenValues): boolean => settings['autoPace'] === true;

/** Whether the script's only choice is a figure's switch. Playback then passes it without a question. */
export const hasSwitch = (settings: GivenValues): boolean =>
  playsAsFigure(settings) && onlyAlt(scriptOf(settings)) !== undefined;
