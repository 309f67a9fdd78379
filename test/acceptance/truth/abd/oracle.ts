/** Judges the register by its clients' calls and the messages that they sent and received. */
import { arrived, claimsOf, equals, isUp, protocolOracle, sent } from '../protocol/oracle.ts';
import type { Now } from '../protocol/oracle.ts';
import { countsMajority, idsOf, isWaiting, lastSentBy, majorityClaims } from '../protocol/quorums.ts';
import { callsOf, hasEnded, lastRead, linearizability, writesOf } from '../protocol/register-log.ts';

/** The reads in the order in which they began, including unfinished ones. */
const readAt = (now: Now, at: number) => callsOf(now).filter(({ isWrite }) => !isWrite)[at]!;
const readers = (now: Now) =>
  callsOf(now)
    .flatMap(({ node, isWrite }) => (isWrite ? [] : node))
    .join();
const isWriting = (now: Now) => !writesOf(now).every(hasEnded);
const hasNew = (now: Now, at: number) => readAt(now, at).value === writesOf(now)[1]!.value;
const follows = (now: Now) => readAt(now, 1).start > readAt(now, 0).end;
const isReading = (now: Now, id: string) => readAt(now, 0).node === id && isUp(now, id) && !hasEnded(readAt(now, 0));
const answersDiffer = (now: Now, id: string) =>
  new Set(arrived(now, 'version').flatMap(({ to, body }) => (to === id ? JSON.stringify(body['version']) : []))).size >
  1;

/** Whether the first reader has sent more rounds of stores than its own writes account for. */
function wroteBack(now: Now): boolean {
  const { node } = readAt(now, 0);
  const rounds = new Set(sent(now, 'store').flatMap(({ from, body }) => (from === node ? [body['id']] : [])));
  return rounds.size > writesOf(now).filter((write) => write.node === node).length;
}

const sawBoth = (id: string) => (now: Now) => readAt(now, 0).node === id && answersDiffer(now, id) && wroteBack(now);
const skips = (id: string) => (now: Now) =>
  readAt(now, 0).node === id && answersDiffer(now, id) && !wroteBack(now) && hasNew(now, 0);
const bothHaveNew = (now: Now) => wroteBack(now) && hasNew(now, 0) && hasNew(now, 1) && linearizability(now);
const wentBack = (now: Now) => follows(now) && hasNew(now, 0) && readAt(now, 1).value === writesOf(now)[0]!.value;
const hasOneReader = (now: Now) => readAt(now, 0).node === readAt(now, 1).node;
const hasOneReplica = (now: Now) => idsOf(now, 'replica').length === 1;

const majority = majorityClaims('client', 'replica');

export const oracle = protocolOracle({
  invariants: { linearizability },
  readouts: { lastRead: equals(lastRead) },
  claims: {
    'abd.in-flight': (_, now) => sent(now, 'store').length > arrived(now, 'store').length,
    'abd.text.source': ({ node }, now) => arrived(now, 'store').some(({ from }) => from === node),
    'abd.text.write-back': (_, now) =>
      callsOf(now).some(({ node, isWrite }) => !isWrite && arrived(now, 'store').some(({ from }) => from === node)),
    'abd.text.blocked': majority.blocked,
    'abd.text.divided': majority.divided,
    'abd.text.tolerated': majority.tolerated,
    'abd.text.client-stopped': majority.clientStopped,
    'abd.text.at-rest': (values, now) =>
      countsMajority(values, now, 'replica') && !idsOf(now, 'client').some((id) => isWaiting(now, id)),
    'abd.text.awaits-versions': ({ node }, now) => isWaiting(now, node) && lastSentBy(now, node)?.type === 'query',
    'abd.text.awaits-acks': ({ node, value }, now) =>
      isWaiting(now, node) && (lastSentBy(now, node)?.['version'] as { value: string } | undefined)?.value === value,
    ...claimsOf('abd.note', {
      writing: isWriting,
      'first-reads': (now) => isWriting(now) && isReading(now, 'n2'),
      'first-saw-both': sawBoth('n2'),
      skips: skips('n2'),
      'second-follows': (now) => readers(now) === 'n2,n3' && follows(now),
      'same-result': (now) => readers(now) === 'n2,n3' && bothHaveNew(now),
      older: (now) => readers(now) === 'n2,n3' && wentBack(now),
      'reads-again': (now) => hasOneReader(now) && follows(now),
      'same-again': (now) => hasOneReader(now) && bothHaveNew(now),
      'older-again': (now) => hasOneReader(now) && wentBack(now),
      restarts: (now) =>
        isWriting(now) &&
        isReading(now, 'n1') &&
        now.ledger.events
          .slice(writesOf(now)[1]!.start)
          .some(({ type, node }) => type === 'fault.crash' && node === 'n1'),
      'writer-saw-both': sawBoth('n1'),
      'writer-skips': skips('n1'),
      'one-replica': (now) => hasOneReplica(now) && isWriting(now),
      'one-answer': (now) => hasOneReplica(now) && hasEnded(readAt(now, 0)) && !wroteBack(now),
      'one-copy': (now) =>
        hasOneReplica(now) && !wroteBack(now) && readAt(now, 0).value === readAt(now, 1).value && linearizability(now),
    }),
  },
});
