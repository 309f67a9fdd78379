/** The whole system at the end of each chapter of the guide can be read on a phone and on a desktop. */
import { FakeMachine } from '../../../src/cli/testing.ts';
import { readPage } from '../../../src/document/source/page.ts';
import { freeSize } from '../../../src/scene/chart-view.ts';
import { momentOf } from '../../../src/story/moment.ts';
import { layoutAt } from '../../../src/story/picture/breakpoints.ts';
import { pictureOf } from '../../../src/story/picture/picture-of.ts';
import { startWithIds } from '../../../src/story/story.ts';
import { withIds } from '../../../src/story/text/node-ids.ts';
import { assert } from '../../assert.ts';
import { guide, textOf, withClass } from '../guide/page.ts';
import { cropped } from './cropped.ts';
import { collisionsOf } from './label-defects.ts';
import { seenAt, stageAt } from './moments.ts';
import type { Seen } from './moments.ts';
import { panelsOf } from './panels.ts';

/** The width of the element in windows of 390 and 1440 px. */
const widths = [390, 1216];
const momentCount = 8;
/** An id or an abbreviated name, such as `n1`, `S2` or `LB`. Consumers are named after their group, as in “Consumer B1”. */
const code = /(?<!Consumer\s)\b(?:[bcnr]\d|[BCPRST]\d|LB)\b/;

/** The panels that reach past the edge of the stage, or under its cards. */
function cutPanels(seen: Seen): string[] {
  const { width, height, inset } = seen.camera.frame;
  return panelsOf(seen)
    .filter(
      ({ left, right, top, bottom }) =>
        left < inset.left - 1 || right > width - inset.right + 1 || top < 0 || bottom > height,
    )
    .map(({ id }) => id);
}

const defectsOf = (seen: Seen): string[] =>
  [
    ...collisionsOf(seen).map(({ kind, what }) => `${kind}: ${what}`),
    ...cropped(seen.picture, seen.camera).map((id) => `the part ${id} is cut off`),
    ...cutPanels(seen).map((id) => `the panel ${id} is cut off`),
    ...seen.layout.texts.filter(({ text }) => code.test(text)).map(({ text }) => `“${text}” is not a whole name`),
  ].map((defect) => `${seen.where}: ${defect}`);

async function diagramOf(markup: string) {
  const page = await readPage('post.html', new FakeMachine({ 'post.html': markup }));
  return [...page.diagrams.values()][0]!;
}

describe("the guide's whole systems", () => {
  for (const whole of withClass(guide, 'whole')) {
    const markup = textOf(withClass(whole, 'markup')[0]!).match(/<ds-[^]*>/)![0];
    const [tag] = markup.split('\n');

    it(`draw ${tag} with whole names, and with nothing covered or cut off`, async () => {
      const { story, settings, endMs } = await diagramOf(markup);
      const run = startWithIds(story);
      const spanMs = Math.min(endMs, story.concept.pace * 60);
      const defects: string[] = [];
      for (let at = 0; at < momentCount; at += 1) {
        run.seek((spanMs * (at + 0.5)) / momentCount);
        for (const width of widths) {
          const view = { settings, tall: layoutAt(width) === 'phone' };
          const picture = pictureOf(story.concept, { ...momentOf(story, run, view), room: freeSize(stageAt(width)) });
          defects.push(...defectsOf(seenAt(picture, width, `${Math.round(run.nowMs)} ms`)));
        }
      }
      assert.ok(defects.length === 0, defects.join('\n'));
    });

    it(`accept each node's short name as a target in ${tag}`, async () => {
      const { story } = await diagramOf(markup);
      const { state, name } = momentOf(story, startWithIds(story));
      const ids = story.concept.nodes(state);
      for (const id of ids) assert.equal(withIds({ action: 'crash', target: name.alias(id) }, ids, name).target, id);
    });
  }
});
