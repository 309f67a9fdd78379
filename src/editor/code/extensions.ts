import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import type { Extension } from '@codemirror/state';
import { EditorView, keymap, lineNumbers } from '@codemirror/view';
import type { Session } from '../session.ts';

export const codeExtensions = (_session: () => Session): Extension => [
  history(),
  lineNumbers(),
  EditorView.lineWrapping,
  EditorView.contentAttributes.of({ 'aria-label': 'Text of your post' }),
  keymap.of([...defaultKeymap, ...historyKeymap]),
];
