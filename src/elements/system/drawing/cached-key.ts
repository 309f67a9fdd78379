/** Draws the copies of one cached key, the steps that led to them, and a row for each finished request. */
import { slotOf } from '../../../models/system/caches/cache.ts';
import type { Access } from '../../../models/system/measures/key-history.ts';
import type { Message } from '../../../models/system/state.ts';
import { along } from '../../../scene/kits/polyline.ts';
import type { PacketMark, PictureBuilder, Role } from '../../../scene/picture.ts';
import { isFounded } from '../metrics.ts';
import { oneKeyParts } from '../one-key.ts';
import type { SystemMoment } from '../system.types.ts';
import { durationOf } from '../system.words.ts';
import { requestsOf } from './attempts.ts';
import { outlineOf } from './footprints.ts';
import type { Layout } from './layout.ts';

const words = { priority: 'fact', ground: 'rim', strong: true } as const;

/** Nothing writes to the source of a read-through cache, so its versions need no numbers. */
const cardText = ({ state, text }: Pick<SystemMoment, 'state' | 'text'>, version: number): string =>
  oneKeyParts(state)!.app === undefined ? text('system.file') : `v${version}`;

/** A response with the value is a card, like the copies that the parts hold. */
export function keyMessage({ state, text }: SystemMoment, { call, answer, hit }: Message): Partial<PacketMark> {
  const { kind, version = 1 } = state.monitor.key!.accesses[call.traced] ?? {};
  if (call.writes && !answer) return { label: text('system.access.write'), followed: 'each' };
  if (answer !== 200 || kind === 'write') return {};
  if (state.config.links[call.link]!.isBeside && !hit)
    return { role: 'warn', cargo: 'none', label: text('system.access.miss'), followed: 'each' };
  return { shape: 'card', body: 'card', cargo: 'none', text: cardText({ state, text }, version), scale: 1.3 };
}

export function drawCopies({ state, nowUs, text }: SystemMoment, { places }: Layout, picture: PictureBuilder): void {
  const { cache, source, app } = oneKeyParts(state)!;
  const { stored, cached } = state.monitor.key!;
  const entries = state.nodes[cache]!.cache!;
  const isHeld = nowUs - (entries.fetchedUs[slotOf(entries, 0, 0)] ?? -Infinity) < state.config.nodes[cache]!.ttlUs;
  for (const [at, version] of [
    [source, stored],
    [cache, isHeld ? cached : 0],
  ] as const) {
    const { id: node } = state.config.nodes[at]!;
    const { x, z } = places[at]!;
    const id = `${node}/copy`;
    const spot = app === undefined ? { x, y: 0, z: z + 1.8 } : { x: x + 1.3, y: 0, z: z + 0.3 };
    picture.room({ ...spot, id: `${id}/room`, width: 1.1, depth: 0.3, height: 0.7 });
    if (!state.nodes[at]!.replicas[0]!.up) continue;
    if (version > 0)
      picture.prop({
        ...spot,
        id,
        node,
        body: 'card',
        role: version < stored ? 'fail' : 'backend',
        text: cardText({ state, text }, version),
        size: 1.05,
      });
    else
      picture.label({
        ...words,
        id,
        node,
        at: { ...spot, y: spot.y + 0.42 },
        side: 'centre',
        sure: true,
        role: 'muted',
        strong: false,
        text: text('system.no-copy'),
      });
  }
}

/** What the app did for a request, in order. */
function stepsOf({ text }: SystemMoment, { kind, version, isStale, update }: Access) {
  const word = update ? text(`system.update.${update.kind}`) : '';
  return [
    (kind === 'hit' || kind === 'miss') && {
      to: 'cache',
      text: text(`system.access.${isStale ? 'stale' : kind}`),
      role: isStale ? 'fail' : kind === 'hit' ? 'ok' : 'text',
    },
    kind !== 'hit' &&
      version !== undefined && {
        to: 'source',
        text: text(kind === 'write' ? 'system.access.write' : 'system.access.query'),
        role: 'text',
      },
    update && {
      to: 'cache',
      text: update.isLost ? text('follow.lost', { label: word }) : word,
      role: update.isLost ? 'fail' : 'replica',
    },
  ].filter(Boolean) as { to: 'cache' | 'source'; text: string; role: Role }[];
}

/** Numbers the steps of the last two requests, on the link that each took. A write starts a new count. */
export function drawSteps(moment: SystemMoment, { routes }: Layout, picture: PictureBuilder): void {
  const { state } = moment;
  const parts = oneKeyParts(state)!;
  if (parts.app === undefined) return;
  const { accesses } = state.monitor.key!;
  const requests = requestsOf(state).filter(({ id }) => accesses[id]);
  const earlier = requests.at(-2);
  const last = requests.at(-1);
  if (!last) return;
  // The steps of requests that overlap have no known order.
  const continues = accesses[last.id]!.kind !== 'write' && (earlier?.endedUs ?? Infinity) <= last.askedUs;
  const steps = requests.slice(continues ? -2 : -1).flatMap(({ id }) => stepsOf(moment, accesses[id]!));
  for (const to of ['cache', 'source'] as const) {
    const own = steps.filter((step) => step.to === to);
    const link = state.config.links.findIndex((each) => each.to === parts[to]);
    own.forEach((step, row) => {
      const id = `steps/${to}-${row}`;
      // Three discs need the whole of a link to keep apart on a phone.
      const share = own.length > 2 ? (row + 0.38) / (own.length - 0.15) : (row + 0.7) / 2.6;
      const at = { ...along(routes[link]!, share), y: 0 };
      const look = { ...words, at, link: state.config.links[link]!.id, role: step.role };
      const number = String(steps.indexOf(step) + 1);
      picture.label({ ...look, id: `${id}/number`, text: number, ground: 'disc', side: 'centre', sure: true });
      // On a phone, the words of neighbouring discs take turns above and below.
      const isAbove = to === 'cache' && !(moment.tall && row % 2 === 1);
      const beside = { ...at, y: isAbove ? 0.15 : -0.15 };
      picture.label({ ...look, id, at: beside, text: step.text, side: isAbove ? 'above' : 'below', small: true });
    });
  }
}

/** The latency of each link of a read-through cache, which sets how much a hit saves. */
export function drawDistances(moment: SystemMoment, { places }: Layout, picture: PictureBuilder): void {
  if (oneKeyParts(moment.state)!.app !== undefined || !isFounded(moment, 'outcome')) return;
  for (const { id, from, to, latencyUs } of moment.state.config.links)
    picture.label({
      ...words,
      id: `${id}/latency`,
      at: { x: (places[from]!.x + places[to]!.x) / 2, y: 0.3, z: places[from]!.z },
      link: id,
      side: 'above',
      role: 'text',
      text: durationOf(latencyUs / 1000, moment),
    });
}

/** The last two answers, each with a bar as long as its latency. */
export function drawAnswers(moment: SystemMoment, { plate }: Layout, picture: PictureBuilder): void {
  const { state, text } = moment;
  const { accesses, stored } = state.monitor.key!;
  const rows = requestsOf(state)
    .filter(({ id, status }) => status === 200 && accesses[id])
    .slice(-2)
    .map(({ id, askedUs, endedUs }) => ({ ...accesses[id]!, id: `answers/${id}`, ms: (endedUs! - askedUs) / 1000 }));
  const longest = Math.max(...rows.map(({ ms }) => ms));
  const x = 0.2 - plate.width / 2;
  const hasTimes = isFounded(moment, 'outcome');
  rows.forEach(({ id, kind, version, isStale, ms }, row) => {
    const z = 2.9 + 1.75 * row;
    const role = isStale ? 'fail' : kind === 'hit' ? 'ok' : 'client';
    const facts = [
      text(`system.access.${isStale ? 'stale' : kind}`),
      stored > 1 && `v${version}`,
      hasTimes && durationOf(ms, moment),
    ];
    picture.label({
      ...words,
      id,
      at: { x, y: 0, z: z + 0.6 },
      line: -0.6,
      sure: true,
      side: 'right',
      ground: 'plain',
      role,
      text: facts.filter(Boolean).join(' · '),
    });
    const points = outlineOf(x, x + (0.52 * plate.width * ms) / longest, z + 0.6, z + 1, 0.08);
    if (hasTimes) picture.paint({ form: 'area', id, tone: role, points });
  });
}
