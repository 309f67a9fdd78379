/**
 * Checks the labels that `follow` puts on messages in flight. Each row has a pattern for the English text, the message
 * kinds that may carry it, and a check of their fields. A label without a row fails.
 */
import type { Concept } from '../../../../src/story/concept.ts';
import type { Loose } from './answers.ts';
import { ungrouped } from './tally.ts';
import type { View } from './following.ts';

type Row = readonly [pattern: RegExp, kinds: string, isTrue?: (message: Loose, ...groups: string[]) => boolean];

const valuesOf = ({ versions }: Loose): string => versions.map(({ value }: Loose) => value).join(' | ');
const keyOf = (message: Loose): string => message.call?.key ?? message.key;
const isGood = ({ status }: Loose): boolean => status > 0 && status < 400;

const http = (kinds: string): readonly Row[] => [
  [/^OK$/, kinds, (message) => message.ok ?? isGood(message)],
  [
    /^Error ?(\d*)$/,
    kinds,
    (message, status) => !(message.ok ?? isGood(message)) && (message.status ?? 0) === Number(status),
  ],
];

const typeAndValue = (kinds: string): Row => [
  /^(\S+)(?: (.+))?$/,
  kinds,
  ({ body }, type, value) => body.type === type && (body.value ?? undefined) === value,
];

// prettier-ignore
const rows: { readonly [slug: string]: readonly Row[] } = {
  'cap-theorem': [
    [/^Copy (\d+) left$/, 'update', (message, value) => valuesOf(message) === value],
    [/^Saved: (\d+) left$/, 'client-reply forward-reply', ({ ok, call }, value) => ok !== false && call.op === 'write' && call.value === value],
    [/^(\d+) left$/, 'client-reply forward-reply query-reply', (message, value) => message.ok !== false && valuesOf(message) === value],
    [/^Are you there\?$/, 'update', ({ versions }) => versions.length === 0],
    [/^(?:yes|Stored)$/i, 'update-ack'],
    [/^(.*)\?$/, 'client-request forward query', (message, key) => keyOf(message) === key && message.call?.op !== 'write'],
    [/^Write (.*?)=(.*)$/, 'client-request forward', ({ call }, key, value) => call.op === 'write' && call.key === key && (call.value ?? '') === value],
    [/^Copy (.*?)=(.*)$/, 'update', (message, key, value) => message.key === key && valuesOf(message) === value],
    [/^Saved: (.*?)=(.*)$/, 'client-reply forward-reply', ({ ok, call }, key, value) => ok !== false && call.op === 'write' && call.key === key && call.value === value],
    [/^Error: server is down$/, 'client-reply', ({ ok, reason }) => !ok && reason === 'down'],
    [/^Rejected: no quorum$/, 'client-reply', ({ ok, reason, call }) => !ok && (reason === 'no-read-quorum' || (reason === 'no-write-quorum' && call.op === 'read'))],
    [/^Timeout: outcome unknown$/, 'client-reply', ({ reason, call }) => reason === 'no-write-quorum' && call.op === 'write'],
    [/^(.*?)(?:=(.*)| is not set)$/, 'client-reply forward-reply query-reply', (message, key, value = '') => message.ok !== false && keyOf(message) === key && valuesOf(message) === value],
  ],
  'raft-cluster': [
    [/^Vote for me\?$/, 'request-vote'],
    [/^Yes$/, 'vote-reply pre-vote-reply', ({ granted }) => granted],
    [/^Heartbeat$/, 'append-entries', ({ entries }) => entries.every(({ command }: Loose) => !command)],
    [/^Append (.*?)( …)?$/, 'append-entries', ({ entries }, first, more) => {
      const commands = entries.filter(({ command }: Loose) => command);
      return commands[0].command === first && commands.length > 1 === Boolean(more);
    }],
    [/^Sold out$/, 'client-reply', ({ reason }) => reason === 'sold-out'],
    [/^OK$/, 'append-reply client-reply', ({ success, ok }) => success ?? ok],
    [/^Rejected(?:: (.*))?$/, 'vote-reply pre-vote-reply append-reply client-reply', ({ granted, success, ok, reason }, why) =>
      !(granted ?? success ?? ok) && (!why || reason === why.replace('old ', 'older ').replace(' ', '-'))],
    [/^(.*?)(\??)$/, 'client-request', ({ command, op }, text, asks) => (op === 'read' ? command === text && asks === '?' : command === text + asks)],
  ],
  replication: [
    [/^Write (\d+)(?:–(\d+))?$/, 'ship', ({ after, records }, from, to = from) => Number(from) === after + 1 && Number(to) === after + records.length],
    [/^Acknowledges (\d+)$/, 'status', ({ positions }, lsn) => positions.received === Number(lsn)],
    [/^Keepalive$/, 'keepalive'],
    [/^Request for records$/, 'hello'],
    [/^Base backup$/, 'base-backup'],
    [/^Rejection$/, 'refuse'],
    [/^Reset$/, 'reset'],
    [/^OK$/, 'stored status'],
    [/^(.*)\?$/, 'query', ({ key }, asked) => key === asked],
    [/^(.*?)=(.*)$/, 'store copy', ({ key, versions }, named, values) => key === named && versions.some(({ value, text }: Loose) => values.includes(text ?? value))],
    [/^empty$/i, 'store copy', ({ versions }) => versions.length === 0],
  ],
  'network-partition': [
    [/^Write ([+−]\d+)$/, 'client-request', ({ write }, amount) => write.amount === Number(amount.replace('−', '-'))],
    [/^Write (.*?)=(.*)$/, 'client-request', ({ write }, key, value) => write.key === key && write.value === value],
    [/^(OK|Rejected)$/, 'client-reply', ({ accepted, reason }, word) => accepted === (word === 'OK') && reason !== 'unconfirmed'],
    [/^Not confirmed$/, 'client-reply', ({ reason }) => reason === 'unconfirmed'],
    [/^Update$/, 'state'],
    [/^Stored$/, 'state-ack'],
    [/^Heartbeat$/, 'heartbeat'],
    [/^Vote request$/, 'vote-request'],
    [/^Vote$/, 'vote', ({ granted }) => granted],
    [/^Rejected$/, 'vote', ({ granted }) => !granted],
    [/^Fencing request$/, 'fence-request'],
    [/^Power off$/, 'power-off'],
    [/^Fencing acknowledgement$/, 'fence-reply'],
    [/^Lock request$/, 'lock-request', ({ token }) => token === 0],
    [/^Renew$/, 'lock-request', ({ token }) => token > 0],
    [/^(OK|Rejected)$/, 'lock-reply', ({ granted }, word) => granted === (word === 'OK')],
    [/^(.*) · token (\d+)$/, 'storage-write', ({ write, token }, value, n) => [write.value, `${write.key}=${write.value}`].includes(value) && `${token}` === n],
    [/^(OK|Rejected)$/, 'storage-reply', ({ accepted }, word) => accepted === (word === 'OK')],
  ],
  observability: [[/^Request$/, 'call'], ...http('answer')],
  'service-mesh': [
    ...http('answer reply'),
    [/^(Call|Retry)$/, 'call attempt', ({ attempt = 1 }, word) => attempt > 1 === (word === 'Retry')],
    [/^Handshake$/, 'hello'],
    [/^Handshake response$/, 'welcome'],
    [/^Configuration$/, 'push'],
    [/^Configuration response$/, 'ack'],
    [/^Certificate request$/, 'csr'],
    [/^Certificate$/, 'cert'],
  ],
  'load-balancer': [
    ...http('answer reply probe-answer'),
    [/^Healthy\?$/, 'probe'],
    [/^(Request|\/.*)$/, 'request forward', ({ path }, text) => (text === 'Request' ? path.length <= 1 : path === text)],
  ],
  'message-queue': [
    [/^Record$/, 'produce consume-reply'],
    [/^Message$/, 'enqueue deliver'],
    [/^Copy$/, 'fetch-reply'],
    [/^Join$/, 'join-group'],
    [/^Leave$/, 'leave-group close'],
    [/^Assignment$/, 'sync-reply'],
    [/^Commit offset$/, 'commit'],
    [/^End transaction$/, 'end-transaction write-marker'],
    [/^(OK|Rejected)$/, 'produce-reply', ({ error }, word) => (error === null) === (word === 'OK') && error !== 'not-leader'],
    [/^Error$/, 'produce-reply', ({ error }) => error === 'not-leader'],
    [/^(OK|Error)$/, 'settle', ({ ok }, word) => ok === (word === 'OK')],
  ],
  paxos: [
    [/^I accepted (.+)$/, 'promise', ({ body }, value) => body.accepted?.value === value],
    [/^(\w+) (\d+)$/, 'prepare promise', ({ body }, type, n) => body.type === type && body.n === Number(n) && !body.accepted],
    typeAndValue('accept'),
  ],
  abd: [[/^has (.+)$/, 'version', ({ body }, value) => body.version.value === value], [/^in flight$/, 'store']],
  gossip: [[/^Repeat$/, 'push']],
  'chain-replication': [typeAndValue('write update read reply chain')],
  swim: [[/^ping (.+) for me$/, 'ping-req', ({ body }, target) => body.target === target], typeAndValue('ping ack')],
  chord: [
    [/^Who has (\d+)\?$/, 'find', ({ body }, key) => body.key === Number(key)],
    [/^(.+) has it$/, 'found', ({ body }, owner) => body.owner === owner],
  ],
  'logical-clocks': [[/^(\d+)\D+([\d,]+)\]$/, 'message', ({ body }, time, vector) => `${body.lamport} ${body.vector}` === `${time} ${vector}`]],
  'causal-broadcast': [[/^(.+) \[(.*)\]$/, 'post', ({ body }, name, deps) => body.name === name && `${body.deps}` === deps]],
  'chandy-lamport': [[/^\$(\d+)$/, 'transfer', ({ body }, amount) => body.amount === Number(amount)], [/^marker$/, 'marker']],
  pbft: [[/^(.+)$/, 'request pre-prepare prepare', ({ body }, value) => body.value === value]],
  checkout: [
    [/^Charge(?:, (.*))?$/, 'charge', ({ body }, key) => body.key === (key ?? null)],
    [/^Reply(?: (\d+))?$/, 'paid', ({ body }, tries) => !tries || body.tries === Number(tries)],
    [/^Declined$/, 'declined'],
    [/^Reserve$/, 'reserve'],
    [/^Reserved$/, 'reserved'],
    [/^Release$/, 'release'],
    [/^Released$/, 'released'],
  ],
  'two-phase-commit': [
    [/^Can you commit\?$/, 'prepare'],
    [/^(Yes|No)$/, 'vote', ({ yes }, word) => yes === (word === 'Yes')],
    [/^(Commit|Abort)$/, 'decision', ({ decision }, word) => decision === word.toLowerCase()],
    [/^OK$/, 'ack'],
    [/^What was decided\?$/, 'inquiry'],
    [/^Decision log$/, 'store'],
    [/^Log stored$/, 'stored'],
    [/^Request to lead$/, 'campaign'],
    [/^Promise to follow$/, 'promise'],
  ],
};

/** Returns the first label that does not match its message, with the kind of that message. */
export function untrueLabel(concept: Concept<object, unknown>, { moment, layout }: View<Loose>): string | undefined {
  const { following } = concept;
  for (const { message } of following?.label ? moment.state.network.inFlight.values() : []) {
    const label = following!.label!(message as never, moment, layout);
    // A protocol leaves the label empty where another message of the same broadcast has it.
    if (label === undefined || (concept.forProtocol?.hasOwnLabels && !label)) continue;
    const kind = message.kind ?? message.body.type;
    const text = ungrouped(label);
    const fits = ([pattern, kinds, isTrue]: Row): boolean => {
      const found = pattern.exec(text);
      return found !== null && kinds.split(' ').includes(kind) && (isTrue?.(message, ...found.slice(1)) ?? true);
    };
    if (!rows[concept.slug]?.some(fits)) return `${label} (${kind})`;
  }
  return undefined;
}
