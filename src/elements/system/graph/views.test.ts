import { assert } from '../../../../test/assert.ts';
import { cameraOf } from '../../../scene/camera.ts';
import { chartPose, chartSize } from '../../../scene/chart-view.ts';
import { isInView, overlaps } from '../../../scene/layout/boxes.ts';
import type { Box } from '../../../scene/layout/boxes.ts';
import { layoutLabels } from '../../../scene/layout/labels.ts';
import type { AreaPaint } from '../../../scene/picture.ts';
import { pictureOf } from '../../../story/picture/picture-of.ts';
import { onlyNodes } from '../../../story/text/names.ts';
import { translator } from '../../../story/text/strings.ts';
import '../system.late.ts';
import { concept } from '../system.concept.ts';
import { at, momentAt } from '../testing.ts';
import './index.ts';
import { firstView, revealing } from './views.ts';
import type { FramedPicture, View } from './views.ts';

const flow = `flowchart TB
  users[Visitors] -->|HTTPS| gate[Gateway]
  subgraph Shop
    gate --> search[Search Service] & cart[Cart Service] & mail[Mail Service]
    search & cart --> stock[Stock Service] --> prices[Price Service]
    prices -->|reads| db[(Catalogue)]
    mail --> outbox[(Outbox)]
    db -.-> archive[(Archive)]
  end`;
const parts = ['gate', 'search', 'cart', 'mail', 'stock', 'prices', 'db', 'outbox', 'archive'];

function seen(shown: FramedPicture, { zoom, pan }: View) {
  const { picture, frame } = shown;
  const camera = cameraOf({ ...shown, pose: chartPose(picture.plate, frame, zoom, pan) });
  function cardOf(part: string): Box {
    const { points } = picture.paints.find(({ id }) => id === `${part}/card`) as AreaPaint;
    const [xs, ys] = (['x', 'y'] as const).map((axis) => points.map((each) => camera.project({ ...each, y: 0 })[axis]));
    return { left: Math.min(...xs!), right: Math.max(...xs!), top: Math.min(...ys!), bottom: Math.max(...ys!) };
  }
  return { camera, cardOf, texts: layoutLabels(picture, camera).texts };
}

const inset = { top: 0, right: 0, bottom: 0, left: 0 };
const pictureIn = (width: number, height: number, text = flow) =>
  pictureOf(concept, {
    ...momentAt(0, { flow: text }),
    name: onlyNodes((id) => (id === 'tax' ? 'Tax Service' : id)),
    text: translator('en'),
    tall: width < 400,
    room: { width, height },
  });

describe('a chart that does not fit its stage', () => {
  const wordy = `${flow}\ncart -->|asks for a quote| tax["Tax Service<br>Rates for every region that we ship to"]`;
  const words = ['HTTPS', 'reads', 'asks for a quote', 'Rates for every region that we ship to'];

  it('leaves words out only so that the rest fits, and shows an ellipsis for each', () => {
    let shortened = 0;
    for (const width of [200, 240, 280, 320, 640, 900])
      for (const height of [200, 330, 480, Infinity]) {
        const { labels, plate } = pictureIn(width, height, wordy);
        const shown = labels.map(({ text }) => text.replace(/\s/g, ' '));
        const missing = words.filter((each) => !shown.includes(each)).length;
        assert.equal(shown.filter((text) => text === '…').length, missing, `${width} × ${height}`);
        if (missing === 0) continue;
        shortened += 1;
        const size = chartSize(plate);
        assert.ok(size.width <= width + 1 && size.height <= height + 1, `${width} × ${height}`);
      }
    assert.ok(shortened > 0);
    const shared = pictureIn(900, Infinity, 'graph LR\nsubgraph Shop\na & b\nend\nusers -->|HTTPS| Shop').labels;
    assert.ok(
      shared.every(({ text }) => text !== '…'),
      'the links of one arrow share its label',
    );
  });

  it('hides only the link labels that do not fit', () => {
    const long = 'asks for a quote with all taxes and fees '.repeat(12);
    const { labels } = pictureIn(600, 200, `graph LR\nusers -->|HTTPS| api -->|${long}| prices -->|SQL| db`);
    const texts = labels.filter(({ id }) => id.endsWith('/label')).map(({ text }) => text);
    assert.deepEqual(texts.sort(), ['HTTPS', 'SQL', '…']);
  });

  it('labels an arrow from a part to itself', () => {
    for (const label of ['', '|HTTPS|']) {
      const { labels } = pictureIn(900, Infinity, `graph LR\nusers -->${label} api\napi -->|retry| api`);
      assert.equal(labels.filter(({ text }) => text === 'retry').length, 1);
    }
  });

  for (const [width, height] of [
    [660, 330],
    [370, 180],
    [680, 640],
  ] as const)
    it(`shows a crashed part whole, and never puts its tag on another, at ${width} × ${height} px`, () => {
      const frame = { width, height, inset };
      for (const part of parts) {
        const moment = momentAt(1.2, { flow, actions: [at(1, 'crash', part)] });
        const picture = pictureOf(concept, {
          ...moment,
          text: translator('en'),
          tall: width < 400,
          room: { width, height },
        });
        const shown = { picture, frame };
        const home = firstView(shown, 1);
        for (const subject of parts) {
          const { camera, cardOf, texts } = seen(shown, revealing(shown, home, [`${subject}-1`, 'users']));
          const { left, right, top, bottom } = cardOf(subject);
          assert.ok(left >= 0 && right <= width && top >= 0 && bottom <= height, `${subject} is cut off`);
          const tag = texts.find(({ id }) => id === `${part}/fault`);
          const node = picture.nodes.find(({ id }) => id === part)!;
          if (subject === part) assert.ok(tag, `${part} has no tag`);
          if (!tag) continue;
          assert.ok(isInView(camera, node), `${part} is out of view, but has a tag`);
          const covered = ['users', ...parts].filter((other) => other !== part && overlaps(tag, cardOf(other), -2));
          assert.deepEqual(covered, [], `the tag of ${part}, while ${subject} is followed`);
        }
      }
    });
});
