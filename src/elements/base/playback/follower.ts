/** Keeps a diagram in sync with the one it follows. */
import type { TimedAction } from '../../../models/kernel/scenario.ts';
import { isReaders } from '../../../story/run/yielding.ts';
import type { DiagramContext } from '../context.ts';
import type { AnySession } from './session.ts';

export class Follower {
  readonly #context: DiagramContext;
  readonly #session: AnySession;

  constructor(context: DiagramContext, session: AnySession) {
    this.#context = context;
    this.#session = session;
  }

  /** The leader's clock advanced to this time. */
  goOn(ms: number): void {
    const { playhead } = this.#session;
    const { destinationMs } = playhead;
    const to = Math.min(ms, playhead.durationMs);
    if (to < destinationMs) this.jump(to, null);
    else if (playhead.seeking.underway) playhead.seeking.extend(to);
    else if (to > destinationMs) {
      playhead.advance(to);
      if (to >= playhead.durationMs || this.#session.clock.isAtEnding) playhead.emitEnd();
    }
  }

  /** The leader jumped to this time. If its run changed too, `done` lists the new run's actions. */
  jump(ms: number, done: readonly TimedAction[] | null): void {
    const { playhead } = this.#session;
    if (done) this.#session.repeat(done);
    const from = playhead.destinationMs;
    const to = Math.min(ms, playhead.durationMs);
    if (!done && to === from) {
      this.#context.changes.emit('jump');
      return;
    }
    void playhead.go(to);
    playhead.emitSeek(from);
  }

  /** Repeats the leader's actions, skipping any that this system rejects. */
  repeat(fresh: readonly TimedAction[], done: readonly TimedAction[]): void {
    const { playhead, actions } = this.#session;
    this.#session.repeated = done;
    for (const each of fresh) {
      const { timeMs, action, target, args } = each;
      this.jump(timeMs, null);
      if (playhead.seeking.underway) {
        // The seek is still pending, so restart it with the actions included.
        this.jump(timeMs, done);
        return;
      }
      if (playhead.nowMs === timeMs) actions.act(action, target, args, 'script', isReaders(each));
    }
  }
}
