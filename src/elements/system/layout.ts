/** Where parts, zones and roads are. Small systems have a layout of their own; others load dagre and grow the stage. */
import type { NodeConfig, SystemConfig } from '../../models/system/config.ts';
import type { Size } from '../../scene/chart-view.ts';
import type { AreaPaint, Floor, LabelMark, Plate } from '../../scene/picture.ts';
import { systemOf } from './description.ts';
import type { Form } from './forms.ts';
import type { SystemMoment } from './moment.ts';
import { isSimple, smallLayout } from './small-layout.ts';

export interface Place extends Floor {
  readonly form: Form;
  /** Centre of the pile of waiting requests. */
  readonly heap: Floor;
}

/** The fixed marks of a graph layout. */
export interface Cards {
  /** Zones, then a card for each part. */
  readonly grounds: readonly AreaPaint[];
  /** Names, further label lines, zone titles and link labels. */
  readonly labels: readonly LabelMark[];
  /** By part, a label without text where its card has room for a live number. */
  readonly badges: readonly (LabelMark | undefined)[];
}

export interface Layout {
  readonly plate: Plate;
  /** Replicas stand side by side, and piles are out of the way of roads. */
  readonly isDown: boolean;
  /** Each part is a single body, without worker slots. */
  readonly isCrowded: boolean;
  /** By part. */
  readonly isNamedBelow: readonly boolean[];
  /** Half of what a label takes its place for, on the floor: names stand that much nearer to their bodies. */
  readonly spot: Floor;
  /** Whether a name has room on the body. */
  readonly isOn: (node: NodeConfig) => boolean;
  /** By part. */
  readonly places: readonly Place[];
  /** By link. Links that are drawn as one arrow share the same array. */
  readonly roads: readonly (readonly Floor[])[];
  readonly cards?: Cards;
}

type GraphLayout = (moment: SystemMoment, room: Size) => Layout;

let graphLayout: GraphLayout | undefined;

export function useGraphLayout(layout: GraphLayout): void {
  graphLayout = layout;
}

const known = new WeakMap<SystemConfig, ReturnType<typeof smallLayout>[]>();

function smallLayoutOf(config: SystemConfig, tall: boolean): ReturnType<typeof smallLayout> {
  const layouts = known.get(config) ?? [];
  known.set(config, layouts);
  return (layouts[Number(tall)] ??= smallLayout(config, tall));
}

export const fitsSmallLayout = (config: SystemConfig, tall: boolean): boolean =>
  isSimple(config) && smallLayoutOf(config, tall).isReadable;

export function needsGraphLayout(moment: SystemMoment): boolean {
  const { config } = moment.state;
  if (config.nodes.length === 0) return false;
  return systemOf(moment.settings).source.chart !== undefined || !fitsSmallLayout(config, moment.tall);
}

/** If the graph layout could not be loaded, the small one stands in. */
export function layoutOf(moment: SystemMoment): Layout {
  const { room = { width: moment.tall ? 360 : 760, height: Infinity } } = moment;
  return graphLayout && needsGraphLayout(moment)
    ? graphLayout(moment, room)
    : smallLayoutOf(moment.state.config, moment.tall);
}
