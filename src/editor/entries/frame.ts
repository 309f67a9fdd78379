/** The script of `preview.html`. */
import '../preview/frame/frame.css';
import { chooseView } from '../../elements/base/page/view-choice.ts';
import { commands } from '../preview/frame/commands.ts';
import { listenToInput } from '../preview/frame/input.ts';
import { serve } from '../preview/frame/port.ts';
import { followSystemTheme } from '../preview/frame/surroundings.ts';
import { allowOnlyOwnFiles } from '../preview/own-files.ts';

allowOnlyOwnFiles();
followSystemTheme();
if (new URLSearchParams(location.search).get('view') === '3d') chooseView(document, '3d');
listenToInput();
serve(commands);
if (parent === window)
  document.querySelector('main')!.textContent = 'This page is a part of the editor, and shows nothing by itself.';
