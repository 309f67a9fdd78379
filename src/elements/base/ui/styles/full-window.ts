/** The full-window stage of `<ds-steps stage>`: no panel, title or cards, and one line of readouts above the picture. */
import { css } from 'lit';

export const unboxedStyles = css`
  .unboxed .base {
    border-radius: 0;
    background: none;
  }
  .unboxed .base::after,
  .unboxed .header::before,
  .unboxed :is(.title, .subtitle) {
    display: none;
  }
  .unboxed .base > .stage {
    flex-basis: 0;
  }
  .unboxed .header {
    flex-wrap: nowrap;
    gap: 24px;
    min-block-size: 48px;
    padding: 4px 28px;
  }
  .unboxed .header .line {
    flex: 1 1 0;
    align-content: center;
    min-block-size: 0;
    padding: 0;
    font-size: calc(14 * var(--u));
    line-height: 1.35;
  }
  .unboxed .line .chosen > div {
    font-size: calc(19 * var(--u));
  }
  .unboxed .header .legend {
    row-gap: 0;
    max-inline-size: 40%;
  }
  .unboxed .line.narrated ~ .legend {
    max-inline-size: 52%;
  }
  .unboxed slot[name='strip'] {
    padding-inline: 28px;
  }
  .unboxed slot[name='strip']::slotted(*) {
    block-size: clamp(170px, 100 * var(--_vh, 1svh) / 3 - 68px, 340px);
  }
  .unboxed .controls {
    min-block-size: 64px;
    padding: 8px 28px 12px;
  }
  /* A close-up fades out, because no panel edge explains where it ends. A permanent mask would cost every frame a layer. */
  .unboxed .cropped .canvas {
    --across: linear-gradient(90deg, #0000, #000 40px calc(100% - 40px), #0000);
    --down: linear-gradient(#0000 40px, #000 72px);
    -webkit-mask: var(--across), var(--down);
    -webkit-mask-composite: source-in;
    mask: var(--across), var(--down);
    mask-composite: intersect;
  }
`;
