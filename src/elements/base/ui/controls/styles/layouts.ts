/** The controls in full screen, on small screens and on paper. */
import { css } from 'lit';

export const controlLayoutStyles = css`
  :host(:fullscreen) .root {
    background: var(--_surface);
  }
  :host(:fullscreen) .base {
    border-radius: 0;
  }
  /* As in narrower layouts, a caption replaces the sentence, to leave room for the cards. */
  @container (max-width: 1100px) {
    .now:not(:last-child) {
      display: none;
    }
  }
  /* The switch or the main action comes first. Next is then in the menu. */
  @container (max-width: 520px) {
    .controls > .spare {
      display: none;
    }
  }
  @container (max-width: 460px) {
    th {
      white-space: normal;
    }
    /* The labels of a switch wrap before it shrinks. */
    .scrubber {
      flex-basis: 96px;
      min-inline-size: 24px;
      block-size: 40px;
    }
    .figure .scrubber {
      flex-basis: 18%;
    }
    .controls > .replay ~ .scrubber {
      flex-basis: 0;
    }
    /* The steps by caption take its place. */
    .controls > .by-caption ~ .scrubber {
      display: none;
    }
    .controls > .more-button {
      margin-inline-start: auto;
    }
    .button.main {
      inline-size: min(140 * var(--u), 42%);
    }
    /* Without a scrubber to give way, it takes what room is left. */
    .by-caption ~ .button.main {
      flex: 1 1 0;
      max-inline-size: calc(140 * var(--u));
    }
    .main svg {
      display: none;
    }
  }
  /* What a crowded bar gives up, in the order in which fitBar() tries it. */
  .controls[data-fit~='dense'] {
    column-gap: 4px;
  }
  [data-fit~='dense'] > .scrubber.scrubber {
    flex-basis: 0;
  }
  [data-fit~='dense'] > .button:is(.main, .question),
  [data-fit~='dense'] > .switch .button.button {
    gap: 4px;
    padding-inline: 3px;
    font-size: calc(11 * var(--u));
  }
  [data-fit~='no-back'] > .by-caption.back,
  [data-fit~='no-forward'] > .by-caption {
    display: none;
  }
  [data-fit='wrap'] {
    flex-wrap: wrap;
  }
  @media (forced-colors: active) {
    .switch .button[aria-pressed='true'] {
      background: Highlight;
      color: HighlightText;
      forced-color-adjust: none;
    }
    .bar {
      border: 1px solid CanvasText;
    }
    .card,
    .sheet,
    .table {
      background: Canvas;
    }
  }
  @media (prefers-reduced-motion: no-preference) {
    .thumb {
      transition: transform 120ms;
    }
  }
  @media print {
    .sheet {
      display: none;
    }
    .table {
      background: none;
      border: 0;
      box-shadow: none;
    }
  }
`;
