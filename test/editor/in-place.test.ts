/** Compares the run, the captions and the switch of every figure. The browser test compares what a sample of them draws. */
import { assert } from '../assert.ts';
import { BareDiagram, useIdleObservers } from '../base/bare-diagram.ts';
import { conceptOf } from '../golden.ts';
import { closeDraftOf, gallery, plainMermaid } from './in-place.ts';

describe('The session of an edited gallery figure', () => {
  useIdleObservers();

  for (const [turn, figure] of [...gallery, ...plainMermaid].entries())
    it(`equals that of a fresh ${figure.name}`, async () => {
      const html = await figure.html();
      const concept = await conceptOf(figure.tag.slice('ds-'.length));
      const edited = new BareDiagram(concept, closeDraftOf(html, turn));
      await edited.settled();
      await edited.moveSwitch();
      edited.edit(html);
      const fresh = new BareDiagram(concept, html);
      const opening = await fresh.observe();
      assert.deepEqual(await edited.observe(), opening);

      const middleMs = (opening.timeMs + Math.min(opening.durationMs, opening.timeMs + 30_000)) / 2;
      for (const { session } of [edited, fresh]) await session.clock.seek(Math.round(middleMs));
      assert.deepEqual(await edited.observe(), await fresh.observe());
    });
});
