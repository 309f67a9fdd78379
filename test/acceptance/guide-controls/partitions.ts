import type { PartitionState } from '../../../src/models/network-partition/state.ts';
import { versionsOf } from '../../../src/models/network-partition/stored.ts';
import type { StoryRun } from '../../../src/story/story.ts';
import type { ChapterClaims } from './claims.ts';

const keptIn = ({ timeline }: StoryRun): string =>
  versionsOf((timeline.state as PartitionState).nodes.get('n1')!.durable.store.keys.get('price'))[0]!.value;

export const claims: ChapterClaims = {
  'split-1': { claims: { primaries: ['Asia'] } },
  // The writes are 1.6 seconds apart.
  'split-clocks-disagree': {
    claims: {
      lostUpdates: (lost, { value, run }) =>
        lost === 1 && keptIn(run) === (parseInt(String(value)) >= 2 ? '€12' : '€8'),
    },
  },
  'split-count': { claims: { 'price.Europe': [8, 12], 'price.Asia': [8, 12] } },
  'split-5': { claims: { lostUpdates: [1, 0], conflicts: '=1' } },
  'split-votes': { claims: { primaries: ['Europe,Asia', 'Asia'], 'sides.0.refused': [0, 1] } },
  // One crash does not meet the dare, because Africa takes Europe's crown.
  'split-all': {
    presses: [['Crash Europe'], ['Crash Africa'], ['Crash Europe', 'Crash Africa'], ['Heal']],
    claims: { primaries: ['Africa,Asia', 'Europe,Asia', 'Asia', 'Asia'] },
  },
};
