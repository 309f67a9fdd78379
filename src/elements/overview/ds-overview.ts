import type { ReadoutsOf } from '../../story/concept.ts';
import { visuallyHidden } from '../base/style/fragments.ts';
import type { readouts } from './overview.words.ts';
import { css } from 'lit';
import type { ActionsOf } from '../../models/kernel/action-table.ts';
import type { actionTable } from '../../models/overview/action-table.ts';
import type { OverviewConfig } from '../../models/overview/config.ts';
import type { OverviewState } from '../../models/overview/state.ts';
import { numberOf } from '../../models/overview/topology.ts';
import { define } from '../base/page/define.ts';
import { DsDiagram } from '../base/diagram.ts';
import type { SelectDetail } from '../base/events.ts';
import { setting } from '../../story/settings/settings.ts';
import type { SettingProperties } from '../../story/settings/settings.ts';
import { islandOf, islands } from './drawing/islands.ts';
import { concept } from './overview.concept.ts';
import { settings as own } from '../../models/overview/settings.ts';

/** Without toolbars, the frame is hidden too. The author's links stay accessible to keyboards and screen readers. */
const heroStyles = css`
  .bare {
    background: none;
  }
  .bare::after {
    border: 0;
  }
  .bare > :is(.line, .table),
  .bare :is(.header, .cards) {
    display: none;
  }
  .base > slot[hidden] {
    display: block !important;
    position: absolute;
    inset-block-start: 8px;
    inset-inline-start: 8px;
    z-index: 5;
  }
  .base > slot[hidden]:not(:focus-within) {
    ${visuallyHidden}
    white-space: nowrap;
  }
  .base > slot[hidden]:focus-within {
    padding: 8px 16px;
    max-inline-size: calc(320 * var(--u));
    border-radius: 11px;
    background: Canvas;
    color: CanvasText;
  }
  /* Matches the height reserved for the element. */
  .bare > .stage {
    flex-basis: max(62.5cqi + 43px, var(--_content, 0px));
  }
  @container (min-width: 861px) {
    .bare > .stage {
      flex-basis: calc(62.5cqi - 101.5px);
    }
  }
  /*
   * Fade the edges of a close-up, so islands neither hit nearby text nor end abruptly. A permanent mask would cost a
   * layer per frame.
   */
  @container (min-width: 461px) {
    .bare > .stage.cropped {
      --across: linear-gradient(90deg, #0000 4%, #000 11% 94%, #0000);
      --down: linear-gradient(#0000, #000 5% 98%, #0000);
      -webkit-mask: var(--across), var(--down);
      -webkit-mask-composite: source-in;
      mask: var(--across), var(--down);
      mask-composite: intersect;
    }
  }
  @container (max-width: 460px) {
    .bare > .stage {
      flex-basis: 230cqi;
    }
  }
  :host([shop]) .bare > .stage {
    flex-basis: var(--_content);
  }
`;

/**
 * The guide's opening scene. Machines on nine islands keep failing and recovering while the system continues to serve
 * requests. With `shop`, a mug shop stands in front of them. It has only one machine, so `crash shop` closes it.
 *
 * To make an island a link, add a child such as `<a href="#raft" data-ds-island="raft-cluster">`. The islands are
 * `cap-theorem`, `raft-cluster`, `replication`, `network-partition`, `observability`, `service-mesh`, `hash-ring`,
 * `load-balancer` and `message-queue`. With `no-controls`, clicking a machine also follows the link, and the diagram has
 * no frame, only a small pause button.
 *
 * Each machine is an alternating renewal process with exponential uptime and downtime. Neighbours detect failures with
 * heartbeats and a timeout, and a request tries each of its key's replicas in turn.
 *
 * @summary Many machines that fail and recover, on nine islands that link to chapters.
 * @tag ds-overview
 * @cssprop [--ds-follower=#38CDEB] - Colour of servers and heartbeats.
 * @cssprop [--ds-leader=#F6B93B] - Colour of the leader.
 * @cssprop [--ds-fail=#FF5A68] - Colour of suspected machines and rejected requests.
 */
export class DsOverview
  extends DsDiagram<OverviewConfig, OverviewState, OverviewReadouts, OverviewActions>
  implements SettingProperties<typeof own>
{
  static override styles = [...DsDiagram.styles, heroStyles];

  protected override readonly concept = concept;
  /** Number of machines. Above 64, each island shows a count. */
  @setting(own) nodes!: number;
  /** Number of regions. */
  @setting(own) regions!: number;
  /** Neighbours that each machine sends heartbeats to. Must be less than `nodes`. */
  @setting(own) degree!: number;
  /** Mean time to failure of a machine. */
  @setting(own) mttf!: number;
  /** Mean time to repair. */
  @setting(own) mttr!: number;
  /** Replicas of each key, capped at `nodes`. */
  @setting(own) replicas!: number;
  /** Requests per simulated second. */
  @setting(own) requestRate!: number;
  /** Time between a machine's heartbeats. */
  @setting(own) heartbeat!: number;
  /** Time without a heartbeat before a neighbour is suspected. */
  @setting(own) suspectAfter!: number;
  /** One-way latency of each message. */
  @setting(own) latency!: number;
  /** Maximum random delay added to the latency, uniformly distributed. */
  @setting(own) jitter!: number;
  /** Fraction of messages that are lost. */
  @setting(own) loss!: number;
  /** Adds a mug shop in front, which runs on one machine of its own. While that is down, no customer is served. */
  @setting(own) shop!: boolean;

  constructor() {
    super();
    this.addEventListener('ds-select', (event) => this.#selected((event as CustomEvent<SelectDetail>).detail));
  }

  /** Clicking an island follows the author's link. */
  #selected({ kind, id }: SelectDetail): void {
    const node = kind === 'node' && this.noControls ? numberOf(id) : -1;
    const slug =
      node >= 0
        ? islands[islandOf(node)]
        : kind === 'entry' || this.noControls
          ? islands.find((island) => id === island || id.startsWith(`${island}-`))
          : undefined;
    if (slug === undefined) return;
    this.querySelector<HTMLAnchorElement>(`a[data-ds-island="${slug}"]`)?.click();
  }
}

export type OverviewReadouts = ReadoutsOf<typeof readouts>;
/** The actions by name, with the arguments that `act()` takes for each. */
export type OverviewActions = ActionsOf<typeof actionTable>;

declare global {
  interface HTMLElementTagNameMap {
    'ds-overview': DsOverview;
  }
}

define('ds-overview', DsOverview);
