/** Everything that `Preview.call()` can run in the frame. Arguments and results must survive structured cloning. */
import { reset, setTheme, show } from './page.ts';
import { reveal, seek, state } from './playback.ts';

export const commands = {
  show,
  reset,
  setTheme,
  seek,
  reveal,
  state,
};

export type Commands = typeof commands;
