/** The writes that show what a reader's action has done to the network. */
import type { Action } from '../../models/kernel/model.ts';
import { hasWritten, latestChange, rateChange, rateFor } from '../../story/reader-actions.ts';
import { keyShown } from './drawing/tiles.ts';
import type { PartitionMoment } from './network-partition.types.ts';

/** A node notices a failure within four seconds. Below that, a longer timeout also takes longer to watch. */
export function freePace({ policy, lease, detectTimeout, latency }: PartitionMoment['settings']): number {
  const wait = policy === 'fencing-token' ? Number(lease) : 1.25 * Number(detectTimeout);
  return Math.max(wait / 4, Number(latency), Math.min(500, 10 * Number(latency)));
}

/** Each side keeps writing to the key in the picture, unless that would replace the reader's value or hide a merge. */
export function freePlay(moment: PartitionMoment): readonly Action[] {
  const { state, settings, mode } = moment;
  const { writeRate, policy } = state.config;
  if (mode === 'figure') return writeRate > 0 ? [] : rateChange(moment, 'writeRate', 0.5);

  const { action, args } = latestChange(moment) ?? {};
  const isQuiet = hasWritten(moment) || (action === 'heal' && policy === 'dual-primary');
  const rate = isQuiet ? 0 : writeRate || rateFor(2, freePace(settings));
  const flows = args?.['name'] === 'writeRate' ? writeRate > 0 : !isQuiet;
  const first = { action: 'write', args: { key: keyShown(state) ?? 'x', repeat: true } };
  return [...rateChange(moment, 'writeRate', rate), ...(flows && state.repeatedKey === undefined ? [first] : [])];
}
