/**
 * Declares the attributes that all diagrams share, keeps attributes and properties in sync, and defers the start of a
 * scene.
 */
import { attributesOf } from '../../models/kernel/settings.ts';
import type { SettingValue } from '../../models/kernel/settings.ts';
import type { Concept } from '../../story/concept.ts';
import { isScene, sceneAttribute } from './page/scene.ts';
import { nextTask } from '../../story/run/slices.ts';
import type { Seeking } from './playback/seeking.ts';
import { distantAttribute } from './page/distant.ts';
import { DeferredElement } from './page/deferred-element.ts';
import { HeldSpace } from './page/held-space.ts';
import type { Page } from './page/page.ts';
import { pageOf } from './stage/painters.ts';
import { common } from '../../story/settings/common-settings.ts';
import { setting, WrittenSettings, settingsOf } from '../../story/settings/settings.ts';
import type { HasSettings, SettingProperties } from '../../story/settings/settings.ts';
import { withChoices } from '../../story/settings/specs.ts';

export abstract class DiagramSettings<Config extends object, State>
  extends DeferredElement
  implements HasSettings, SettingProperties<typeof common>
{
  /** Returns the services shared by all diagrams in a document. Tests can override it. */
  static page(document: Document): Page {
    return pageOf(document);
  }

  static override get observedAttributes(): string[] {
    return [...super.observedAttributes, ...attributesOf(settingsOf(this)), 'id', 'lang', 'dir', sceneAttribute];
  }

  /** The concept's model, picture and strings. */
  protected abstract readonly concept: Concept<Config, State>;

  /** The seed of the run's random choices. The same seed gives every reader the same run. An integer below 2³² is used directly, and other text is hashed with 32-bit FNV-1a. */
  @setting(common) seed!: string;
  /** Playback speed, as a multiple of `pace`. */
  @setting(common) speed!: number;
  /** Whether playback is paused. Reflected, including when the reader pauses. */
  @setting(common) paused!: boolean;
  /** The simulated time at which the diagram opens. With `end`, which the property reads as `Infinity`, it opens [at rest on its ending](../faults.md#open-on-the-ending). Setting it later seeks. */
  @setting(common) time!: number;
  /** The simulated time at which the story ends. The run continues past it if the reader acts. With `never`, a figure plays on. */
  @setting(common) until!: number;
  /** Restarts playback when the story ends. A figure first holds its ending. */
  @setting(common) loop!: boolean;
  /**
   * Makes the diagram a figure: each caption plays for as long as it takes to read. A figure waits until it is in view,
   * and offers Replay at `until`.
   */
  @setting(common) autoPace!: boolean;
  /** The readouts to show instead of the usual ones, such as `lostUpdates: Writes lost; conflicts: Conflicts`, or `none`. */
  @setting(common) readout!: string;
  /**
   * What breaks, in place of the story's own faults: an action and its target, or `none`. The diagram opens healthy and stops on
   * the result. `;` joins actions, and `then` starts the next step.
   */
  @setting(common) fault!: string;
  /** The name of a figure, as listed on each element's page, or `none` to run only your own timed actions. Without it, a diagram plays its built-in story. */
  @setting(common) scenario!: string;
  /** URL of a run saved with `export('ds-json')`, which also supplies the attributes that this tag leaves out. `<ds-observability>` also accepts trace files. */
  @setting(common) src!: string;
  /** Hides all controls except the pause button, and makes the diagram lower. `hide="controls"` gives their room to the picture instead. */
  @setting(common) noControls!: boolean;
  /**
   * If set, the `legend` and `events` panels appear only when listed. Only `none` hides the readout cards. In your own
   * protocol, `cells` adds a table of the nodes' logs, aligned by index.
   */
  @setting(common) panels!: string;
  /** Lets readers play, seek and inspect, but not inject faults or write. */
  @setting(common) readonly!: boolean;
  /** The colour scheme. `auto` matches `--ds-surface`, or else the page's background. */
  @setting(common) theme!: string;
  /** Falls back to `2d` without WebGL. Without a GPU it also falls back, unless you set `3d` explicitly or the reader presses **Show in 3D**. With `2d`, there is no such button. */
  @setting(common) view!: string;
  /**
   * `follow` highlights the nodes that captions, steps and milestones mention, and zooms in only where a note or step has a `look` attribute. `fit` never
   * crops. `still` neither moves nor highlights.
   */
  @setting(common) camera!: string;
  /** `lazy` defers loading, simulating and rendering until the element is near the viewport or a script uses it. */
  @setting(common) loading!: string;
  /** Title and accessible name. Defaults to the name of the diagram. */
  @setting(common) label!: string;
  /**
   * Replaces the names of nodes, keys, items and roles: `Europe=Dublin, price=quota, leader=Primary`. An item can also
   * go by id, as in `c1=Paris`. Plain names go to the nodes in order, or to one kind of them, such as the backends.
   * Ids do not change.
   */
  @setting(common) names!: string;
  /** What the nodes look like, in order. An item such as `c1=person` chooses by id, name or role. The run does not change. */
  @setting(common) bodies!: string;
  /** What answers and stored items look like, such as `mug`. An item such as `request=coin` chooses for one kind. */
  @setting(common) cargo!: string;
  /**
   * Which of the element's pictures to draw, such as `whole`. The run does not change. Each element's page shows its
   * pictures. With `auto`, `hide` and `follow` decide.
   */
  @setting(common) picture!: string;
  /** Leaves out the heading, the legend and the toolbar, like `hide="heading legend controls"`. Reading steps then get a scrubber of their own. */
  @setting(common) minimal!: boolean;
  /**
   * What to leave out: `heading`, `legend`, `readouts`, `captions`, `controls`, or layers and nodes of the picture. The
   * run does not change. Each element's page lists its layers.
   */
  @setting(common) hide!: string;
  /** Optional layers to add to the picture. A built-in story chooses some by itself. Each element's page lists them. */
  @setting(common) show!: string;
  /**
   * The settings that the subtitle says, such as `latency timeout`, or `none`. `changes` stands for the main ones that
   * differ from their defaults. A tag that explains itself mentions those that you wrote.
   */
  @setting(common) mention!: string;
  /** Labels each message, and keeps the last answer beside its receiver. Best with one request at a time. */
  @setting(common) follow!: boolean;
  /** While paused, numbers the steps that led to a stale read, an election, a lost write or a blocked commit. */
  @setting(common) trail!: boolean;
  /**
   * Id of a diagram to follow. This one shares its time, play state and seed, and repeats reader and script actions where
   * they apply. It keeps its own attributes, scenario and timed children, and its controls operate the other diagram.
   */
  @setting(common) sync!: string;
  /** Guarantees to check, listed on each element's page. A violation is shown in the diagram and fires `ds-violation`. */
  @setting(common) expect!: string;

  /** The current setting values and their sources. */
  protected readonly settings: WrittenSettings;
  /** Properties that were set before the tag was defined. */
  readonly #early = new Map<string, unknown>();
  #opening: Seeking | undefined;
  readonly #space = new HeldSpace(this);

  constructor() {
    super();
    this.settings = new WrittenSettings(withChoices(settingsOf(this.constructor), () => this.concept));
    for (const name of this.settings.specs.keys()) {
      if (!Object.hasOwn(this, name)) continue;
      this.#early.set(name, (this as unknown as { readonly [key: string]: unknown })[name]);
      Reflect.deleteProperty(this, name);
    }
  }

  /** @internal */
  abstract readSetting(name: string): SettingValue;
  /** @internal */
  abstract writeSetting(name: string, value: unknown): void;

  /** @internal */
  abstract readonly firstFrame: Promise<unknown>;

  /** @internal */
  abstract readonly engine: {
    readonly stage: { readonly size: { measureHost(): void }; readonly printing: { start(): void } };
    seekSlowly(): Seeking | undefined;
    prepare(): void;
  };

  /** A page can have dozens of scenes, so they wait even without the loader. */
  protected override get canWait(): boolean {
    return this.settings.get('loading') !== 'eager' && (super.canWait || isScene(this));
  }

  protected override wait(signal: AbortSignal): void {
    super.wait(signal);
    // During capture, so that the listener that starting adds still receives the command.
    this.addEventListener('command', () => this.wake(), { capture: true, signal });
    // Some browsers send no commands, and no other diagram may have started yet to send them instead.
    const { buttons } = (this.constructor as typeof DiagramSettings).page(this.ownerDocument);
    buttons.acquire();
    signal.addEventListener('abort', () => buttons.release());
    // Starting dozens of scenes would hold up printing, so they print their stills if the page has them.
    const print = () =>
      (isScene(this) && this.closest('ds-steps')?.querySelector('.ds-poster')) || this.engine.stage.printing.start();
    addEventListener('beforeprint', print, { signal });
  }

  protected override beforeConnected(wasDormant: boolean): void {
    for (const [name, value] of this.#early) this.writeSetting(name, value);
    this.#early.clear();
    // The layout is up to date now, but not once the shadow root is attached.
    if (wasDormant) this.engine.stage.size.measureHost();
    if (wasDormant && this.concept.growth) this.#space.measure();
  }

  /** @internal Every use by a script passes through here. */
  override wake(isUnhurried = false): void {
    this.#opening?.hurry();
    super.wake(isUnhurried);
  }

  protected override createRenderRoot(): HTMLElement | DocumentFragment {
    // The attribute is still there only if nothing is waiting for the first render.
    if (this.hasAttribute(distantAttribute)) this.#opening = this.engine.seekSlowly();
    const root = super.createRenderRoot();
    if (this.concept.growth) this.#space.hold(this.shadowRoot!, this.firstFrame);
    return root;
  }

  protected override async prepareRender(): Promise<void> {
    // The seek to a figure's opening takes a few slices. A much longer one must not hold up the first render.
    for (let slices = 0; slices < 20 && this.#opening?.underway; slices++) await nextTask();
    this.engine.prepare();
  }
}
