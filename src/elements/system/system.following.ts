/** Labels for `follow`: the last response that each client group received. */
import { tracesOf } from '../../models/system/measures/rates.ts';
import type { Answer, Following } from '../../story/concept.ts';
import { statusWords } from '../../story/picture/answers.ts';
import { whereabouts } from './request-positions.ts';
import { hopMs } from './requests.picture.ts';
import type { SystemMoment } from './system.types.ts';

function answers(moment: SystemMoment): readonly Answer[] {
  const { state, nowUs, usPerViewingMs, text, stepUs = 0 } = moment;
  // A request is drawn for longer than it took, so wait until its response is drawn arriving.
  const ended = tracesOf(state)
    .filter((trace) => (trace.endedUs ?? -1) >= stepUs && whereabouts(trace, nowUs, hopMs * usPerViewingMs) === null)
    .sort((a, b) => a.endedUs! - b.endedUs!);
  return [...new Map(ended.map((trace) => [trace.node, trace])).values()].map(
    ({ node: at, status, askedUs, endedUs }) => {
      const node = state.config.nodes[at]!.id;
      return status === 200
        ? {
            node,
            text: text('follow.ok-in', { ms: Math.round((endedUs! - askedUs) / 1000) }),
            outcome: 'ok',
            side: 'above',
          }
        : { node, text: statusWords(status ?? 0, moment), outcome: 'fail', side: 'above' };
    },
  );
}

export const following: Following<SystemMoment> = { answers };
