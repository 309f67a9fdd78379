/** The script of `preview.html`. */
import '../preview/frame/frame.css';
import { commands } from '../preview/frame/commands.ts';
import { listenToInput } from '../preview/frame/input.ts';
import { serve } from '../preview/frame/port.ts';
import { followSystemTheme, reportView } from '../preview/frame/surroundings.ts';
import { allowOnlyOwnFiles } from '../preview/own-files.ts';

allowOnlyOwnFiles();
followSystemTheme();
reportView();
listenToInput();
serve(commands);
if (parent === window)
  document.querySelector('main')!.textContent = 'This page is a part of the editor, and shows nothing by itself.';
