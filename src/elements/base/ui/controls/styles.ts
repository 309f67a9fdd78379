/** Styles for the controls chunk, added to the shell's. */
import { css } from 'lit';
import { hoverStyles } from './hover.ts';
import { turnStyles } from './orbit-input.ts';
import { transportStyles } from './styles/transport.ts';
import { pairStyles } from './styles/pair.ts';
import { cardStyles } from './styles/cards.ts';
import { noticeStyles } from './styles/notices.ts';
import { tableStyles } from './styles/table.ts';
import { controlLayoutStyles } from './styles/layouts.ts';

export const controlStyles = css`
  ${transportStyles} ${pairStyles} ${cardStyles} ${noticeStyles} ${hoverStyles} ${turnStyles} ${tableStyles}
  ${controlLayoutStyles}
`;
