/** The status sentence for one trace, with its numbers. It is for a trace that stays on screen. */
import { diagnose } from '../../models/observability/diagnosis.ts';
import { durationOf } from '../../models/observability/durations.ts';
import { foldedServiceOf, requestsIn } from '../../models/observability/span-tree.ts';
import type { Span } from '../../models/observability/state.ts';
import { culpritOf, isArriving, isOnItsWay } from '../../models/observability/views.ts';
import type { Column } from '../../models/observability/views.ts';
import type { Sentence } from '../../story/concept.ts';
import { followedIn } from './drawing/columns.ts';
import type { ObservingMoment } from './observability.types.ts';

const serviceName = (span: Span, { name }: ObservingMoment): string => foldedServiceOf(span) ?? name(span.service);

/** The errors in the trace of a request that succeeded. */
function errorsIn(spans: readonly Span[], moment: ObservingMoment): string | undefined {
  const errors = spans.filter(({ error }) => error);
  return (
    errors[0] &&
    moment.text('observability.succeeded-errors-rest', { count: errors.length, name: serviceName(errors[0], moment) })
  );
}

/** A file contains only a selection of traces, so report its failures as a count, not an error rate. */
function failures({ state, nowUs, text }: ObservingMoment): string {
  const ended = [...requestsIn(state.recording).roots.values()].filter(({ endUs }) => endUs <= nowUs);
  const count = ended.filter(({ error }) => error).length;
  return text(count > 1 ? 'observability.failed-recorded' : 'observability.failed-one', { count, all: ended.length });
}

/** The sentence for a request that was slow or failed. */
function causeSentence(moment: ObservingMoment, followed: Column): Sentence | false {
  const { state, text } = moment;
  const { spans } = followed.trace!;
  const { failed, ownUs, durationUs, culprit: suspect } = diagnose(spans);
  if (!suspect) return false;

  const strong = failed ? failures(moment) : text('observability.slow-found');
  const culprit = culpritOf(state, followed);
  if (!culprit) return { strong, rest: text('observability.incomplete-rest') };

  const name = serviceName(culprit, moment);
  if (failed) {
    const body = followed.logs.find(({ spanId }) => spanId === culprit.spanId)?.body.replace(/^failed: /, '') ?? '';
    return { strong, rest: text(`observability.failed-${body ? '' : 'bare-'}rest`, { name, body }) };
  }
  const values = { name, own: Math.round(ownUs / 1000), ms: Math.round(durationUs / 1000) };
  const errors = state.recording.length > 0 && errorsIn(spans, moment);
  return { strong, rest: [text('observability.slow-one-rest', values), errors].filter(Boolean).join(' ') };
}

/** A trace stays if the reader has selected it, or if no traffic replaces it. */
export function traceSentence(moment: ObservingMoment): Sentence | false {
  const { state, selected, changedUs = 0 } = moment;
  const followed = followedIn(state, selected);
  if (!followed?.trace || isArriving(state, followed)) return false;

  const isLasting = state.config.requestRate === 0 && followed.trace.spans.every(({ startUs }) => startUs >= changedUs);
  return (isLasting || selected === `trace:${followed.traceId}`) && causeSentence(moment, followed);
}

/** The verdict comes once the last span has arrived, because each one may change it. */
export function recordingSentence(moment: ObservingMoment): Sentence {
  const { state, nowUs, selected, text } = moment;
  const followed = followedIn(state, selected);
  const isOver = state.recording.every(({ endUs }) => endUs <= nowUs) && !isOnItsWay(state, () => true);
  if (!followed?.trace || !(isOver || selected === `trace:${followed.traceId}`))
    return {
      strong: text('observability.replaying'),
      rest: text('observability.replaying-rest', { count: state.recording.length }),
    };

  // A request that was neither slow nor failed can still have errors and background work in its trace.
  const { spans } = followed.trace;
  const ms = (us: number): number => (us < 10_000 ? Math.round(us / 10) / 100 : Math.round(us / 1000));
  return (
    causeSentence(moment, followed) || {
      strong: text('observability.succeeded', { ms: ms(diagnose(spans).durationUs) }),
      rest: errorsIn(spans, moment) ?? text('observability.succeeded-rest', { ms: ms(durationOf({ spans })) }),
    }
  );
}
