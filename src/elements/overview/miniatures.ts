/**
 * Draws each chapter's island with its own machine layout and props. A machine that is down turns grey along with its
 * props, and a failed leader's crown passes to the next running machine.
 */
import { PictureBuilder } from '../../scene/picture.ts';
import type { Floor, Picture, Role, SolidMark } from '../../scene/picture.ts';
import { ROLES } from '../../scene/roles.ts';
import type { Place, Slug } from './islands.ts';
import { machineSlots } from './machine-positions.ts';

/** A machine as it is drawn. */
export interface Machine extends Floor {
  readonly id: string;
  readonly runs: boolean;
  readonly role: Role;
  readonly width: number;
}

/** The context for drawing one island. */
export interface Site {
  readonly picture: PictureBuilder;
  readonly slug: Slug;
  readonly place: Place;
  readonly machines: readonly Machine[];
  /** Total requests in flight. */
  readonly waiting: number;
  /** Whether any part of the network is cut. */
  readonly isCut: boolean;
}

/** A position offset from a point, in island radii. The point defaults to the island's centre. */
const on = ({ place }: Site, across: number, ahead: number, { x, z }: Floor = place): Floor => ({
  x: x + across * place.radius,
  z: z + ahead * place.radius,
});

type Size = readonly [width: number, depth: number, height: number];

/** A small prop, sized in island radii. It turns grey while the machine that owns it is down. */
function block(
  { picture, slug, place: { radius } }: Site,
  id: string,
  at: Floor,
  [width, depth, height]: Size,
  tone: string,
  of?: Machine,
  more: Partial<SolidMark> = {},
): void {
  picture.solid({
    id: `${slug}/${id}`,
    shape: 'block',
    ...at,
    width: width * radius,
    depth: depth * radius,
    height: height * radius,
    role: 'link',
    tone: of?.runs === false ? 'idle' : tone,
    shadow: false,
    ...(of && { node: of.id, ...(!of.runs && { opacity: 0.45 }) }),
    ...more,
  });
}

/** A row of tiles that starts beside a machine, oldest first. */
function row(
  site: Site,
  of: Machine,
  [across, ahead]: readonly [number, number],
  tones: readonly string[],
  size: number,
): void {
  tones.forEach((tone, i) =>
    block(
      site,
      `${of.id}-${i}`,
      on(site, across + i * size * 1.16, ahead, of),
      [size, size * 1.3, size * 0.75],
      tone,
      of,
    ),
  );
}

const repeated = (tone: string, count: number): readonly string[] => Array<string>(count).fill(tone);

function link({ picture, slug }: Site, from: Machine, to: Machine, role: Role, double?: number): void {
  picture.link({
    id: `${slug}-${from.id}-${to.id}`,
    from,
    to,
    state: role === 'link' || !from.runs || !to.runs ? 'idle' : 'live',
    role,
    trim: 0.55 * Math.min(from.width, to.width),
    ...(double && { double }),
  });
}

/** The leaders' slots: the first running machine in each group. */
function leaders(slug: Slug, runs: readonly boolean[]): readonly number[] {
  const first = (...slots: readonly number[]): number => slots.find((slot) => runs[slot]) ?? -1;
  if (slug === 'replication') return [first(0, 1, 2, 3)];
  if (slug === 'network-partition') return [first(0, 2, 4, 6), first(1, 3, 5)];
  // No leader is elected without a majority.
  return slug === 'raft-cluster' && runs.filter(Boolean).length * 2 > runs.length ? [first(...runs.keys())] : [];
}

/** The owner of each ring segment while that machine is running. */
const parts = [3, 0, 6, 1, 3, 2, 4, 3, 5, 0, 6, 3, 1, 2, 0, 5, 3, 6];

/** The current segment owners. If a machine is down, its segments pass to the next one clockwise. */
const ownersOf = (machines: readonly Machine[]): readonly (Machine | undefined)[] =>
  parts.map((_, at) =>
    [...parts.slice(at), ...parts.slice(0, at)].map((slot) => machines[slot]).find((machine) => machine?.runs),
  );

const draws: { readonly [slug in Slug]: (site: Site, machines: readonly Machine[]) => void } = {
  'cap-theorem'(site) {
    const corners = [on(site, 0, -0.66), on(site, 0.64, 0.42), on(site, -0.64, 0.42)];
    site.picture.paint({
      form: 'line',
      id: `${site.slug}/triangle`,
      tone: 'link',
      width: 0.05,
      closed: true,
      points: corners,
    });
    // Partition tolerance at the back. While the network is cut, not every request is answered.
    const lamps = [site.isCut ? 'fail' : 'slate', 'ok', site.isCut ? 'slate' : 'ok'];
    corners.forEach((at, i) =>
      block(site, `lamp-${i}`, at, [0.29, 0.29, 0.14], lamps[i]!, undefined, { shape: 'round', shadow: true }),
    );
  },
  'raft-cluster'(site, machines) {
    const leader = machines.find(({ role }) => role === 'leader');
    machines.forEach((machine, i) => {
      if (leader && machine !== leader) link(site, leader, machine, 'leader');
      const tones = ['term-1', 'term-1', 'term-2', 'term-2', 'term-2'];
      row(
        site,
        machine,
        [-0.13, machine === leader ? 0.3 : 0.2],
        tones.slice(0, machine === leader ? 5 : 4 - (i % 2)),
        0.078,
      );
    });
  },
  replication(site, machines) {
    const primary = machines.find(({ role }) => role === 'primary');
    machines.forEach((machine, i) => {
      if (i < 4)
        row(
          site,
          machine,
          [0.27, 0],
          machine === primary ? repeated('follower', 7) : repeated('replica', 7 - (i % 3)),
          0.112,
        );
      else if (primary) link(site, machine, primary, 'link');
    });
  },
  'network-partition'(site, machines) {
    machines.forEach((machine, i) => {
      const leader = machines.find(({ role }, at) => role === 'leader' && at % 2 === i % 2);
      if (leader && machine !== leader) link(site, leader, machine, 'link');
    });
  },
  observability(site, machines) {
    const [collector, ...services] = machines;
    services.slice(1).forEach((service, i) => link(site, services[[0, 0, 2, 3, 3][i]!]!, service, 'link'));
    const signals: readonly (readonly [string, Size, number])[] = [
      ['follower', [0.1, 0.1, 0.07], 6],
      ['replica', [0.08, 0.08, 0.07], 6],
      ['owner-4', [0.22, 0.08, 0.07], 3],
    ];
    signals.forEach(([tone, size, count], lane) => {
      const ahead = 0.02 + lane * 0.22;
      block(site, `lane-${lane}`, on(site, -0.24, ahead), [1.02, 0.15, 0.02], 'lane');
      for (let i = 0; i < count; i++)
        block(site, `signal-${lane}-${i}`, on(site, -0.72 + ((i + 0.5) * 0.94) / count, ahead), size, tone, collector, {
          y: 0.02,
        });
    });
  },
  'service-mesh'(site, [, ...services]) {
    services.forEach((service, i) => {
      block(site, `sidecar-${i}`, on(site, 0.17, 0.12, service), [0.17, 0.17, 0.17], 'leader', service, {
        shape: 'orb',
      });
      for (const next of [i % 3 < 2 ? i + 1 : -1, i < 3 ? i + 3 : -1])
        if (services[next]) link(site, service, services[next], 'leader', 0.05);
    });
  },
  'hash-ring'(site, machines) {
    ownersOf(machines).forEach((owner, at) => {
      const turn = ((at + 0.5) / parts.length) * 2 * Math.PI;
      const place = on(site, 0.74 * Math.sin(turn), -0.74 * Math.cos(turn));
      block(site, `part-${at}`, place, [0.235, 0.2, 0.13], owner?.role ?? 'idle', owner, { turn });
    });
  },
  'load-balancer'(site, [balancer, ...others]) {
    others.forEach((machine, i) => {
      if (balancer) link(site, balancer, machine, i < 4 ? 'follower' : 'link');
      if (i < 4) row(site, machine, [0.2, 0], repeated('client', i % 3 === 0 ? 2 : 3), 0.1);
    });
    for (let i = 0; i < Math.min(8, site.waiting); i++)
      block(site, `waiting-${i}`, on(site, -0.66, 0.02), [0.18, 0.18, 0.05], 'client', undefined, {
        y: i * 0.06 * site.place.radius,
      });
  },
  'message-queue'(site, [broker]) {
    [5, 4, 5].forEach((count, lane) => {
      for (let i = 0; i < count; i++)
        block(
          site,
          `offset-${lane}-${i}`,
          on(site, 0.02 + i * 0.125, (lane - 1) * 0.3),
          [0.105, 0.14, i === count - 1 ? 0.15 : 0.08],
          'leader',
          broker,
        );
    });
  },
};

/** Assigns machines to an island's positions in order. Machines beyond the last position are omitted. */
function machinesOn(
  slug: Slug,
  { x, z, radius }: Place,
  ids: readonly string[],
  runs: readonly boolean[],
): readonly Machine[] {
  const leading = leaders(slug, runs);
  return machineSlots[slug].slice(0, runs.length).map(([across, ahead, role, width], slot) => ({
    id: ids[slot]!,
    x: x + across * radius,
    z: z + ahead * radius,
    runs: runs[slot]!,
    role: leading.includes(slot) ? (slug === 'replication' ? 'primary' : 'leader') : role,
    width: width * radius * (leading.includes(slot) ? 1.12 : 1),
  }));
}

/** A machine's height in world units. A ring server's height reflects how much it owns. */
function heightOf({ slug, machines, place }: Site, machine: Machine): number {
  if (!machine.runs) return 0.05;
  if (slug !== 'hash-ring') return machine.width * 0.42;
  return place.radius * (0.06 + 0.09 * ownersOf(machines).filter((owner) => owner === machine).length);
}

/** Draws a machine's body. One that is down is flat, grey and crossed out. */
function drawBody(site: Site, machine: Machine): void {
  const { id, x, z, runs, role, width } = machine;
  if (runs && role === 'leader') return;
  const { line } = ROLES[role];
  const form: string = ROLES[role].glyph;
  const shape = 'round' as SolidMark['shape'];
  const high = heightOf(site, machine);
  const body = (part: string, more: Partial<SolidMark>): void =>
    site.picture.solid({
      id: `${id}/body${part}`,
      shape,
      x,
      z,
      width,
      height: high,
      role,
      tone: runs ? line : 'idle',
      node: id,
      ...(!runs && { opacity: 0.55 }),
      ...more,
    });
  const discs = form === 'stack' && runs ? (role === 'broker' ? 4 : site.slug === 'replication' ? 2 : 3) : 1;
  for (let i = 0; i < discs; i++)
    body(i === 0 ? '' : `-${i}`, {
      ...(discs > 1 && { height: width * 0.19, y: i * width * 0.21 }),
      ...(form === 'orb' && runs && { shape: 'orb' }),
      ...(form === 'capsule' && { shape: 'capsule', depth: width * 0.26, height: runs ? width * 0.16 : high }),
      ...(site.slug === 'hash-ring' && { shape: 'tile', depth: width * 1.2 }),
      ...((role === 'balancer' || role === 'collector') && runs && { finish: 'hollow' }),
    });
  if (runs) return;
  const arm = Math.min(0.06, width * 0.2);
  for (const side of [1, -1])
    site.picture.paint({
      form: 'line',
      id: `${id}/cross${side}`,
      tone: 'muted',
      width: 0.02,
      over: true,
      points: [-arm, arm].map((by) => ({ x: x + by * side, y: high + 0.01, z: z + by })),
    });
}

/** Cache of drawn islands. They only change when a machine does, and identical marks skip diffing. */
const drawn = new Map<string, { readonly machines: readonly Machine[]; readonly marks: Picture }>();
const mostDrawn = 200;

/** Draws an island's machine bodies and props, and returns the placed machines. */
export function drawMiniature(
  picture: PictureBuilder,
  slug: Slug,
  place: Place,
  ids: readonly string[],
  runs: readonly boolean[],
  waiting: number,
  isCut: boolean,
): readonly Machine[] {
  const key = [slug, place.x, place.z, ids[0], runs.join(), slug === 'load-balancer' ? waiting : isCut].join();
  let known = drawn.get(key);
  if (!known) {
    const machines = machinesOn(slug, place, ids, runs);
    const builder = new PictureBuilder();
    const site = { picture: builder, slug, place, machines, waiting, isCut };
    draws[slug](site, machines);
    for (const machine of machines) drawBody(site, machine);
    if (drawn.size >= mostDrawn) drawn.clear();
    drawn.set(key, (known = { machines, marks: builder.picture() }));
  }
  for (const solid of known.marks.solids) picture.solid(solid);
  for (const paint of known.marks.paints) picture.paint(paint);
  for (const link of known.marks.links) picture.link(link);
  return known.machines;
}
