/** Measures and draws a count against its limit: a token for each unit, or a bar for a large limit. In px. */
import { defineBody } from '../../../../scene/bodies/body.ts';
import { at, disc, layers, leaning } from '../../../../scene/bodies/parts.ts';
import type { Size } from '../../../../scene/chart-view.ts';
import type { Sketch } from '../../../../scene/kits/sketch.ts';
import { boxAround } from '../../../../scene/layout/boxes.ts';
import type { Spot } from '../../../../scene/marks/point.ts';
import { boxAt, maxBy } from '../packing.ts';
import type { Content } from './contents.ts';
import { drawBlock } from './tile.ts';

/** A larger limit gets a bar. */
const mostTokens = 8;
/** The width that each token gets if there is room, and the least with which tokens are still used. */
const usualTokenWidth = 28;
const leastTokenWidth = 15;
/** The width for which a token's body has size 1. */
const fullTokenWidth = 31;

const usualBarWidth = 180;
const barHeight = 14;
const aboveBar = 4;
/** A part of a bar stays visible, however small its share is. */
const leastPartWidth = 4;

const token = defineBody('token', () =>
  leaning(at(0, 0.34, 0, [disc('tone', 0.34, 0.12), at(0, 0, 0.06, layers(disc('window', 0.2)))])),
);

interface Count {
  readonly count: number;
  readonly limit: number;
}

export interface Gauge extends Size {
  draw(sketch: Sketch, id: string, corner: Spot, content: Content): void;
}

/** A unit that is in use is a token, which is red beyond the limit. A free one is a dashed ring. */
function drawTokens(sketch: Sketch, id: string, corner: Spot, { count, limit }: Count, unitWidth: number): void {
  for (let unit = 0; unit < Math.max(count, limit); unit++) {
    const foot = { x: corner.x + (unit + 0.5) * unitWidth, y: corner.y + unitWidth + 1 };

    if (unit < count) {
      const tone = unit < limit ? 'leader' : 'fail';
      sketch.stand(`${id}/token-${unit}`, foot, { body: token, tone, size: unitWidth / fullTokenWidth });
    } else {
      // The ring has the place and the size at which a token is seen.
      const diameter = 0.78 * unitWidth;
      const ring = boxAround(foot.x, foot.y - 0.42 * unitWidth, diameter, diameter);
      sketch.outline(`${id}/token-${unit}`, ring, 12, 'link', true);
    }
  }
}

function drawBar(sketch: Sketch, id: string, corner: Spot, { count, limit }: Count, unitWidth: number): void {
  const parts = [
    { name: 'used', units: Math.min(count, limit), tone: 'client' },
    { name: 'free', units: limit - count, tone: 'slate' },
    { name: 'excess', units: count - limit, tone: 'fail' },
  ];

  let left = corner.x;
  for (const { name, units, tone } of parts) {
    if (units <= 0) continue;
    const width = Math.max(leastPartWidth, Math.round(units * unitWidth));
    drawBlock(sketch, `${id}/${name}`, boxAt({ x: left, y: corner.y + aboveBar }, { width, height: barHeight }), tone);
    left += width;
  }
}

/** All the counts among the contents are drawn to one scale. */
export function gaugeOf(contents: readonly Content[], room: number): Gauge {
  const counts = contents.flatMap(({ value }) => (value.kind === 'count' ? value : []));
  const units = maxBy(counts, ({ count, limit }) => Math.max(count, limit));
  const hasTokens = counts.every(({ limit }) => limit <= mostTokens) && units * leastTokenWidth <= room;

  // A bar keeps some width spare for a part that is drawn wider than its share.
  const width = Math.min(room, hasTokens ? usualTokenWidth * units : usualBarWidth);
  const unitWidth = (hasTokens ? width : width - leastPartWidth) / units;
  const drawCount = hasTokens ? drawTokens : drawBar;

  return {
    width,
    height: hasTokens ? unitWidth + 3 : aboveBar + barHeight + 1,
    draw(sketch, id, corner, { value }) {
      if (value.kind === 'count') drawCount(sketch, id, corner, value, unitWidth);
    },
  };
}
