import { enclosingOf } from '../../../src/document/source/figure-strip.ts';
import type { Shape, ShapeAttributes } from '../../../src/story/plot/shapes.ts';
import { startRun } from '../../../src/story/story.ts';
import { assert } from '../../assert.ts';
import { chartDefects, wordsOf } from './chart-defects.ts';
import { chartEndings } from './chart-endings.ts';
import { positionsOf, sharedFigure } from './support.ts';

/** Changes the texts that match, or removes them if there is no change. */
const planted = (shapes: readonly Shape[], words: RegExp, change?: ShapeAttributes): Shape[] =>
  shapes.flatMap((shape) => {
    const { attributes, content } = shape;
    if (words.test(wordsOf(shape)) && (!change || shape.tag === 'text'))
      return change ? { ...shape, attributes: { ...attributes, ...change } } : [];
    return typeof content === 'string' ? shape : { ...shape, content: planted(content, words, change) };
  });

describe('the check of the chart of message-queue backlog', () => {
  const faults: [RegExp, ShapeAttributes | undefined, string][] = [
    [/^0$/, { y: 70 }, '"0 Waiting" is not at the end of its line'],
    [/^(previous|run)$/, { y: 95 }, '"previous run" is not at the end of its line'],
    [/^previous run$/, undefined, 'a line has no name'],
    [/^Waiting$/, { x: 36, y: 100 }, 'a line crosses "Waiting"'],
    [/^Waiting$/, { x: 290 }, '"Waiting" is cut'],
    [/^Waiting$/, { y: 110 }, 'text covers "Waiting"'],
    [/^Restart$/, { x: 40 }, '"Restart" is not nearest to its mark'],
    [/^Restart$/, undefined, '"Restart" is missing'],
    [/^\d$/, undefined, 'the axis has fewer than two times'],
  ];

  it('finds each planted fault', async () => {
    const { drawing, marks } = (
      await chartEndings(await positionsOf(await sharedFigure('message-queue', 'backlog')))
    )[3]!;
    assert.deepEqual(chartDefects(drawing, marks), []);
    for (const [words, change, defect] of faults) {
      const found = chartDefects({ ...drawing, shapes: planted(drawing.shapes, words, change) }, marks);
      assert.ok(found.includes(defect), `${defect} is not among: ${found.join('; ')}`);
    }
  });
});

describe('the marks in the chart of', () => {
  for (const [slug, name, ...causes] of [
    ['load-balancer', 'health-checks', 'set', 'lb.down'],
    ['load-balancer', 'horizontal-scaling', 'add'],
    ['message-queue', 'backlog', 'recover'],
    ['message-queue', 'consumer-lag', 'set'],
    ['message-queue', 'consumer-failover', 'mq.rebalance'],
    ['overview', 'single-point-of-failure', 'recover'],
    ['service-mesh', 'outlier-detection', 'mesh.eject'],
  ] as const)
    it(`${slug} ${name} stand where the run records their events`, async () => {
      const recorded = (await positionsOf(await sharedFigure(slug, name))).flatMap((diagram) =>
        enclosingOf(diagram)!.marks.map(({ timeMs }) => {
          const run = startRun(diagram.story);
          run.seek(timeMs);
          const actions = run.actions.filter((each) => each.timeMs === timeMs).map(({ action }) => action);
          // A rebalance is complete when the broker's assignment has reached the consumer.
          const ms = timeMs - (name === 'consumer-failover' ? Number(run.settings['latency']) : 0);
          return [...actions, ...run.events(ms, ms + 0.001).map(({ type }) => type)];
        }),
      );
      assert.equal(recorded.length, causes.length);
      for (const [at, cause] of causes.entries()) assert.ok(recorded[at]!.includes(cause), recorded[at]!.join());
    });
});
