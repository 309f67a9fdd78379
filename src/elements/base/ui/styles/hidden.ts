/** What `hide` takes from the frame goes to the stage, so that the diagram keeps its height. */
import { css } from 'lit';
import { BAR, EMPTY_HEADER, FOOTER } from '../../../../story/picture/breakpoints.ts';

export const hiddenStyles = css`
  .root .header.empty {
    min-block-size: ${EMPTY_HEADER}px;
    padding-block: ${EMPTY_HEADER / 2}px;
  }
  .empty :is(.title, .subtitle) {
    position: absolute;
  }

  .no-bar {
    --_bar-room: ${BAR.usual}px;
  }
  .root.no-bar .controls {
    position: static;
    min-block-size: 0;
    padding: 0;
  }
  .root.no-bar .base > .line {
    padding-block-end: 8px;
  }
  /* A chart and notices stay clear of the play button. */
  .no-bar.with-strip .base > slot[name='strip'] {
    margin-block: -8px 8px;
    padding-inline-start: 60px;
  }
  .no-bar .stage > .notices,
  .no-readouts.no-captions .bare .notices {
    --start: 60px;
  }

  /* Without a least height, what remains of the line counts as growth, and so comes from the stage again. */
  :is(.no-readouts, .no-captions) .stage {
    --_line-room: ${FOOTER.middle - BAR.usual}px;
  }
  .root:is(.no-readouts, .no-captions) .base > .line {
    min-block-size: 0;
  }
  .root:is(.no-readouts, .no-captions) .base > .line.beside,
  .root.no-bar .base > .line.only-words {
    padding-block: 8px 16px;
  }

  @container (min-width: 861px) {
    .carded .stage {
      --_line-room: 0px;
    }
  }
  @container (max-width: 460px) {
    .no-bar .stage {
      --_bar-room: ${BAR.phone}px;
    }
    :is(.no-readouts, .no-captions) .stage {
      --_line-room: ${FOOTER.phone - BAR.phone}px;
    }
  }
`;
