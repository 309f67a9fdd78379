import { assert } from '../../../../test/assert.ts';
import { PictureBuilder } from '../../../scene/picture.ts';
import { drawMarks } from '../../../story/picture/picture-of.ts';
import '../graph/index.ts';
import { concept } from '../system.concept.ts';
import { at, momentAt } from '../testing.ts';
import type { Setup } from '../testing.ts';
import { tracesOf } from '../../../models/system/measures/rates.ts';
import { positionOf } from './request-positions.ts';

const setup: Setup = {
  flow: 'users > web > api',
  parts: {
    users: 'rate=0',
    web: 'time=0',
    api: 'time=0 errors=100%',
    'users > web': 'latency=50ms',
    'web > api': 'latency=50ms breaker=2 breaker-time=1s',
  },
  actions: [0.1, 0.5, 1, 2].map((seconds) => at(seconds, 'request')),
};

function hopsAt(ms: number, usPerViewingMs: number, own = setup): readonly string[] {
  const moment = { ...momentAt(ms / 1000, own), usPerViewingMs };
  return tracesOf(moment.state)
    .flatMap((trace) => positionOf(moment, trace)?.hops ?? [])
    .map(({ link, isAnswer, isGood }) => `${!isAnswer ? 'call' : isGood ? 'answer' : 'error'} ${link}`);
}

function pictureAt(seconds: number, own = setup) {
  const builder = new PictureBuilder();
  drawMarks(concept, momentAt(seconds, own) as never, builder);
  return builder.picture();
}

describe('requests at a circuit breaker', () => {
  it('are drawn where they are if their hops are slow enough to see', () => {
    assert.deepEqual(
      [525, 575, 625, 675, 1025, 1075, 1125].map((ms) => hopsAt(ms, 340).join()),
      ['call 0', 'call 1', 'error 1', 'error 0', 'call 0', 'error 0', ''],
    );
  });

  it('are not replayed across it once it is open', () => {
    for (let ms = 700; ms < 2000; ms += 100) assert.ok(!hopsAt(ms, 1000).join().includes('1'), `${ms} ms`);
  });

  it('are in one place at a time when slowed', () => {
    for (const ms of [175, 750, 1250, 1750])
      assert.equal(hopsAt(ms, 1000, { ...setup, actions: [at(0.1, 'request')] }).length, 1, `${ms} ms`);
  });

  it('stop streaming when it opens', () => {
    const { solids } = pictureAt(0.75, { ...setup, parts: { ...setup.parts, users: 'rate=200' } });
    assert.deepEqual(
      solids.filter(({ id }) => id.startsWith('route/web>api/')),
      [],
    );
  });

  it('pass as a trial while it is half-open, without a no-entry sign', () => {
    const marks = [1.5, 2.125, 2.25].map((seconds) => {
      const { labels, solids } = pictureAt(seconds);
      return [
        labels.find(({ id }) => id === 'web>api/fault')?.text,
        solids.some(({ id }) => id.includes('fault/sign')),
      ];
    });
    assert.deepEqual(marks, [
      ['Breaker open', true],
      ['Breaker half-open', false],
      ['Breaker open after trial', true],
    ]);
  });
});
