/** A count against its limit: a token for each place, or a bar for a large limit. The excess is red. */
import { defineBody } from '../../../../scene/bodies/body.ts';
import { at, disc, layers, leaning } from '../../../../scene/bodies/parts.ts';
import type { Size } from '../../../../scene/chart-view.ts';
import type { Sketch } from '../../../../scene/kits/sketch.ts';
import { boxAround } from '../../../../scene/layout/boxes.ts';
import type { Spot } from '../../../../scene/marks/point.ts';
import { boxAt, maxBy } from '../packing.ts';
import type { Content } from './contents.ts';
import { drawBlock } from './tile.ts';

const mostTokens = 8;
const leastPitch = 15;
/** A part of a bar stays visible, however small its share is. */
const leastPart = 4;

const token = defineBody('token', () =>
  leaning(at(0, 0.34, 0, [disc('tone', 0.34, 0.12), at(0, 0, 0.06, layers(disc('window', 0.2)))])),
);

interface Count {
  readonly count: number;
  readonly limit: number;
}

interface Gauge extends Size {
  draw(sketch: Sketch, id: string, corner: Spot, content: Content): void;
}

function drawTokens(sketch: Sketch, id: string, { x, y }: Spot, { count, limit }: Count, pitch: number): void {
  for (let place = 0; place < Math.max(count, limit); place++) {
    const foot = { x: x + (place + 0.5) * pitch, y: y + pitch + 1 };
    const ring = boxAround(foot.x, foot.y - 0.42 * pitch, 0.78 * pitch, 0.78 * pitch);
    const tone = place < limit ? 'leader' : 'fail';
    if (place < count) sketch.stand(`${id}/token-${place}`, foot, { body: token, tone, size: pitch / 31 });
    else sketch.outline(`${id}/token-${place}`, ring, 12, 'link', true);
  }
}

function drawBar(sketch: Sketch, id: string, { x, y }: Spot, { count, limit }: Count, pitch: number): void {
  const parts = [
    ['used', Math.min(count, limit), 'client'],
    ['free', limit - count, 'slate'],
    ['excess', count - limit, 'fail'],
  ] as const;
  let left = x;
  for (const [part, amount, tone] of parts) {
    if (amount <= 0) continue;
    const box = boxAt({ x: left, y: y + 4 }, { width: Math.max(leastPart, Math.round(amount * pitch)), height: 14 });
    drawBlock(sketch, `${id}/${part}`, box, tone);
    left = box.right;
  }
}

/** All the counts among the contents are drawn to one scale. */
export function gaugeOf(contents: readonly Content[], room: number): Gauge {
  const counts = contents.flatMap(({ value }) => (value.kind === 'count' ? value : []));
  const places = maxBy(counts, ({ count, limit }) => Math.max(count, limit));
  const hasTokens = counts.every(({ limit }) => limit <= mostTokens) && places * leastPitch <= room;
  const width = Math.min(room, hasTokens ? 28 * places : 180);
  const pitch = (hasTokens ? width : width - leastPart) / places;
  return {
    width,
    height: hasTokens ? pitch + 3 : 19,
    draw(sketch, id, corner, { value }) {
      if (value.kind === 'count') (hasTokens ? drawTokens : drawBar)(sketch, id, corner, value, pitch);
    },
  };
}
