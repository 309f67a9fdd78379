/** A hidden run of a story that is recorded ahead of the playhead, in bounded memory. */
import type { Model } from '../../models/kernel/model.ts';
import type { Networked, Notation } from '../../story/notation.ts';
import { toMs, toUs } from '../../story/run/time.ts';
import { startRun } from '../../story/story.ts';
import type { Story, StoryRun } from '../../story/story.ts';
import { guaranteeTitle } from '../../story/text/titles.ts';
import { Recorder } from './recorder.ts';
import type { Recording } from './recording.ts';
import type { DisplayNames } from '../../story/text/names.ts';
import { withNodeNames } from '../../story/text/names.ts';

/** A longer run is recorded only around the time being shown. */
export const maxRecorded = 8000;

/** In seconds of playback. */
const secondsAfterAlarm = 1;

export class Replay {
  readonly story: Story;
  readonly notation: Notation;
  readonly run: StoryRun;
  readonly #recorder: Recorder;

  constructor(story: Story, notation: Notation) {
    this.story = story;
    this.notation = notation;
    this.#recorder = new Recorder(notation);
    const model = this.#recorder.wrap(story.concept.model as Model<object, Networked>);
    const { violation, actions } = story.recipe;
    // A protocol marks its own violations.
    if (violation && !notation.remark && actions.every(({ by = 'scenario' }) => by === 'scenario'))
      this.#recorder.markViolation(guaranteeTitle(violation.guarantee), toUs(violation.timeMs));
    this.run = startRun({ ...story, concept: { ...story.concept, model } });
  }

  get recording(): Recording {
    return this.#recorder;
  }

  /** Where the recording of a story that ends at `endUs` ends. A violation needs room after it, for its mark and labels. */
  endFor(endUs: number): number {
    const alarms = this.#recorder.remarks.filter(({ kind, fromUs }) => kind === 'alarm' && fromUs <= endUs);
    return Math.max(endUs, ...alarms.map(({ fromUs }) => fromUs + toUs(secondsAfterAlarm * this.story.concept.pace)));
  }

  /** Whether the run is recorded up to `endUs`, or as far past `focusUs` as the limit allows. */
  isComplete(focusUs: number, endUs: number): boolean {
    const { messages, untilUs } = this.#recorder;
    return (
      untilUs >= this.endFor(endUs) || (messages.length >= maxRecorded && focusUs < messages[maxRecorded / 2]!.fromUs)
    );
  }

  /** Records while `hasTime` allows. Returns true when the recording is complete. */
  record(focusUs: number, endUs: number, hasTime = (): boolean => true): boolean {
    const recorder = this.#recorder;
    while (!this.isComplete(focusUs, endUs)) {
      if (!hasTime()) return false;
      if (recorder.messages.length >= maxRecorded) recorder.forgetBefore(recorder.messages[maxRecorded / 4]!.fromUs);
      // A run checks the time only every few hundred events, which take several slices while the code is still cold.
      const untilUs = Math.min(this.endFor(endUs), this.run.timeline.nowUs + 1 + Math.floor(endUs / 32));
      this.run.runOn(toMs(untilUs), () => recorder.messages.length < maxRecorded && hasTime());
      recorder.untilUs = this.run.timeline.nowUs;
    }
    return true;
  }

  /** The display name of a lifeline or a network address. */
  nameOf(id: string): string {
    const { story, notation, run } = this;
    const key = notation.names?.[id];
    return key === undefined ? story.nameOf(id, run.timeline.state) : story.text(key);
  }

  get names(): DisplayNames {
    return withNodeNames(this.story.nameOf.at(this.run.timeline.state), (id) => this.nameOf(id));
  }
}
