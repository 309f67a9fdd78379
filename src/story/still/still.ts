/** Renders one moment with its heading as SVG text, for files, posters and clip frames. No DOM. */
import type { FlatMarks } from '../../scene/flat/marks.ts';
import type { FlatScene } from '../../scene/flat/shapes-2d.ts';
import { svgText } from '../../scene/flat/svg-text.ts';
import type { Scheme } from '../../scene/palette.ts';
import type { Picture } from '../../scene/picture.ts';
import type { Colours } from '../../scene/view.ts';
import type { StillSize } from './still-size.ts';
import { EMPTY_HEADER, HEADER } from '../picture/breakpoints.ts';
import { stackedHeading } from '../picture/subtitle.ts';

/** SVG markup that spans the width of a still. Its origin is its own top left corner. */
export interface Band {
  readonly height: number;
  readonly markup: string;
}

/** The appearance and text of a still. */
export interface StillLook {
  readonly size: StillSize;
  readonly colours: Colours;
  readonly scheme: Scheme;
  /** The heading, also used as the image's accessible name. */
  readonly title: string;
  /** Muted text after the heading. */
  readonly clause: string;
  /** The clause says the settings, so it stands below the heading, where it always fits. */
  readonly isStacked?: boolean;
  /** What the diagram's `hide` names. An image obeys `heading`, `readouts` and `captions`. */
  readonly hidden?: ReadonlySet<string>;
  /** The image's text alternative. */
  readonly description: string;
  /** BCP 47. */
  readonly language: string;
  readonly rightToLeft: boolean;
  /** Fills the area behind the panel's rounded corners. Defaults to transparent. */
  readonly background?: string;
  /** Content below the picture. */
  readonly footer?: Band;
  /** The footer makes the image taller. Otherwise the picture shrinks to make room. */
  readonly grows?: boolean;
}

const movedDown = ({ markup }: Band, y: number): string => `<g transform="translate(0 ${y})">${markup}</g>`;

/** Adds a band at the bottom. */
export function withBand(look: StillLook, band: Band): StillLook {
  const { footer } = look;
  if (!footer) return { ...look, footer: band };
  const markup = footer.markup + movedDown(band, footer.height);
  return { ...look, footer: { height: footer.height + band.height, markup } };
}

/** The size of the whole image, in px. */
export function imageSize({ size, footer, grows }: StillLook): { readonly width: number; readonly height: number } {
  const added = grows && footer ? (footer.height * size.width) / size.laid.width : 0;
  return { width: size.width, height: size.height + Math.round(added) };
}

/** The title, where the clause goes, and the height of the strip that the picture leaves free. */
export function headingOf({ title, clause, isStacked, size, hidden }: StillLook) {
  if (hidden?.has('heading')) return { title: '', clause: '', strip: EMPTY_HEADER };
  return isStacked
    ? { title, clause: '', ...stackedHeading(clause, size.laid.width) }
    : { title, clause, strip: HEADER };
}

/**
 * Renders a picture as SVG source. The output is identical in every environment.
 *
 * @param picture - Must be drawn for the size's layout: `tall` on phones.
 */
export function stillSvg(picture: Picture, marks: readonly FlatMarks[], look: StillLook, scene?: FlatScene): string {
  const { size, colours, scheme, title, description, language, rightToLeft, background, footer } = look;
  const { grows = false } = look;
  const heading = headingOf(look);
  const frame = { ...size.laid, inset: { top: heading.strip, right: 0, bottom: 0, left: 0 } };
  return svgText({ picture, frame, colours, scheme }, marks, {
    scene,
    background,
    ...(footer && {
      footer: { ...footer, grows, markup: movedDown(footer, frame.height - (grows ? 0 : footer.height)) },
    }),
    title,
    description,
    language,
    size: imageSize(look),
    badgesOnly: size.tall,
    font: 'Inter, ui-sans-serif, system-ui, sans-serif',
    panel: { ...heading, rightToLeft },
  });
}
