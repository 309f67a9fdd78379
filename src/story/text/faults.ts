/** Faults that every system can have, as reader actions and as events with shared descriptions. */
import type { ListedAction, Verb } from '../action-spec.ts';
import type { EventSpec } from '../concept.ts';
import type { SharedId } from '../../languages/words.ts';
import { eventSentences } from './event-sentence.ts';
import type { EventSentence } from './event-sentence.ts';

type OnNode = 'crash' | 'recover' | 'wipe' | 'freeze' | 'thaw' | 'slow' | 'skew';
type OnMessage = 'drop' | 'delay';
export type Fault = OnNode | OnMessage | 'cut' | 'heal';

/** Every fault, with the colour of its tick on the scrubber if it has one. */
const ticks: { readonly [fault in Fault]: EventSpec['tick'] } = {
  crash: 'fail',
  recover: 'ok',
  wipe: 'idle',
  freeze: 'idle',
  thaw: 'ok',
  slow: 'warn',
  skew: undefined,
  cut: 'fail',
  heal: 'ok',
  drop: undefined,
  delay: undefined,
};

/** Action specs for faults that target one node or message and need no arguments, in the given order. */
export function faultActions<Name extends OnNode | OnMessage>(
  ...faults: readonly Name[]
): readonly ListedAction<unknown, Name, SharedId>[] {
  return faults.map((action) => ({
    action,
    label: `action.${action}`,
    needs: action === 'drop' || action === 'delay' ? 'message' : 'node',
  }));
}

/** The spec of a fault or repair that also has a button in the transport bar. */
export function faultButton<State, Name extends OnNode | 'cut' | 'heal', Id extends string>(
  action: Name,
  verb: Verb<State, Id>,
): ListedAction<State, Name, Id | SharedId> {
  const label: SharedId = `action.${action}`;
  return { action, label, needs: action === 'heal' ? 'nothing' : action === 'cut' ? 'groups' : 'node', verb };
}

const sharedSay = eventSentences<SharedId, Fault | 'heal-link'>('fault');
/** Distinguishes healing everything from healing one link, which a partition may still block. */
const healed = sharedSay(({ data }) => (data['link'] === undefined ? 'heal' : 'heal-link'));
const slowed = sharedSay(({ data }) => (data['factor'] === 1 ? 'recover' : 'slow'));

/**
 * The event specs for all faults.
 *
 * @param say - Describes the faults in `own` with the concept's string `<slug>.say.<fault>`.
 * @param endedByRecovery - Other faults that `recover` ends in this model.
 */
export function faultEvents<Id extends string, Own extends Fault = never, Action extends string = never>(
  say: (key: NoInfer<Own>) => EventSentence<Id>,
  own: readonly Own[] = [],
  endedByRecovery: readonly Action[] = [],
): readonly (readonly [string, EventSpec<unknown, Action, Id | SharedId>])[] {
  return (Object.keys(ticks) as Fault[]).map((fault) => {
    const tick = ticks[fault];
    const ownFault = own.find((each) => each === fault);
    const shared = fault === 'heal' ? healed : fault === 'slow' ? slowed : sharedSay(fault);
    return [
      `fault.${fault}`,
      {
        ...(tick && { tick }),
        ...(fault === 'recover' && { ends: endedByRecovery }),
        say: ownFault ? say(ownFault) : shared,
      },
    ];
  });
}
