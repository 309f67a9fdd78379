/** The story of a bare tag: a client writes on each side of a partition, and the policy decides what becomes of that. */
import type { Scenario } from '../../../models/kernel/scenario.ts';
import { actAt, storyboardOf } from '../../../models/kernel/storyboard.ts';
import { partitionConfig } from '../../../models/network-partition/config.ts';
import type { PartitionConfig } from '../../../models/network-partition/config.ts';
import { timingOf } from './timing.ts';

const tell = storyboardOf('network-partition');

/** The readout of writes that clash. They are conflicts or, under a lock, rejected tokens. */
export const clashesIn = ({ policy }: PartitionConfig) => (policy === 'fencing-token' ? 'tokensRefused' : 'conflicts');

const fit: NonNullable<Scenario['fit']> = (values) => {
  const config = partitionConfig(values);
  const { policy, kind, partition, healAtUs } = config;
  const { hop, heartbeat, open, cut, noticed, answer, heal: planned } = timingOf(config);
  const written = noticed + answer;
  const heal = planned < Infinity ? planned : written + 5 * hop;
  const met = heal + 2 * heartbeat + 2 * hop;
  const write = (timeMs: number, side: number, value: string) =>
    actAt(timeMs, 'write', `side-${side}`, { key: 'x', value });
  const during =
    kind === 'flapping' ? ['down'] : ['silence', 'uneven', 'two-primaries', 'needs-majority', 'fenced', 'needs-lock'];
  return {
    actions: [
      write(open + hop / 10, 1, '1'),
      write(noticed, 1, '2'),
      ...(partition.length > 1 ? [write(noticed + hop / 2, 2, '3')] : []),
      ...(policy === 'stonith' && kind === 'full' && healAtUs !== null && written < heal
        ? [actAt(met + 10 * hop, 'recover')]
        : []),
    ],
    facts: ['primaryCount', clashesIn(config)],
    stillMs: written + hop / 2,
    picture: policy === 'quorum' ? 'majority' : 'split-brain',
    ...tell(open, [
      { untilMs: cut, seconds: 4, captions: ['one-primary'] },
      { untilMs: Math.min(heal - hop, noticed), seconds: 3.4, captions: [...during.slice(0, 2)] },
      { untilMs: Math.min(heal - hop / 2, written), seconds: 2, captions: [...during] },
      { untilMs: heal, seconds: 1.5, captions: [] },
      { untilMs: met, seconds: 3.3, captions: ['reconnected', 'brief'] },
      {
        untilMs: met + 10 * hop,
        seconds: 5,
        captions: ['one-writer', 'unstopped', 'powered-off', 'caught-up', 'conflict', 'one-lost', 'merged'],
      },
    ]),
  };
};

const settings = {
  writeRate: 0,
  camera: 'fit',
  bodies: 'client=person',
  mention: 'changes',
};

/** With the default number of nodes, which the author's settings may rely on. */
export const customIntro: Scenario = { settings, actions: [], seed: 1, stillMs: 0, fit };

export const intro: Scenario = { ...customIntro, settings: { ...settings, nodes: 2 } };
