/** Who may vote, and the votes that a candidate or a new leader has received. */
import { clientId, quorumNow } from '../../../models/raft-cluster/cluster.ts';
import type { Member } from '../../../models/raft-cluster/cluster.ts';
import { entryAt } from '../../../models/raft-cluster/log.ts';
import type { Floor, PictureBuilder } from '../../../scene/picture.ts';
import { includes, shows } from '../../../story/picture/layers.ts';
import type { ClusterLayout } from './layout.ts';
import type { RaftMoment } from '../raft-cluster.types.ts';

const PITCH = 0.8;

/** Ticks stand where the log would be. */
export const hasTicks = ({ records, length }: ClusterLayout): boolean => records === 'commands' && length === 0;

/** The votes that a server has received. A leader's stay until it has accepted a command. */
export function votesOf(moment: RaftMoment, { up, node: { volatile, durable } }: Member): number | undefined {
  const isNew = volatile.role === 'leader' && !entryAt(durable.log, durable.log.lastIndex)?.command;
  if (!up || !shows(moment, 'votes') || !(isNew || volatile.role === 'candidate')) return undefined;
  return [...volatile.votes.values()].filter(Boolean).length || undefined;
}

/**
 * A tick for each vote, a cross for each refusal, and an outline for each other voter. A server with no votes to show
 * has only outlines, so that its name stays in place when they come.
 */
function drawTicks(moment: RaftMoment, member: Member, foot: Floor, picture: PictureBuilder): void {
  const { id, volatile } = member.node;
  const replies = votesOf(moment, member) === undefined ? [] : [...volatile.votes.values()];
  const votes = replies.filter(Boolean).length;
  const { length } = quorumNow(moment.state).voters;
  const z = foot.z + 2.1;
  picture.room({ id: `${id}/room`, x: foot.x, z, width: length * PITCH, depth: 0.75, height: 0.75 });
  for (let at = 0; at < length; at++)
    picture.prop({
      node: id,
      x: foot.x + (at - (length - 1) / 2) * PITCH,
      z,
      ...(at < votes
        ? { id: `${id}/vote-${at}`, body: 'tick', role: 'ok', size: 1.4 }
        : at < replies.length
          ? { id: `${id}/refusal-${at}`, body: 'cross', role: 'fail', size: 1.4 }
          : { id: `${id}/no-vote-${at}`, body: 'missing', role: 'muted', size: 1.15, shadow: false }),
    });
}

/** A cross on the link between a candidate and the first server that has refused it. */
function drawRefusal(
  moment: RaftMoment,
  { up, node }: Member,
  { places, wayOf }: ClusterLayout,
  picture: PictureBuilder,
): void {
  const [voter] = [...node.volatile.votes].find(([, granted]) => !granted) ?? [];
  if (!up || node.volatile.role !== 'candidate' || !voter || !places.has(voter)) return;
  const { from, to } = wayOf(node.id, voter);
  const at = { x: (from.x + to.x) / 2, z: (from.z + to.z) / 2 + 0.55 };
  const id = `${node.id}/refusal`;
  picture.prop({ id, ...at, body: 'cross', role: 'fail', size: 1.4, shadow: false });
  picture.label({
    id,
    at: { ...at, y: 0 },
    text: moment.text('raft-cluster.follow.says-no', { name: moment.name(voter) }),
    role: 'fail',
    priority: 'note',
    side: 'below',
    ground: 'plain',
  });
}

export function drawVotes(moment: RaftMoment, layout: ClusterLayout, picture: PictureBuilder): void {
  if (!shows(moment, 'votes')) return;
  for (const [id, member] of moment.state.members)
    if (hasTicks(layout)) drawTicks(moment, member, layout.places.get(id)!, picture);
    else drawRefusal(moment, member, layout, picture);
}

/** Lists the voters. Beside logs or votes, the list is worth its room only if they are not the servers that run. */
export function drawVoters(moment: RaftMoment, { places, form, listAt }: ClusterLayout, picture: PictureBuilder): void {
  const { state, text, name } = moment;
  if (!shows(moment, 'voters') || !places.has(clientId) || state.network.groups !== null) return;
  const { voters } = quorumNow(state);
  const isAside = includes(moment, 'logs') || includes(moment, 'votes');
  if (isAside && [...state.members].every(([id, { up }]) => up && voters.includes(id))) return;
  for (const id of form === 'trio' && !isAside ? voters : []) {
    const place = places.get(id);
    // The server at the right has room only towards the middle.
    const way = place && place.x > 0 ? -1 : 1;
    if (place && state.members.get(id)?.up === false)
      picture.label({
        id: `${id}/voter`,
        at: { x: place.x + 1.1 * way, y: 1, z: place.z },
        text: text('raft-cluster.follow.still-voter'),
        role: 'fail',
        priority: 'fact',
        side: way > 0 ? 'right' : 'left',
        ground: 'rim',
        strong: true,
        small: true,
      });
  }
  picture.label({
    id: 'voters',
    at: listAt,
    text: text('raft-cluster.follow.voters', { names: voters.map(name).join(text.comma) }),
    brief: text('raft-cluster.follow.voters-short', { count: voters.length }),
    role: 'text',
    priority: 'fact',
    side: 'centre',
    ground: 'pill',
    strong: true,
  });
}
