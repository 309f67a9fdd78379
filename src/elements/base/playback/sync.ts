/**
 * `sync="id"`: a diagram follows the clock, play state, seed and actions of another, in simulated time. Each diagram
 * keeps its own attributes, timed children and scenario, so that the two can be compared.
 */
import type { ReactiveController } from 'lit';
import { reportBadSync } from '../../../story/checks/report-bad-input.ts';
import type { TimedAction } from '../../../models/kernel/scenario.ts';
import type { Change } from '../changes.ts';
import type { DiagramContext } from '../context.ts';
import type { MessageId } from '../../../story/text/message.ts';
import { diagramWithId, isPending, watchIds } from '../page/find-diagram.ts';
import { demand } from '../page/distant.ts';
import { wake } from '../page/scene.ts';
import { Follower } from './follower.ts';
import type { Viewer } from './pacer.ts';
import type { AnySession } from './session.ts';
import { repeatable } from '../../../story/markup/script.ts';

/** The `Sync` controller of each diagram. */
const syncs = new WeakMap<Element, Sync>();

const moves = ['ds-play', 'ds-pause', 'ds-seek'] as const;

export class Sync implements ReactiveController {
  readonly #context: DiagramContext;
  readonly #session: AnySession;
  readonly #follower: Follower;
  readonly #followers = new Set<Sync>();
  #id = '';
  #leader: Sync | null = null;
  #waitingFor: Element | null = null;
  #seen = false;
  #release: (() => void) | null = null;
  /** The leader's last known state, to detect when its run changes. */
  #branch = '';
  #leadersStamp = '';
  #done: readonly TimedAction[] = [];
  readonly #onMoved = () => {
    if (this.#leader) this.#follower.goOn(this.#leader.#session.playhead.destinationMs);
  };
  /** The leader sleeps only while this diagram is still too. */
  readonly #viewer: Viewer = (untilMs) => {
    const { playhead, pacer } = this.#session;
    return playhead.nowMs >= playhead.durationMs ? untilMs : pacer.stillUntil(Math.min(untilMs, playhead.durationMs));
  };
  readonly #onJump = () => this.#jump();
  readonly #onAct = () => queueMicrotask(() => this.#repeat());

  constructor(context: DiagramContext, session: AnySession) {
    this.#context = context;
    this.#session = session;
    this.#follower = new Follower(context, session);
    syncs.set(context.host, this);
    context.changes.listen((change) => {
      this.#notice(change);
      // Followers advance in the same frame.
      for (const follower of this.#followers) follower.#context.ticker.request(follower.#onMoved, 'follow');
      // They have drawn nothing while they waited for this diagram's key moment.
      if (change === 'jump' && session.rest.search)
        for (const follower of this.#followers) follower.#context.changes.emit('jump');
    });
  }

  hostUpdated(): void {
    const { host, settings } = this.#context;
    if (host.isConnected) this.#follow(String(settings.get('sync')));
  }

  hostDisconnected(): void {
    this.#stop();
  }

  /** Whether this diagram is visible. */
  set seen(seen: boolean) {
    this.#seen = seen;
    this.#arrange();
  }

  /** The clock runs while this diagram or any of its followers is visible. */
  get #watched(): boolean {
    return this.#seen || [...this.#followers].some((follower) => follower.#watched);
  }

  #notice(change: Change): void {
    if (this.#leader) this.#leader.#notice(change);
    else this.#session.pacer.notice(change);
  }

  #arrange(): void {
    this.#session.pacer.visible = this.#watched;
    if (this.#leader) this.#leader.#arrange();
  }

  /**
   * Follows the diagram with this id, or none if empty. Watches for diagrams being added, removed or given a new id.
   */
  #follow(id: string): void {
    if (id === this.#id) return;
    this.#stop();
    this.#id = id;
    this.#report(null);
    if (!id) return;
    this.#look();
    this.#release = watchIds(this.#context.host, () => this.#look());
  }

  #stop(): void {
    this.#release?.();
    this.#release = null;
    this.#waitingFor = null;
    this.#id = '';
    this.#leave();
  }

  #report(reason: MessageId | null): void {
    reportBadSync(this.#context.problems, this.#context.settings, reason);
  }

  #look(): void {
    const found = diagramWithId(this.#context.host, this.#id);
    demand(found);
    wake(found);
    const leader = found && syncs.get(found);
    if (leader && leader === this.#leader) return;
    this.#leave();
    if (found && !leader && isPending(found)) {
      this.#wait(found);
      return;
    }
    this.#waitingFor = null;
    if (!leader) this.#report('sync.unknown-diagram');
    else if (this.#isCycle(leader)) this.#report('sync.cycle');
    else {
      this.#report(null);
      this.#attach(leader);
    }
  }

  /** Waits for the element to be defined. */
  #wait(found: Element): void {
    if (this.#waitingFor === found) return;
    this.#waitingFor = found;
    this.#report(null);
    void customElements.whenDefined(found.localName).then(() => {
      if (this.#waitingFor === found) this.#look();
    });
  }

  #attach(leader: Sync): void {
    const { host } = leader.#context;
    this.#leader = leader;
    leader.#followers.add(this);
    leader.#session.figure.followers.add(this.#session.figure);
    leader.#session.pacer.viewers.add(this.#viewer);
    for (const name of moves) host.addEventListener(name, this.#onJump);
    host.addEventListener('ds-act', this.#onAct);
    this.#remember(leader);
    this.#session.follow(leader.#session, this.#done);
    leader.#arrange();
  }

  #leave(): void {
    this.#context.ticker.cancel(this.#onMoved);
    const leader = this.#leader;
    if (!leader) return;
    const { host } = leader.#context;
    for (const name of moves) host.removeEventListener(name, this.#onJump);
    host.removeEventListener('ds-act', this.#onAct);
    leader.#followers.delete(this);
    leader.#session.figure.followers.delete(this.#session.figure);
    leader.#session.pacer.viewers.delete(this.#viewer);
    leader.#arrange();
    this.#leader = null;
    this.#session.follow(null, []);
  }

  /** The diagram named by this one's `sync` attribute. */
  get #next(): Sync | undefined {
    const { host, settings } = this.#context;
    const id = String(settings.get('sync'));
    const diagram = id ? diagramWithId(host, id) : null;
    return diagram ? syncs.get(diagram) : undefined;
  }

  #isCycle(leader: Sync): boolean {
    const chain = new Set<Sync>([this]);
    for (let at: Sync | undefined = leader; at; at = at.#next) {
      if (chain.has(at)) return true;
      chain.add(at);
    }
    return false;
  }

  /** What a follower takes from this diagram's run, besides its actions. */
  get #stamp(): string {
    const { seed, scenario } = this.#session;
    return JSON.stringify([seed, scenario?.fault]);
  }

  #remember(leader: Sync): void {
    const { run } = leader.#session;
    this.#branch = run.branch;
    this.#leadersStamp = leader.#stamp;
    // Reader and script actions on the leader's branch, limited to those that this diagram supports.
    const done = run.actions.filter(({ by }) => by !== 'scenario');
    this.#done = repeatable(done, this.#session.concept);
  }

  #jump(): void {
    const leader = this.#leader;
    if (!leader) return;
    const { playhead, run } = leader.#session;
    let other = false;
    // A seek to 0 may come from `Playhead.returnWithNewActions`.
    if (run.branch !== this.#branch || leader.#stamp !== this.#leadersStamp || playhead.destinationMs === 0) {
      const before = JSON.stringify([this.#leadersStamp, this.#done]);
      this.#remember(leader);
      other = before !== JSON.stringify([this.#leadersStamp, this.#done]);
    }
    this.#follower.jump(playhead.destinationMs, other ? this.#done : null);
  }

  /** Repeats the leader's accepted actions at the same simulated time. */
  #repeat(): void {
    const leader = this.#leader;
    if (!leader) return;
    const before = this.#done;
    this.#remember(leader);
    const same = this.#done.findIndex((action, at) => JSON.stringify(action) !== JSON.stringify(before[at]));
    if (same >= 0) this.#follower.repeat(this.#done.slice(same), this.#done);
    this.#follower.jump(leader.#session.playhead.destinationMs, null);
  }
}
