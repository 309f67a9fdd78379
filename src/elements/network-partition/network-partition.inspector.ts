/** Inspector details for a node, client, service, message, version or link. */
import { findEnvelope, isCut } from '../../models/kernel/network-state.ts';
import type { PartitionNode } from '../../models/network-partition/state.ts';
import { lockView, nodeView, tilesOf } from '../../models/network-partition/views.ts';
import type { Inspection } from '../../story/concept.ts';
import { withRole } from '../../story/text/format.ts';
import type { Field } from '../../story/text/format.ts';
import { keyName, valueName } from '../../story/text/node-names.ts';
import { clockWords } from './drawing/clock-text.ts';
import { kindOf } from './message-sentence.ts';
import { sideName } from './drawing/cracks.ts';
import { roleIdOf, roleOf } from './drawing/nodes.ts';
import type { NetworkPartitionAction } from '../../models/network-partition/actions.ts';
import type { Key, PartitionMoment } from './network-partition.types.ts';
import { stoppedEnds } from '../../story/text/stopped-ends.ts';

export function inspect(moment: PartitionMoment, kind: string, id: string): Inspection<NetworkPartitionAction> | null {
  const { state } = moment;
  if (kind === 'message') return inspectMessage(moment, id);
  if (kind === 'link') return inspectLink(moment, id);
  if (kind === 'entry') return inspectVersion(moment, id);
  const node = state.nodes.get(id);
  if (node) return inspectNode(moment, node);
  return state.clients.has(id) ? inspectClient(moment, id) : inspectService(moment, id);
}

const labelled =
  ({ text }: Pick<PartitionMoment, 'text'>) =>
  (key: Key<'column.'>, value: string | number): Field => ({
    label: text(`network-partition.column.${key}`),
    value: String(value),
  });

const inMs = ({ text }: PartitionMoment, ms: number): string => text('network-partition.ms', { ms: Math.round(ms) });

function inspectNode(moment: PartitionMoment, node: PartitionNode): Inspection<NetworkPartitionAction> {
  const { state, text, name, nowUs } = moment;
  const view = nodeView(state, node, nowUs);
  const field = labelled(moment);
  const role = roleOf(node);
  const takeOver: NetworkPartitionAction = state.config.policy === 'fencing-token' ? 'acquire' : 'promote';
  return {
    title: `${name(node.id)} · ${view.fencedBy !== null ? text('network-partition.fenced') : text(roleIdOf(role))}`,
    fields: [
      field('side', view.side < 0 ? '–' : sideName(view.side)),
      ...(view.epoch === 0
        ? []
        : [
            field('epoch', view.epoch),
            field('accepts', text(view.accepts ? 'network-partition.yes' : 'network-partition.no')),
          ]),
      ...(node.up
        ? [
            field('primary', view.primary === null ? '–' : name(view.primary)),
            field('suspects', view.suspects.map(name).join(text.comma) || '–'),
          ]
        : []),
      ...(view.fencedBy === null || view.fencedBy === 'f1' ? [] : [field('fenced-by', name(view.fencedBy))]),
      ...(view.leaseLeft === null
        ? []
        : [
            field('lease', view.leaseLeft > 0 ? inMs(moment, view.leaseLeft) : text('network-partition.lease-expired')),
          ]),
      ...(Math.round(view.clockError) === 0 ? [] : [field('clock', inMs(moment, view.clockError))]),
      ...view.tiles.map(({ key, value, clockText, timestamp }): Field => ({
        label: keyName(name, key),
        value: `${valueName(name, value)} ${clockWords(clockText, name)}${timestamp === null ? '' : ` @ ${inMs(moment, timestamp)}`}`,
      })),
    ],
    actions: !node.up
      ? ['recover', 'wipe']
      : node.frozen
        ? ['thaw', 'fence', 'crash', 'wipe']
        : [
            'write',
            ...(node.volatile.role === 'primary' ? [] : [takeOver]),
            'fence',
            'freeze',
            'crash',
            state.network.slow.has(node.id) ? 'recover' : 'slow',
            'skew',
            'wipe',
          ],
  };
}

function inspectClient(moment: PartitionMoment, id: string): Inspection<NetworkPartitionAction> {
  const { state, text, name } = moment;
  const { home, target, outstanding } = state.clients.get(id)!;
  const { accepted, refused, unanswered, withoutServiceUs } = state.stats.sides.get(id)!;
  const field = labelled(moment);
  return {
    title: withRole(name(id), text('role.client')),
    fields: [
      field('home', name(home)),
      field('asks', name(target)),
      field('waiting', outstanding.size),
      field('accepted', accepted),
      field('refused', refused),
      field('unanswered', unanswered),
      field('without', inMs(moment, withoutServiceUs / 1000)),
    ],
    actions: ['write', [...state.links].some((way) => way.split('>').includes(id)) ? 'heal' : 'cut'],
  };
}

function inspectService(moment: PartitionMoment, id: string): Inspection<NetworkPartitionAction> | null {
  const { state, text, name, nowUs } = moment;
  const field = labelled(moment);
  const lock = lockView(state, nowUs);
  const service = (key: Key<''>, isUp: boolean, fields: readonly Field[] = []): Inspection<NetworkPartitionAction> => ({
    title: text(`network-partition.${key}`),
    fields: [field('state', text(isUp ? 'network-partition.up' : 'role.crashed')), ...fields],
    actions: [isUp ? 'crash' : 'recover'],
  });
  if (id === 'f1') return service('fencer', state.fencer.up);
  if (lock === null) return null;
  if (id === 'l1')
    return service('lock', lock.lockUp, [
      field('holder', lock.holder === null || lock.leaseLeft === 0 ? '–' : name(lock.holder)),
      field('epoch', lock.token),
      field('lease', inMs(moment, lock.leaseLeft)),
    ]);
  return id === 's1' ? service('storage', lock.storageUp, [field('highest', lock.highestToken)]) : null;
}

function inspectMessage(moment: PartitionMoment, id: string): Inspection<NetworkPartitionAction> | null {
  const envelope = findEnvelope(moment.state.network, id);
  if (!envelope) return null;
  const { message, dueUs, reason } = envelope;
  const { text, name, nowUs } = moment;
  const field = labelled(moment);
  const write = 'write' in message ? message.write : null;
  return {
    title: kindOf(message, moment),
    fields: [
      field('from', name(message.from)),
      field('to', name(message.to)),
      ...('epoch' in message ? [field('epoch', message.epoch)] : []),
      ...('token' in message ? [field('token', message.token)] : []),
      ...(write === null
        ? []
        : [field('write', `${keyName(name, write.key)}=${write.remove ? '−' : ''}${valueName(name, write.value)}`)]),
      ...('store' in message
        ? [field('holds', [...message.store.keys.keys()].map((key) => keyName(name, key)).join(text.comma) || '–')]
        : []),
      ...('targets' in message ? [field('targets', message.targets.map(name).join(text.comma))] : []),
      ...(message.kind === 'client-reply' && message.reason !== null
        ? [field('reason', text(`network-partition.reason.${message.reason}`))]
        : []),
      reason === null
        ? field('arrives', text('network-partition.ms', { ms: Math.max(0, Math.round((dueUs - nowUs) / 1000)) }))
        : field('lost', text(`network-partition.lost-by.${reason}`)),
    ],
    actions: reason === null ? ['drop', 'delay'] : [],
  };
}

/** An id such as `n1:n3:2` identifies version `n3:2` on node `n1`. */
function inspectVersion(moment: PartitionMoment, id: string): Inspection<NetworkPartitionAction> | null {
  const { state, text, name } = moment;
  const at = id.indexOf(':');
  const node = state.nodes.get(id.slice(0, at));
  const tile = node && tilesOf(node).find((each) => each.id === id.slice(at + 1));
  if (!node || !tile) return null;
  const field = labelled(moment);
  return {
    title: text('network-partition.version', {
      key: keyName(name, tile.key),
      value: valueName(name, tile.value),
      name: name(node.id),
    }),
    fields: [
      field('vector', tile.clockText),
      ...(tile.timestamp === null ? [] : [field('timestamp', inMs(moment, tile.timestamp))]),
      field(
        'on',
        [...state.nodes.values()]
          .filter((other) => tilesOf(other).some((each) => each.id === tile.id))
          .map((other) => name(other.id))
          .join(text.comma),
      ),
      field('beside', tile.siblings.length),
    ],
    actions: [],
  };
}

function inspectLink(moment: PartitionMoment, id: string): Inspection<NetworkPartitionAction> | null {
  const { state, text, name } = moment;
  const [from = '', to = ''] = id.split(/[->]/);
  const known = (end: string): boolean => state.nodes.has(end) || state.clients.has(end);
  if (!known(from) || !known(to)) return null;
  const there = !isCut(state.network, from, to);
  const back = !isCut(state.network, to, from);
  const ends = { from: name(from), to: name(to) };
  const ways =
    there === back
      ? text(there ? 'network-partition.ways.both' : 'network-partition.ways.none')
      : text('network-partition.ways.one', there ? ends : { from: ends.to, to: ends.from });
  return {
    title: text('network-partition.link', ends),
    fields: [labelled(moment)('ways', ways), ...stoppedEnds(moment, state.nodes, [from, to])],
    actions: there && back ? ['cut'] : ['heal'],
    // A partition can only heal as a whole.
    ...(!(there && back) && state.wall && { target: null }),
  };
}
