/** Everything that `Preview.call()` can run in the frame. Arguments and results must survive structured cloning. */
import {
  captionNow,
  isPlayedWith,
  play,
  recentEvents,
  recordCommand,
  restoreFocus,
  setRecording,
} from '../../panels/record/frame.ts';
import { triedFault } from '../../panels/record/tried-fault.ts';
import { showTrial } from '../../panels/review/frame.ts';
import { setPlaying, shown } from '../../share/frame.ts';
import { show } from './page.ts';
import { isAtRow, reveal, seek, showRow, showStep, state } from './playback.ts';
import { embed, setTheme, setView } from './surroundings.ts';

export const commands = {
  show,
  embed,
  showStep,
  showRow,
  isAtRow,
  setTheme,
  setView,
  seek,
  reveal,
  setPlaying,
  shown,
  state,
  captionNow,
  isPlayedWith,
  play,
  recentEvents,
  recordCommand,
  restoreFocus,
  setRecording,
  showTrial,
  triedFault,
};

export type Commands = typeof commands;
