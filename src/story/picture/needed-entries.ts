/** The rule for the legend above a picture: it lists what is drawn, looks like its glyph, and has no label. */
import { PACKET_GLYPHS } from '../../scene/glyphs.ts';
import { says } from '../../scene/layout/says.ts';
import type { LaidText } from '../../scene/layout/text.ts';
import type { PacketMark, PacketShape, Picture, Role } from '../../scene/picture.ts';
import { ROLES } from '../../scene/roles.ts';
import type { LegendEntry } from './legend.ts';

/** A picture as the reader sees it. */
export interface Sight {
  readonly picture: Picture;
  readonly texts: readonly LaidText[];
  /** The messages that get a label at this width. */
  readonly labelled: readonly PacketMark[];
}

/** Records come in many finishes and lengths, which share one glyph. */
const glyphOf = (shape: string): string =>
  PACKET_GLYPHS[shape as PacketShape] ?? (shape.includes('record') ? 'record' : shape);

const shapeOf = ({ body, shape }: PacketMark): string => body ?? shape;

/** The key's colour is neutral, so a glyph in it stands for a shape in any colour. */
const hasColour = ({ role }: LegendEntry, tone: string): boolean =>
  role === 'key' || tone.replace(/-body$/, '') === ROLES[role].line;

function isLike(entry: LegendEntry, mark: { readonly role: Role; readonly tone?: string }, shape: string): boolean {
  const { form, glyph } = ROLES[entry.role];
  const glyphs = entry.shape ? [glyphOf(entry.shape)] : [form, glyph];
  return hasColour(entry, mark.tone ?? ROLES[mark.role].line) && (!!entry.isColour || glyphs.includes(glyphOf(shape)));
}

/** A role that has a sign, such as the cross of a crash, is known by it on any body. */
function hasNode(entry: LegendEntry, { nodes }: Picture): boolean {
  return nodes.some((node) => {
    const { form, badge } = ROLES[node.role];
    if (!entry.shape) return node.role === entry.role && (!!badge || isLike(entry, node, node.body ?? form));
    const shape = entry.shape === 'stopwatch' && node.timer ? entry.shape : (node.body ?? form);
    return !entry.isColour && isLike(entry, node, shape);
  });
}

/** One label names all messages of a kind. */
const hasUnlabelledMessage = (entry: LegendEntry, { picture, labelled }: Sight): boolean =>
  picture.packets.some(
    (packet) =>
      isLike(entry, packet, shapeOf(packet)) &&
      !labelled.some(({ role, shape }) => role === packet.role && shape === packet.shape),
  );

const hasLine = (entry: LegendEntry, { links, paints }: Picture): boolean =>
  paints.some(({ tone }) => hasColour(entry, tone)) ||
  links.some(({ role, state }) => state === 'live' && hasColour(entry, ROLES[role].line));

function isDrawn(entry: LegendEntry, sight: Sight): boolean {
  const { picture } = sight;
  if (entry.line) return hasLine(entry, picture);
  return (
    hasNode(entry, picture) ||
    hasUnlabelledMessage(entry, sight) ||
    picture.solids.some((solid) => isLike(entry, solid, solid.body ?? solid.shape)) ||
    (!!entry.isColour && hasLine(entry, picture))
  );
}

const isNamed = ({ label }: LegendEntry, { texts }: Sight): boolean =>
  texts.some(({ text, caption = '' }) => says(text + caption, label));

const isNeeded = (entry: LegendEntry, sight: Sight): boolean => isDrawn(entry, sight) && !isNamed(entry, sight);

/**
 * The labels of the entries to list.
 *
 * @param kept - Those that stay whatever the picture shows. Messages come and go during play, and their entries must not.
 */
export const neededLabels = (entries: readonly LegendEntry[], sight: Sight, kept: readonly string[] = []): string[] =>
  entries.filter((entry) => kept.includes(entry.label) || isNeeded(entry, sight)).map(({ label }) => label);
