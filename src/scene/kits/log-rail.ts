/** A log, as upright records on a rail. */
import { defineBody } from '../bodies/body.ts';
import type { BodyName } from '../bodies/body.ts';
import { record as recordParts } from '../bodies/cargo.ts';
import { box } from '../bodies/parts.ts';
import { solidOf } from '../bodies/prop.ts';
import type { Floor, PictureBuilder, Role } from '../picture.ts';

/** At size 1: the width and height of a record, the gap between two, and the height of a rail. */
const RECORD = { side: 0.56, gap: 0.08, rail: 0.1 } as const;

export interface LogRecord {
  /** Its number in the log. Clicking it selects the entry `<rail>:<position>`. */
  readonly position: number;
  /** `solid`: final. `half` and `pale`: not yet. `wrong`: tilted and crossed out. `missing`: a dashed outline. `gap`: nothing. */
  readonly look: 'solid' | 'half' | 'pale' | 'wrong' | 'missing' | 'gap';
  readonly text: string;
  readonly role: Role;
  readonly tone?: string;
  /** Overrides the rail's, to fit a longer text. */
  readonly width?: number;
}

/** `x` is the rail's left end. */
export interface LogRail extends Floor {
  readonly id: string;
  readonly length: number;
  /** The node that it belongs to, whose name may then hang below it. */
  readonly node?: string;
  /** Scales the records. Defaults to 1. */
  readonly size?: number;
  /** The width of a record at size 1. */
  readonly width?: number;
  readonly records: readonly LogRecord[];
}

/** The distance from one record to the next. */
export const pitchOf = ({ width = RECORD.side, size = 1 }: Pick<LogRail, 'width' | 'size'>): number =>
  (width + RECORD.gap) * size;

/** The width of a record with room for this many digits on a phone. */
export const widthFor = (digits: number): number => Math.max(RECORD.side, 0.06 + 0.24 * digits);

/** Each width is a body of its own, because bodies scale evenly. */
export function recordBody(look: Exclude<LogRecord['look'], 'gap'>, width: number = RECORD.side): BodyName {
  if (look === 'missing') return look;
  const paper = look === 'solid' ? 0 : look === 'half' ? 0.22 : 0.44;
  const rounded = Math.round(width * 100) / 100;
  return defineBody(`${look === 'wrong' ? 'pale' : look}-record-${rounded}`, () => recordParts(rounded, paper));
}

export function logRail(picture: PictureBuilder, rail: LogRail): void {
  const { id, z, length, size = 1 } = rail;
  const y = RECORD.rail;
  const rounded = length.toFixed(1);
  const body = defineBody(`rail-${rounded}`, () => box('tone', +rounded + 0.1, y, 0.6));
  // Slightly behind its records, so that the 2D view paints it first.
  picture.prop({
    id: `${id}/rail`,
    body,
    x: rail.x + length / 2,
    z: z - 0.01,
    role: 'link',
    tone: 'plate-edge',
    opacity: 0.55,
    // The shadow of so flat a thing would stick out beside the records like a stub.
    shadow: false,
    ...(rail.node && { node: rail.node }),
  });
  const { height, depth } = solidOf({ id, body: recordBody('solid'), role: 'link', x: 0, z, size });
  const room = { x: rail.x + length / 2, z, width: length, depth, height: y + 1.15 * height };
  picture.room({ id: `${id}/rail/room`, ...room, ...(rail.node && { node: rail.node }) });
  let left = rail.x;
  for (const { position, look, text, role, tone, width = rail.width ?? RECORD.side } of rail.records) {
    const pitch = pitchOf({ width, size });
    const x = (left += pitch) - pitch / 2;
    if (look === 'gap') continue;
    const entry = `${id}:${position}`;
    // An outline has its own id, so that the record which replaces it drops into place.
    const isMissing = look === 'missing';
    picture.prop({
      id: `${id}/${position}${isMissing ? '/missing' : ''}`,
      body: recordBody(look, width),
      text,
      role,
      x,
      y,
      z,
      size,
      ...(tone && { tone }),
      ...(!isMissing && { entry }),
      ...(look === 'wrong' && { roll: 0.2 }),
    });
    if (look === 'wrong')
      picture.prop({
        id: `${id}/${position}/cross`,
        entry,
        body: 'cross',
        role: 'fail',
        x: x + 0.05,
        y: y + 0.52 * size,
        z: z + 0.1,
        size: 0.72 * size,
      });
  }
}
