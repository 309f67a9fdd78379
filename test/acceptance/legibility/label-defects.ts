/** Finds label defects in a picture: text that overlaps, is next to the wrong body, is truncated or is missing. */
import { formOf } from '../../../src/scene/node-body.ts';
import { boxAround, nodeBox, overlaps, solidBox } from '../../../src/scene/layout/boxes.ts';
import type { Box } from '../../../src/scene/layout/boxes.ts';
import type { LaidText } from '../../../src/scene/layout/labels.ts';
import { awayFrom, waysOf } from '../../../src/scene/layout/link-paths.ts';
import { PRIORITIES } from '../../../src/scene/marks/priority.ts';
import { ROLES } from '../../../src/scene/roles.ts';
import type { Seen } from './moments.ts';

export interface LabelDefect {
  readonly kind: 'covered' | 'astray' | 'cut' | 'clipped' | 'nameless' | 'blank' | 'wide' | 'missing';
  readonly what: string;
}

const say = ({ key, text, caption, badge }: LaidText): string =>
  `“${[text, caption?.trim(), badge].filter(Boolean).join(' ')}” (${key})`;

/** The distance between two boxes in px, or 0 if they touch. */
const gap = (a: Box, b: Box): number =>
  Math.hypot(Math.max(0, a.left - b.right, b.left - a.right), Math.max(0, a.top - b.bottom, b.top - a.bottom));

/** The bounding boxes that a label could appear to refer to, each with its node. */
function bodies({ picture, camera }: Seen): readonly { readonly of: string; readonly box: Box }[] {
  return [
    ...picture.nodes
      .filter((node) => formOf(node) !== 'none')
      .map((node) => ({ of: node.id, box: nodeBox(camera, node) })),
    ...picture.solids.flatMap((solid) =>
      solid.node === undefined || solid.finish === 'outline' ? [] : [{ of: solid.node, box: solidBox(camera, solid) }],
    ),
  ];
}

function covered({ layout: { texts } }: Seen): LabelDefect[] {
  return texts.flatMap((one, at) =>
    texts
      .slice(at + 1)
      .filter((other) => overlaps(one, other, -1))
      .map((other) => ({ kind: 'covered' as const, what: `${say(one)} and ${say(other)}` })),
  );
}

/** Labels that are closer to another node than to their own. */
function astray(seen: Seen): LabelDefect[] {
  const all = bodies(seen);
  return seen.layout.texts.flatMap((text): LabelDefect[] => {
    // A line shows what a text belongs to.
    if (text.leader || (text.kind !== 'name' && text.kind !== 'plain')) return [];
    const mark = seen.picture.labels.find(({ id }) => text.key === `label/${id}`);
    const of = mark ? mark.node : text.key.startsWith('node/') ? text.id : undefined;
    if (of === undefined) return [];
    const { x, y } = seen.camera.project(mark?.at ?? { x: 0, y: 0, z: Infinity });
    const beside = mark ? gap(text, boxAround(x, y, 18, 18)) : Infinity;
    const own = Math.min(beside, ...all.filter((body) => body.of === of).map(({ box }) => gap(text, box)));
    const other = all
      .filter((body) => body.of !== of)
      .map((body) => ({ of: body.of, away: gap(text, body.box) }))
      .sort((a, b) => a.away - b.away)[0];
    return other && other.away < own - 1
      ? [{ kind: 'astray', what: `${say(text)} of ${of} is ${Math.round(own - other.away)} px nearer to ${other.of}` }]
      : [];
  });
}

/** Link labels that are closer to another link than to their own. */
function offLink({ picture, camera, layout: { texts } }: Seen): LabelDefect[] {
  const ways = waysOf(picture, camera);
  return picture.labels.flatMap((label): LabelDefect[] => {
    const text = texts.find(({ key }) => key === `label/${label.id}`);
    const own = ways.find(({ id }) => id === label.link);
    const nearer = text && own && ways.find((way) => awayFrom(way, text) < awayFrom(own, text) - 1);
    return nearer ? [{ kind: 'astray', what: `${say(text)} of ${own.id} is nearer to ${nearer.id}` }] : [];
  });
}

function cut({ layout: { texts }, camera: { frame } }: Seen): LabelDefect[] {
  const { inset, width, height } = frame;
  return texts
    .filter(
      ({ text, left, right, top, bottom }) =>
        text.endsWith('…') ||
        left < inset.left ||
        right > width - inset.right ||
        top < inset.top - 6 ||
        bottom > height,
    )
    .map((text) => ({ kind: 'cut', what: say(text) }));
}

/** A text without its spaces and line breaks. */
const bare = (text: string): string => text.replace(/\s/g, '');

/** Nodes whose name is not shown in full. */
function nameless({ picture, layout: { texts } }: Seen): LabelDefect[] {
  const written = (id: string, name: string): boolean => {
    const labels = picture.labels.filter(({ node }) => node === id).map((label) => `label/${label.id}`);
    return texts.some((each) => (each.id === id || labels.includes(each.key)) && bare(each.text).includes(bare(name)));
  };
  return picture.nodes
    .filter(({ id, inlay, caption }) => (inlay || caption) !== '' && !written(id, inlay || caption))
    .map(({ id, inlay, caption, role }) => ({
      kind: 'nameless',
      what: `${inlay || caption} (${id})${ROLES[role].crossed ? ', crossed' : ''}`,
    }));
}

/** Truncated names on a ring. A trailing number, a last segment, an initial or a unique prefix is acceptable there. */
function clipped({ picture, layout: { texts } }: Seen): LabelDefect[] {
  const names = new Map([
    ...picture.rings.flatMap(({ arcs }) => arcs.map(({ id, letter }): [string, string] => [`arc/${id}`, letter])),
  ]);
  const isWhole = ({ text }: LaidText, name: string): boolean =>
    text === name ||
    (/^\d+$/.test(text) && name.endsWith(text)) ||
    /[-_.:/ ]/.test(name.at(-text.length - 1) ?? '') ||
    [...text].length === 1 ||
    (name.startsWith(text) && [...names.values()].every((other) => other === name || !other.startsWith(text)));
  return texts.flatMap((text): LabelDefect[] => {
    const name = names.get(text.key);
    return name === undefined || isWhole(text, name) ? [] : [{ kind: 'clipped', what: `${say(text)} of ${name}` }];
  });
}

/** Tiles whose text is missing while other tiles show theirs, and text that is wider than its tile. */
function tiles({ picture, camera, layout: { texts } }: Seen): LabelDefect[] {
  const written = new Map(texts.map((text) => [text.key, text]));
  const solids = picture.solids.filter(({ text }) => text !== undefined && text !== '');
  const some = solids.some(({ id }) => written.has(`solid/${id}`));
  return solids.flatMap((solid): LabelDefect[] => {
    const text = written.get(`solid/${solid.id}`);
    const box = solidBox(camera, solid);
    // Of overlapping tiles, only one needs to show its text.
    if (!text && texts.some((other) => overlaps(other, box, -2))) return [];
    if (!text) return some ? [{ kind: 'blank', what: `${solid.text} on ${solid.id}` }] : [];
    return text.right - text.left > box.right - box.left ? [{ kind: 'wide', what: `${say(text)} on ${solid.id}` }] : [];
  });
}

const missing = ({ picture, layout: { hidden } }: Seen): LabelDefect[] =>
  picture.labels
    .filter(({ id, priority }) => PRIORITIES[priority] >= PRIORITIES.fact && hidden.includes(id))
    .map(({ id, text }) => ({ kind: 'missing', what: `“${text}” (${id})` }));

/** Labels on a node. Values belong there. */
function onNodes({ picture, camera, layout: { texts } }: Seen): LabelDefect[] {
  const nodes = picture.nodes.filter((node) => formOf(node) !== 'none');
  return texts
    .filter(({ kind, tone }) => kind !== 'digit' && !tone.endsWith('ink'))
    .flatMap((text) =>
      nodes
        .filter((node) => overlaps(text, nodeBox(camera, node), -2))
        .map(({ id }) => ({ kind: 'covered' as const, what: `${say(text)} on ${id}` })),
    );
}

/** Labels over the middle of a sign that says how a request went. */
export function onSigns({ picture, camera, layout: { texts } }: Seen): LabelDefect[] {
  return picture.solids
    .filter(({ body }) => /^(?:no-entry|tick|cross)$/.test(body ?? ''))
    .flatMap((sign) => {
      const box = solidBox(camera, sign);
      return texts
        .filter((text) => overlaps(text, box, -(box.right - box.left) / 4))
        .map((text) => ({ kind: 'covered' as const, what: `${say(text)} on ${sign.id}` }));
    });
}

/** Labels that cover a node or another label, or leave the stage. */
export const collisionsOf = (seen: Seen): readonly LabelDefect[] => [...onNodes(seen), ...covered(seen), ...cut(seen)];

export const defectsOf = (seen: Seen): readonly LabelDefect[] => [
  ...covered(seen),
  ...astray(seen),
  ...offLink(seen),
  ...cut(seen),
  ...clipped(seen),
  ...nameless(seen),
  ...tiles(seen),
  ...missing(seen),
];
