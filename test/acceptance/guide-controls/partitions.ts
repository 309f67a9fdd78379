import type { PartitionState } from '../../../src/models/network-partition/state.ts';
import { versionsOf } from '../../../src/models/network-partition/stored.ts';
import type { StoryRun } from '../../../src/story/story.ts';
import type { ChapterClaims, ChapterLabels } from './claims.ts';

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

export const labels: ChapterLabels = {
  'split-2': [/Is Europe dead\?/],
  'split-3': [/12/, /8/],
  'split-4': [/9:00:02/, /9:00:04/, /Kept/, /Dropped/, /later timestamp/],
  'split-clocks-disagree': [/9:00:05/, /first, 9:00:02/, /\+3s/, /Kept/, /Dropped/, /3 seconds fast/],
  'split-count': [/Saw no\. 1/, /no\. 2/, /Kept: new 8/, /Dropped: old 12/],
  'split-5': [/12/, /8/, /Europe: 1/, /Asia: 0/, /Europe: 0/, /Asia: 1/],
  'split-votes': [/1 of 3 votes/, /2 of 3 votes/, /Refused/],
  'split-merge': [/Change saved: mug/, /Change saved: tea/, /Healed/],
};
