/** The look of a range input that changes a setting. `--filled` is the length of the track before the thumb. */
import { css } from 'lit';

export const track = css`
  block-size: 4px;
  border-radius: 2px;
  background: linear-gradient(to var(--_end, right), var(--_accent) var(--filled), var(--_track) 0);
`;

export const thumb = css`
  appearance: none;
  box-sizing: border-box;
  inline-size: 20px;
  block-size: 20px;
  border: 2.5px solid var(--_accent);
  border-radius: 50%;
  background: var(--_page);
`;
