/** How `<ds-sequence>` draws the requests between the machines of the overview. */
import { idOf } from '../../models/overview/topology.ts';
import type { Message, OverviewState } from '../../models/overview/state.ts';
import { roleWhileUp } from '../../story/notation.ts';
import type { Notation } from '../../story/notation.ts';

export const notation: Notation<OverviewState, Message> = {
  types: 'request rejected',
  lanes: ({ up, frozen }) =>
    Array.from(up, (isUp, node) => ({
      id: idOf(node),
      role: roleWhileUp({ up: isUp === 1, frozen: frozen[node] === 1 }, 'server'),
    })),
  message: ({ kind, request }) =>
    kind === 'refused'
      ? { role: 'fail', weight: 'story', label: 'rejected', exchange: request }
      : { role: 'key', weight: 'traffic', label: 'request', exchange: request },
  changesRarely: true,
};
