/** The Share menu's commands in the preview frame. */
import { diagramAt } from '../preview/frame/figures.ts';
import { imageOptions } from './picture.ts';
import type { ImageType } from './picture.ts';

export const toImage = async (figure: number, type: ImageType): Promise<Blob> =>
  (await diagramAt(figure)).toImage(imageOptions(type));

/** Returns whether it was playing. */
export async function setPlaying(figure: number, isPlaying: boolean): Promise<boolean> {
  const diagram = await diagramAt(figure);
  const { playing } = diagram;
  if (playing !== isPlaying) diagram[isPlaying ? 'play' : 'pause']();
  return playing;
}
