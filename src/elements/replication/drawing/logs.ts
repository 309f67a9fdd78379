/** Draws the logs, the bracket under the writes at risk, and the key to the records' looks. */
import { atRisk, destroyed } from '../../../models/replication/lag.ts';
import { endOf } from '../../../models/replication/log.ts';
import type { Server } from '../../../models/replication/state.ts';
import { logRail, recordBody } from '../../../scene/kits/log-rail.ts';
import type { LogRecord } from '../../../scene/kits/log-rail.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { shows } from '../../../story/picture/layers.ts';
import { atRiskRange, cellsOf, firstShown, lostOn } from '../lanes.ts';
import { slotX } from './layout.ts';
import type { Layout } from './layout.ts';
import type { ReplicationMoment } from '../replication.types.ts';

const LOOKS = { applied: 'solid', flushed: 'half', received: 'pale', unconfirmed: 'pale' } as const;

export function drawLog({ state }: ReplicationMoment, layout: Layout, server: Server, picture: PictureBuilder): void {
  const first = firstShown(state, layout.slots);
  const end = endOf(state.servers.get(state.primary)!.log);
  const lost = lostOn(state, server);
  // Writes that went with the primary's disk leave their outlines, until it is running again.
  const erased = server.id === state.primary && !server.up ? destroyed(state) : 0;
  const own = !server.up ? 'idle' : server.role === 'primary' ? 'primary' : 'replica';
  const records = cellsOf(state, server, first, layout.slots).flatMap((cell, slot): LogRecord[] => {
    const position = first + slot;
    const text = String(position);
    if (lost.includes(position)) return [{ position, look: layout.lostLook, text, role: 'fail' }];
    if (cell.state === 'missing')
      return position > end + erased
        ? []
        : [{ position, look: 'missing', text: '', role: position > end ? 'fail' : 'muted' }];
    return [{ position, look: LOOKS[cell.state], text, role: (server.up && cell.role) || own }];
  });
  logRail(picture, { ...layout.rail, id: server.id, ...layout.logOf(server.id), records });
}

/** Draws a bracket in front of the confirmed writes that a failover would lose. */
export function drawRisk(moment: ReplicationMoment, layout: Layout, picture: PictureBuilder): void {
  const { state } = moment;
  const range = atRiskRange(state);
  const first = firstShown(state, layout.slots);
  if (!shows(moment, 'risk') || range === null || range.to < first || atRisk(state) === 0) return;
  const { z } = layout.logOf(state.primary);
  const left = slotX(layout, state.primary, Math.max(0, range.from - first) - 0.5);
  const right = slotX(layout, state.primary, range.to - first + 0.5);
  picture.paint({
    form: 'line',
    id: 'loss',
    tone: 'fail',
    width: 0.14,
    points: [
      { x: left, z: z + 0.35 },
      { x: left, z: z + 0.68 },
      { x: right, z: z + 0.68 },
      { x: right, z: z + 0.35 },
    ],
  });
}

/** Names the looks of a replica's records, in the sky above the logs. */
export function drawKey(moment: ReplicationMoment, { key }: Layout, picture: PictureBuilder): void {
  const { state, text, tall } = moment;
  if (!shows(moment, 'pins') || tall || state.servers.size === 1) return;
  const words = text('replication.pins').split(/ {2,}/);
  const { z } = key;
  for (const [at, look] of (['solid', 'half', 'pale'] as const).entries()) {
    const x = key.x + (at * key.length) / 3;
    const id = `pins/${look}`;
    picture.prop({ id, body: recordBody(look), role: 'replica', x, z, size: 0.55, shadow: false });
    picture.label({
      id,
      at: { x: x + 0.1, y: 0.18, z },
      text: words[at] ?? '',
      role: 'muted',
      priority: 'hint',
      side: 'right',
      ground: 'plain',
      small: true,
    });
  }
}
