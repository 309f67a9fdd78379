/**
 * The clock of a diagram that follows another. Its commands operate the leader, and `Follower` repeats the result here.
 * A seek is pending until both diagrams have finished it.
 */
import type { PlayedBy } from '../events.ts';
import type { Clock } from './clock.ts';
import type { Playhead } from './playhead.ts';
import type { StepDriver } from './step-driver.ts';

export class FollowerClock implements Clock {
  /** The leader's session, since its clock changes if it starts to follow a third diagram. */
  readonly #leader: { readonly clock: Clock };
  readonly #playhead: Playhead;
  readonly #steps: Pick<StepDriver, 'leave'>;

  constructor(leader: { readonly clock: Clock }, playhead: Playhead, steps: Pick<StepDriver, 'leave'>) {
    this.#leader = leader;
    this.#playhead = playhead;
    this.#steps = steps;
  }

  get playing(): boolean {
    return this.#leader.clock.playing;
  }

  get running(): boolean {
    return this.playing;
  }

  get over(): boolean {
    return this.#leader.clock.over;
  }

  get isAtEnding(): boolean {
    return this.#leader.clock.isAtEnding;
  }

  get goesOn(): boolean {
    return this.#playhead.isExtended || this.#leader.clock.goesOn;
  }

  get underway(): boolean {
    return this.#playhead.seeking.underway || this.#leader.clock.underway;
  }

  play(): void {
    this.#leader.clock.play('author');
  }

  pause(): void {
    this.#leader.clock.pause('author');
  }

  goOn(now: boolean): void {
    this.#steps.leave();
    this.#playhead.isExtended = true;
    this.#leader.clock.goOn(now);
  }

  step(n: number, by: PlayedBy, toMs?: number): number {
    return this.#playhead.deferStep(n, by, toMs) ?? this.#leader.clock.step(n, 'author', toMs);
  }

  seek(ms: number): Promise<void> {
    return this.#leader.clock.seek(ms).then(() => this.#playhead.seeking.arrived());
  }

  reset(): void {
    this.#leader.clock.reset();
  }

  replay(still: 'opening' | 'outcome'): void {
    this.#leader.clock.replay(still);
  }

  afterSeek(work: () => void): void {
    this.#leader.clock.afterSeek(() => this.#playhead.seeking.afterSeek(work));
  }

  deferIfFar(work: () => void): boolean {
    return this.#leader.clock.deferIfFar(work) || this.#playhead.seeking.deferIfFar(work);
  }

  finishSeek(): void {
    this.#leader.clock.finishSeek();
    this.#playhead.seeking.finishSeek();
  }

  cancelSeek(): void {
    const { clock } = this.#leader;
    if (clock.underway) clock.cancelSeek();
    else void clock.seek(this.#playhead.nowMs);
  }
}
