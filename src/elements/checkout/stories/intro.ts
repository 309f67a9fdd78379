/** The story of the bare tag: the bank's first reply is lost, and the settings decide what comes of that. */
import { storyboardOf } from '../../../models/kernel/storyboard.ts';

export const intro = storyboardOf('checkout')(
  210,
  [
    { untilMs: 300, seconds: 4, captions: ['asks'] },
    { untilMs: 400, seconds: 2, captions: ['reply-lost'] },
    { untilMs: 700, seconds: 1.5, captions: ['reply-lost'] },
    { untilMs: 900, seconds: 3, captions: ['unknown', 'twice', 'once'] },
    { untilMs: 1300, seconds: 2, captions: [] },
  ],
  { n1: 'n1', n2: 'n2' },
);
