/** Styles for the places that `PanelPlacement` gives a panel. */
import { css } from 'lit';

export const placementStyles = css`
  /* They share one place, so the inspector waits until the other sheet closes. */
  .sheet ~ :is(.inspector, .spot) {
    display: none;
  }
  .inspector:has(~ .table[open]) {
    display: none;
  }
  .root.spills {
    position: relative;
    z-index: 5;
  }
  .spills .base {
    overflow: visible;
  }
  .spills .base::after {
    z-index: 7;
  }
  .root .beside.beside:is(.sheet, .table[open]) {
    inset: auto;
    left: var(--left);
    top: var(--top);
    inline-size: var(--wide);
    max-block-size: var(--most);
    scroll-padding-block: 52px 8px;
  }
  .root .table[open].beside {
    block-size: var(--most);
  }
  .root[data-panel$='column'] .sheet {
    box-shadow: 0 2px 8px #0002;
  }
  @media screen {
    [data-panel='full-column'] .header {
      inset-inline-end: var(--_panel);
    }
    .strip-only .stage > slot[name='strip'] {
      margin-inline-end: var(--_panel, 0);
    }
    /* The diagram keeps its height, so the stage shrinks by as much as it lends to the panel. */
    [data-panel='below'] .base {
      block-size: var(--_held, auto);
      padding-block-end: var(--_lent, 0);
    }
    [data-panel='below'] .base > slot[name='strip'] {
      order: var(--_strip-order, 0);
    }
  }
`;
