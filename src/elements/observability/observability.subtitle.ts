/** The subtitle: the number of services, and the settings that `mention` asks for. */
import { attributeOf } from '../../models/kernel/settings.ts';
import { observabilityConfig } from '../../models/observability/config.ts';
import { diagnose } from '../../models/observability/diagnosis.ts';
import { productOf } from '../../models/observability/series.ts';
import { settings as own } from '../../models/observability/settings.ts';
import type { ObservabilityConfig } from '../../models/observability/state.ts';
import { hasTried } from '../../story/reader-actions.ts';
import { mentions, mentionsAny } from '../../story/settings/mentions.ts';
import { followedIn } from './drawing/columns.ts';
import { isOfSignals } from './drawing/layers.ts';
import type { Key, ObservingMoment } from './observability.types.ts';
import { calm } from './stories/intro.ts';

const percentOf = (share: number): number => +(100 * share).toFixed(3);

/** Each part of the subtitle, most important first: its setting, its text if it has one, and the value that it quotes. */
const partsOf = (config: ObservabilityConfig): [keyof typeof own, Key<'setting.'> | false, number?][] => [
  ['sampling', 'head', percentOf(config.sampling)],
  ['tailSampling', config.tailSampling !== 'none' && `tail-${config.tailSampling}`],
  ['logFormat', `${config.logFormat}-logs`],
  ['labels', config.labels.length > 0 && 'labels', productOf(config.labels)],
  ['errorRate', 'errors', percentOf(config.errorRate)],
  ['requestRate', 'rate', config.requestRate],
  ['noExemplars', !config.exemplars && 'no-exemplars'],
  ['latency', 'latency', config.latencyUs / 1000],
  ['loss', 'loss', percentOf(config.loss)],
];

export function subtitle(moment: ObservingMoment): string {
  const { state, text, settings } = moment;
  const { signals = 'all', requestName } = settings;
  // Those pictures say what became of the request, and a part that came and went would move the others.
  // After a fault, more than one request may be slow, and the status sentence says why.
  const trace = isOfSignals(moment) || moment.readerActions ? null : followedIn(state, null)?.trace;
  const diagnosis = trace && diagnose(trace.spans);
  const outcome = !diagnosis?.culprit ? '' : diagnosis.failed ? '-failed' : '-slow';
  const count = text(`observability.subtitle${outcome}`, { services: state.services.size });
  if (state.recording.length > 0 || !mentionsAny(moment)) return count;

  // Calm traffic is as ordinary as the default one, so neither counts as a change.
  const usual = new Set([{}, calm].flatMap((given) => partsOf(observabilityConfig(given)).map(String)));
  const isSaid = (part: ReturnType<typeof partsOf>[number]): boolean =>
    mentions(moment, attributeOf(part[0], own[part[0]])) ||
    (mentions(moment, 'changes') && (hasTried(moment, part[0]) || !usual.has(String(part))));
  const factors = state.config.labels.map(({ name, values }) => `${name}\u00a0(${values})`).join(' × ');
  const said = partsOf(state.config)
    .filter(isSaid)
    .map(([, key, value = 0]) => key && text(`observability.setting.${key}`, { value, factors }));

  const focus = signals !== 'all' && text(`observability.${signals as 'logs'}`);
  return [focus, count, requestName, ...said].filter(Boolean).join(' · ');
}
