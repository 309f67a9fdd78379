/** Counts the lost and duplicated records. */
import type { LabelMark, SolidMark } from '../../../scene/picture.ts';
import { isEarlier } from '../../../story/reader-actions.ts';
import type { QueueMoment } from '../message-queue.types.ts';
import type { Layout, Scene } from './layout.ts';

/** How long a loss or duplicate counts as recent, in µs. */
const FRESH_US = 1_500_000;

type Evidence = readonly Pick<SolidMark, 'x' | 'role' | 'text'>[];

/** It points at the latest of these records, if that is in view. */
function labelOf({ state, text }: QueueMoment, layout: Layout, evidence: Evidence): LabelMark | undefined {
  const { losses, duplicates } = state.ledger;
  const words = [
    ...(losses > 0 ? [text('message-queue.losses', { count: losses })] : []),
    ...(duplicates > 0 ? [text('message-queue.duplicates', { count: duplicates })] : []),
  ];
  if (words.length === 0) return undefined;
  const role = losses > 0 ? 'fail' : 'warn';
  const x = evidence.filter((mark) => mark.text && mark.role === role).at(-1)?.x ?? (layout.tilesX + layout.endX) / 2;
  const at = { x, y: 0.6 * layout.size, z: layout.rows[0]?.z ?? layout.middle };
  return { id: 'outcomes', at, text: words.join(text.comma), role, priority: 'answer', side: 'above', ground: 'pill' };
}

/** As the callout. `results` count even while they are hidden. */
export function drawOutcomes(scene: Scene, results: Evidence = []): void {
  const { layout, picture } = scene;
  const label = labelOf(scene, layout, [...results, ...picture.picture().solids]);
  if (label) picture.label({ ...label, strong: true });
}

/** The same, unless a reader has acted since the latest of them. */
export function drawNewOutcomes(scene: Scene): void {
  const { latestLoss, latestDuplicate } = scene.state.ledger;
  if (!isEarlier(scene, latestLoss) || !isEarlier(scene, latestDuplicate)) drawOutcomes(scene);
}

/** Briefly after a duplicate, for a picture that relies on readouts. Beside reading steps, a phone has none. */
export function drawFreshOutcomes(scene: Scene): void {
  const { tall, state, layout, picture } = scene;
  const latest = state.ledger.latestDuplicate;
  if (!tall || !latest || scene.nowUs - latest.timeUs >= FRESH_US) return;
  const label = labelOf(scene, layout, picture.picture().solids);
  if (label) picture.label({ ...label, priority: 'detail' });
}
