/** Shows the trail on a paused diagram. It is traced when a picture needs it, in slices. */
import { emphasised, faded } from '../../../scene/emphasis.ts';
import { extentOf } from '../../../scene/focus.ts';
import type { Picture } from '../../../scene/picture.ts';
import type { Shot } from '../../../scene/view.ts';
import type { Moment } from '../../../story/concept.ts';
import { layoutAt } from '../../../story/picture/breakpoints.ts';
import { showsTrail, viewKeyOf } from '../../../story/picture/layers.ts';
import { inSlices, sliceMs } from '../../../story/run/slices.ts';
import type { Story } from '../../../story/story.ts';
import { fits, marksOf, nodesOf, stepsAt, withTrail } from '../../../story/trail/marks.ts';
import type { TrailMarks } from '../../../story/trail/marks.ts';
import type { AnyTrailRule, Trail } from '../../../story/trail/steps.ts';
import { loadRule, Tracer } from '../../../story/trail/trace.ts';
import type { DiagramContext } from '../context.ts';
import type { Session } from '../playback/session.ts';
import type { TrailLayer } from '../stage/shots.ts';
import type { StageSize } from '../stage/stage-size.ts';
import { TrailList } from './trail-list.ts';

const isSame = (a: readonly unknown[], b: readonly unknown[]): boolean =>
  a.length === b.length && a.every((item, at) => item === b[at]);

export class LiveTrail<Config extends object, State> implements TrailLayer {
  readonly #context: DiagramContext;
  readonly #session: Session<Config, State>;
  readonly #size: StageSize;
  #list: TrailList | undefined;
  #rule: AnyTrailRule | undefined;
  /** The language whose strings have loaded, and the one that was asked for last. */
  #language = { loaded: '', asked: '' };
  #tracer: { readonly key: readonly unknown[]; readonly tracer: Tracer } | undefined;
  #search: { readonly key: readonly unknown[]; work?: Generator<void, Trail | undefined>; trail?: Trail } | undefined;
  #listed: readonly unknown[] = [];
  #marks: { readonly key: readonly unknown[]; readonly marks: TrailMarks } | undefined;
  #shown: Trail | undefined;

  constructor(context: DiagramContext, session: Session<Config, State>, size: StageSize) {
    this.#context = context;
    this.#session = session;
    this.#size = size;
  }

  /** Loads the rule, and the strings for the current language. */
  async load(): Promise<void> {
    const { language, changes } = this.#context;
    const { tag } = language;
    this.#language.asked = tag;
    this.#rule = await loadRule(this.#session.story as Story);
    if (this.#language.asked === tag) this.#language.loaded = tag;
    changes.emit('view');
  }

  over(picture: Picture, isOnPaper: boolean): Picture {
    const { host, language, preferences } = this.#context;
    const { moment, clock } = this.#session;
    const size = this.#size;
    if (language.tag !== this.#language.asked) this.load().catch(() => undefined);
    const isWanted = showsTrail(moment);
    const isStill = isOnPaper || !(clock.playing || clock.underway);
    const found = isWanted && isStill && language.tag === this.#language.loaded && this.#trailAt(moment, isOnPaper);
    const trail = (this.#shown = found && fits(found, picture) ? found : undefined);
    const { width, inset } = size.frame(preferences.rightToLeft);
    const isFigure = moment.mode === 'figure';
    // The picture has the same words. A figure also has a caption, and a step on a phone has no height to spare.
    const isSeen = !isFigure && (isOnPaper || moment.stepUs === undefined || layoutAt(width) !== 'phone');
    const listed = [isWanted, isSeen, trail, isOnPaper, size.width, size.panelWidth, size.unit, size.compact];
    if (!isSame(listed, this.#listed)) {
      this.#listed = listed;
      const list = (this.#list ??= new TrailList(host.shadowRoot!));
      if (!isWanted) list.remove();
      size.footer = isWanted
        ? list.show(trail && { ...trail, steps: stepsAt(trail, width) }, moment, inset, isSeen)
        : 0;
    }
    if (!trail) return picture;
    const frame = size.frame(preferences.rightToLeft);
    const key = [trail, JSON.stringify([frame, picture.plate, picture.nodes.map(({ x, z, body }) => [x, z, body])])];
    if (!this.#marks || !isSame(key, this.#marks.key))
      this.#marks = { key, marks: marksOf(trail, picture, frame, isFigure) };
    return withTrail(picture, this.#marks.marks);
  }

  emphasise(shot: Shot): Shot | undefined {
    if (!this.#shown) return undefined;
    const { picture, colours } = shot;
    const subjects = nodesOf(this.#shown);
    const around = extentOf(picture, subjects);
    if (!around || picture.nodes.every(({ id }) => subjects.has(id))) return shot;
    const { meant, rest } = emphasised(picture, subjects, around);
    const nodes = picture.nodes.filter(({ id }) => subjects.has(id));
    return {
      ...shot,
      picture: { ...meant, nodes, paints: picture.paints },
      aside: { picture: { ...rest, paints: [] }, colours: faded(colours, 1) },
    };
  }

  /** Undefined until the search has ended. A short one ends within this call, and paper cannot wait. */
  #trailAt(moment: Moment<State>, isOnPaper: boolean): Trail | undefined {
    const session = this.#session;
    const { run } = session;
    const actions = run.actions;
    const runKey = [run.timeline, JSON.stringify(actions)];
    const key = [...runKey, moment.nowUs, moment.text, moment.settings['names'], viewKeyOf(moment)];
    if (!this.#rule) return undefined;
    if (!this.#tracer || !isSame(runKey, this.#tracer.key)) {
      const story = { ...session.story, recipe: { ...run.recipe, actions } } as Story;
      this.#tracer = { key: runKey, tracer: new Tracer(story, this.#rule) };
    }
    const isNew = !this.#search || !isSame(key, this.#search.key);
    if (isNew) this.#search = { key, work: this.#tracer.tracer.trace(moment) };
    const search = this.#search!;
    const advance = (hasTime: () => boolean): boolean => {
      while (search.work && this.#search === search) {
        const { done, value } = session.guard(() => search.work!.next()) ?? { done: true };
        if (done) delete search.work;
        if (done && value) search.trail = value;
        if (!done && !hasTime()) return false;
      }
      return true;
    };
    const deadline = performance.now() + sliceMs;
    if (isOnPaper) advance(() => true);
    else if (isNew && !advance(() => performance.now() < deadline))
      void inSlices(advance).then(() => search.trail && this.#context.changes.emit('view'));
    return search.trail;
  }
}
