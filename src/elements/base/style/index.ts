export { HEADER, WIDE, insetsAt, isCompact, isUnboxed, layoutAt } from './breakpoints.ts';
export { readColours, tokenRules } from './tokens.ts';
export { sizeType } from './type-size.ts';
export { vars } from './vars.ts';
