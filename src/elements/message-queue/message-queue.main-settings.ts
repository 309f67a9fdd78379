/** The settings of a stream or queue that a reader can change. */
import { settings } from '../../models/message-queue/settings.ts';
import type { MainSetting } from '../../story/main-setting.ts';
import type { Id, QueueMoment } from './message-queue.types.ts';

export function mainSettings({ state: { config } }: QueueMoment): readonly MainSetting<Id>[] {
  const rate: MainSetting<Id> = {
    name: 'produceRate',
    label: 'message-queue.main.rate',
    showsAtOnce: true,
    values: [0, 0.5, 1, 2, 4, 8, 16],
  };
  const acks: MainSetting<Id> = {
    name: 'acks',
    label: 'message-queue.main.acks',
    choices: (['0', '1', 'all'] as const).map((value) => [value, `message-queue.main.acks-${value}`]),
  };

  return [
    ...(config.producers > 0 ? [rate] : []),
    {
      name: 'processTime',
      label: 'message-queue.main.process-time',
      showsAtOnce: true,
      values: [100, 300, 500, 1000, 2000, 4000],
    },
    {
      name: 'delivery',
      label: 'message-queue.delivery',
      choices: settings.delivery.words.map((value) => [value, `message-queue.go.${value}`]),
    },
    // The other guarantees overrule it.
    ...(config.mode === 'stream' && config.delivery === 'at-least-once' ? [acks] : []),
  ];
}
