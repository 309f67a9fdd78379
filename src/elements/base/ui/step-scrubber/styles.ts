/** The scrubber of a reading step. Its `color` is that of the played part and of the thumb. */
import { css } from 'lit';

export const stepScrubberStyles = css`
  /* With layout containment, the part that hangs below the diagram does not count as overflow. */
  .step-scrubber {
    --_thick: 4px;
    --_knob: 12px;
    --_middle: 50%;
    position: relative;
    color: var(--_accent);
    contain: size layout;
    forced-color-adjust: none;
  }
  .step-scrubber.beside {
    flex: 1 1 0;
    max-inline-size: 240px;
    block-size: 36px;
    margin-inline: 8px;
  }
  .reach {
    position: absolute;
    inset: -4px -8px;
    cursor: pointer;
    touch-action: pan-y pinch-zoom;
    -webkit-user-select: none;
    user-select: none;
  }
  /* The input is for keys and assistive technology. */
  .reach input {
    display: block;
    inline-size: 100%;
    block-size: 100%;
    margin: 0;
    opacity: 0;
    pointer-events: none;
  }
  .segments {
    position: absolute;
    inset: var(--_middle) 8px auto;
    container-type: size;
    contain: layout;
    pointer-events: none;
  }
  .rtl .segments {
    scale: -1 1;
  }
  .segments > * {
    position: absolute;
    translate: 0 -50%;
    border-radius: 9px;
  }
  .segments i {
    left: calc(100% * var(--from));
    width: max(2px, 100% * (var(--to) - var(--from)) - 4px);
    height: var(--_thick);
    overflow: hidden;
    background: var(--_track);
  }
  /* The played part and the thumb move during playback, so they use transforms, which need no layout or repaint. */
  .segments u {
    display: block;
    height: 100%;
    background: currentColor;
    transform-origin: left;
  }
  .segments i:last-of-type {
    width: calc(100% * (1 - var(--from)));
  }
  .segments b {
    left: calc(var(--_knob) / -2);
    width: var(--_knob);
    height: var(--_knob);
    background: currentColor;
    box-shadow: 0 0 0 2px var(--_page);
  }
  :focus-visible + .segments b {
    outline: 2px solid var(--_focus);
    outline-offset: 2px;
  }
  /* At rest, the result has the reader's attention. */
  .resting .segments u {
    display: none;
  }
  .resting .segments b {
    background: var(--_muted);
  }

  /* A compact picture reaches its lower edge, so the track lies on that edge, and most of its target hangs below. */
  .step-scrubber.edge {
    --_thick: 3px;
    --_knob: 10px;
    --_middle: 6px;
    position: absolute;
    z-index: 9;
    inset-block-end: 0;
    inset-inline: 24px;
  }
  .edge .reach {
    inset-block: -6px auto;
    block-size: 24px;
  }
  .edge:not(.held) :not(:focus-visible) + .segments b {
    display: none;
  }
  .compact .base {
    overflow: visible;
  }
  .compact :is(.stage, .canvas) {
    border-radius: inherit;
  }
  .compact[data-panel] .step-scrubber {
    display: none;
  }
  @media (forced-colors: active) {
    .step-scrubber {
      --_track: GrayText;
    }
  }
  @media print {
    .step-scrubber {
      display: none;
    }
  }
`;
