/** Wide, phone, compact, print and high-contrast layouts. */
import { css } from 'lit';
import { CAPTION_LINE } from '../../../../story/picture/breakpoints.ts';

export const layoutStyles = css`
  @container (min-width: 861px) {
    .stage {
      --usual: calc((100cqi - 316px) * 0.625 + 46px - var(--grown, 0px));
    }
    .header {
      padding-inline: 18px;
      min-block-size: 48px;
      flex-wrap: nowrap;
    }
    .title {
      flex: none;
    }
    .subtitle {
      display: block;
      flex: 0 1 auto;
      min-inline-size: 0;
      overflow: hidden;
      text-overflow: ellipsis;
      white-space: nowrap;
    }
    .legend {
      gap: 3px 16px;
      font-size: calc(13 * var(--u));
      flex: none;
      max-inline-size: 64%;
    }
    .cards {
      display: flex;
    }
    .carded .line:not(.only-words) {
      display: none;
    }
    /* Without a least height, all of it counts as growth, and so comes from the stage. */
    .line.only-words {
      min-block-size: 0;
    }
    .line.only-words p {
      min-block-size: ${CAPTION_LINE - 10}px;
      margin-block: 3px;
    }
    /* The line takes its height from the picture, so the diagram is as tall as the space reserved for it. */
    :where(.root:not(.carded)) .stage {
      --usual: calc((100cqi - 316px) * 0.625 + 3px - var(--grown, 0px));
    }
    .controls {
      padding-inline: 14px;
    }
  }
  @container (max-width: 460px) {
    .stage {
      --usual: calc(100cqi - var(--grown, 0px));
    }
    /* On a short screen, the picture leaves room for the caption, the strip and the controls. */
    .figure.with-strip .stage {
      --usual: calc(clamp(85cqi, 100svh - 310px, 100cqi) - var(--grown, 0px));
    }
    /* A protocol lays itself out for a lower stage, whereas a flowchart would hide some of its parts. */
    :host(:not(ds-system)) .figure.with-strip .stage {
      --left: calc(100svh - 293px - var(--grown, 0px));
      --own: clamp(var(--_content, 0px) - 130px, var(--left), var(--_content, 0px));
      flex-basis: calc(max(var(--usual), var(--own)) + var(--freed));
    }
    .header > .legend:not(.needed) {
      display: none;
    }
    .header > .legend.needed {
      flex-basis: 100%;
      order: 2;
      justify-content: start;
    }
    .line {
      gap: 1px 14px;
      padding: 4px 14px 4px;
      min-block-size: calc(8px + 54 * var(--u));
    }
    .line p {
      flex: 1 0 100%;
    }
    .controls {
      padding-block-end: 10px;
      min-block-size: 54px;
      gap: 6px;
    }
    .button {
      min-block-size: 40px;
      min-inline-size: 40px;
    }
  }
  /* Compact: the picture, with the play and More buttons over its edge. */
  .compact .base {
    min-block-size: 0;
  }
  .compact .stage {
    flex-basis: 0;
    min-block-size: 0;
  }
  .compact :is(.header, .base > .line, .caption) {
    display: none;
  }
  /* If steps have readouts, reserve a band for them above the picture. */
  .compact .header.with-facts {
    display: flex;
    align-items: end;
    min-block-size: 0;
    block-size: calc(6px + 24 * var(--u));
    padding: 0 14px;
    padding-inline-end: 52px;
  }
  .compact .header > :not(.line),
  .compact .header .line > :not(.chosen) {
    display: none;
  }
  .compact .header .line {
    min-inline-size: 0;
    min-block-size: 0 !important;
    padding: 0;
  }
  /* The picture has no room to spare, so the response hangs below it. */
  .compact .base.with-footnote {
    overflow: visible;
  }
  /* The hint appears unasked, so it must not cover the page's text. It stands beside the play button. */
  .compact .footnote {
    inset-block-end: 2px;
    inset-inline: 52px;
    padding: 2px 8px;
    font-size: calc(12 * var(--u));
    line-height: 1.25;
  }
  .compact .controls {
    position: absolute;
    inset-block: 0;
    inset-inline-end: 0;
    flex-flow: column-reverse;
    justify-content: space-between;
    min-block-size: 0;
    padding: 6px;
    padding-inline-start: 0;
    pointer-events: none;
  }
  .compact .controls > * {
    pointer-events: auto;
  }
  @media (pointer: coarse) {
    .button {
      min-block-size: 40px;
      min-inline-size: 40px;
    }
  }
  @media (forced-colors: active) {
    .base,
    .button {
      background: Canvas;
    }
    .button.play {
      background: ButtonText;
      forced-color-adjust: none;
    }
    .button.play svg {
      color: ButtonFace;
    }
  }
  @media (prefers-reduced-motion: no-preference) {
    .button {
      transition: background-color 120ms;
    }
  }
  .story {
    display: none;
  }
  /* Print: picture, readouts and captions or table stacked at their natural heights. Labels are drawn into the picture. */
  @media print {
    :host {
      block-size: auto !important;
      max-block-size: none !important;
    }
    /* Firefox prints no SVG text inside a size container. */
    .root {
      container-type: normal;
    }
    .root,
    .base {
      display: block;
      block-size: auto;
      min-block-size: 0;
    }
    .base {
      background: none;
    }
    .stage {
      display: flex;
      flex-direction: column;
      break-inside: avoid;
      break-after: avoid;
    }
    .header {
      position: static;
      flex-wrap: wrap;
    }
    .canvas {
      position: static;
      order: 1;
    }
    .canvas > svg {
      -webkit-mask: none;
      mask: none;
      position: static;
      max-inline-size: 100%;
      block-size: auto;
      /* A slide drops a picture that does not fit below its heading. The usual picture is 400 px high. */
      max-block-size: max(400px, 100vh - 320px);
      margin-inline: auto;
    }
    .legend {
      display: flex !important;
      flex: initial;
    }
    .base::after,
    .controls,
    .loading-badge,
    .legend-menu,
    .footnote,
    .corner-hint,
    .type,
    .nodes,
    .log,
    .sheet,
    .table > summary,
    .listed .told,
    [data-longest],
    .float,
    .notices {
      display: none !important;
    }
    .story {
      display: block;
      margin: 0 16px 8px;
    }
    .line {
      block-size: auto !important;
      padding: 8px 16px;
    }
    .table[open] {
      display: block;
      position: static;
      clip-path: none !important;
      inline-size: auto !important;
      block-size: auto !important;
      box-shadow: none !important;
      border: 0;
      background: none;
    }
    .table .scroll {
      position: static !important;
      overflow: visible;
      padding-inline: 16px;
    }
    th {
      white-space: normal !important;
    }
    tr {
      break-inside: avoid;
    }
  }
`;
