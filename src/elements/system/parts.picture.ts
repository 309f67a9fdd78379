/** Draws a system's parts: a body for each kind, workers as slots that fill, and waiting requests as a pile. */
import type { NodeConfig } from '../../models/system/config.ts';
import { isOverloaded } from '../../models/system/measures/rates.ts';
import { CUP, cup } from '../../scene/kits/cup.ts';
import { heap, heapForm, heapHeight } from '../../scene/kits/heap.ts';
import { slotGrid, slotGridSize } from '../../scene/kits/slot-grid.ts';
import { cornersAt, tray } from '../../scene/kits/tray.ts';
import type { Floor, NodeMark, PictureBuilder, Role } from '../../scene/picture.ts';
import { TOKEN } from '../../scene/shapes.ts';
import { columnsOf, isPile, ORB, panelDepth } from './footprints.ts';
import type { Layout } from './layout.ts';
import type { Part } from './moment.ts';
import { shows } from '../../story/picture/layers.ts';
import type { SystemMoment } from './system.types.ts';

/** Busy workers as displayed. An individually drawn request appears to stay longer than it really did. */
const busyAt = ({ node, held }: Part, replica: number): number =>
  Math.max(node.replicas[replica]?.busy ?? 0, held[replica] ?? 0);

const busyIn = (part: Part): number => part.node.replicas.reduce((sum, _, at) => sum + busyAt(part, at), 0);

type Replicas = Part['node']['replicas'];

const isFrozen = (replicas: Replicas): boolean =>
  replicas.length > 0 && replicas.every(({ frozenSinceUs }) => frozenSinceUs !== null);

/** Distributes replicas evenly over the rows, in order. */
const spread = (replicas: Replicas, rows: number): readonly Replicas[] =>
  Array.from({ length: rows }, (_, row) =>
    replicas.filter((_each, at) => Math.floor((at * rows) / replicas.length) === row),
  );

/**
 * The replicas in each row. If there are more replicas than rows, each row represents several. Failed replicas get
 * their own rows, in proportion to their number but at least one, so that they stay visible.
 */
function rowsOf(replicas: Replicas, rows: number): readonly Replicas[] {
  const works = ({ up, frozenSinceUs }: Replicas[number]): boolean => up && frozenSinceUs === null;
  const well = replicas.filter(works);
  if (replicas.length <= rows || well.length === 0 || well.length === replicas.length) return spread(replicas, rows);
  const wellRows = Math.max(1, Math.min(rows - 1, Math.round((rows * well.length) / replicas.length)));
  return [
    ...spread(well, wellRows),
    ...spread(
      replicas.filter((replica) => !works(replica)),
      rows - wellRows,
    ),
  ];
}

const isOut = ({ node, config }: Part): boolean => config.kind !== 'clients' && node.replicas.every(({ up }) => !up);

export function drawPart(moment: SystemMoment, layout: Layout, part: Part, picture: PictureBuilder): void {
  const { config, node, place } = part;
  if (node.isOver || isOverloaded(moment.state, part.at, moment.nowUs))
    picture.paint({
      form: 'glow',
      id: `${config.id}/over`,
      tone: 'warn-body',
      at: place,
      radius: 0.9 + Math.max(place.form.width, place.form.depth),
      opacity: 1,
    });
  bodies[config.kind](moment, layout, part, picture);
  if (config.kind !== 'clients' && config.kind !== 'queue') drawWaiting(moment, layout, part, picture);
}

type Draw = (moment: SystemMoment, layout: Layout, part: Part, picture: PictureBuilder) => void;

/** The selectable mark for a part, with its screen reader text. */
function nodeMark(
  moment: SystemMoment,
  part: Part,
  at: Floor,
  more: Partial<NodeMark> & { readonly role: Role },
): NodeMark {
  const { config, read } = part;
  const { text, selected, name } = moment;
  return {
    id: config.id,
    ...at,
    inlay: name(config.id),
    caption: '',
    spoken: text('system.spoken', { busy: read.busy, workers: read.workers, waiting: read.waiting }),
    ...(selected === config.id && { selected: true }),
    ...more,
  };
}

/** Draws a part's name in the space that the layout reserved, with an optional badge. */
function nameAt(
  { isNamedBelow, spot, cards }: Layout,
  { at, config, place }: Part,
  text: string,
  picture: PictureBuilder,
  badge = '',
): void {
  const { x, z, form } = place;
  if (cards) {
    // The card already shows the name.
    const line = badge !== '' && cards.badges[at];
    if (line) picture.label({ ...line, text: badge });
    return;
  }
  const isBelow = isNamedBelow[at] === true;
  picture.label({
    id: `${config.id}/name`,
    node: config.id,
    at: isBelow ? { x, y: 0, z: z + form.depth / 2 - spot.z } : { x: x + form.width / 2 - spot.x, y: 0, z },
    text,
    role: 'text',
    priority: 44,
    side: isBelow ? 'below' : 'right',
    ground: badge === '' ? 'rim' : 'pill',
    ...(badge !== '' && { badge }),
  });
}

/** Plain bodies for parts whose name does not fit, to avoid drawing a blank name disc. */
const plain = {
  client: { shape: 'rounded-square', discs: 1, height: 0.34 },
  database: { shape: 'round', discs: 3, height: 0.21 },
  external: { shape: 'round', discs: 1, height: 0.3 },
} as const;

/** Draws a body with its name on it if that fits, or otherwise next to it. */
function standing(
  moment: SystemMoment,
  layout: Layout,
  part: Part,
  at: Floor,
  role: keyof typeof plain,
  picture: PictureBuilder,
): void {
  const { config } = part;
  const scale = layout.isCrowded ? 0.85 : 1;
  const isDown = isOut(part);
  const mark = nodeMark(moment, part, at, { role: isDown ? 'crashed' : role, scale });
  if (layout.isOn(config)) return picture.node(mark);
  const { shape, height } = plain[role];
  // Two discs are enough at small sizes.
  const discs = Math.min(plain[role].discs, layout.isCrowded ? 2 : 3);
  picture.node({ ...mark, inlay: '', ...(!isDown && { body: 'none' }) });
  for (let disc = 0; disc < (isDown ? 0 : discs); disc += 1)
    picture.solid({
      id: `${config.id}/body-${disc}`,
      shape,
      ...at,
      y: disc * (height + 0.02) * scale,
      width: 2 * TOKEN.radius * scale,
      height: height * scale,
      role,
      node: config.id,
    });
  nameAt(layout, part, moment.name(config.id), picture);
}

/** Shows busy workers as a ring, for parts too small for slots. */
function drawBusy(part: Part, picture: PictureBuilder): void {
  const { config, place, read, node } = part;
  const share = read.workers === 0 ? 0 : Math.min(1, busyIn(part) / read.workers);
  const ring = { form: 'ring', at: place, radius: place.form.width / 2 - 0.04, width: 0.07 } as const;
  picture.paint({ ...ring, id: `${config.id}/workers`, tone: 'grid' });
  if (share > 0)
    picture.paint({
      ...ring,
      id: `${config.id}/busy`,
      tone: read.busy >= read.workers || node.isOver ? 'warn-body' : 'client',
      to: share,
    });
}

const composite = ({ place }: Part): Pick<NodeMark, 'inlay' | 'body' | 'scale'> => ({
  inlay: '',
  body: 'none',
  scale: Math.min(place.form.width, place.form.depth) / 1.1,
});

const bodies: { readonly [kind in NodeConfig['kind']]: Draw } = {
  clients(moment, layout, part, picture) {
    standing(moment, layout, part, part.place, 'client', picture);
  },
  service(moment, layout, part, picture) {
    const { isDown } = layout;
    const { config, place, node } = part;
    const { form, x, z } = place;
    picture.node(nodeMark(moment, part, place, { role: isOut(part) ? 'crashed' : 'service', ...composite(part) }));
    if (layout.isCrowded) {
      if (shows(moment, 'workers')) drawBusy(part, picture);
      const isIdle = isOut(part) || isFrozen(node.replicas);
      picture.solid({
        id: `${config.id}/replica-0`,
        shape: 'orb',
        x,
        z,
        width: 0.78,
        height: 0.78,
        role: isOut(part) ? 'idle' : 'service',
        node: config.id,
        ...(isIdle && { tone: 'idle' }),
      });
      nameAt(layout, part, moment.name(config.id), picture);
      return;
    }
    tray(picture, {
      id: `${config.id}/ground`,
      x,
      z,
      width: form.width,
      depth: form.depth,
      corner: 0.22,
      edge: moment.selected === config.id ? 'accent' : 'grid',
    });
    const grid = slotGridSize(form.slots, 2);
    const hasSlots = shows(moment, 'workers');
    const replicas = node.replicas.filter(({ isLeaving }) => !isLeaving);
    for (const [row, group] of rowsOf(replicas, form.rows).entries()) {
      const up = group.filter((replica) => replica.up);
      const busy =
        group.reduce((sum, replica) => sum + busyAt(part, node.replicas.indexOf(replica)), 0) /
        Math.max(1, group.length * config.workers);
      const aside = (row - (form.rows - 1) / 2) * ((isDown ? form.width - 0.16 : form.depth - 0.16) / form.rows);
      const orb = isDown
        ? { x: x + aside, z: z - form.depth / 2 + ORB + 0.08 }
        : { x: x - form.width / 2 + ORB + 0.1, z: z + aside };
      const slots = isDown
        ? { x: x + aside, z: z + form.depth / 2 - grid.depth / 2 - 0.08 }
        : { x: x + form.width / 2 - grid.width / 2 - 0.1, z: z + aside };
      picture.solid({
        id: `${config.id}/replica-${row}`,
        shape: 'orb',
        ...orb,
        ...(!hasSlots && (isDown ? { z } : { x })),
        width: 2 * ORB,
        height: 2 * ORB,
        role: up.length === 0 ? 'idle' : 'service',
        node: config.id,
        ...(group.length > 1 && { text: `×${group.length}` }),
        ...((up.length === 0 || isFrozen(up)) && { tone: 'idle' }),
      });
      if (hasSlots)
        slotGrid(picture, {
          id: `${config.id}/slots-${row}`,
          ...slots,
          slots: form.slots,
          taken: Math.round(busy * form.slots + (busy > 0 ? 0.35 : 0)),
          isFull: group.length > 0 && group.every((replica) => replica.busy >= config.workers),
          dim: up.length === 0,
          node: config.id,
        });
    }
    const shown = moment.name(config.id);
    nameAt(layout, part, config.replicas > 1 ? `${shown} × ${config.replicas}` : shown, picture);
  },
  cache(moment, layout, part, picture) {
    const { config, place, read } = part;
    picture.node(nodeMark(moment, part, place, { role: isOut(part) ? 'crashed' : 'cache', ...composite(part) }));
    cup(picture, {
      id: config.id,
      ...place,
      fill: read.fill ?? 0,
      dim: isOut(part),
      node: config.id,
      scale: place.form.width / 2 / CUP.radius,
    });
    const hits = read.hitShare === null ? '' : moment.text('system.hits', { percent: Math.round(read.hitShare * 100) });
    nameAt(layout, part, moment.name(config.id), picture, layout.isCrowded ? '' : hits);
  },
  database(moment, layout, part, picture) {
    const { config, place, read } = part;
    const { form, x, z } = place;
    if (layout.isCrowded) {
      if (shows(moment, 'workers')) drawBusy(part, picture);
      standing(moment, layout, part, place, 'database', picture);
      return;
    }
    if (!shows(moment, 'workers')) {
      const bare = { ...part, place: { ...place, form: { ...form, depth: 1.2 } } };
      return standing(moment, layout, bare, place, 'database', picture);
    }
    const rows = form.slots > 10 ? 3 : 2;
    const grid = slotGridSize(form.slots, rows);
    standing(moment, layout, part, { x, z: z - form.depth / 2 + 0.58 }, 'database', picture);
    slotGrid(picture, {
      id: `${config.id}/slots`,
      x,
      z: z + form.depth / 2 - grid.depth / 2,
      slots: form.slots,
      rows,
      taken: read.workers === 0 ? 0 : Math.ceil((busyIn(part) / read.workers) * form.slots),
      isFull: read.busy >= read.workers,
      dim: isOut(part),
      node: config.id,
    });
  },
  queue(moment, layout, part, picture) {
    const { config, place, read } = part;
    const { form, x, z } = place;
    picture.node(nodeMark(moment, part, place, { role: isOut(part) ? 'crashed' : 'queue', ...composite(part) }));
    tray(picture, { id: `${config.id}/lane`, x, z, width: form.width, depth: form.depth, corner: 0.1 });
    const pitch = (form.width - 0.12) / form.slots;
    const inside = read.inside;
    // Each additional tile represents twice as many messages.
    const filled = inside === 0 ? 0 : Math.min(form.slots, 1 + Math.floor(Math.log2(inside)));
    for (let at = 0; at < form.slots; at += 1) {
      const isFull = form.slots - at <= filled;
      picture.solid({
        id: `${config.id}/message-${isFull ? at : `free-${at}`}`,
        shape: 'tile',
        x: x - form.width / 2 + 0.06 + (at + 0.5) * pitch,
        z,
        y: isFull ? 0.004 : 0,
        width: pitch * 0.8,
        depth: form.depth - 0.14,
        height: isFull ? 0.24 : 0,
        role: isFull ? 'client' : 'link',
        shadow: false,
        node: config.id,
        ...(!isFull && { finish: 'outline', opacity: 0.8 }),
      });
    }
    nameAt(
      layout,
      part,
      moment.name(config.id),
      picture,
      inside > 1 && !layout.isCrowded ? moment.text('system.inside', { count: inside }) : '',
    );
  },
  external(moment, layout, part, picture) {
    const { config, place } = part;
    const { form, x, z } = place;
    picture.paint({
      form: 'line',
      id: `${config.id}/fence`,
      tone: 'link',
      width: 0.035,
      dash: 'dash',
      closed: true,
      points: cornersAt(x, z, form.width, form.depth, 0.4),
    });
    standing(moment, layout, part, place, 'external', picture);
  },
};

/** Total cubes across all piles, to stay within a scene's budget of 30,000 triangles. */
const most = { waiting: 200, crowded: 80 } as const;

/** Draws the pile of waiting requests in front of a part. */
function drawWaiting(
  { state, text }: SystemMoment,
  { isCrowded, cards }: Layout,
  { config, place, read }: Part,
  picture: PictureBuilder,
): void {
  if (read.waiting < 1) return;
  const columns = columnsOf(config, cards ? Infinity : state.config.nodes.length);
  const piles = state.nodes.filter(({ waiting }) => waiting > 0).length;
  const count = Math.min(read.waiting, Math.ceil((isCrowded ? most.crowded : most.waiting) / piles));
  const isLong = (read.longestWait ?? 0) > 3 * (config.timeUs / 1000);
  heap(picture, {
    id: `${config.id}/waiting`,
    ...place.heap,
    count,
    longest: isLong ? Math.ceil(count / 4) : 0,
    columns,
    isBare: !isPile(read.waiting),
    node: config.id,
  });
  if (!isPile(read.waiting)) return;
  // On a card, the name is below the pile. If a status panel is above it, only the number fits.
  const isAbove = cards && panelDepth(config) === 0;
  picture.label({
    id: `${config.id}/waiting`,
    node: config.id,
    at: isAbove
      ? { ...place.heap, y: heapHeight(count, columns) }
      : { ...place.heap, y: 0, z: place.heap.z + heapForm(columns).deep * 0.11 },
    text: cards && !isAbove ? String(read.waiting) : text('system.waiting', { count: read.waiting }),
    brief: String(read.waiting),
    role: 'text',
    priority: 38,
    side: isAbove ? 'above' : 'below',
    ground: 'pill',
    small: isCrowded,
  });
}
