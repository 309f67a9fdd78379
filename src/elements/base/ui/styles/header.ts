/** The heading, the legend and the tools above the stage. */
import { css } from 'lit';

export const headerStyles = css`
  .header {
    position: absolute;
    inset-block-start: 0;
    inset-inline: 0;
    z-index: 2;
    display: flex;
    align-items: center;
    gap: 4px 14px;
    flex-wrap: wrap;
    min-block-size: 44px;
    padding: 8px 16px;
    pointer-events: none;
  }
  .title {
    font-size: calc(15 * var(--u));
    font-weight: 620;
    letter-spacing: -0.005em;
    line-height: 1.3;
    margin: 0;
  }
  .subtitle {
    color: var(--_muted);
    display: none;
  }
  /* The settings have a row of their own, which fits into the header's usual height. */
  .header.stacked {
    flex-wrap: wrap;
    align-content: center;
    align-items: end;
    row-gap: 0;
    padding-block: 7px 1px;
  }
  .stacked .subtitle {
    display: block;
    order: 1;
    flex: 1 0 100%;
    font-size: calc(12.5 * var(--u));
    line-height: 1.28;
    white-space: normal;
    overflow-wrap: anywhere;
  }
  .subtitle span {
    display: inline-block;
  }
  .stacked > .legend {
    flex: 1 1 30%;
  }
  .legend {
    position: relative;
    display: flex;
    flex-wrap: wrap;
    gap: 3px 14px;
    margin: 0;
    margin-inline-start: auto;
    padding: 0;
    list-style: none;
    color: var(--_muted);
    font-size: calc(12.5 * var(--u));
  }
  .legend > ul {
    position: absolute;
    inset: 0;
    display: flex;
    flex-flow: inherit;
    align-content: start;
    justify-content: inherit;
    gap: inherit;
    margin: 0;
    padding: inherit;
  }
  /* As large as the entry, with its glyph. */
  [data-entry]::before {
    content: attr(data-entry);
    display: block;
    min-block-size: calc(16 * var(--u));
    padding-inline-start: calc(16 * var(--u) + 7.1px);
    font-style: normal;
  }
  [data-entry],
  .unused {
    visibility: hidden;
  }
  .header > .legend {
    justify-content: end;
  }
  .legend-menu {
    margin-inline-start: auto;
    pointer-events: auto;
  }
  /* A target for a finger that adds nothing to the header's height. */
  .legend-menu summary {
    margin: -10px -8px;
    padding: 11px 8px;
    border-radius: 11px;
    color: var(--_muted);
    font-size: calc(12.5 * var(--u));
    cursor: pointer;
  }
  .legend-menu .legend {
    position: absolute;
    inset-block-start: calc(100% - 4px);
    inset-inline: 8px;
    padding: 8px;
    border: 1px solid var(--_hairline);
    border-radius: 11px;
    background: var(--_raised);
  }
  .legend li {
    display: flex;
    align-items: center;
    gap: 7px;
  }
  .glyph {
    inline-size: calc(16 * var(--u));
    block-size: calc(16 * var(--u));
    flex: none;
    /* An author's currentColor means the same here as in the picture. */
    color: var(--_text);
    fill: var(--c);
    stroke: none;
    overflow: visible;
  }
  .glyph .over {
    fill: none;
    stroke: var(--c);
    stroke-width: 1.7;
    stroke-linecap: round;
  }
  .glyph .pattern {
    fill: none;
    stroke: var(--_surface);
    stroke-width: 1.3;
    stroke-linecap: round;
  }
  /* As in the picture, a body has an outline. It lies under the fill, and also draws details such as slots. */
  .light .glyph {
    fill: var(--cb);
    stroke: color-mix(in srgb, var(--cb) 38%, var(--ci, var(--_ink)));
    stroke-width: 1.2;
    stroke-linejoin: round;
    paint-order: stroke;
  }
  .light .glyph.r-key {
    stroke: var(--_key-line);
    stroke-width: 1.8;
  }
  .tools {
    display: none;
  }
  @media screen {
    .pans .tools {
      display: flex;
      gap: 4px;
      margin-inline-start: auto;
      direction: ltr;
      pointer-events: auto;
    }
  }
  .awaited :is(.line, .cards, slot[name='strip']) {
    visibility: hidden;
  }
  .loading-badge {
    font-size: calc(12 * var(--u));
    color: var(--_muted);
    border: 1px solid var(--_hairline);
    border-radius: 6px;
    padding: 0 6px;
  }
`;
