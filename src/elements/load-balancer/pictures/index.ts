/** The load balancer's pictures. */
import type { ImpliedPicture } from '../../../story/concept.ts';
import { forkLimit } from '../drawing/fork-layouts.ts';
import { isSmall } from '../drawing/layout.ts';
import { isReadable } from '../drawing/pace.ts';
import type { BalancingMoment } from '../load-balancer.types.ts';
import { backlog } from './backlog.ts';
import { failover } from './failover.ts';
import { load } from './load.ts';
import { requests } from './requests.ts';
import { whole } from './whole.ts';
import { rotation } from './rotation.ts';
import { tallies } from './tallies.ts';

export const pictures = {
  whole,
  load,
  requests,
  queues: { ...failover, omits: ['probes', 'slots', 'done', 'shares', 'algorithm'], limit: forkLimit },
  backlog,
  shares: { ...failover, omits: ['probes', 'queues', 'slots', 'done'], limit: forkLimit },
  'health-checks': { ...failover, omits: ['queues', 'slots', 'done', 'shares', 'algorithm'] },
  failover,
  rotation,
  tallies,
};

export const impliedPicture: ImpliedPicture<BalancingMoment> = ({ hidden }, moment) => {
  if (!isSmall(moment)) return 'load';
  const hasShelf = hidden.has('probes') && hidden.has('slots') && !hidden.has('done') && isReadable(moment);
  return hasShelf ? 'requests' : 'failover';
};
