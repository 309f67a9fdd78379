/** Plays a tag frame by frame, as a reader sees it, and records the line of text under its picture. */
import { DiagramViewModel } from '../../../../src/elements/base/diagram-view-model.ts';
import { TextCues } from '../../../../src/elements/base/playback/text-cues.ts';
import { verbsOf } from '../../../../src/elements/base/ui/controls/action-buttons.ts';
import { lineOf } from '../../../../src/elements/base/ui/legend-and-facts.ts';
import { BareDiagram } from '../../../base/bare-diagram.ts';
import { conceptOf } from '../../../golden.ts';

const framesPerSecond = 20;

/** A text, and when it was on screen, in seconds of playback. */
export interface Line {
  readonly text: string;
  readonly isCaption: boolean;
  /** The number of actions that had been taken when it appeared, by a reader or by the story. */
  readonly actions: number;
  readonly from: number;
  until: number;
}

export class Viewing {
  readonly lines: Line[] = [];
  readonly session;
  readonly view;
  /** Called in each frame, with the line that is on screen. */
  onFrame = (_line: Line): void => undefined;
  readonly #cues;
  #frames = 0;

  constructor({ context, session }: BareDiagram<object, unknown>) {
    this.session = session;
    this.view = new DiagramViewModel(context, session, {} as never);
    this.#cues = new TextCues(session);
  }

  /** Opens a tag at the start of its story. */
  static async of(slug: string, attributes = '', children = ''): Promise<Viewing> {
    const diagram = new BareDiagram(await conceptOf(slug), `<ds-${slug} ${attributes}>${children}</ds-${slug}>`);
    await diagram.settled();
    return new Viewing(diagram);
  }

  /** During playback, only a cue is sure to render the text, so any other frame keeps the line that is on screen. */
  #look(isPlaying = false): void {
    const { view, session, lines } = this;
    view.refresh();
    const isRendered = this.#cues.isCue('frame') || !isPlaying;
    const text = isRendered ? lineOf(view) : (lines.at(-1)?.text ?? '');
    const now = this.#frames++ / framesPerSecond;
    if (text !== lines.at(-1)?.text) {
      const actions = session.run.timeline.commands.filter(({ timeUs }) => timeUs <= session.nowMs * 1000).length;
      lines.push({ text, isCaption: view.caption !== null, actions, from: now, until: now });
    }
    lines.at(-1)!.until = now + 1 / framesPerSecond;
    this.onFrame(lines.at(-1)!);
  }

  #playFrame(lastMs = Infinity): void {
    const { playhead, nowMs, pace } = this.session;
    playhead.advance(Math.min(lastMs, nowMs + Math.max(0.001, pace / framesPerSecond)));
    this.#look(true);
  }

  /** Plays to the ending, and rests on it for long enough to read it. */
  playStory(): void {
    const endMs = this.session.figure.span!.endMs;
    while (this.session.nowMs < endMs) this.#playFrame(endMs);
    this.#frames += 3 * framesPerSecond;
    this.#look();
  }

  play(seconds: number): void {
    for (let frame = 0; frame < seconds * framesPerSecond; frame++) this.#playFrame();
  }

  /** Presses the main action of the bar, which breaks something or repairs what is broken. */
  pressMainAction(): void {
    const { action, verb } = verbsOf(this.view).main!;
    this.view.act(action, verb.target, verb.args);
    this.#look();
  }
}

/** A text that is on screen for less than this many seconds cannot be read. */
const readableSeconds = 1.5;
/** A text that comes back within this many seconds has only blinked. */
const blinkSeconds = 4;

const withoutNumbers = ({ text }: Line): string => text.replace(/(?<![A-Za-z] ?[A-Z][a-z]* |[A-Za-z-])\d[\d.,]*/g, '#');

/**
 * Where the status sentence flickers. A single sentence may be brief, because it must go as soon as it is false. It is a
 * flicker if it only counts, if it comes back, or if the next one is brief too, unless an action is the reason.
 */
export function flickersIn(lines: readonly Line[]): string[] {
  const isBrief = ({ from, until }: Line): boolean => until - from < readableSeconds;

  return lines.flatMap((line, at) => {
    const later = lines.slice(at + 1).filter(({ actions, isCaption }) => actions === line.actions && !isCaption);
    const [next, afterNext] = later;
    if (line.isCaption || line.text === '' || next !== lines[at + 1] || !next) return [];

    const place = `at ${line.from.toFixed(2)} s, “${line.text}”`;
    if (isBrief(line) && withoutNumbers(line) === withoutNumbers(next)) return `${place} only changes a number`;
    if (later.some(({ text, from }) => text === line.text && from - line.until < blinkSeconds))
      return `${place} comes back after “${next.text}”`;
    return isBrief(line) && isBrief(next) && afterNext ? `${place} and “${next.text}” are both too brief to read` : [];
  });
}
