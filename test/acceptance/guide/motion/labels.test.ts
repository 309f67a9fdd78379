import { momentOf } from '../../../../src/story/moment.ts';
import { STRIP } from '../../../../src/story/picture/breakpoints.ts';
import { pictureOf } from '../../../../src/story/picture/picture-of.ts';
import { startRun } from '../../../../src/story/story.ts';
import { assertCasesExist, assertNoneBut } from '../../../exceptions.ts';
import { pairs } from '../../../sample.ts';
import { open } from '../../figures/support.ts';
import { frameSeconds, play, teachingSteps } from './played-steps.ts';
import type { Frame, TeachingStep } from './played-steps.ts';
import { bouncesIn, flashesIn, hopsIn, missedIn, watch } from './seen-labels.ts';

const inset = { top: 0, right: 0, bottom: 0, left: 0 };
/** The guide's stage in windows of 1440 × 900 and 390 × 664 px. */
const stages = {
  desktop: { width: 992, height: 792, inset: { ...inset, top: 48 } },
  phone: { width: 390, height: 239, inset: { ...inset, top: 30, right: STRIP } },
};
type Screen = keyof typeof stages;

const tags = [
  'ds-cap-theorem',
  'ds-raft-cluster',
  'ds-load-balancer',
  'ds-replication',
  'ds-network-partition scenario="split-brain"',
  'ds-raft-cluster scenario="stale-read"',
  'ds-raft-cluster scenario="heartbeats"',
];

/** The labels that may flash or hop, by step or markup, and by screen. Truth and room come before reading time. */
const exceptions: Record<string, Partial<Record<Screen, RegExp[]>>> = {
  // These states last under half a second, and the labels would be false for too long.
  'mesh-4': { desktop: [/^old config flashes/], phone: [/^old config flashes/] },
  'ds-replication': { desktop: [/^Write 1 waits flashes at 0.00/] },
  // The rate moves with each wave.
  'storm-jitter-step': { desktop: [/\/s bounces/], phone: [/\/s bounces/] },
  // This would cover something if it stayed.
  'votes-outbox': { desktop: [/^The outbox kept the message hops/] },
  // These stand on a bar, a pile or a marker, and move with it.
  'signals-3': { desktop: [/^\d+ bounces/] },
  'stream-5': { desktop: [/^Offset bounces/, /^Consumer lag bounces/] },
};

function assertSteady(name: string, frames: readonly Frame[], screen: Screen): void {
  const seen = watch(frames, stages[screen]);
  const faults = Object.entries({
    flashes: flashesIn(seen),
    hops: hopsIn(seen),
    bounces: bouncesIn(seen),
    'is missed': missedIn(seen),
  }).flatMap(([fault, labels]) =>
    labels.map(({ words, from, seconds }) => `${words} ${fault} at ${from.toFixed(2)} s + ${seconds.toFixed(2)} s`),
  );
  assertNoneBut(faults, exceptions[name]?.[screen]);
}

describe('the labels of the guide’s teaching steps', () => {
  const screens = ['desktop', 'phone'] as const;
  const spread = pairs(teachingSteps, screens, 'steady labels');
  // A step with exceptions plays on both screens, which shows whether each of them is still needed.
  const screensOf = (step: TeachingStep): readonly Screen[] =>
    step.id in exceptions ? screens : spread.flatMap(([each, screen]) => (each === step ? screen : []));

  for (const step of teachingSteps)
    for (const screen of screensOf(step))
      it(`neither flash nor hop in #${step.id} on a ${screen}`, async () => {
        assertSteady(step.id, await play(step, { tall: screen === 'phone' }), screen);
      });
});

describe('the labels of tags and figures', () => {
  const seconds = 15;
  for (const name of tags) {
    const [tag] = name.split(' ');
    it(`neither flash nor hop in the first ${seconds} seconds of <${name}>`, async () => {
      const { story, settings } = await open(`<${name}></${tag}>`);
      const run = startRun(story);
      const frames = Array.from({ length: seconds / frameSeconds }, (_, at): Frame => {
        run.runOn(run.nowMs + run.paceAt(run.nowMs) * frameSeconds, () => true);
        const picture = pictureOf(story.concept, momentOf(story, run, { settings }));
        return { seconds: at * frameSeconds, ms: run.nowMs, picture };
      });
      assertSteady(name, frames, 'desktop');
    });
  }
});

describe('the labels that may flash or hop', () => {
  it('belong to a step or a tag that is tested', () => {
    assertCasesExist(exceptions, [...teachingSteps.map(({ id }) => id), ...tags]);
  });
});
