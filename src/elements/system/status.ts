/** The status sentence: the diagnosis of the run, without what rests on assumed numbers or on a guessed reading. */
import { isEmpty } from '../../models/system/config.ts';
import { diagnose } from '../../models/system/diagnosis/diagnosis.ts';
import type { Finding, FindingKey } from '../../models/system/diagnosis/finding.ts';
import type { Sentence } from '../../story/concept.ts';
import { isChange } from '../../story/moment.ts';
import { liveWords } from '../../languages/en/system.ts';
import { isOwnSystem } from './description.ts';
import { isWhatIf } from './stories/intro.ts';
import { isFounded } from './metrics.ts';
import { analysisAt, doubtfulPart } from './outage.ts';
import type { Key, SystemMoment } from './system.types.ts';
import { causeWords } from './cause.ts';

/** A sentence with a measured metric has a second wording without it. */
const hasPlainWording = (key: FindingKey): key is FindingKey & Key<'plain.'> => `system.plain.${key}` in liveWords;

/** Findings that report a fault, and nothing about its effect. */
const faultKeys = /^(?:(?:down|frozen|cut)(?:-part)?|unready|more-faults)$/;

const hasFoundedMetric = (moment: SystemMoment, { key, parts }: Finding): boolean =>
  isFounded(moment, /^fleet\.(?:cpu|scaled)/.test(key) ? 'load' : 'outcome', parts?.['name']);

/** What a part's crash does to the clients that the author named, if it affects them in every reading. */
function certainEffect(moment: SystemMoment, at: number): string | undefined {
  const { state, name, text } = moment;
  const { verdictOn, unnamed } = analysisAt(moment);
  const { effect, clients } = verdictOn(at);
  if (effect !== 'all' && effect !== 'some') return undefined;
  const nameOf = (part: number): string => name(state.config.nodes[part]!.id);
  const named = clients.filter((each) => each.effect === effect && !unnamed.includes(each.at));
  const names = named.map((each) => nameOf(each.at));
  return names[0] && text(`system.effect-${effect}`, { name: nameOf(at), clients: names.join(text.comma) });
}

function wordsOf(moment: SystemMoment, finding: Finding): string | [] {
  const { state, settings, name, text } = moment;
  const { key, parts = {} } = finding;
  const effect = key === 'down-rest' && isOwnSystem(settings) && certainEffect(moment, parts['name']!);
  if (effect) return effect;
  if (['replaced', 'bypassed', 'not-awaited', 'not-required'].includes(key)) {
    const { effectAt } = analysisAt(moment).verdictOn(parts['name']!);
    if (effectAt(parts['from']!) === 'unknown') return [];
  }
  const names = Object.entries(parts).map(([place, at]) => [place, name(state.config.nodes[at]!.id)] as const);
  const values = { ...finding.values, ...Object.fromEntries(names) };
  if (key === 'down' && isEmpty(state.config.nodes[parts['name']!]!)) return text('system.empty', values);
  if (key === 'down' && isWhatIf(moment, parts['name']))
    return text('system.what-if-down', { ...values, status: text('system.down', values) });
  if (key === 'fleet.cpu' && !hasFoundedMetric(moment, finding)) return [];
  const isPlain = hasPlainWording(key) && !hasFoundedMetric(moment, finding);
  return text(isPlain ? `system.plain.${key}` : `system.${key}`, values);
}

const recoveries = ['fault.recover', 'system.ready', 'system.closed', 'system.relief'];

/** When anyone last changed the system, or a part of it recovered by itself. */
function lastChangeUs({ commands, last, nowUs }: SystemMoment): number {
  if (!commands) return nowUs;
  const changes = commands.filter((command) => command.timeUs <= nowUs && isChange(command));
  return Math.max(changes.at(-1)?.timeUs ?? 0, ...recoveries.map((type) => last?.(type)?.timeUs ?? 0));
}

/** Describes the current state and its cause. */
export function sentence(moment: SystemMoment): Sentence {
  const { state, nowUs, name, text } = moment;
  const changedUs = lastChangeUs(moment);
  const found = diagnose(state, nowUs, changedUs);
  const doubtful = found[0]!.key === 'limit' ? undefined : doubtfulPart(moment);
  const kept = doubtful === undefined ? found : found.filter(({ key }) => faultKeys.test(key));
  const sentences = kept.flatMap((finding) => wordsOf(moment, finding));
  if (doubtful !== undefined)
    sentences.push(text('system.effect-unknown', { name: name(state.config.nodes[doubtful]!.id) }));
  // A flush that does no harm would otherwise go unmentioned.
  const flush = found[0]!.key === 'steady' && moment.last?.('system.flush');
  if (flush && flush.timeUs >= changedUs) sentences.push(text('system.flushed', { name: name(flush.node!) }));
  const [strong = '', ...rest] = [causeWords(moment, found) ?? [], ...sentences].flat();
  return { strong, rest: rest.join(' ') };
}
