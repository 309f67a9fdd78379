/** The trail of a lost write: the primary confirmed it, and the replica that took over never got its copy. */
import type { Message } from '../../models/replication/messages.ts';
import { clientId } from '../../models/replication/state.ts';
import type { ReplicationState } from '../../models/replication/state.ts';
import type { LoggedEvent } from '../../story/trail/log.ts';
import { crashOf, crashStep, detail, eventStep, isOutdated, lastOf, lostStep } from '../../story/trail/steps.ts';
import type { Step, TrailRule } from '../../story/trail/steps.ts';
import { entryWords } from './values.ts';

/** The client sends no messages over the network, so events stand for them. */
const clientStep = ({ timeUs, turn }: LoggedEvent, text: string, from: string, to: string): Step => ({
  timeUs,
  turn,
  kind: 'arrived',
  text,
  arcs: [{ from, to }],
});

export const rule: TrailRule<ReplicationState, Message> = (log, moment) => {
  const { state, text, name } = moment;
  const [failover, earlier] = log.events.filter(({ type }) => type === 'replication.failover').reverse();
  if (!failover?.data['lost'] || isOutdated(log, failover)) return undefined;
  const heir = failover.node!;
  const old = String(failover.data['from']);
  const kept = state.servers.get(heir)!.history.at(-1)!.after;
  const own = log.events.filter(
    ({ node, turn }) => node === old && turn > (earlier?.turn ?? 0) && turn < failover.turn,
  );
  const confirm = own.find(({ type, data }) => type === 'replication.confirm' && Number(data['lsn']) > kept);
  if (!confirm) return undefined;
  const lsn = Number(confirm.data['lsn']);
  const write = lastOf(
    own,
    ({ type, data, turn }) => type === 'replication.write' && data['lsn'] === lsn && turn <= confirm.turn,
  );
  if (!write) return undefined;

  const matches = (message: Message): boolean =>
    message.kind === 'ship' && message.records.some((record) => record.lsn === lsn);
  const copies = log.messages.filter(
    ({ message, sent }) =>
      message.to === heir && matches(message) && sent.turn >= write.turn && sent.turn < failover.turn,
  );
  const [first] = copies;
  const crash = crashOf(log, old, confirm.turn, failover.turn);
  // A copy that was only late is another story.
  if (copies.some(({ arrived }) => arrived)) return undefined;
  if (first ? first.message.from !== old || (first.lost?.turn ?? Infinity) > failover.turn : !crash) return undefined;
  const item = 'key' in write.data ? entryWords(moment, write.data) : String(lsn);
  const words = text('trail.copy');
  return {
    steps: [
      detail(clientStep(write, text('trail.write', { item }), clientId, old)),
      clientStep(confirm, text('trail.saved'), old, clientId),
      lostStep(copies.slice(0, 1), words, moment),
      detail(crashStep(crash, moment)),
      eventStep(failover, text('trail.takes-over', { name: name(heir) })),
    ],
    unsent: first ? undefined : crash && { crash, to: [heir], matches, beforeUs: failover.timeUs, words },
    result: { node: heir, text: text('trail.write-lost', { item }) },
  };
};
