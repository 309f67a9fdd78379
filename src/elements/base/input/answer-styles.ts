/**
 * The page's rules for the answers of reading steps. The loader adds them too, since they change the height of a step.
 *
 * Consecutive answers float on top of each other and the last one clears them, so they take the space of the longest
 * whichever is shown. Their parent keeps other floats, such as the stage, out of that. A browser without `:has()` reserves space for all of them.
 */
export const answerStyles =
  '[data-ds-answer]{display:block!important;box-sizing:border-box}' +
  ':where([data-ds-answer]){font-size:.9em;line-height:1.35;margin-block:0 .5em;padding-inline-start:.7em;border-inline-start:3px solid var(--ds-accent,#4c84e6)}' +
  '@media print{:where([data-ds-answer]){break-inside:avoid}' +
  // An answer without a position would seem to belong to the one above it.
  ':has(>[data-ds-answer] [data-ds-position])>[data-ds-answer]:not(:has([data-ds-position])){display:none!important}}' +
  '@media screen{[data-ds-answer]{margin-block-start:0!important}' +
  '[data-ds-answer]:not([data-ds-shown]){visibility:hidden}' +
  ':has(>[data-ds-answer]){contain:layout}' +
  '[data-ds-answer]:has(+[data-ds-answer]){float:left;inline-size:100%;margin-right:-100%!important}' +
  '[data-ds-answer]::after{content:"";display:block;clear:both}' +
  '[data-ds-shown=raised]{position:relative;z-index:1;translate:0 var(--_lift);background:Canvas;color:CanvasText;box-shadow:0 0 0 4px Canvas,0 2px 12px 4px #0004}' +
  '[data-ds-position]{display:none}}';
