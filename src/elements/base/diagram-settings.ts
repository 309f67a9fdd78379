/** The settings that every diagram has, and how attributes and properties become settings, in whatever order they come. */
import { attributeOf } from '../../models/kernel/settings.ts';
import type { SettingSpec, SettingValue } from '../../models/kernel/settings.ts';
import type { Concept } from './concept.ts';
import { StyledElement } from './page/index.ts';
import { common, setting, Settings, settingsOf } from './settings/index.ts';
import type { HasSettings } from './settings/index.ts';

export abstract class DiagramSettings<Config extends object, State> extends StyledElement implements HasSettings {
  static override get observedAttributes(): string[] {
    const own = [...settingsOf(this)].map(([name, spec]) => attributeOf(name, spec));
    return [...super.observedAttributes, ...own, 'id', 'lang', 'dir'];
  }

  /** Model, picture and words of the concept. */
  protected abstract readonly concept: Concept<Config, State>;

  /** Start of all random streams: a decimal below 2³² is used as it is, other text is hashed (FNV-1a 32). */
  @setting(common.seed) seed!: string;
  /** Multiple of the element's stated pace, 0.1–16. */
  @setting(common.speed) speed!: number;
  /** Stands still. Shows what the reader did as well. */
  @setting(common.paused) paused!: boolean;
  /** Moment to open at, in simulated ms; setting it later seeks. */
  @setting(common.time) time!: number;
  /** End of the story in simulated ms; Infinity without. The run goes on when a reader acts. */
  @setting(common.until) until!: number;
  /** Starts again at 0 when the run ends. */
  @setting(common.loop) loop!: boolean;
  /** Named set-up plus timed actions; `none`: the system runs, and nothing happens to it but what you write. */
  @setting(common.scenario) scenario!: string;
  /** Recorded run to replay: the address of a file written by `export('ds-json')`, at most 8 MB; some elements read files of other tools as well. */
  @setting(common.src) src!: string;
  /** Hides the toolbars; a pause button stays. */
  @setting(common.noControls) noControls!: boolean;
  /** Panels that stand beside the picture, or `none`. */
  @setting(common.panels) panels!: string;
  /** Play, scrub and inspect are allowed, faults and writes are not. */
  @setting(common.readonly) readonly!: boolean;
  /** `auto` follows the background of the page. */
  @setting(common.theme) theme!: string;
  /** `3d` falls back to `2d` by itself. */
  @setting(common.view) view!: string;
  /** `follow` highlights what captions, steps and milestones name, and crops only for a `look`; `fit` never crops; `still` neither moves nor highlights. */
  @setting(common.camera) camera!: string;
  /** `lazy` fetches nothing heavy until the element nears the viewport. */
  @setting(common.loading) loading!: string;
  /** Accessible name and title; the element's own name when absent. */
  @setting(common.label) label!: string;
  /** Display names of nodes in order; ids stay as they are. */
  @setting(common.names) names!: string;
  /**
   * Id of another figure whose time, play state and seed this one follows, and what readers and scripts do to it as far as
   * this one has the action and the target. Own attributes, scenario and timed children stay; own controls act on the other.
   */
  @setting(common.sync) sync!: string;
  /** Verdicts of the element that must hold; a breach is shown, and fires `ds-violation` once a run. */
  @setting(common.expect) expect!: string;

  /** What holds, and who wrote it. */
  protected readonly settings: Settings;
  /** Properties that were set before the tag was defined. */
  readonly #early = new Map<string, unknown>();

  constructor() {
    super();
    const specs = new Map<string, SettingSpec>(settingsOf(this.constructor));
    specs.set('scenario', {
      kind: 'enum',
      fallback: 'default',
      words: () => [...this.concept.scenarios.keys()],
      change: 'restart',
    });
    const diagram = this;
    specs.set('expect', {
      ...common.expect,
      get words() {
        return diagram.concept.expects ?? [];
      },
    });
    this.settings = new Settings(specs);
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

  override connectedCallback(): void {
    for (const [name, value] of this.#early) this.writeSetting(name, value);
    this.#early.clear();
    super.connectedCallback();
  }
}
