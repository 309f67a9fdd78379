/** The requests, picture and sentence that show a reader what their action has done to the signals. */
import type { Action, Command } from '../../models/kernel/model.ts';
import { windowUs } from '../../models/observability/alerts.ts';
import { collectorId } from '../../models/observability/state.ts';
import { callsOf, queuedBatches } from '../../models/observability/views.ts';
import type { Sentence } from '../../story/concept.ts';
import { isRepair } from '../../story/own-write.ts';
import { fullerPicture } from '../../story/picture/fuller-picture.ts';
import { hasTried, topicOf } from '../../story/reader-actions.ts';
import { leadWith } from '../../story/text/status.ts';
import type { Effect } from '../../story/text/status.ts';
import { followedIn } from './drawing/columns.ts';
import type { ObservingMoment } from './observability.types.ts';
import { countedWords, faultSentence, keptLately, sentence, showsTraces, slowestSpan } from './observability.words.ts';
import { pictures } from './pictures/index.ts';
import { isSevered } from '../../models/kernel/network-state.ts';
import { idsOf, namesOf } from '../../story/text/faults-in-force.ts';

export function freePlay(moment: ObservingMoment): readonly Action[] {
  const { config, recording } = moment.state;
  if (config.requestRate > 0 || recording.length > 0 || hasTried(moment, 'requestRate')) return [];
  return [{ action: 'set', args: { name: 'requestRate', value: 8 } }];
}

const needs = { [collectorId]: 'collector', partition: 'collector' };

export const freePicture = (moment: ObservingMoment): string | undefined => fullerPicture(moment, { pictures, needs });

function latestResult(moment: ObservingMoment, latest: Command): string | undefined {
  const { state, text } = moment;
  const topic = topicOf(latest);
  if (topic === 'requestRate' || topic === 'errorRate') return countedWords(moment);

  if (isRepair(latest) && moment.nowUs - latest.timeUs < 1.5 * windowUs && state.alerts.some(({ firing }) => firing))
    return text('observability.now.lags');
  return undefined;
}

function samplingSentence(moment: ObservingMoment): Sentence {
  const { state, text } = moment;
  const { sampling, tailSampling } = state.config;
  const head = text('observability.now.head', { percent: Math.round(sampling * 1000) / 10 });
  const recent = keptLately(moment) ?? '';
  if (tailSampling === 'none') return { strong: head, rest: recent };

  const tail = text(`observability.now.tail-${tailSampling}`);
  return { strong: sampling < 1 ? `${head} ${tail}` : tail, rest: recent };
}

/** Whether the trace shown began before the reader changed a service, and so cannot tell the result. */
function showsOlderTrace(moment: ObservingMoment, { action, target, timeUs }: Command): boolean {
  if (action === 'set' || action === 'request' || target === collectorId || !showsTraces(moment)) return false;
  return followedIn(moment.state, moment.selected)?.trace?.spans.some(({ startUs }) => startUs < timeUs) ?? false;
}

/** Where a slowdown shows: in the collector's queue, or in the trace. */
function slowdownWords(moment: ObservingMoment): string | undefined {
  const { state, text, readerActions } = moment;
  const isCollector = state.collector.slow > 1 && readerActions!.at(-1)!.target === collectorId;
  return isCollector ? text('observability.now.queued', { count: queuedBatches(state) }) : slowestSpan(moment);
}

/** Names the services that are stopped, or cut off from their caller. */
function blockedWords(moment: ObservingMoment): string | undefined {
  const { state, text } = moment;
  const blocked = [...state.services.values()].filter(
    ({ id, up, frozen }) => !up || frozen || callsOf(state).some((call) => call[1] === id && isSevered(state, ...call)),
  );
  return blocked[0] && text('observability.now.blocked', namesOf(moment, idsOf(blocked)));
}

/** What the signals show of the faults. Until a trace does, it says what the trace will find. */
function faultEffect(moment: ObservingMoment, latest: Command, faults: readonly string[]): Effect {
  if (showsOlderTrace(moment, latest)) {
    const older = moment.text('observability.now.older');
    const blocked = blockedWords(moment);
    return blocked ? { strong: blocked, rest: older } : { strong: older, rest: '' };
  }

  const strong = faults[0] === 'slow' && slowdownWords(moment);
  return strong ? { strong, rest: '' } : sentence(moment, true);
}

export function effect(moment: ObservingMoment, faults: readonly string[]): Effect {
  const { state, readerActions } = moment;
  const latest = readerActions?.at(-1);
  if (!latest || state.recording.length > 0) return sentence(moment);

  const isSampling = ['sampling', 'tailSampling'].includes(topicOf(latest));
  const missing = faultSentence(moment);
  if (isSampling) return missing ? leadWith(samplingSentence(moment).strong, missing) : samplingSentence(moment);

  const result = latestResult(moment, latest);
  if (missing) return missing.names ? missing : leadWith(result, missing);

  // The board of verdicts opens no trace that a sentence could point to.
  if ((moment.stepPicture ?? moment.settings.picture) === 'verdicts') {
    const sampled = samplingSentence(moment);
    return { strong: result ?? sampled.strong, rest: sampled.rest };
  }
  return leadWith(result, faults.length > 0 ? faultEffect(moment, latest, faults) : sentence(moment));
}
