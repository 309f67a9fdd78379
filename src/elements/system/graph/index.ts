/** The drawing code that only flowcharts and large systems need. Importing it enables the graph layout. */
import type { SystemConfig } from '../../../models/system/config.ts';
import { chartSize } from '../../../scene/chart-view.ts';
import type { Size } from '../../../scene/chart-view.ts';
import { cached } from '../../../scene/cached.ts';
import { systemOf } from '../description.ts';
import { useGraphLayout } from '../drawing/layout.ts';
import type { Layout } from '../drawing/layout.ts';
import { contentOf, zonesOf } from './content.ts';
import { graphLayout } from './graph-layout.ts';
import { PanZoom } from './pan-zoom.ts';
import { firstPose } from './views.ts';
import type { ViewportHost } from '../../../story/picture/viewport.ts';
import type { SystemMoment } from '../system.types.ts';

/** Sizes are rounded down to this many px, so that resizing a window does not trigger a layout on every frame. */
const STEP = 10;

const byConfig = new WeakMap<SystemConfig, Map<string, Layout>>();
/** `set` and sliders replace the configuration, but rarely change its layout. */
const byContent = new Map<string, Layout>();

function layoutIn(moment: SystemMoment, room: Size): Layout {
  const { state, settings, name, tall } = moment;
  const { config } = state;
  const width = Math.floor(room.width / STEP) * STEP;
  const height = Math.floor(room.height / STEP) * STEP;
  const layouts = byConfig.get(config) ?? new Map<string, Layout>();
  byConfig.set(config, layouts);
  const titles = settings['names'] ? zonesOf(config, systemOf(settings).source, name).map(({ title }) => title) : [];
  return cached(layouts, [width, height, tall, titles, ...config.nodes.map(({ id }) => name(id))].join(), () => {
    const content = contentOf(moment, systemOf(settings).source);
    return cached(byContent, JSON.stringify([width, height, content]), () => graphLayout(content, { width, height }));
  });
}

useGraphLayout({
  firstPose,
  viewport: (host: ViewportHost<HTMLElement>) => new PanZoom(host),
  layOut(moment, room) {
    const free = layoutIn(moment, { ...room, height: Infinity });
    return chartSize(free.plate).height <= room.height + 1 ? free : layoutIn(moment, room);
  },
});
