/** What a reader has changed with sliders, buttons and the switch. It lies over the author's markup, and leaves that alone. */
import type { Outline } from '../../../story/markup/outline.ts';
import type { PlannedStep } from '../../../story/markup/reading-plan.ts';
import type { Recipe, StagedRecipe } from '../../../story/run/recipe.ts';
import type { Retelling } from '../../../story/settings/retelling.ts';
import type { WrittenSettings } from '../../../story/settings/settings.ts';
import type { Story } from '../../../story/story.ts';

type Actions = Recipe['actions'];

export class ReaderChanges {
  /** Values for settings, as a property takes them. */
  readonly settings = new Map<string, unknown>();
  /** What has been changed in the run, by name. A timed action has a function that makes the change in a new run. */
  readonly edits = new Map<string, ((actions: Actions) => Actions) | undefined>();
  /** The position of a figure's switch. */
  choice: { readonly name: string; vary(story: Story): Story } | undefined;
  /** What has been chosen with a tag's switch, or in the menu, for the story to be played with. */
  retelling: Retelling | undefined;
  /** Where one step plays while the reader has picked another branch of a script. */
  detour: { readonly index: number; readonly step: PlannedStep } | undefined;

  /** @param saved - The values of a saved run, which win while it plays. */
  over(written: WrittenSettings, saved: Retelling['values'] = {}): WrittenSettings {
    const copy = written.copy();
    const values = [...Object.entries(this.retelling?.values ?? {}), ...this.settings, ...Object.entries(saved)];
    for (const [name, value] of values) copy.writeValue(name, value);
    return copy;
  }

  /** The story's recipe with the edits and the choice. */
  vary(story: Story): StagedRecipe {
    let { recipe } = story;
    for (const edit of this.edits.values()) if (edit) recipe = { ...recipe, actions: edit(recipe.actions) };
    return this.choice?.vary({ ...story, recipe }).recipe ?? recipe;
  }

  /** Ends the choice if the page has written its setting, another story or another switch. Returns true if it did. */
  endChoice<Config extends object, State>(
    before: Outline<Config, State>,
    now: Outline<Config, State>,
    written?: string,
  ): boolean {
    if (!this.choice) return false;
    const [was, is] = [before, now].map(({ concept, settings, children }) =>
      JSON.stringify([settings.get(concept.scripted ? 'source' : 'scenario'), children.question]),
    );
    if (this.choice.name === written || was !== is) this.choice = undefined;
    return !this.choice;
  }

  clear(): void {
    this.settings.clear();
    this.edits.clear();
    this.choice = this.retelling = this.detour = undefined;
  }
}
