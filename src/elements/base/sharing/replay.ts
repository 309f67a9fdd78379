/** Puts a saved run in the place of a diagram's own, and reports if it ends differently. */
import { excerpt } from '../../../models/kernel/grammar.ts';
import { readSnapshot, type SavedRun } from '../../../story/run/read-snapshot.ts';
import type { StagedRecipe } from '../../../story/run/recipe.ts';
import { Run } from '../../../story/run/run.ts';
import { savedRunMessage } from '../../../story/run/saved-run-message.ts';
import { version } from '../../../story/version.ts';
import type { DiagramContext } from '../context.ts';
import { loadPart } from '../page/load-part.ts';
import type { Session } from '../playback/session.ts';
import { askedTime } from '../../../story/settings/time.ts';

export type Origin = 'link' | 'src' | 'script';

export class Replay<Config extends object, State> {
  readonly #context: DiagramContext;
  readonly #session: Session<Config, State>;

  constructor(context: DiagramContext, session: Session<Config, State>) {
    this.#context = context;
    this.#session = session;
  }

  /**
   * Replaces the current run with a saved one, and returns the parsed run.
   *
   * @param isWanted - Asked after each wait, because another run may have been opened meanwhile.
   */
  async open(snapshot: unknown, from: Origin, isWanted: () => boolean): Promise<SavedRun | undefined> {
    const { host, problems } = this.#context;
    const session = this.#session;
    const read = () =>
      readSnapshot(snapshot, host.localName, session.settings.specs, session.settings.values, session.concept);
    let saved = read();
    const coming = session.concept.loadDependencies?.(saved.recipe.settings);
    if (coming) await coming;
    if (!isWanted()) return undefined;
    if (from === 'src') {
      session.markup.useSavedTag(saved.savedTag);
      // A run takes its names and its picture from the tag, which has just changed.
      saved = read();
    }
    let recipe: StagedRecipe = { ...saved.recipe, mode: session.settings.mode };
    if (recipe.violation) {
      const { captioned } = await loadPart(() => import('../search/search.ts'));
      recipe = await captioned({ ...this.#session.story, recipe });
      if (!isWanted()) return undefined;
    }
    // A reader's search opens its result as a script does.
    const isAuthors = from === 'src' || (from === 'script' && !recipe.violation);
    if (isAuthors || from === 'link') session.savedStory = { recipe, isAuthors };
    session.restore(
      recipe,
      (from === 'src' ? askedTime(session.settings) : undefined) ?? saved.timeMs,
      isAuthors,
      saved.stillMs,
    );
    if (from === 'src' && session.rest.isWanted) session.rest.begin();
    this.#noteVersion(saved.version);
    problems.clear('replay');
    return saved;
  }

  /** A tag with `src` plays on if it asks for another moment than the saved one, or for a loop. */
  pauseAsSaved({ isPaused }: SavedRun, from: Origin): void {
    const { settings, clock } = this.#session;
    const isOverruled = from === 'src' && (askedTime(settings) !== undefined || settings.get('loop') === true);
    if (!isPaused || isOverruled) return;

    clock.pause('author');
    // A diagram that has not started yet reads the attribute when it does.
    this.#context.host.toggleAttribute('paused', true);
  }

  /** Whether the run is in the state that was saved. */
  hasReached({ hash, hashedScript }: SavedRun): boolean {
    const { run, concept, settings } = this.#session;
    const isSame = run.timeline.hash() === hash;
    if (isSame || hashedScript === undefined) return isSame;

    const config = concept.scripted!.configureWithComments({ ...run.settings, source: hashedScript }) as Config;
    const former = new Run({ ...concept, configure: () => config }, settings.specs, run.recipe);
    former.seek(run.nowMs);
    return former.timeline.hash() === hash;
  }

  /** Reports why a replay did not reach the state that was saved. */
  async judge(saved: SavedRun): Promise<void> {
    const { run } = this.#session;
    await this.#session.playhead.seeking.arrived();
    // Imported traces have no hash, and anything the reader did meanwhile is not the file's fault.
    if (!saved.hash || this.#session.run !== run || run.nowMs !== saved.timeMs) return;
    if (this.hasReached(saved)) return;
    const { revision = 1 } = this.#session.concept.model;
    const otherRules = saved.revision !== revision && saved.skipped.length === 0;
    if (!otherRules && saved.version !== version) return;
    this.#context.problems.clear('version');
    this.#context.problems.report('replay', {
      code: 'bad-source',
      topic: 'replay',
      phrase: savedRunMessage(
        !otherRules
          ? 'saved-run.incomplete'
          : saved.revision < revision
            ? 'saved-run.older-rules'
            : 'saved-run.newer-rules',
      ),
    });
  }

  /** A run saved by another version may replay differently, so warn but still show it. */
  #noteVersion(saved: string): void {
    const { problems } = this.#context;
    // Files from other tools have no version.
    if (saved === '' || saved === version) problems.clear('version');
    else
      problems.report('version', {
        code: 'bad-source',
        topic: `version ${excerpt(saved)}`,
        value: excerpt(saved),
        used: version,
        phrase: savedRunMessage('saved-run.other-version', {
          saved: excerpt(saved),
          version,
        }),
      });
  }
}
