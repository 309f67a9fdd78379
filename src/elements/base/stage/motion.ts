/** Code that a diagram loads as one chunk after its first render: animation and hit testing. */
export { extentOf } from '../../../scene/focus.ts';
export { keptInFrame } from '../../../scene/framing.ts';
export { hitTest, spotOf } from '../../../scene/hit.ts';
export { idsNamed } from '../../../story/picture/subjects.ts';
export { focusOf } from '../../../story/picture/topic.ts';
export { keepHome, staysHome } from './camera-choice.ts';
export { CameraMoves } from './camera-moves.ts';
export { LabelHold } from './label-hold.ts';
export { Tweener } from '../../../scene/tweener.ts';
export { offsetsBetween } from '../../../scene/glide.ts';
export { spotlighted } from '../../../scene/emphasis.ts';
