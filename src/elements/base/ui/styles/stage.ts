/** The panel and the stage. */
import { css, unsafeCSS } from 'lit';
import { monoFont, panelHost, textFont, visuallyHidden } from '../../style/fragments.ts';
import { tokenRules } from '../../style/tokens.ts';

export const stageStyles = css`
  ${unsafeCSS(tokenRules({ printsOnWhite: true }))}
  ${panelHost}
  :host([hidden]) {
    display: none;
  }
  .root {
    --_radius: var(--ds-radius, 18px);
    --_font: var(--ds-font, ${textFont});
    --_mono: var(--ds-mono, ${monoFont});
    container-type: inline-size;
    display: flex;
    flex-direction: column;
    box-sizing: border-box;
    block-size: 100%;
    min-block-size: 0;
    max-block-size: inherit;
    min-inline-size: 0;
    color: var(--_text);
    font: 400 calc(13 * var(--u))/1.45 var(--_font);
    text-align: start;
    text-transform: none;
    letter-spacing: normal;
    word-spacing: normal;
    text-indent: 0;
    white-space: normal;
    -webkit-text-size-adjust: 100%;
    text-size-adjust: 100%;
    -webkit-tap-highlight-color: transparent;
  }
  /* What does not fit the author's height scrolls, so that it does not cover the page. */
  @media screen {
    .root[data-overflows] {
      overflow: hidden auto;
    }
  }
  .root *,
  .root *::before,
  .root *::after {
    box-sizing: border-box;
  }
  [hidden] {
    display: none !important;
  }
  /* Screen readers run a label into its value. */
  dt::after {
    content: ':\\a0';
    font-size: 0;
  }
  .vh:not(:focus-within) {
    position: absolute;
    margin: -1px;
    padding: 0;
    ${visuallyHidden}
    white-space: nowrap;
    border: 0;
  }
  .base {
    position: relative;
    isolation: isolate;
    display: flex;
    flex-direction: column;
    flex: 1 1 auto;
    min-block-size: 230px;
    border-radius: var(--_radius);
    background: radial-gradient(120% 125% at 42% 30%, var(--_surface-lit), var(--_surface) 72%) var(--_surface);
    overflow: hidden;
    overflow: clip;
  }
  .base::after {
    content: '';
    position: absolute;
    inset: 0;
    z-index: 8;
    pointer-events: none;
    border: 1px solid var(--_hairline);
    border-radius: inherit;
  }

  /*
   * Stage: canvas, text and node buttons fill it, and header and readouts overlay it. Only the stage flexes if the
   * author sets a height.
   */
  .stage {
    position: relative;
    --usual: calc(62.5cqi - var(--grown, 0px));
    --freed: calc(var(--_bar-room, 0px) + var(--_line-room, 0px));
    flex: 1 1 calc(max(var(--usual), var(--_content, 0px), 180px) + var(--freed));
    min-block-size: 80px;
    min-inline-size: 0;
    touch-action: pan-y pinch-zoom;
  }
  .line,
  .controls {
    flex: none;
  }
  .canvas,
  .type,
  .nodes {
    position: absolute;
    inset: 0;
    overflow: hidden;
    overflow: clip;
    /* Not inherited, so that a change of the stage's height does not restyle every mark. */
    --usual: initial;
    --grown: initial;
    --_content: initial;
    --_fitted: initial;
    --fitted: initial;
  }
  /* Contained, so that changes inside do not lay out the rest of the page. */
  .type,
  .nodes {
    contain: strict;
  }
  .canvas > * {
    display: block;
    position: absolute;
    inset-block-start: 0;
    inset-inline-start: 0;
  }
  /* Fade shadows out at the edge of the stage to avoid a seam. The 3D renderer does this itself. */
  .canvas > svg {
    -webkit-mask: linear-gradient(#000 calc(100% - 14px), transparent);
    mask: linear-gradient(#000 calc(100% - 14px), transparent);
  }
  /* Keeps a change of visibility from restyling hundreds of gradient stops. The canvas is inert for the same reason. */
  .canvas defs {
    visibility: visible;
  }
  /* By default, adding a summary makes the browser recount all list items on the page. */
  summary {
    counter-increment: none;
  }
  .type {
    container-type: inline-size;
    transform-origin: 0 0;
    pointer-events: none;
    user-select: none;
    -webkit-user-select: none;
    direction: ltr;
    /* It already uses system colours, and the browser's adjustment would put a black backplate behind black ink. */
    forced-color-adjust: none;
  }
  /* Handles text whose direction differs from the page's. */
  :where(p, dt, dd, th, td, .subtitle, .status, li, li > span) {
    unicode-bidi: plaintext;
    text-align: -webkit-match-parent;
    text-align: match-parent;
  }
  /* These are boxes of their own, so the direction of the text around them does not reach their words. */
  .subtitle span,
  .card-title span {
    unicode-bidi: plaintext;
  }
  .rtl :is(p, dt, dd, th, td, .subtitle, .status, li > span) {
    text-align: right;
  }

  .type > * {
    position: absolute;
    left: 0;
    top: 0;
    display: block;
    white-space: pre;
    line-height: 1.2;
    text-align: center;
  }
  .type .callout,
  .type .block.padded {
    padding: 0.3em 0.65em;
    border-radius: 0.5em;
  }
  .type .disc {
    min-inline-size: 1.5em;
    padding: 0.15em 0.4em;
    border-radius: 0.75em;
    box-shadow: 0 0 0 1.5px var(--_pill);
  }
  .type em {
    font-style: normal;
    font-weight: 450;
    opacity: 0.85;
  }
  .type b {
    display: inline-block;
    margin-inline: 4px -2px;
    vertical-align: 0.08em;
    font: 600 var(--_badge) / 1.2 var(--_mono);
    padding: 1px 5px;
    border-radius: 5.5px;
    color: var(--ct);
    background: color-mix(in srgb, var(--cb) 24%, var(--_pill));
  }
  .light .type b {
    background: color-mix(in srgb, var(--cb) 20%, var(--_pill));
  }
  /* The glow follows the letters, because a patch would show as a box on a panel's edge. */
  .type .rimmed {
    --ground: color-mix(in srgb, var(--_inlay) 70%, transparent);
    text-shadow:
      0 0 2px var(--ground),
      0 0 3px var(--ground),
      0 0 6px var(--ground);
  }
  @media (forced-colors: active), (prefers-contrast: more) {
    .stage .type .rimmed {
      background: var(--_inlay);
    }
  }
  .type .block {
    border-radius: 3px;
    /* Some fonts would turn an author's 0x10 into a product. */
    font-variant-ligatures: no-contextual;
  }
  .type .boxed {
    padding-inline: 3px;
    box-shadow: 0 0 0 1px var(--_pill-edge);
  }
  /* A label's background only hides the line under it. With a border, it would look like a card. */
  .type .boxed:is(.name, .plain) {
    border-radius: 6px;
    box-shadow: 0 0 4px 1px var(--_inlay);
  }
  .type .digit {
    font-variant-numeric: tabular-nums;
  }
  .type i {
    top: -0.6px;
    block-size: 1.2px;
    background: currentColor;
    transform-origin: 0 50%;
  }
  .type i::after {
    content: '';
    position: absolute;
    top: -2.4px;
    right: -3px;
    border: 3px solid;
    border-radius: 50%;
  }
  .nodes {
    touch-action: pan-y pinch-zoom;
  }
  .node {
    position: absolute;
    left: 0;
    top: 0;
    padding: 0;
    border: 0;
    border-radius: 14px;
    background: none;
    cursor: pointer;
  }
  .node:hover,
  .node.pointed,
  .node[aria-expanded='true'] {
    outline: 1.5px solid var(--_accent);
    outline-offset: 3px;
  }
  .node:focus-visible {
    outline: 2px solid var(--_focus);
    outline-offset: 2px;
    z-index: 1;
  }
  .node.crowded {
    pointer-events: none;
  }
  @media screen {
    .pans :is(.canvas, .type, .nodes) {
      clip-path: inset(var(--free));
    }
    .pans .type {
      --_yield: 0%;
    }
    .pans .nodes {
      cursor: grab;
      touch-action: pan-y;
    }
    :host(:fullscreen) .pans .nodes {
      touch-action: none;
    }
  }
`;
