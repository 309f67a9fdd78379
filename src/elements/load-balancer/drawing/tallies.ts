/** Draws what each backend has received, and the reason: its weight, its open requests, its paths or its clients. */
import { decayed } from '../../../models/load-balancer/algorithms.ts';
import { itemFor } from '../../../models/load-balancer/state.ts';
import { inTwoLines } from '../../../scene/layout/names.ts';
import type { Backend } from '../../../models/load-balancer/state.ts';
import { viewOf } from '../../../models/load-balancer/views.ts';
import { block } from '../../../scene/shapes.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { ROLES } from '../../../scene/roles.ts';
import { shows } from '../../../story/picture/layers.ts';
import { keyName } from '../../../story/text/node-names.ts';
import type { BalancingMoment } from '../load-balancer.types.ts';
import { homesOf, movedClients, openAt } from '../picks.ts';
import { presentPicks, presentShares } from '../present-readouts.ts';
import { besideOf, hasAffinity, placeOf } from './layout.ts';
import type { Layout } from './layout.ts';
import { roleOfPath } from './tickets.ts';

const BAR_DEPTH = 0.7;

/** The most characters beside a bar. */
const LONGEST = 18;

/** Shows the first text that fits. It keeps its place, because elsewhere it would seem to describe another backend. */
function label(layout: Layout, id: string, texts: readonly string[], picture: PictureBuilder): void {
  const { label: place, isBrief } = layout.tally!;
  const text = texts.find(({ length }) => length <= (isBrief ? 7 : LONGEST)) ?? texts.at(-1)!;
  picture.label({ id: `${id}/share`, ...besideOf(layout, id, place), text, role: 'text', sure: true });
}

/** The number that the algorithm compares. One that compares none has the open requests, which it ignores. */
function reasonOf({ state, text, nowUs }: BalancingMoment, backend: Backend): string {
  const { weights } = state.config;
  const peak = viewOf(state, backend)?.peak;
  if (state.algorithm === 'ewma' && peak)
    return text('load-balancer.tally.peak', { ms: Number((decayed(peak, nowUs) / 1000).toPrecision(2)) });

  return new Set(weights).size > 1
    ? text('load-balancer.tally.weight', { weight: itemFor(weights, backend.number, 1) })
    : text('load-balancer.tally.open', { count: openAt(state, backend.id) });
}

/** A bar for each backend's share, in the colours of the paths that it got. */
function drawBars(moment: BalancingMoment, layout: Layout, picture: PictureBuilder): void {
  const { state, text, name } = moment;
  const { x, z, length } = layout.tally!;
  const picks = presentPicks(moment);
  const shares = presentShares(moment);
  const hasPaths = state.config.routes.length > 0 || picks.some(({ path }) => path !== '/');
  const shareAt = (id: string): number => shares[id] ?? 0;
  // A lane stands for all requests. The shares of a larger pool are too small for one, and are magnified.
  const hasLanes = state.backends.size <= 3;
  const whole = hasLanes ? 1 : Math.max(1.3 / state.backends.size, ...[...state.backends.keys()].map(shareAt));

  for (const [id, backend] of state.backends) {
    const bar = (key: string, from: number, width: number, tone: string): void => {
      const points = block(placeOf(layout, id, { x: x + from + width / 2, z }), width, BAR_DEPTH);
      if (width > 0) picture.paint({ form: 'area', id: `${id}/bar/${key}`, tone, edge: 'link', points });
    };
    const got = picks.flatMap((each) => (each.backend === id ? each.path : [])).sort();
    const unit = (length * shareAt(id)) / whole / got.length;
    if (hasLanes) bar('lane', 0, length, 'lane');
    for (const path of new Set(got)) {
      const from = got.indexOf(path);
      bar(path, from * unit, (got.lastIndexOf(path) + 1 - from) * unit, ROLES[roleOfPath(state, path)].body);
    }

    const routed = state.config.routes.flatMap(({ prefix, backends }) => (backends.includes(id) ? prefix : []));
    const paths = [...new Set([...routed, ...got])].map((path) => keyName(name, path)).join(', ');
    const reason = hasPaths ? paths : reasonOf(moment, backend);
    const share =
      shares[id] === null ? '–' : text('load-balancer.tally.share', { percent: Math.round(100 * shareAt(id)) });
    const shorter = hasPaths ? [paths, `${paths.slice(0, LONGEST - 1)}…`] : [];
    label(layout, id, reason ? [`${share} · ${reason}`, ...shorter, share] : [share], picture);
  }
}

/** Each client stands beside the backend that got its latest request. One that has moved has another colour. */
function drawHomes(moment: BalancingMoment, layout: Layout, picture: PictureBuilder): void {
  const { state, name, text } = moment;
  const { x, z, length } = layout.tally!;
  const homes = homesOf(moment);
  const moved = movedClients(moment);
  const size = 0.5 * layout.backendScale;

  for (const id of state.backends.keys()) {
    const clients = [...state.clients.keys()].filter((client) => homes.get(client) === id);
    const count = clients.length;
    for (const [at, client] of clients.entries())
      picture.prop({
        id: `${client}/home`,
        node: id,
        body: moment.chosenBody?.({ id: client, role: 'client' }) ?? 'phone',
        role: moved.has(client) ? 'warn' : 'client',
        size,
        ...placeOf(layout, id, { x: x + (at + 0.5) * Math.min(size, length / count), z: z + 0.45 }),
      });

    const brief = text('load-balancer.crowd', { count });
    const list = clients.map((client) => client.slice(1)).join(', ');
    const isNumbered = count > 0 && clients.every((client) => name(client).endsWith(client.slice(1)));
    const names = isNumbered ? text('load-balancer.tally.clients', { count, list }) : clients.map(name).join(', ');
    label(layout, id, count > 0 && !layout.crowds ? [names, brief] : [brief], picture);
  }
}

/** Labels each backend's share, on a fork that has no room for bars. */
function drawShares(moment: BalancingMoment, layout: Layout, picture: PictureBuilder): void {
  const { text } = moment;
  if (!layout.hasShares || !layout.busy) return;

  for (const [id, share] of Object.entries(presentShares(moment))) {
    if (share === null) continue;
    const percent = Math.round(share * 100);
    const words = text('load-balancer.share-of-requests', { percent });
    const brief = text('load-balancer.percent', { percent });
    picture.label({
      id: `${id}/share`,
      node: id,
      ...besideOf(layout, id, layout.busy),
      // On a phone, it would fit on one line with some numbers and not with others.
      text: moment.tall ? inTwoLines(words) : words,
      brief,
      role: 'backend',
    });
  }
}

export function drawTallies(moment: BalancingMoment, layout: Layout, picture: PictureBuilder): void {
  if (!shows(moment, 'shares')) return;
  if (!layout.tally) drawShares(moment, layout, picture);
  else if (hasAffinity(moment)) drawHomes(moment, layout, picture);
  else drawBars(moment, layout, picture);
}
