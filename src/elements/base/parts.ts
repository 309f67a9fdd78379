/**
 * Wires up the parts of a diagram. Data flows one way (setting → run → picture → pixels), and events flow back. Each
 * part is given its dependencies and lives as long as the element.
 */
import { Announcer } from './announcer.ts';
import { Changes } from './changes.ts';
import { ClaimChecker } from './claim-checker.ts';
import { watchFigureMarkup } from './figure-checker.ts';
import type { Concept } from '../../story/concept.ts';
import type { DiagramContext } from './context.ts';
import { DiagramViewModel } from './diagram-view-model.ts';
import type { ReadyDetail } from './events.ts';
import { GestureLoader } from './gestures/gesture-loader.ts';
import { ChildrenReader } from './input/children-reader.ts';
import { CommandListener } from './input/command-listener.ts';
import { PageChecks } from './input/page-checks.ts';
import { ReadingSteps } from './input/reading-steps.ts';
import { Language } from './language.ts';
import { Problems } from './checks/problems.ts';
import { loadPart } from './page/load-part.ts';
import { Preferences } from './page/preferences.ts';
import { sceneAttribute } from './page/scene.ts';
import { Updates } from './page/updates.ts';
import { Visibility } from './page/visibility.ts';
import type { Page } from './page/page.ts';
import type { PartsForCompanions } from './parts.contract.ts';
import { Expectations } from './playback/expectations.ts';
import { LookAhead } from './playback/look-ahead.ts';
import { Session } from './playback/session.ts';
import { SettingChecks } from './playback/setting-checks.ts';
import { TextCues } from './playback/text-cues.ts';
import { Sync } from './playback/sync.ts';
import type { WrittenSettings } from '../../story/settings/settings.ts';
import { PictureExport } from './sharing/picture-export.ts';
import { RunExport } from './sharing/run-export.ts';
import { SavedRuns } from './sharing/saved-runs.ts';
import { Stage } from './stage/stage.ts';
import { TrailLoader } from './trail/trail-loader.ts';
import { Shell } from './ui/shell.ts';
import { liveWording } from './live-wording.ts';
import { namedFigure } from '../../story/figure/span.ts';
import { fire } from './events.ts';

/** What the element provides to its parts. */
interface ElementServices {
  readonly written: WrittenSettings;
  readonly page: Page;
  renderNow(): void;
  resolveReady(detail: ReadyDetail): void;
}

export class DiagramParts<Config extends object, State> implements PartsForCompanions<Config, State> {
  readonly context: DiagramContext;
  readonly session: Session<Config, State>;
  readonly stage: Stage<Config, State>;
  readonly view: DiagramViewModel<Config, State>;
  readonly shell: Shell;
  readonly readingSteps: ReadingSteps;
  readonly savedRuns: SavedRuns<Config, State>;
  readonly runExport: RunExport<Config, State>;
  readonly pictureExport: PictureExport<Config, State>;
  readonly #children: ChildrenReader<Config, State>;
  readonly #pageChecks: PageChecks;
  readonly #gestures: GestureLoader;
  readonly #sync: Sync;
  readonly visibility: Visibility;

  constructor(host: DiagramContext['host'], concept: Concept<Config, State>, ofElement: ElementServices) {
    const { written, page } = ofElement;
    const { ticker } = page;
    const updates = new Updates(host, ticker, () => ofElement.renderNow());
    const problems = new Problems(host, () => updates.ask());
    const preferences = new Preferences(host, (what) => this.preferred(what));
    const announcer = new Announcer(ticker, updates, () => ({
      timeMs: session.playhead.destinationMs,
      branch: session.run.branch,
    }));
    const values = () => session.settings.values;
    const language = new Language(
      preferences,
      problems,
      () => concept.slug,
      () => {
        // The last announcement is in the previous language.
        announcer.clear();
        updates.ask();
      },
      liveWording(concept, values, () => updates.ask()),
    );
    const context: DiagramContext = {
      host,
      get settings() {
        return session.settings;
      },
      ticker,
      updates,
      preferences,
      language,
      problems,
      announcer,
      changes: new Changes(),
    };
    this.context = context;

    const session: Session<Config, State> = new Session(concept, context, written);
    this.session = session;
    const allSteps = () => this.readingSteps.all;
    this.stage = new Stage(context, session, page, allSteps, async (detail) => {
      while (session.incoming) await session.incoming;
      if (session.figure.settling) await session.figure.settling;
      ofElement.resolveReady(detail);
      fire(context.host, 'ds-ready', detail);
    });
    this.#children = new ChildrenReader(context, session, written);
    this.#pageChecks = new PageChecks(context, concept);
    this.savedRuns = new SavedRuns(context, session);
    this.runExport = new RunExport(context, session);
    const expectations = new Expectations(context, session);
    new LookAhead(context, session);
    new ClaimChecker(context, session);
    watchFigureMarkup(context, session);
    // As a step's link does, so that its controls start over and its result is announced.
    const replayStep = () => this.readingSteps.goTo(allSteps()[session.stepDriver.index]!, true);
    this.view = new DiagramViewModel(context, session, { ...this, expectations, replayStep });
    this.shell = new Shell(this.view, () => host.shadowRoot!);
    this.pictureExport = new PictureExport(context, session, this.stage, this.view);
    this.readingSteps = new ReadingSteps(host, session, {
      closePanels: () => {
        this.shell.closePanels();
        // The response to a press in the previous step would cover the names in this one.
        announcer.clear();
      },
      report: (step) =>
        void loadPart(() => import('./input/step-report.ts')).then(
          ({ reportStep }) => reportStep(this, step),
          () => undefined,
        ),
      loadControls: async () => {
        const { StepControls } = await loadPart(() => import('./input/step-controls.ts'));
        return () => new StepControls(context, session, this.readingSteps);
      },
      loadTempo: async () => {
        const [{ StepTempo }, { StepScrubber }] = await loadPart(() =>
          Promise.all([import('./input/step-tempo.ts'), import('./ui/step-scrubber/step-scrubber.ts')]),
        );
        return () => {
          this.shell.stepScrubber = new StepScrubber(context, session, this.view);
          return new StepTempo(context, session, this.readingSteps);
        };
      },
      loadWords: async () => {
        const { PointingWords } = await loadPart(() => import('./input/pointing-words.ts'));
        return (steps) => new PointingWords(context, session, this.stage, steps);
      },
    });
    this.#gestures = new GestureLoader(host, async () => {
      const { Gestures } = await import('./gestures/gestures.ts');
      return () => new Gestures(context, session, this.stage);
    });
    const trail = new TrailLoader(
      () => concept.trail !== undefined && session.usesTrail,
      async () => {
        const { LiveTrail } = await import('./trail/live-trail.ts');
        const layer = new LiveTrail(context, session, this.stage.size);
        await layer.load();
        this.stage.shots.trail = layer;
        context.changes.emit('view');
      },
    );
    this.#sync = new Sync(context, session);
    this.visibility = new Visibility(host, () => this.#seen());
    session.figure.onWaiting = () =>
      (this.#sync.seen = this.visibility.state.visible && !session.figure.isWaiting && !this.stage.isBlank);
    const cues = new TextCues(session);
    context.changes.listen((change) => {
      announcer.follow(change);
      // Throttle text updates during playback.
      const isPlayback = /^(frame|events|words)$/.test(change) && session.clock.running;
      if (isPlayback && !cues.isCue(change)) updates.soon();
      else updates.ask();
    });

    // In the order in which they receive lifecycle callbacks.
    for (const part of [
      updates,
      preferences,
      language,
      this.#children,
      new CommandListener(context, session, page, this.readingSteps),
      this.readingSteps,
      this.savedRuns,
      session.markup,
      new SettingChecks(context, session),
      session.figure,
      session.spokenCaptions,
      this.view,
      this.view.lesson,
      this.stage,
      this.#gestures,
      trail,
      this.visibility,
      this.#pageChecks,
      this.#sync,
      announcer,
    ])
      host.addController(part);
  }

  /** Lets a built-in figure, or a diagram with a `time`, seek to its opening in later tasks. */
  seekSlowly() {
    const { seeking } = this.session.playhead;
    const opensLater = namedFigure(this.session) !== undefined || this.context.host.hasAttribute('time');
    seeking.isUnhurried = opensLater && !this.context.host.closest('ds-steps');
    return seeking.isUnhurried ? seeking : undefined;
  }

  /** Builds the run, and reads the page's styles before the first render invalidates them. */
  prepare(): void {
    this.session.guard(() => this.session.run);
    void this.stage.scheme;
  }

  /** For an editor: `write` changes the markup, and the diagram opens as a new element would. Not with `src` or `sync`. */
  edit(write: () => void): void {
    this.session.edit(() => {
      write();
      this.#children.read();
    });
    this.stage.edited();
    this.#pageChecks.lookInside();
  }

  attributeChanged(attribute: string, before: string | null, now: string | null): void {
    const isSceneState = attribute === sceneAttribute;
    if (attribute === 'id' || (isSceneState && (before === null || now === null))) this.readingSteps.start();
    if (isSceneState) this.visibility.update();
  }

  /** Goes to a reading step for `<ds-steps>`. Resolves when it is drawn. */
  async showStep(step: Element, asked: boolean): Promise<void> {
    const { host, ticker } = this.context;
    this.visibility.assumeNear(true);
    this.readingSteps.goTo(step, asked);
    await Promise.all([host.firstFrame, this.session.playhead.seeking.arrived()]);
    await new Promise<unknown>((resolve) => ticker.request(resolve, 'draw'));
    this.visibility.assumeNear(false);
  }

  /** Handles a change in reader or page preferences. */
  preferred(what: 'looks' | 'motion'): void {
    const { preferences, host } = this.context;
    const { pacer } = this.session;
    if (what === 'motion') {
      pacer.reduced = preferences.reduced;
      if (preferences.reduced) pacer.pause();
    } else {
      preferences.forget();
      this.stage.looksChanged();
    }
    host.requestUpdate();
  }

  /** Handles a change in visibility. */
  #seen(): void {
    const { host, language, preferences } = this.context;
    const { state } = this.visibility;
    this.view.lesson.isVisible = state.visible;
    this.session.figure.onWaiting();
    language.retry();
    // Page styles may have changed unobserved in the meantime.
    preferences.forget();
    this.stage.sight = state;
    if (state.near) for (const part of [this.readingSteps, this.#gestures]) part.refresh();
    if (host.isConnected) host.requestUpdate();
  }
}
