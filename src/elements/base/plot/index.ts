/** What charts and sequence diagrams are drawn from and with. Nothing here needs a DOM. */
export { futureOpacity, multiples, roundStep, thumb } from './axis.ts';
export { BadAttribute, badChoice } from './bad-attribute.ts';
export { findParameter, isAutomatic, parseValue, parseValues, settingText, unitOf, withValue } from './parameters.ts';
export { exactText, measuredText, plainNumber, timeUnit } from './quantity.ts';
export { attributeText, colour, group, label, line, shape } from './shapes.ts';
export type { Drawing, Shape, ShapeAttributes, TextStyle } from './shapes.ts';
export { momentOf, startRun, storyLength } from './story.ts';
export type { Story, StoryRun } from './story.ts';
export type { Poster, PosterRequest } from './poster.ts';
