/** Positions of parts, zones and routes. Small systems use a built-in layout; others load dagre and grow the stage. */
import type { SystemConfig } from '../../../models/system/config.ts';
import type { Size } from '../../../scene/chart-view.ts';
import type { Growth } from '../../../story/concept.ts';
import { includes } from '../../../story/picture/layers.ts';
import { systemOf } from '../description.ts';
import { drawnConfig } from './drawn-config.ts';
import { flowLayout } from './flow-layout.ts';
import type { Cards, Layout, Place } from './layout.contract.ts';
import { isSimple, smallLayout } from './small-layout.ts';
import type { Options } from './small-layout.ts';
import type { SystemMoment } from '../system.types.ts';

export type { Cards, Layout, Place };

interface GraphLayout extends Pick<Growth<SystemMoment>, 'firstPose' | 'viewport'> {
  layOut(moment: SystemMoment, room: Size): Layout;
}

let graphLayout: GraphLayout | undefined;

export function useGraphLayout(layout: GraphLayout): void {
  graphLayout = layout;
}

export const hasGraphLayout = (): boolean => graphLayout !== undefined;

/** Which part of a graph layout to show. */
export const graphViews: Pick<Growth<SystemMoment>, 'firstPose' | 'viewport'> = {
  firstPose: (picture, frame) => graphLayout?.firstPose(picture, frame),
  viewport: (host) => graphLayout?.viewport(host),
};

const known = new WeakMap<SystemConfig, Map<string, ReturnType<typeof smallLayout>>>();

function smallLayoutOf(config: SystemConfig, options: Options) {
  const layouts = known.get(config) ?? new Map<string, ReturnType<typeof smallLayout>>();
  const key = [options.isTall, options.hasWorkers, options.staysAcross].join();
  const layout = layouts.get(key) ?? smallLayout(config, options);
  known.set(config, layouts.set(key, layout));
  return layout;
}

export const fitsSmallLayout = (config: SystemConfig, isTall: boolean): boolean =>
  isSimple(config) && smallLayoutOf(config, { isTall, hasWorkers: true }).isReadable;

const optionsOf = (moment: SystemMoment): Options => ({ isTall: moment.tall, hasWorkers: includes(moment, 'workers') });

export function needsGraphLayout(moment: SystemMoment): boolean {
  const { config } = moment.state;
  if (config.nodes.length === 0) return false;
  return systemOf(moment.settings).source.chart !== undefined || !fitsSmallLayout(config, moment.tall);
}

/** Falls back to the small layout if the graph layout has not loaded. */
export function layoutOf(moment: SystemMoment): Layout {
  const { room = { width: moment.tall ? 360 : 760, height: Infinity } } = moment;
  return graphLayout && needsGraphLayout(moment)
    ? graphLayout.layOut(moment, room)
    : smallLayoutOf(drawnConfig(moment), optionsOf(moment));
}

const flows = new WeakMap<SystemConfig, Map<boolean, Layout | undefined>>();

/** Falls back to `layoutOf` for a system that is not short. */
export function flowLayoutOf(moment: SystemMoment): Layout {
  const config = drawnConfig(moment);
  if (needsGraphLayout(moment)) return layoutOf(moment);
  const { tall } = moment;
  const layouts = flows.get(config) ?? new Map<boolean, Layout | undefined>();
  if (!layouts.has(tall)) flows.set(config, layouts.set(tall, flowLayout(config, tall)));
  return layouts.get(tall) ?? layoutOf(moment);
}

/** Whether a system is not drawn as a chart on any stage. */
export const isSmall = (moment: SystemMoment): boolean =>
  ![false, true].some((tall) => needsGraphLayout({ ...moment, tall }));

/** Whether a small system is one caller and its callee. */
export function isPair(moment: SystemMoment): boolean {
  const { nodes, links } = moment.state.config;
  return nodes.length === 2 && links.length === 1 && isSmall(moment);
}

/** Puts two parts side by side, even on a phone. */
export const pairLayout = (moment: SystemMoment): Layout =>
  smallLayoutOf(drawnConfig(moment), { ...optionsOf(moment), staysAcross: true });
