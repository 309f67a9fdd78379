/** Everything that `Preview.call()` can run in the frame. Arguments and results must survive structured cloning. */
import { setPlaying, toImage } from '../../share/frame.ts';
import { reset, setTheme, show } from './page.ts';
import { reveal, seek, state } from './playback.ts';

export const commands = {
  show,
  reset,
  setTheme,
  seek,
  reveal,
  setPlaying,
  toImage,
  state,
};

export type Commands = typeof commands;
