/** The data table and the inspector, which list the author's state and messages field by field. */
import { isRecord, print } from '../../models/protocol/data.ts';
import type { Protocol } from '../../models/protocol/definition.ts';
import { canRun } from '../../models/protocol/own-actions.ts';
import { presentIn, roleOf } from '../../models/protocol/state.ts';
import type { Member, Tile } from '../../models/protocol/state.ts';
import type { Inspection, Table } from '../../story/concept.ts';
import { formatTime, raw } from '../../story/text/format.ts';
import type { Field } from '../../story/text/format.ts';
import { keyName, withNames } from '../../story/text/node-names.ts';
import { describeItem, describePacket, statusOf, titleOf } from './appearance.ts';
import type { ProtocolMoment } from './appearance.ts';
import type { KeyIn, StringId } from '../../languages/words.ts';
import { withNodeNames } from '../../story/text/names.ts';
import { isolated } from '../../story/text/strings.ts';

/** A longer value gets a line for each of its entries. */
const oneLine = 28;
const maxLines = 40;

/** Authors know their nodes by id, but readers see names. The two differ in more than case once there are roles or `names`. */
const printWithNames = (value: unknown, { name }: ProtocolMoment): string =>
  withNames(
    print(value, true),
    withNodeNames(name, (id) => (name(id).toLowerCase() === id ? id : name(id))),
  );

function fieldsOf(label: string, key: string, value: unknown, moment: ProtocolMoment): Field[] {
  const whole = printWithNames(value, moment);
  const isNested = Array.isArray(value) && value.some((item) => typeof item === 'object' && item !== null);
  const entries: [unknown, unknown][] =
    value instanceof Map ? [...value] : isRecord(value) || isNested ? Object.entries(value as object) : [];
  if (whole.length <= oneLine || entries.length === 0 || entries.length > maxLines) return [{ label, value: whole }];
  const lineOf = ([name, item]: [unknown, unknown]): Field => ({
    label: `${key}.${withNames(typeof name === 'string' ? name : print(name), moment.name)}`,
    value: printWithNames(item, moment),
  });
  return [...(label === key ? [] : [{ label, value: '' }]), ...entries.map(lineOf)];
}

/** The label's data and the node's links. Colours are replaced with their meanings, for readers who cannot see them. */
function shownData({ definition }: Protocol, { label, arrows = [], id }: Member, moment: ProtocolMoment): Field[] {
  const { text, name } = moment;
  const said = (tile: Tile, own = withNames(tile.text, name)): string => {
    const meaning = tile.color && withNames(definition.legend?.[tile.color] ?? '', name);
    return meaning && meaning.toLowerCase() !== own.toLowerCase() ? `${own} (${meaning})`.trim() : own;
  };
  const list = (key: KeyIn<StringId, 'protocol.'>, items: readonly string[] = []): Field[] =>
    items.length > 0 ? [{ label: text(`protocol.${key}`), value: items.join(text.comma) }] : [];
  const linked = arrows.map((arrow) =>
    `${arrow.from === id ? `→ ${isolated(name(arrow.to))}` : `← ${isolated(name(arrow.from))}`} ${said(arrow)}`.trim(),
  );
  return [
    ...list('cells', [
      ...(label.cells ?? []).map((cell) => (cell && said(cell)) || '–'),
      ...(label.items ?? []).map((item) => said(item, describeItem(item, name))),
    ]),
    ...list(
      'keys',
      label.keys?.map((key) => said(key) || String(key.at)),
    ),
    ...list('links', [...new Set(linked)]),
    ...(label.table ?? []).map((row) => ({ label: withNames(row.key, name), value: said(row) })),
  ];
}

export function table(protocol: Protocol, moment: ProtocolMoment): Table {
  const { state, text, name } = moment;
  const members = presentIn(state);
  const fields = [...new Set(members.flatMap(({ data }) => Object.keys(data)))];
  const shown = members.map((member) =>
    shownData(protocol, member, moment)
      .map(({ label, value }) => `${label}: ${value}`)
      .join('; '),
  );
  const hasShown = shown.some(Boolean);
  const worded = [
    text('protocol.column.node'),
    text('protocol.column.status'),
    ...(hasShown ? [text('protocol.column.shown')] : []),
  ];
  return {
    caption: text('protocol.table'),
    columns: [...worded, ...fields],
    rawFrom: worded.length,
    rows: members.map((member, at) => [
      name(member.id),
      statusOf(member, moment) || '–',
      ...(hasShown ? [shown[at] || '–'] : []),
      ...fields.map((field) => (field in member.data ? printWithNames(member.data[field], moment) : '–')),
    ]),
  };
}

const timeUntil = (dueUs: number, { nowUs, text }: ProtocolMoment): string =>
  text('protocol.in', { time: formatTime(Math.max(0, dueUs - nowUs) / 1000, text.tag) });

function actionsOn(protocol: Protocol, member: Member): string[] {
  if (member.left) return [];
  if (!member.up) return ['recover'];
  if (member.frozen) return ['thaw', 'crash'];
  const optional = roleOf(protocol, member).behavior.onLeave && !protocol.commands.has('leave') ? ['leave'] : [];
  const own = [...protocol.commands].filter((command) => canRun(protocol, member, command));
  return [...own, 'crash', 'freeze', 'slow', ...optional];
}

function inspectNode(protocol: Protocol, moment: ProtocolMoment, member: Member): Inspection {
  const { text, name } = moment;
  const { id, role, data, timers, skewUs } = member;
  const { durable = [] } = roleOf(protocol, member).behavior;
  const stored = Object.entries(data).flatMap(([field, value]) =>
    fieldsOf(durable.includes(field) ? text('protocol.durable', { field }) : field, field, value, moment),
  );
  const pending = [...timers].map(([timer, { dueUs }]) => ({
    label: text('protocol.timer', { timer }),
    value: timeUntil(dueUs, moment),
  }));

  return {
    title: [name(id), statusOf(member, moment) || (role && keyName(name, titleOf(role)))].filter(Boolean).join(' · '),
    fields: [
      ...shownData(protocol, member, moment),
      ...raw(stored),
      ...(skewUs
        ? [
            {
              label: text('protocol.clock'),
              value: (skewUs > 0 ? '+' : '−') + formatTime(Math.abs(skewUs) / 1000, text.tag),
            },
          ]
        : []),
      ...raw(pending),
    ],
    actions: actionsOn(protocol, member),
  };
}

/** A word, a number or a list of them means something to a reader who does not know the code, unlike `null` or `{}`. */
const isReadable = (value: unknown): boolean =>
  Array.isArray(value) ? value.length > 0 && value.every(isReadable) : value !== undefined && typeof value !== 'object';

export function inspect(protocol: Protocol, moment: ProtocolMoment, kind: string, id: string): Inspection | null {
  const { members, network } = moment.state;
  const member = kind === 'node' && members.get(id);
  if (member) return inspectNode(protocol, moment, member);
  const envelope = kind === 'message' && network.inFlight.get(id);
  if (!envelope) return null;
  const { message, dueUs, lostUs } = envelope;
  return {
    title: describePacket(message, moment),
    fields: [
      ...Object.entries(message.body).flatMap(([field, value]) => {
        const fields = fieldsOf(field, field, value, moment);
        return isReadable(value) ? fields : raw(fields);
      }),
      {
        label: moment.text(lostUs === null ? 'protocol.arrives' : 'protocol.lost'),
        value: timeUntil(lostUs ?? dueUs, moment),
      },
    ],
    actions: ['drop', 'delay', ...(protocol.commands.has('duplicate') ? [] : ['duplicate'])],
  };
}
