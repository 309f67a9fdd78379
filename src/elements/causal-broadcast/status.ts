import type { ProtocolNodeView } from '../../models/protocol/types.ts';
import type { Reach } from '../protocol/reach.ts';
import type { Inbox } from './conversation.ts';

type Node = ProtocolNodeView<
  Inbox & { readonly unacknowledged: readonly { readonly to: string; readonly post: { readonly name: string } }[] }
>;

const hasReceived = ({ state }: Node, post: string): boolean =>
  state.log.includes(post) || state.buffer.some(({ name }) => name === post);

/** Says which message a node lacks, and what it takes to get it. What a fault blocks comes first. */
export function status(nodes: Node[], { isRunning, reaches }: Reach): string | undefined {
  const gaps = nodes.flatMap((sender) =>
    sender.state.unacknowledged
      .map(({ to, post }) => ({ sender, receiver: nodes.find(({ id }) => id === to)!, post: post.name }))
      .filter(({ receiver, post }) => !hasReceived(receiver, post)),
  );

  const stranded = gaps.find(({ sender, receiver }) =>
    isRunning(receiver.id) ? !reaches(sender.id, receiver.id) : !isRunning(sender.id),
  );
  if (stranded) {
    const { sender, receiver, post } = stranded;
    return `${receiver.id} lacks message ${post}. Only ${sender.id} can send it again, because this model leaves out relaying.`;
  }

  const pending = ({ sender, receiver, post }: (typeof gaps)[number]): string =>
    `${receiver.id} has not received message ${post} yet, so ${sender.id} keeps it to send it again.`;
  const missed = gaps.find(({ receiver }) => !isRunning(receiver.id));
  if (missed) return pending(missed);

  const stopped = nodes.find(({ id }) => !isRunning(id));
  if (stopped) return `No node lacks a message from ${stopped.id}, so no delivery waits for that node.`;

  const holder = nodes.find(({ state }) => state.buffer.length > 0);
  if (holder) return `${holder.id} holds message ${holder.state.buffer[0]!.name} back until its causes have arrived.`;
  if (gaps[0]) return pending(gaps[0]);
  return nodes.some(({ state }) => state.log.length > 0) ? 'Every node has delivered every message.' : undefined;
}
