/** The stories of tags whose attributes name a subject: the choice in a partition, the quorums, or conflicts. */
import type { Scenario } from '../../../models/kernel/scenario.ts';
import { actAt, withValues } from '../../../models/kernel/storyboard.ts';
import { capConfig } from '../../../models/cap-theorem/config.ts';
import type { CapConfig, CapSettings } from '../../../models/cap-theorem/config.ts';
import { customIntro, hopOf, outcomes, tell } from './intro.ts';
import { quorumOf } from '../../../models/cap-theorem/state.ts';

/** The most hops that a request takes. With CA, it can wait for every replica of the other side in turn. */
export const longestRequest = ({ choose, replicas }: CapConfig): number => (choose === 'ca' ? 5 * replicas : 7.5);

/** The times of the partition in ms, and the first replica of its smaller and of its larger side. */
function stageOf(config: CapConfig) {
  const hop = hopOf(config);
  const cut = (config.partitionAtUs ?? 8000 * hop) / 1000;
  const heal = (config.healAtUs ?? 0) / 1000;
  const sides = config.partition.slice(0, 2).sort((a, b) => a.length - b.length);
  const [replica = 'n1', other = 'n1'] = sides.map(([first]) => first);

  return { hop, open: Math.max(0, cut - 6.5 * hop), cut, heal: heal > cut ? heal : Infinity, replica, other };
}

/** The larger side writes, and then the smaller side reads. */
function choice(values: CapSettings) {
  const config = capConfig(values);
  const { hop, open, cut, heal, replica, other } = stageOf(config);
  const request = longestRequest(config) * hop;
  const read = cut + (config.choose === 'ap' && config.writeQuorum < 2 ? 3 * hop : request);
  const answer = Math.min(heal - hop, read + (config.choose === 'ap' && config.readQuorum < 2 ? 2.1 * hop : request));
  const end = Math.min(heal, answer + 4 * hop);
  const isCut = config.partitionAtUs !== null && replica !== other;

  return {
    actions: [
      actAt(open + hop / 10, 'write', replica),
      actAt(cut + hop / 10, 'write', other),
      actAt(read, 'read', replica),
    ],
    stillMs: answer,
    ...tell(
      open,
      [
        { untilMs: cut, seconds: 4, captions: ['chooses-cp', 'small-quorums', 'chooses-ap', 'promise'] },
        { untilMs: answer, seconds: 5.5, captions: ['cut-off'] },
        {
          untilMs: end,
          seconds: 5,
          captions: [...(isCut ? outcomes : ['quorum-waits', 'small-quorums', 'nearest-answers', 'promise'])],
        },
      ],
      { replica, other },
      [{ fromMs: end, pace: 3 * hop }],
    ),
  };
}

/** A write and a read start at opposite ends of the row, so that their sets overlap only if they must. */
function quorums(values: CapSettings) {
  const config = capConfig(values);
  const hop = hopOf(config);
  const { choose, replicas: copies } = config;
  const read = quorumOf(choose, config.readQuorum, copies, 'read');
  const write = quorumOf(choose, config.writeQuorum, copies, 'write');
  // Writing back takes a second round trip.
  const request = (choose === 'cp' && !config.noWriteBack ? 7 : 5) * hop;

  return {
    actions: [
      actAt(0, 'write', 'n1', { value: 'old' }),
      actAt(request, 'write', 'n1', { to: 'n1', value: 'new' }),
      actAt(2 * request, 'read', 'last', { from: 'last' }),
    ],
    stillMs: 3 * request,
    ...withValues(
      { read, write, copies },
      tell(request - hop / 2, [
        { untilMs: 2 * request, seconds: 4.8, captions: ['write-quorum'] },
        { untilMs: 3 * request, seconds: 4.8, captions: ['read-quorum'] },
        { untilMs: 4 * request, seconds: 4, captions: ['must-overlap', 'can-miss'] },
      ]),
    ),
  };
}

/** Both sides write during the partition, and read once they have exchanged their versions. */
function conflict(values: CapSettings) {
  const { hop, open, cut, heal, replica, other } = stageOf(capConfig(values));
  const written = cut + 6 * hop;
  const met = heal < Infinity ? heal : written;
  const read = met + 7 * hop;

  return {
    actions: [
      actAt(open + hop / 10, 'write', replica, { value: 'A' }),
      actAt(cut + hop / 10, 'write', replica, { value: 'B' }),
      actAt(cut + 1.5 * hop, 'write', other, { value: 'C' }),
      actAt(read, 'read', replica),
      actAt(read, 'read', other),
    ],
    stillMs: read + 5 * hop,
    ...tell(open, [
      { untilMs: cut, seconds: 4, captions: ['may-conflict'] },
      { untilMs: Math.min(written, met), seconds: 3.7, captions: ['sides-write'] },
      { untilMs: met, seconds: 1, captions: [] },
      { untilMs: read, seconds: 3.7, captions: ['healed'] },
      { untilMs: read + 10 * hop, seconds: 4.6, captions: ['ends-lww', 'ends-siblings', 'ends-merge'] },
    ]),
  };
}

const { settings } = customIntro;

export const subjectPlots = {
  'intro-choice': {
    ...customIntro,
    settings: { ...settings, show: 'replies' },
    facts: ['consistent', 'allAnswered'],
    fit: choice,
  },
  'intro-quorums': {
    ...customIntro,
    settings: { ...settings, partitionAt: Infinity },
    picture: 'overlap',
    facts: ['overlap', 'staleReads'],
    fit: quorums,
  },
  'intro-conflict': {
    ...customIntro,
    settings: { ...settings, choose: 'ap', show: 'replies lost-write', mention: 'resolve' },
    facts: ['conflicts', 'lostWrites'],
    fit: conflict,
  },
} satisfies Record<string, Scenario>;
