/** How an author's nodes, messages and names are shown. */
import { kebabCase } from '../../models/protocol/definition.ts';
import type { Protocol } from '../../models/protocol/definition.ts';
import { isRunning, presentIn, roleOf } from '../../models/protocol/state.ts';
import type { Label, Member, Packet, ProtocolState } from '../../models/protocol/state.ts';
import type { ProtocolColor } from '../../models/protocol/types.ts';
import type { Role } from '../../scene/picture.ts';
import type { Moment } from '../../story/concept.ts';
import type { LegendEntry } from '../../story/picture/legend.ts';
import { roleWhileUp } from '../../story/notation.ts';
import { withNames } from '../../story/text/node-names.ts';

export type ProtocolMoment = Moment<ProtocolState>;

export const colorRoles: Readonly<Record<ProtocolColor, Role>> = {
  blue: 'server',
  gray: 'idle',
  green: 'ok',
  yellow: 'pending',
  red: 'fail',
  purple: 'replica',
  gold: 'leader',
};

/** Each colour of a node comes with a sign, so that readers need not tell colours apart. Blue has none. */
const nodeRoleOf = (color: ProtocolColor): Role =>
  color === 'blue' || color === 'gold' ? colorRoles[color] : `marked-${color}`;

export const bodies = { server: 'rack', client: 'phone', database: 'drums' } as const;

export function sceneRoleOf(protocol: Protocol, member: Member): Role {
  const { color } = member.label;
  const isClient = color === 'blue' && roleOf(protocol, member).shape === 'client';
  return member.left ? 'idle' : roleWhileUp(member, isClient ? 'client' : nodeRoleOf(color));
}

/** The lengths have no common factor, so the first 15 message types all look different. */
const shapes = ['cube', 'octahedron', 'ball'] as const;
const messageRoles = ['candidate', 'follower', 'leader', 'ok', 'owner-4'] as const;

function lookOfType({ types }: ProtocolState, type: string, color: ProtocolColor | undefined) {
  const index = types.indexOf(type);
  const role: Role = color ? colorRoles[color] : messageRoles[index % messageRoles.length]!;
  return { shape: shapes[index % shapes.length]!, role };
}

export const lookOfPacket = (state: ProtocolState, { body, color }: Packet) => lookOfType(state, body.type, color);

/** `startRumor` → `Start rumor`. */
export const titleOf = (name: string): string =>
  name.charAt(0).toUpperCase() + kebabCase(name.slice(1)).replaceAll('-', ' ');

export function statusOf(member: Member, { text, name }: ProtocolMoment): string {
  if (isRunning(member)) return withNames(member.label.text, name);
  return text(member.left ? 'protocol.left' : member.up ? 'role.frozen' : 'role.crashed');
}

export const describePacket = ({ label, from, to }: Packet, { text, name }: ProtocolMoment): string =>
  text('protocol.message', { message: withNames(label, name), from: name(from), to: name(to) });

export const describeItem = (
  { body, text, caption }: NonNullable<Label['items']>[number],
  name: ProtocolMoment['name'],
): string => [text, caption].flatMap((each) => withNames(each, name) || []).join(' ') || withNames(body, name);

const maxSpoken = 8;

/** A node's callout, the end of its items and cells, and the start of its table, for screen readers. The inspector has the rest. */
export function describeData(
  { label: { cells = [], table = [], items = [], callout } }: Member,
  { text, name }: ProtocolMoment,
): string {
  const said = (own: string): string => withNames(own, name);
  const parts = [
    ...(callout ? [said(callout)] : []),
    ...items.slice(-maxSpoken).map((item) => describeItem(item, name)),
    ...(cells.length > maxSpoken ? ['…'] : []),
    ...cells.slice(-maxSpoken).flatMap((cell) => said(cell?.text ?? '') || []),
    ...table.slice(0, maxSpoken).map((row) => `${said(row.key)} ${said(row.text)}`),
    ...(table.length > maxSpoken ? ['…'] : []),
  ];
  return parts.join(text.comma);
}

/** The table under the nodes, row by row, for screen readers. */
export function describeTable({ state: { table = [] }, text, name }: ProtocolMoment): string {
  const rows = table.filter((cells) => cells.some((cell) => cell.text));
  return rows.map((cells) => `${cells.map((cell) => withNames(cell.text, name) || '–').join(text.comma)}.`).join(' ');
}

/**
 * Lists clients, the author's colours, and the message types seen so far, except background types and those that a
 * colour explains.
 */
export function legendOf(
  { roles, definition: { legend = {} } }: Protocol,
  { state, text, name }: ProtocolMoment,
): LegendEntry[] {
  const clients = [...roles.values()].filter(({ shape }) => shape === 'client');
  const types = state.types.flatMap((type) => {
    const { color, background } = state.typeLooks?.get(type) ?? {};
    const isExplained = background || color === 'mixed' || (color && legend[color]);
    return isExplained ? [] : { ...lookOfType(state, type, color), label: withNames(type, name) };
  });
  return [
    ...(clients.length === 1 ? [{ role: 'client', label: withNames(titleOf(clients[0]!.name), name) } as const] : []),
    ...(Object.entries(legend) as [ProtocolColor, string][]).map(([color, label]) => ({
      role: nodeRoleOf(color),
      label: withNames(label, name),
      isColour: true,
      // A colour that no node has stands for cells, links or messages, which have no sign.
      ...((color === 'blue' || !presentIn(state).some((each) => each.label.color === color)) && {
        shape: 'record' as const,
      }),
    })),
    ...types,
    ...(presentIn(state).some(({ up }) => !up) ? [{ role: 'crashed', label: text('role.crashed') } as const] : []),
  ];
}
