/**
 * The rule for every status sentence: it names the faults that are in force, then who has taken over, and then the
 * effect on the system's users. It is the same whether a reader, an author or a story caused the fault.
 */
import type { ModelEvent } from '../../models/kernel/model.ts';
import type { Moment, Sentence } from '../concept.ts';
import type { SharedId } from '../../languages/words.ts';
import { changedUsOf, isChange } from '../moment.ts';
import { endsFault, isRepair } from '../own-write.ts';
import { latestChange } from '../reader-actions.ts';
import { namesOf } from './faults-in-force.ts';
import type { FaultInForce } from './faults-in-force.ts';

/** What a system does now. Its `strong` part has the effect on users, because a long sentence loses its `rest`. */
export interface Effect extends Sentence {
  /** Set if `strong` names a fault of these nodes instead, so that it is not named twice. `rest` then has the effect. */
  readonly names?: Pick<FaultInForce, 'action' | 'ids'>;
}

export interface Takeover {
  readonly heirs: readonly string[];
  readonly old: string;
  readonly timeUs: number;
}

/** What an element supplies. */
export interface StatusParts<At> {
  /** A fault without `ids` is not in force. */
  readonly faults: (moment: At) => readonly FaultInForce[];
  /** The latest change of a leader or an owner, if its heir still has that role. */
  readonly takeover?: (moment: At) => Takeover | null | undefined;
  /** @param faults - The actions whose faults are in force, newest first. */
  readonly effect: (moment: At, faults: readonly string[]) => Effect;
}

type Told = Pick<
  Moment<unknown, SharedId>,
  'text' | 'name' | 'nowUs' | 'last' | 'commands' | 'readerActions' | 'changedUs'
>;

/** Marks a sentence whose `strong` part names a fault. */
export const naming = (action: string, ids: readonly string[], sentence: Sentence): Effect => ({
  ...sentence,
  names: { action, ids },
});

/**
 * The takeover that the latest event of a type reports, such as an election.
 *
 * @param holder - The node that has the role now.
 * @param first - The node that had it without an event, if the latest event is the only one of the run.
 */
export function succession(
  { last }: Pick<Told, 'last'>,
  type: string,
  holder: string | null | undefined,
  first?: string | false,
): Takeover | undefined {
  const won = last?.(type);
  if (!won || won.node !== holder) return undefined;

  const old = last!(type, ({ seq }) => seq < won.seq)?.node ?? first;
  return old ? { heirs: [won.node!], old, timeUs: won.timeUs } : undefined;
}

/** Four lines on a phone. */
export const mostLetters = 170;

/** A Chinese character is as wide as two letters. */
export const lettersIn = (text: string): number =>
  text.length + (text.match(/[\u3000-\u9fff\uff00-\uffef]/g)?.length ?? 0);

const joined = (...parts: readonly (string | undefined)[]): string => parts.filter(Boolean).join(' ');

export const wholeOf = ({ strong, rest }: Sentence): string => joined(strong, rest);

/** Faults, repairs and changes of membership. A story's requests and settings are only its stage. */
const plotActions =
  /^(?:crash|recover|freeze|thaw|slow|cut|heal|wipe|skew|fail|fail-probe|strip-context|expire-cert|add|remove|drain|add-member|remove-member|promote|transfer|fence)$/;

/** The moment as if the reader had also taken those actions of the author's. */
function withPlot<At extends Told>(moment: At): At {
  const { commands = [], readerActions = [], nowUs } = moment;
  const others = commands.filter(
    (each) => each.timeUs <= nowUs && plotActions.test(each.action) && !readerActions.includes(each),
  );
  if (others.length === 0) return moment;

  const actions = [...others, ...readerActions].sort((a, b) => a.timeUs - b.timeUs);
  return { ...moment, readerActions: actions, changedUs: changedUsOf(actions) };
}

/** A lost disk leaves no mark on most nodes, so it counts as a fault until the next change, other than a restart. */
function lostDisk(moment: Told): FaultInForce[] {
  const wipe = latestChange(moment, ({ action }) => plotActions.test(action) && action !== 'recover');
  const id = wipe?.action === 'wipe' && moment.last?.('fault.wipe')?.node;
  return id ? [{ action: 'wipe', ids: [id], say: () => moment.text('fault.say.wipe', { node: moment.name(id) }) }] : [];
}

function newestFirst(moment: Told, all: readonly FaultInForce[]): FaultInForce[] {
  const actions = (moment.readerActions ?? []).map(({ action }) => action);
  const faults = all.filter(({ ids }) => ids.length > 0);
  const isWipeKnown = faults.some(({ action }) => action === 'wipe');

  return [...faults, ...(isWipeKnown ? [] : lostDisk(moment))].sort(
    (a, b) => actions.lastIndexOf(b.action) - actions.lastIndexOf(a.action),
  );
}

interface Succession {
  readonly words: string;
  /** It is the result of the latest fault, and that fault is still in force. */
  readonly isResult: boolean;
}

/** A takeover is told while its cause is in force, and until someone does anything but repair that cause. */
function successionOf(
  moment: Told,
  faults: readonly FaultInForce[],
  takeover: Takeover | null | undefined,
): Succession | undefined {
  if (!takeover || takeover.heirs.includes(takeover.old)) return undefined;

  const { heirs, old, timeUs } = takeover;
  const cause = latestChange(moment, (each) => isChange(each) && !isRepair(each));
  const isStopped = (id: string): boolean =>
    faults.some(({ action, ids }) => /^(?:crash|freeze)$/.test(action) && ids.includes(id));
  // A node that stops after it has been replaced did not cause that.
  const stoppedLater = ['fault.crash', 'fault.freeze'].some(
    (type) => (moment.last?.(type, ({ node }) => node === old)?.timeUs ?? 0) > timeUs,
  );
  if (heirs.every(isStopped) || stoppedLater) return undefined;

  const isLasting = isStopped(old) || faults.some(({ action, ids }) => action === 'cut' && ids.includes(old));
  const isLatest = cause !== undefined && timeUs >= cause.timeUs;
  if (!isLasting && !isLatest) return undefined;

  const words = moment.text('fault.now.took-over', { ...namesOf(moment, heirs), old: moment.name(old) });
  return { words, isResult: isLasting && (isLatest || !cause) };
}

/** The sentences for the faults that the effect does not name. */
function causesBeside({ names }: Effect, faults: readonly FaultInForce[]): string[] {
  const wiped = faults.find(({ action }) => action === 'wipe')?.ids ?? [];
  // A node loses its disk in a crash, so one sentence is enough for both.
  const isTold = (action: string, id: string): boolean =>
    (action === names?.action && names.ids.includes(id)) || (action === 'crash' && wiped.includes(id));

  return faults.flatMap(({ action, ids, say }) => {
    const others = ids.filter((id) => !isTold(action, id));
    return others.length > 0 ? say(others) : [];
  });
}

/**
 * The wordings from the fullest to the shortest. An earlier takeover is left out first, then the explanation, and then
 * all but the two newest faults. If the effect names a fault itself, a takeover may be all that follows it.
 */
function wordings(causes: readonly string[], takeover: Succession | undefined, effect: Effect): Sentence[] {
  const { strong, rest, names } = effect;
  const result = takeover?.isResult ? takeover.words : '';

  function wording(count: number, heir: string, explanation: string): Sentence {
    const lead = joined(...causes.slice(0, count));
    if (names) return { strong: joined(lead, strong), rest: joined(rest, heir) };
    if (lead) return { strong: lead, rest: joined(heir, strong, explanation) };
    return heir ? { strong: heir, rest: joined(strong, explanation) } : { strong, rest };
  }

  return [
    wording(Infinity, takeover?.words ?? '', rest),
    wording(Infinity, result, rest),
    wording(Infinity, result, ''),
    wording(names ? 1 : 2, result, ''),
    ...(names && result ? [{ ...wording(1, result, ''), rest: result }] : []),
  ];
}

/**
 * A story with `fault` may end on a repair, whose cause is no longer in force.
 *
 * @param grouped - Replaces the ids of nodes with those of the groups that they make up.
 */
export function repairWords(moment: Told, grouped = (ids: string[]) => ids): string | undefined {
  const latest = moment.readerActions?.at(-1);
  if (!latest?.isFault || !endsFault(latest)) return undefined;
  if (latest.action === 'heal') return latest.target === undefined ? moment.text('fault.say.heal') : undefined;

  // One `recover` undoes crashes, pauses and slowdowns alike.
  const repaired: ModelEvent[] = [];
  for (const type of ['fault.recover', 'fault.thaw', 'fault.slow'])
    moment.last?.(type, (event) => {
      const { timeUs, node, data } = event;
      if (timeUs === latest.timeUs && node && !data['link'] && (data['factor'] ?? 1) === 1) repaired.push(event);
      return timeUs < latest.timeUs;
    });

  const ids = [...new Set(repaired.sort((a, b) => a.seq - b.seq).map(({ node }) => node!))];
  return ids.length > 0 ? moment.text('fault.now.back', namesOf(moment, grouped(ids))) : undefined;
}

/** Makes a concept's `sentence`. */
export const statusSentence =
  <At extends Told>(parts: StatusParts<At>) =>
  (given: At): Sentence => {
    const moment = withPlot(given);
    const faults = newestFirst(moment, parts.faults(moment));
    const actions = faults.map(({ action }) => action);
    const effect = parts.effect(moment, actions);
    const { names: _, ...plain } = effect;

    const mayHaveFailedOver = faults.length > 0 || moment.readerActions !== undefined;
    const takeover = mayHaveFailedOver ? successionOf(moment, faults, parts.takeover?.(moment)) : undefined;
    const repair = repairWords(moment);
    const isRepairTold = !repair || effect.strong.startsWith(repair.slice(0, -1));
    if (faults.length === 0 && !takeover && isRepairTold) return plain;

    const all = wordings([...(isRepairTold ? [] : [repair]), ...causesBeside(effect, faults)], takeover, effect);
    const fitting = all.find((each) => lettersIn(wholeOf(each)) <= mostLetters) ?? all.at(-1)!;
    const news = joined(
      ...faults.map(({ action, ids }) => `${action} ${ids.join()}`),
      takeover?.words,
      repair,
      effect.news,
    );
    return { ...plain, ...fitting, news };
  };

/**
 * The result of a reader's action, followed by the status. The status loses its explanation if both would not fit. If
 * the status may report the same, give the result in its words, so that it is not reported twice.
 */
export function leadWith(result: string | undefined, status: Effect): Effect {
  const whole = wholeOf(status);
  // The status may say the same already, perhaps as the start of a longer sentence.
  if (!result || whole.startsWith(result.slice(0, -1)) || whole.includes(result)) return status;

  // A fault comes first.
  const fits = lettersIn(joined(result, whole)) <= mostLetters;
  if (status.names) return { ...status, rest: fits ? joined(result, status.rest) : result };
  return { strong: result, rest: fits ? whole : status.strong };
}
