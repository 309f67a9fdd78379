/** The transport bar (scrubber, time, verbs and switches) and the seek progress. */
import { css } from 'lit';

export const transportStyles = css`
  .scrubber {
    position: relative;
    flex: 1 1 80px;
    min-inline-size: 80px;
    block-size: 36px;
    --_thumb: 18px;
  }
  .no-scrubber {
    flex: 1;
  }
  .scrubber input {
    position: absolute;
    inset: 0;
    inline-size: 100%;
    block-size: 100%;
    margin: 0;
    opacity: 0;
    cursor: pointer;
    touch-action: pan-y;
    -webkit-appearance: none;
    appearance: none;
  }
  .scrubber input::-webkit-slider-thumb {
    -webkit-appearance: none;
    inline-size: 18px;
    block-size: 36px;
  }
  .scrubber input::-moz-range-thumb {
    inline-size: 18px;
    block-size: 36px;
    border: 0;
  }
  .track {
    position: absolute;
    inset-block: 0;
    inset-inline: 0;
    pointer-events: none;
    contain: size layout;
  }
  .track i {
    position: absolute;
    display: block;
    inset-block-start: 50%;
    forced-color-adjust: none;
  }
  .track::before,
  .fill {
    content: '';
    position: absolute;
    inset-block-start: calc(50% - 2px);
    block-size: 4px;
    border-radius: 2px;
    background: var(--_track);
    inset-inline: 0;
  }
  .track .fill {
    inset-block-start: calc(50% - 2px);
    inset-inline-end: auto;
    background: var(--_text);
    inline-size: calc(var(--_thumb) / 2 + var(--at, 0) * (100% - var(--_thumb)));
  }
  .tick {
    inline-size: 3px;
    block-size: 14px;
    margin-block-start: -7px;
    margin-inline-start: -1.5px;
    border-radius: 1.5px;
    background: var(--c);
    inset-inline-start: calc(var(--_thumb) / 2 + var(--at) * (100% - var(--_thumb)));
    box-shadow: 0 0 0 1px var(--_surface);
  }
  .thumb {
    inline-size: var(--_thumb);
    block-size: var(--_thumb);
    margin-block-start: calc(var(--_thumb) / -2);
    border-radius: 50%;
    background: var(--_text);
    box-shadow: 0 0 0 4px var(--_surface);
    inset-inline-start: calc(var(--at, 0) * (100% - var(--_thumb)));
  }
  /* They would jump when the story's length is found. */
  .unmeasured .track i {
    display: none;
  }
  .scrubber input:hover ~ .track .thumb {
    transform: scale(1.1);
  }
  .scrubber input:focus-visible ~ .track .thumb {
    outline: 2px solid var(--_focus);
    outline-offset: 2px;
    box-shadow:
      0 0 0 2px var(--_focus-gap),
      0 0 0 6px var(--_focus-gap);
  }
  .time {
    font: 500 calc(12.5 * var(--u))/1 var(--_mono);
    color: var(--_muted);
    min-inline-size: calc(var(--w, 6) * 1ch);
    text-align: end;
    white-space: nowrap;
    flex: none;
    direction: ltr;
  }
  /* The menu has the clock. A page that wants it in the bar shows this part. */
  .controls > .time {
    display: none;
  }
  /* Contained, so that updating the time does not lay out the rest of the page. */
  .time > span {
    display: block;
    inline-size: calc(var(--w) * 1ch);
    block-size: 1em;
    contain: size layout;
  }
  .lagging {
    flex: none;
    inline-size: 18px;
    block-size: 18px;
    border-radius: 50%;
    display: grid;
    place-items: center;
    font-weight: 700;
    -webkit-text-fill-color: var(--_pill);
    background: var(--_warn);
  }
  .button.named {
    inline-size: max-content;
    max-inline-size: min(100%, 240 * var(--u));
    line-height: 1.1;
    white-space: normal;
  }
  .named > span {
    min-inline-size: 0;
  }
  .named bdi {
    display: inline-block;
    max-inline-size: 100%;
    overflow: clip visible;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  /* Its label changes as the story goes on. With a fixed width, the scrubber stays under the reader's finger. */
  .button.main {
    inline-size: calc(172 * var(--u));
    min-inline-size: min-content;
    gap: 5px;
    padding-inline: 6px;
    border-color: var(--_accent);
    line-height: 1.1;
    white-space: normal;
  }
  .main.named {
    min-inline-size: 0;
  }
  .button.question {
    flex: 9 1 0;
    min-inline-size: min-content;
    max-inline-size: max-content;
    border-color: var(--_accent);
    line-height: 1.1;
    text-align: start;
    white-space: normal;
  }
  .question select {
    min-block-size: 28px;
    max-inline-size: 34cqi;
    border: 0;
    background: none;
    color: inherit;
    font: inherit;
  }
  .toggle {
    display: flex;
    flex: none;
    inline-size: 30px;
    padding: 2px;
    border: 1.5px solid;
    border-radius: 10px;
    color: var(--_muted);
  }
  .toggle::before {
    content: '';
    border: 6px solid;
    border-radius: 50%;
  }
  [aria-checked='true'] > .toggle {
    justify-content: end;
    border-color: var(--_accent);
    background: var(--_accent);
    color: inherit;
  }
  [aria-checked='true'] > .toggle::before {
    color: var(--_surface);
  }
  /* Keeps its width, so that it can be measured to see if it fits again. */
  .in-bar.away {
    position: absolute;
    visibility: hidden;
  }
  /* Otherwise a long switch that is away would widen a phone's page. */
  [data-panel='below']:not(.compact) .controls {
    overflow-x: clip;
  }
  select.button {
    /* With only a minimum height, Firefox 115 puts the text at the top. */
    block-size: calc(36 * var(--u));
    -webkit-appearance: none;
    appearance: none;
    text-align: center;
    text-align-last: center;
    padding: 0 8px;
    margin: 0;
    font-family: inherit;
  }
  select.speed {
    direction: ltr;
    inline-size: calc(48 * var(--u));
    padding: 0 2px;
  }
  select option {
    background: var(--_raised);
    color: var(--_text);
  }

  .switch {
    display: inline-flex;
    flex: none;
    align-self: start;
    gap: 2px;
    padding: 2px;
    border: 1px solid var(--_hairline);
    border-radius: 11px;
    background: var(--_button);
  }
  .controls > .switch {
    align-self: center;
  }
  .switch .button {
    min-block-size: 30px;
    min-inline-size: 34px;
    padding-inline: 10px;
    border-color: transparent;
    border-radius: 8px;
    background: none;
    color: var(--_muted);
  }
  .switch .button[aria-pressed='true'] {
    background: color-mix(in srgb, var(--_text) 15%, var(--_surface));
    color: var(--_text);
    cursor: default;
  }
  .way {
    position: absolute;
    z-index: 6;
    inset-block-start: 52px;
    inset-inline: 12px;
    margin-inline: auto;
    inline-size: fit-content;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: center;
    gap: 6px 12px;
  }
  /* At the foot of the stage, it covers the least of the picture, and none of the scrubber. */
  @supports (anchor-name: --stage) {
    .stage {
      anchor-name: --stage;
    }
    .way.long {
      inset-block: auto calc(anchor(--stage end) + 2px);
    }
  }
  .way.long {
    padding: 0 0 0 13px;
    border-radius: 14px;
    background: var(--_raised);
    border: 1px solid var(--_hairline);
    box-shadow: 0 6px 20px #0004;
  }
  .way progress {
    inline-size: clamp(44px, 12cqi, 120px);
    accent-color: var(--_accent);
  }
`;
