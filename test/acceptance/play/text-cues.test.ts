/** A caption changes in the frame of its event, although the text is otherwise updated only a few times a second. */
import { TextCues } from '../../../src/elements/base/playback/text-cues.ts';
import { assert } from '../../assert.ts';
import { useIdleObservers } from '../../base/bare-diagram.ts';
import { opened } from './experiments.ts';
import { sentenceOf, systems } from './faults.ts';

const framesPerSecond = 60;

describe('the text of a playing story', () => {
  useIdleObservers();

  for (const slug of new Set(systems.map((system) => system.slug)))
    it(`of <ds-${slug}> is rendered in each frame that has a new caption or fault, and in few others`, async () => {
      const session = await opened(slug);
      const { run, playhead, narration, figure } = session;
      const cues = new TextCues(session);
      const textNow = (): string => narration.caption?.text ?? sentenceOf(session).news ?? '';
      const late: string[] = [];
      const counts = { frames: 0, cues: 0 };

      for (; session.nowMs < figure.span!.endMs; counts.frames += 1) {
        const before = { text: textNow(), handled: run.timeline.handled };
        playhead.advance(Math.min(figure.span!.endMs, session.nowMs + session.pace / framesPerSecond));

        const isCue = cues.isCue(run.timeline.handled > before.handled ? 'events' : 'frame');
        counts.cues += Number(isCue);
        if (!isCue && textNow() !== before.text) late.push(textNow());
      }

      assert.deepEqual(late, []);
      assert.ok(counts.cues < counts.frames / 10, JSON.stringify(counts));
    });
});
