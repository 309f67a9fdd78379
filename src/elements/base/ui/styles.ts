/** Style sheet of the shell. Sizes of type are `n × --u`: n px, and more where the reader asked for larger text. Nothing is measured in `rem`, which sites count with. */
import { css } from 'lit';
import { problemListStyles } from './problem-list.ts';
import { stageStyles } from './styles/stage.ts';
import { readoutStyles } from './styles/readouts.ts';
import { controlBarStyles } from './styles/controls.ts';
import { layoutStyles } from './styles/layouts.ts';
import { unboxedStyles } from './styles/unboxed.ts';

export const shellStyles = css`
  ${stageStyles} ${problemListStyles} ${readoutStyles} ${controlBarStyles} ${layoutStyles} ${unboxedStyles}
`;
