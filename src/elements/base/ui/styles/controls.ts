/** Styles for the controls before their code has loaded, and for the data table. */
import { css } from 'lit';
import { visuallyHidden } from '../../style/fragments.ts';

export const controlBarStyles = css`
  /* Controls: the height is reserved before their chunk loads. */
  .controls {
    display: flex;
    align-items: center;
    gap: 8px;
    padding: 4px 10px 10px;
    min-block-size: 50px;
    position: relative;
    z-index: 4;
  }
  button {
    font: inherit;
    color: inherit;
    letter-spacing: inherit;
    margin: 0;
  }
  .button {
    display: inline-flex;
    align-items: center;
    justify-content: center;
    gap: 7px;
    flex: none;
    min-inline-size: 36px;
    min-block-size: 36px;
    padding: 1px 9px 0;
    border: 1px solid var(--_hairline);
    border-radius: 11px;
    background: var(--_button);
    color: var(--_text);
    font-weight: 600;
    font-size: calc(13 * var(--u));
    line-height: 1.2;
    cursor: pointer;
    white-space: nowrap;
  }
  .button:hover {
    background: color-mix(in srgb, var(--_text) 12%, var(--_surface));
  }
  .button:active {
    background: color-mix(in srgb, var(--_text) 18%, var(--_surface));
  }
  .button svg {
    inline-size: calc(16 * var(--u));
    block-size: calc(16 * var(--u));
    fill: currentColor;
    flex: none;
  }
  .button.play {
    min-inline-size: 40px;
    background: var(--_text);
    border-color: transparent;
  }
  /* On the button, this colour would also be the background if the page sets the text to currentColor. */
  .play:where(:not(.float)) svg {
    color: var(--_pill);
  }
  .button.play:hover {
    background: color-mix(in srgb, var(--_text) 88%, var(--_surface));
  }
  .button:disabled,
  .button[aria-disabled='true'] {
    opacity: 0.5;
    cursor: default;
  }
  .float {
    position: absolute;
    z-index: 4;
    inset-block-end: 10px;
    inset-inline-start: 10px;
  }
  /* An author who hides the controls wants the picture to stand out. */
  .button.float,
  .button.float:hover {
    color: var(--_muted);
    background: none;
    box-shadow: inset 0 0 0 1px var(--_hairline);
  }
  :focus {
    outline: none;
  }
  :focus-visible {
    outline: 2px solid var(--_focus);
    outline-offset: 2px;
    box-shadow:
      0 0 0 2px var(--_focus-gap),
      0 0 0 6px var(--_focus-gap);
  }

  /* The other styles of notices load with the controls. */
  .notices {
    position: absolute;
    inset-block-end: 0;
  }
  .status:not(.answer) {
    position: absolute;
    ${visuallyHidden}
  }

  /*
   * Data table: hidden until focused or opened, then a sheet over the stage. Its other styles load with the controls.
   */
  .table {
    background: var(--_raised);
    position: absolute;
    z-index: 7;
    inset-inline: 10px;
    inset-block-end: 56px;
  }
  .table:not([open]):not(:focus-within) {
    ${visuallyHidden}
  }
  .table:not([open]) {
    inline-size: fit-content;
  }

  .caption {
    margin: 8px 2px 0;
    color: var(--_muted);
    font-size: calc(13 * var(--u));
    flex: none;
  }
`;
