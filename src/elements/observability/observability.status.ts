/** The faults that lead the observability diagram's status sentence. */
import type { Service } from '../../models/observability/state.ts';
import { commonFaults } from '../../story/text/faults-in-force.ts';
import type { FaultInForce } from '../../story/text/faults-in-force.ts';
import { statusSentence } from '../../story/text/status.ts';
import { effect } from './observability.effect.ts';
import type { ObservingMoment } from './observability.types.ts';

/** The faults of a running service that have numbers of their own, and so get a sentence each. */
function ownFaults({ text, name }: ObservingMoment, { id, failShare, slow, strips }: Service): FaultInForce[] {
  const node = name(id);
  const percent = (share: number): number => Math.round(share * 100);
  const fault = (action: string, isInForce: unknown, say: () => string) => ({
    action,
    ids: isInForce ? [id] : [],
    say,
  });

  return [
    fault('fail', failShare, () => text('observability.say.fail', { node, share: percent(failShare!) })),
    fault('strip-context', strips, () => text('observability.torn', { name: node })),
    fault('slow', slow.factor > 1 && slow.share > 0 && slow.share < 1, () =>
      text('observability.now.partly-slow', { node, share: percent(slow.share), factor: slow.factor }),
    ),
  ];
}

function faults(moment: ObservingMoment) {
  const { collector } = moment.state;
  const services = [...moment.state.services.values()];
  const nodes = services.map(({ id, up, frozen, slow }) => ({
    id,
    up,
    frozen,
    slow: slow.share === 1 ? slow.factor : 1,
  }));

  return [
    ...commonFaults(moment, [...nodes, collector]),
    ...services.filter(({ up }) => up).flatMap((service) => ownFaults(moment, service)),
  ];
}

export const sentence = statusSentence({ faults, effect });
