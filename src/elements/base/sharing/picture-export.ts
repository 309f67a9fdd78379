/** Pictures and films of a run, to take along. */
import { loadPart } from '../page/index.ts';
import type { DiagramContext } from '../context.ts';
import type { Session } from '../playback/index.ts';
import type { Stage } from '../stage/index.ts';
import { readColours } from '../style/index.ts';
import type { ViewModel } from '../view-model.ts';
import type { ClipOptions } from './clip.ts';
import { grownStillSize, stillRoom, stillSize } from './still-size.ts';
import type { StillLook } from './still.ts';

export interface ImageOptions {
  /** `png` when absent. */
  readonly type?: 'png' | 'svg';
  /** In px, 120–4096; as wide as the stage when absent. Up to 460 px in the layout of phones; beyond 860 px enlarged. */
  readonly width?: number;
  /** In px, 120–4096; when absent 8:5, and a square up to 460 px of width. */
  readonly height?: number;
}

/** Bounds of the sides of an image in px. */
const narrowest = 120;
const widest = 4096;

export class PictureExport<Config extends object, State> {
  readonly #context: DiagramContext;
  readonly #session: Session<Config, State>;
  readonly #stage: Stage<Config, State>;
  readonly #view: ViewModel;

  constructor(context: DiagramContext, session: Session<Config, State>, stage: Stage<Config, State>, view: ViewModel) {
    this.#context = context;
    this.#session = session;
    this.#stage = stage;
    this.#view = view;
  }

  /** The picture of this moment as a file; always the flat one, which needs no screen. */
  async toImage(options: ImageOptions): Promise<Blob> {
    if (this.#session.clock.underway) await this.#session.clock.arrived();
    const { type = 'png' } = options;
    if (type !== 'png' && type !== 'svg') throw new RangeError('toImage({type}) is "png" or "svg"');
    const usual = this.#lookFor('toImage', options);
    const look = this.#session.current.concept.growth ? await this.#grown(usual, options) : usual;
    const picture = this.#stage.picture(look.size.tall, stillRoom(look.size));
    if (!picture) throw new Error('there is no picture of a model that stopped');
    const { stillImage } = await loadPart(() => import('./still-image.ts'));
    return stillImage(picture, this.#session.current.concept.marks, look, type, this.#context.host.ownerDocument);
  }

  /** A stretch of the run as a film; the diagram stays where it is. */
  async toClip(options: ClipOptions): Promise<Blob> {
    const { settings, host } = this.#context;
    const look = this.#lookFor('toClip', options);
    const { run, current, moment } = this.#session;
    const source = {
      concept: current.concept,
      specs: settings.specs,
      recipe: { ...run.recipe, actions: run.actions },
      speed: Number(settings.get('speed')),
      moment: moment.now,
      look,
      document: host.ownerDocument,
    };
    const { recordClip } = await loadPart(() => import('./clip.ts'));
    return recordClip({ ...source, look: await this.#grown(look, options) }, options);
  }

  async #grown(look: StillLook, { height }: Pick<ImageOptions, 'height'>): Promise<StillLook> {
    const { current, moment } = this.#session;
    return { ...look, size: await grownStillSize(current.concept.growth, moment.now, look.size.width, height) };
  }

  /** Size, colours and words of a still of this moment. Throws for a size that cannot be. */
  #lookFor(
    method: string,
    { width = Math.max(narrowest, this.#stage.size.width), height }: Pick<ImageOptions, 'width' | 'height'>,
  ): StillLook {
    for (const [name, value] of Object.entries({ width, height: height ?? narrowest })) {
      if (typeof value !== 'number' || !(value >= narrowest && value <= widest))
        throw new RangeError(`${method}({${name}}) is from ${narrowest} to ${widest}`);
    }
    const root = this.#context.host.shadowRoot?.querySelector<HTMLElement>('.root');
    if (!root) throw new Error('there is no picture yet: wait for ready');
    // What was set a moment ago counts, colours too.
    this.#stage.renderNow();
    const { scheme, heading, subtitle, language, rightToLeft } = this.#view;
    return {
      size: stillSize(width, height),
      scheme,
      colours: readColours(root, scheme),
      title: heading,
      clause: subtitle,
      description: this.#view.summary(),
      language,
      rightToLeft,
    };
  }
}
