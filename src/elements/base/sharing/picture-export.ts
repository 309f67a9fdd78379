/** Exports images and clips of a run. */
import { showsTrail } from '../../../story/picture/layers.ts';
import type { Story } from '../../../story/story.ts';
import { loadPart } from '../page/load-part.ts';
import type { DiagramContext } from '../context.ts';
import type { Session } from '../playback/session.ts';
import type { Stage } from '../stage/stage.ts';
import { readColours } from '../style/tokens.ts';
import type { ViewModel } from '../view-model.ts';
import type { ClipOptions } from './clip.ts';
import type { FilmSource } from '../../../story/still/film.ts';
import { grownStillSize, stillRoom, stillSize } from '../../../story/still/still-size.ts';
import type { StillLook } from '../../../story/still/still.ts';
import { loadWording } from '../../../story/wording/load.ts';
import { hiddenAt } from '../../../story/picture/layers.ts';
import { saysSettings } from '../../../story/picture/subtitle.ts';
import { withoutIsolates } from '../../../story/text/without-isolates.ts';

export interface ImageOptions {
  /** Defaults to `png`. */
  readonly type?: 'png' | 'svg';
  /** In px, 120–4096. Defaults to the current width. Up to 460 uses the phone layout, and above 860 is scaled up. */
  readonly width?: number;
  /** In px, 120–4096. Defaults to an 8:5 ratio, or a square for widths up to 460. */
  readonly height?: number;
  /** Set to `false` to omit the caption, readouts and time. */
  readonly captions?: boolean;
}

/** Minimum and maximum image dimensions, in px. */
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

  /** Exports the current moment as an image. Always 2D, which needs no screen. */
  async toImage(options: ImageOptions): Promise<Blob> {
    const wording = loadWording(this.#context.settings.values, loadPart);
    if (wording) await wording;
    const { pending } = this.#session;
    if (pending) await pending;
    const { type = 'png' } = options;
    if (type !== 'png' && type !== 'svg') throw new RangeError('toImage({type}) is "png" or "svg"');
    const { host } = this.#context;
    const usual = this.#lookFor('toImage', options);
    const look = this.#session.concept.growth ? await this.#grown(usual, options) : usual;
    const picture = this.#stage.shots.picture(look.size.tall, stillRoom(look.size));
    if (!picture) throw new Error('the model has stopped, so there is nothing to export');
    // Capture the moment first, since the diagram may advance while the code loads.
    const source = this.#sourceFor(look);
    const moment = this.#session.moment;
    const { stillSvg, imageBlob, captionedLook } = await loadPart(() => import('./still-image.ts'));
    const captioned = options.captions === false ? look : await captionedLook(source, host, this.#session, moment);
    const trail = showsTrail(moment) && (await loadPart(() => import('../../../story/trail/still.ts')));
    const still = trail
      ? await trail.stillWithTrail(source.story as Story, moment, picture, captioned)
      : { picture, look: captioned };
    return imageBlob(
      stillSvg(still.picture, this.#session.concept.marks, still.look),
      look.size,
      type,
      host.ownerDocument,
    );
  }

  /** Exports part of the run as a clip, without affecting playback. */
  async toClip(options: ClipOptions): Promise<Blob> {
    const { pending } = this.#session;
    if (pending) await pending;
    const source = this.#sourceFor(this.#lookFor('toClip', options));
    const { recordClip } = await loadPart(() => import('./clip.ts'));
    const look = await this.#grown(source.look, options);
    return recordClip({ ...source, look }, this.#context.host, this.#session, options);
  }

  #sourceFor(look: StillLook): Omit<FilmSource<Config, State>, 'captionAt'> {
    const { settings } = this.#context;
    const { run } = this.#session;
    const story = { ...this.#session.story, recipe: { ...run.recipe, actions: run.actions } };
    return { story, settings, speed: Number(settings.get('speed')), look };
  }

  async #grown(look: StillLook, { height }: Pick<ImageOptions, 'height'>): Promise<StillLook> {
    return {
      ...look,
      size: await grownStillSize(this.#session.concept.growth, this.#session.moment, look.size.width, height),
    };
  }

  /** The size, colours and text for a still of the current moment. Throws if the size is invalid. */
  #lookFor(
    method: string,
    { width = Math.max(narrowest, this.#stage.size.width), height }: Pick<ImageOptions, 'width' | 'height'>,
  ): StillLook {
    for (const [name, value] of Object.entries({ width, height: height ?? narrowest })) {
      if (typeof value !== 'number' || !(value >= narrowest && value <= widest))
        throw new RangeError(`${method}({${name}}) must be from ${narrowest} to ${widest}`);
    }
    const { host } = this.#context;
    // Flush pending changes, including colours. This call may have started the diagram.
    if (host.isConnected || host.shadowRoot) this.#stage.renderNow();
    const root = host.shadowRoot?.querySelector<HTMLElement>('.root');
    if (!root) throw new Error('the diagram has not rendered yet; await its ready promise first');
    const { scheme, heading, subtitle, language, rightToLeft } = this.#view;
    return {
      size: stillSize(width, height),
      scheme,
      colours: readColours(root, scheme),
      title: heading,
      clause: subtitle,
      isStacked: saysSettings(this.#session.concept, this.#session.settings.mode),
      hidden: hiddenAt({ settings: this.#session.settings.values }),
      description: withoutIsolates(this.#view.summary()),
      language,
      rightToLeft,
    };
  }
}
