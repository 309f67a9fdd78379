/** The switch between the two values of a tag's question. */
import { css } from 'lit';

export const pairStyles = css`
  /* Its words wrap before the bar does. */
  .switch.pair {
    flex: 9 1 0;
    align-items: stretch;
    min-inline-size: min-content;
    max-inline-size: max-content;
    border-color: var(--_accent);
  }
  .pair > span {
    align-self: center;
    padding-inline: 6px 4px;
    font-size: calc(12 * var(--u));
    font-weight: 600;
    line-height: 1.1;
  }
  .pair .button {
    flex: 1 1 auto;
    padding-inline: 7px;
    line-height: 1.1;
    white-space: normal;
  }
  /* Two short values, such as CP and AP, would otherwise make a switch that is easy to overlook. */
  .pair:not(.labelled) .button {
    min-inline-size: 48px;
  }
  @container (max-width: 460px) {
    /* The label stands above the values, and even three lines of a value fit the height of the bar. */
    .switch.pair {
      block-size: calc(40 * var(--u));
      gap: 0;
      padding: 1px;
    }
    .switch.pair .button {
      display: block;
      min-inline-size: min-content;
      min-block-size: 0;
      padding: 0 5px;
      font-size: calc(12 * var(--u));
      line-height: 1;
    }
    /* A short value is still wide enough for a finger, however narrow the font is. */
    .pair .button::after {
      content: '';
      display: block;
      inline-size: 36px;
    }
    .switch.pair.labelled {
      display: grid;
      grid-template: auto 1fr / auto auto;
    }
    .labelled > span {
      grid-column: span 2;
      padding-inline: 6px;
      font-size: calc(11 * var(--u));
      text-align: center;
      white-space: nowrap;
    }
    .switch.labelled .button {
      position: relative;
    }
    /* A finger on the label presses the value below it. */
    .labelled .button::before {
      content: '';
      position: absolute;
      inset: -15px 0 -3px;
    }
  }
`;
