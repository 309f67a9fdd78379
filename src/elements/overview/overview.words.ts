/** The overview's main text: facts, status sentence and readouts. */
import { asEffect } from '../../story/story-facts.ts';
import { hasCuts } from '../../models/kernel/network-state.ts';
import { readoutsOf, regionsOf } from '../../models/overview/readouts.ts';
import { isOpen } from '../../models/overview/shop.ts';
import type { OverviewState } from '../../models/overview/state.ts';
import { isRunning } from '../../models/overview/state.ts';
import { ownersOf } from '../../models/overview/topology.ts';
import type { Fact, Sentence } from '../../story/concept.ts';
import type { OverviewMoment } from './overview.types.ts';

/** Formats a fraction, such as `98.4%`, or a dash if unknown. */
export const percent = ({ text }: Pick<OverviewMoment, 'text'>, share: number | null): string =>
  share === null ? '–' : text('overview.percent', { value: Math.round(share * 1000) / 10 });

function nodesUpFact({ state, nowUs, text }: OverviewMoment): Fact {
  const { nodesUp } = readoutsOf(state, nowUs);
  return {
    label: text('overview.up'),
    value: text('{count}', { count: nodesUp }),
    note: text('overview.of', { nodes: state.config.nodes }),
    ...(nodesUp < state.config.nodes ? { role: 'fail' as const } : {}),
  };
}

function servedFact({ state, nowUs, text }: OverviewMoment): Fact {
  const { requestsServed, requestsFailed } = readoutsOf(state, nowUs);
  return {
    label: text('overview.served'),
    value: text('{count}', { count: requestsServed }),
    note: text('overview.failed', { count: requestsFailed }),
  };
}

export const readoutFacts = { nodesUp: nodesUpFact, requestsServed: servedFact };

export function facts(moment: OverviewMoment): readonly Fact[] {
  const { state, nowUs, text, settings } = moment;
  // The availability of the machines behind the shop would read as that of the shop.
  if (state.shop && (settings.picture === 'shop' || settings.picture === 'one-machine'))
    return [
      { label: text('overview.customers'), value: text('{count}', { count: state.shop.served }) },
      { label: text('overview.turned-away'), value: text('{count}', { count: state.shop.turnedAway }) },
    ];
  const drawn = [
    nodesUpFact(moment),
    servedFact(moment),
    // A limit shows in the picture only once a machine exceeds it.
    ...(moment.readerActions && state.capacity > 0
      ? [
          asEffect(moment, {
            label: text('overview.capacity-limit'),
            value: text('{count}', { count: state.capacity }),
          }),
        ]
      : []),
  ];
  // An introduction follows one request. Uptime is an average over a long run, which its picture does not show.
  if (moment.isIntroduction) return drawn;

  const { measuredAvailability, predictedAvailability } = readoutsOf(state, nowUs);
  return [
    ...drawn,
    {
      label: text('overview.availability'),
      value: percent(moment, measuredAvailability),
      note: text('overview.predicted', { share: percent(moment, predictedAvailability) }),
    },
  ];
}

/** The fraction of keys that are unavailable because none of their owners is running. */
export function shareWithoutOwner(state: OverviewState): number {
  const { nodes, regions, replicas } = state.config;
  let lost = 0;
  for (let slot = 0; slot < nodes; slot += 1)
    if (!ownersOf(slot, nodes, regions, replicas).some((owner) => isRunning(state, owner))) lost += 1;
  return lost / nodes;
}

/** Machines crash and recover all the time, so the sentence leaves their number to the readouts. */
export function sentence({ state, nowUs, text }: OverviewMoment): Sentence {
  if (state.shop)
    return {
      strong: text(isOpen(state.shop) ? 'overview.say-open' : 'overview.say-closed'),
      rest: text('overview.say-customers'),
    };
  const { nodesUp } = readoutsOf(state, nowUs);
  if (nodesUp === 0) return { strong: text('overview.say-none'), rest: text('overview.say-none-rest') };

  const { nodes } = state.config;
  const effect = (): string =>
    text(
      shareWithoutOwner(state) > 0
        ? 'overview.say-unowned'
        : hasCuts(state)
          ? 'overview.say-cut-rest'
          : 'overview.say-owned',
    );
  const region = regionsOf(state).findIndex(({ up }) => up === 0);
  if (region >= 0) return { strong: text('overview.say-region', { region: region + 1 }), rest: effect() };
  if (hasCuts(state)) return { strong: text('overview.say-cut'), rest: text('overview.say-cut-rest') };
  if (nodesUp < nodes) return { strong: text('overview.say-down'), rest: effect() };
  if ([...state.network.slow.values()].some((factor) => factor > 1))
    return { strong: text('overview.say-slow'), rest: text('overview.say-slow-rest') };
  return { strong: text('overview.say-all-up', { nodes }), rest: text('overview.say-up-rest') };
}

export const readouts = ({ state, nowUs }: OverviewMoment) => readoutsOf(state, nowUs);
