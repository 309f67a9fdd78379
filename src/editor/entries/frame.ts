/** The script of `preview.html`. */
import '../preview/frame/frame.css';
import { commands } from '../preview/frame/commands.ts';
import { figureOf } from '../preview/frame/figures.ts';
import { emit, serve } from '../preview/frame/port.ts';
import { allowOnlyOwnFiles } from '../preview/own-files.ts';

function select({ target }: Event): void {
  const figure = figureOf(target as Node);
  if (figure >= 0) emit('select', figure);
}

allowOnlyOwnFiles();
serve(commands);
for (const type of ['pointerdown', 'focusin']) addEventListener(type, select, true);
