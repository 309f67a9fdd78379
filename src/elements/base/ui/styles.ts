/**
 * The shell's style sheet. Font sizes are `n × --u`: n px, or more if the reader uses larger text. Avoids `rem`, which
 * sites often redefine.
 */
import { css } from 'lit';
import { problemListStyles } from './problem-list.ts';
import { stageStyles } from './styles/stage.ts';
import { headerStyles } from './styles/header.ts';
import { readoutStyles } from './styles/readouts.ts';
import { controlBarStyles } from './styles/controls.ts';
import { layoutStyles } from './styles/layouts.ts';
import { unboxedStyles } from './styles/full-window.ts';
import { hiddenStyles } from './styles/hidden.ts';

export const shellStyles = css`
  ${stageStyles} ${headerStyles} ${problemListStyles} ${readoutStyles} ${controlBarStyles} ${layoutStyles} ${unboxedStyles}
  ${hiddenStyles}
`;
