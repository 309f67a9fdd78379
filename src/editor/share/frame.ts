/** The Share menu's commands in the preview frame. */
import type { ImageOptions } from '../../elements/base/sharing/picture-export.ts';
import { diagramAt } from '../preview/frame/figures.ts';

/** A PNG is for slides and posts, even if it is made on a phone. An SVG has the same layout. */
const widths = { png: 1720, svg: 860 };

export const toImage = async (figure: number, type: NonNullable<ImageOptions['type']>): Promise<Blob> =>
  (await diagramAt(figure)).toImage({ type, width: widths[type] });

/** Returns whether it was playing. */
export async function setPlaying(figure: number, isPlaying: boolean): Promise<boolean> {
  const diagram = await diagramAt(figure);
  const { playing } = diagram;
  if (playing !== isPlaying) diagram[isPlaying ? 'play' : 'pause']();
  return playing;
}
