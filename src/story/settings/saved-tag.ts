/** A saved file carries the tag that saved it, so that it opens as a link does on that tag's page. */
import type { TimedAction, Wait } from '../../models/kernel/timed.ts';
import type { SettingValues } from '../concept.ts';
import type { Outline } from '../markup/outline.ts';
import type { TimedChildren } from '../markup/timed-children.ts';
import type { WrittenSettings } from './settings.ts';
import type { ResolvedSettings } from './resolved-settings.ts';

export interface SavedTag {
  /** As JSON-compatible values. `withSavedTag()` checks them. */
  readonly settings: SettingValues;
  /** The author's own, at the times at which they are written. They choose the story's captions and its end. */
  readonly actions: readonly TimedAction[];
  readonly waits: readonly Wait[];
}

/** These say how a page presents a diagram, so the page that opens the file decides them. */
const ofPage: ReadonlySet<string> = new Set(
  'time paused loop src sync loading theme view readonly noControls panels'.split(' '),
);

/** What belongs to a tag's diagram. A file has no reading steps, so their actions become timed ones. */
export const tagToSave = (
  written: WrittenSettings,
  { children, plan }: Pick<Outline, 'children' | 'plan'>,
): SavedTag => ({
  settings: Object.fromEntries(
    Object.entries(written.ownValues)
      .filter(([name]) => !ofPage.has(name))
      .map(([name, value]) => [name, value === Infinity ? 'never' : value]),
  ),
  actions: [...children.actions, ...plan.actions],
  waits: children.waits ?? [],
});

/** Whether a tag leaves its system to a `src` file whose tag it does not have, so that it describes none to check. */
export const isOnlyRecording = (settings: Pick<ResolvedSettings, 'get' | 'lead'>): boolean =>
  settings.get('src') !== '' && settings.lead === 'run';

/** A tag's settings, with the file's where it has none of its own. An invalid value in the file is left out. */
export function withSavedTag(own: WrittenSettings, saved: SavedTag | undefined): WrittenSettings {
  if (!saved) return own;

  const { ownValues } = own;
  const all = own.copy();
  const isInvalid = (name: string): boolean => all.bad.some((each) => each.name === name);
  for (const [name, value] of Object.entries(saved.settings)) {
    if (name in ownValues || ofPage.has(name)) continue;
    all.writeValue(name, value);
    if (isInvalid(name)) all.writeText(name, null);
  }
  return all;
}

/** A tag's timed children, with the file's actions and waits if it has none of its own. */
export function withSavedActions(own: TimedChildren, saved: SavedTag | undefined): TimedChildren {
  if (!saved || own.actions.length > 0) return own;
  return { ...(saved.waits.length > 0 && { waits: saved.waits }), ...own, actions: saved.actions };
}
