/** The contents of the ⋯ menu and the inspector. */
import { css } from 'lit';
import { thumb, track } from '../../../style/range.ts';

export const menuStyles = css`
  .sheet {
    --_tint: color-mix(in srgb, var(--_accent) 9%, var(--_raised));
  }
  .sheet:is(.more, .inspector) {
    --_row: 32px;
    padding-block-end: 4px;
    scroll-padding-block: 52px 8px;
    /* A glow at the foot shows that there is more. The first layer scrolls, and covers it at the end. */
    background:
      linear-gradient(transparent, var(--_raised) 40%) bottom / 100% 48px no-repeat local,
      linear-gradient(transparent, color-mix(in srgb, var(--_accent) 30%, transparent)) bottom / 100% 20px no-repeat
        var(--_raised);
  }
  .sheet:is(.more, .inspector) .button,
  :is(.more, .inspector) :is(summary, .setting, .field input) {
    min-block-size: var(--_row);
  }
  :is(.more, .inspector) .button {
    max-inline-size: 100%;
    border-radius: 9px;
    line-height: 1.1;
  }
  :is(.more, .inspector) :is(a, button).button {
    white-space: normal;
  }
  .more .head {
    padding-block: 6px;
  }
  .more > .restart {
    margin-block-end: 6px;
  }
  .lead {
    padding-block-end: 8px;
  }
  .lead .verb {
    border-color: var(--_accent);
  }
  .more :is(.restart, .verb) svg {
    color: var(--_accent);
  }

  .group,
  .fold {
    border-block-start: 1px solid var(--_hairline);
  }
  .group,
  .fold > div {
    display: grid;
    grid-template-columns: 100%;
    /* WebKit would leave an automatic row at its least height, even if its label wraps. */
    grid-auto-rows: max-content;
    gap: 5px;
    padding-block-end: 8px;
  }
  .fold .group {
    padding: 0;
    border: 0;
  }
  .group > p {
    margin: 7px 0 0;
    color: var(--_muted);
    font-size: calc(12 * var(--u));
    font-weight: 600;
    line-height: 1.2;
  }
  .fold summary {
    display: flex;
    align-items: center;
    gap: 8px;
    margin-inline: -6px;
    padding-inline: 7px 12px;
    border-radius: 9px;
    font-weight: 550;
    cursor: pointer;
  }
  .fold summary:hover {
    background: var(--_tint);
  }
  .fold summary::-webkit-details-marker {
    display: none;
  }
  .fold summary svg {
    inline-size: calc(16 * var(--u));
    fill: var(--_accent);
    fill-rule: evenodd;
  }
  .fold summary::after {
    content: '';
    margin-inline-start: auto;
    padding: 2.5px;
    border: solid var(--_muted);
    border-width: 0 1.5px 1.5px 0;
    rotate: 45deg;
  }
  .fold[open] summary::after {
    rotate: 225deg;
  }

  .tiles {
    display: flex;
    flex-wrap: wrap;
    gap: 5px;
  }
  .tiles > .button {
    flex: 1 1 40%;
    gap: 4px;
    min-inline-size: min-content;
    padding: 3px 6px;
  }
  .tiles > .named {
    min-inline-size: 0;
  }
  .tiles > .check {
    flex: 0 1 auto;
  }
  .sheet :is(.tiles, .field) > button:not(:hover) {
    background: var(--_tint);
  }
  :is(.more, .inspector) .field input {
    border-radius: 9px;
  }

  .more .setting {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 3px 6px;
    color: inherit;
    font-size: calc(13 * var(--u));
    line-height: 1.2;
  }
  .setting > span {
    flex: 1 1 0;
  }
  .more .setting.pick {
    flex-wrap: nowrap;
  }
  .more .setting select {
    block-size: var(--_row);
  }
  .setting.pick select {
    min-inline-size: 50%;
    max-inline-size: 66%;
    text-overflow: ellipsis;
  }
  .setting b {
    display: block;
    color: var(--_accent);
    font-weight: 650;
  }
  .more .switch {
    min-inline-size: 50%;
    align-self: center;
    gap: 0;
    padding: 0;
    border-radius: 10px;
  }
  .more .switch .button {
    flex: 1 1 auto;
    padding-inline: 6px;
  }
  .more .switch .button[aria-pressed='true'] {
    background: var(--_accent);
    -webkit-text-fill-color: var(--_page);
  }
  .setting > input {
    appearance: none;
    inline-size: 50%;
    block-size: var(--_row);
    margin: 0;
    border-radius: 9px;
    background: none;
    cursor: pointer;
    touch-action: pan-y;
    forced-color-adjust: none;
  }
  .rtl .setting {
    --_end: left;
  }
  .setting > ::-webkit-slider-runnable-track {
    ${track}
  }
  .setting > ::-moz-range-track {
    ${track}
  }
  .setting > ::-webkit-slider-thumb {
    margin-block-start: -8px;
    ${thumb}
  }
  .setting > ::-moz-range-thumb {
    ${thumb}
  }

  .more :is(.branch, [role='switch']) {
    justify-content: space-between;
    text-align: start;
  }
  .branch[aria-pressed='true'] {
    border-color: var(--_accent);
    border-inline-start-width: 4px;
  }

  .more .playback {
    padding-block: 5px;
    border-block-start: 1px solid var(--_hairline);
  }
  .clock {
    margin-inline-start: 4px;
    color: var(--_muted);
    font: 500 calc(12.5 * var(--u)) / 1 var(--_mono);
    white-space: nowrap;
  }
  /* The reverse of the rules by which the bar gives its step buttons up, so that each shows in one place. */
  .playback > :is(.in-both, .by-caption) {
    display: none;
  }
  [data-fit~='no-back'] ~ .more .by-caption.back,
  [data-fit~='no-forward'] ~ .more .by-caption {
    display: flex;
  }
  @container (max-width: 520px) {
    .playback > .spare {
      display: flex;
    }
  }
  @container (max-width: 460px) {
    .sheet:is(.more, .inspector) {
      --_row: 40px;
    }
  }
  @media (pointer: coarse) {
    .sheet:is(.more, .inspector) {
      --_row: 40px;
    }
  }
`;
