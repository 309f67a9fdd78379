/** What each node delivers and holds back, told as a question and its reply. */
import type { ProtocolMoment } from '../protocol/appearance.ts';
import type { Dot, Timeline } from '../protocol/timelines/layout.ts';

interface Inbox {
  readonly log: readonly string[];
  readonly buffer: readonly { readonly name: string }[];
}

/** The first message of the first node. */
export const QUESTION = 'A1';
/** The first message of the second node. */
export const REPLY = 'B1';

export const inboxOf = ({ state }: ProtocolMoment, id: string): Inbox =>
  (state.members.get(id)?.data as Inbox | undefined) ?? { log: [], buffer: [] };

export const isInOrder = ({ log }: Inbox): boolean =>
  log.includes(QUESTION) && log.indexOf(QUESTION) < log.indexOf(REPLY);

/** A message is a reply only if its sender had seen the question. */
export const hasReply = (moment: ProtocolMoment): boolean => isInOrder(inboxOf(moment, 'n2'));

export function conversation(moment: ProtocolMoment): Timeline<Inbox> {
  const { text } = moment;
  const isReply = (name: string): boolean => name === REPLY && hasReply(moment);
  const lookOf = (name: string): Dot => {
    if (name === QUESTION) return { text: text('causal-broadcast.question'), role: 'server' };
    return isReply(name) ? { text: text('causal-broadcast.reply'), role: 'replica' } : { text: name, role: 'ok' };
  };
  return {
    dots({ before, after, received }) {
      if (after.buffer.length > before.buffer.length)
        return [{ ...lookOf(received!.body['name']), role: 'muted', note: text('causal-broadcast.text.held-back') }];
      return after.log
        .slice(before.log.length)
        .map((name) =>
          isReply(name) && !isInOrder(after)
            ? { ...lookOf(name), role: 'fail', note: text('causal-broadcast.too-early') }
            : lookOf(name),
        );
    },
    // Each arrow starts at the name of its message.
    arrow: ({ body }) => ({ ...lookOf(body['name']), text: '' }),
  };
}
