import { assert } from '../../../../test/assert.ts';
import { play, systemOf } from '../../../../test/models/observability.ts';
import { PictureBuilder } from '../../../scene/picture.ts';
import { onlyNodes } from '../../../story/text/names.ts';
import { translator } from '../../../story/text/strings.ts';
import type { ObservingMoment } from '../observability.types.ts';
import { verdicts } from '../pictures/verdicts.ts';
import { drawSample, drawVerdicts } from './sampling.ts';

describe('A picture of sampling', () => {
  for (const [name, draw, idOf, looks] of [
    ['as a pale bar', drawSample, (_request: unknown, at: number) => `traces/sample-${at}`, ['link', 'span']],
    [
      'as a dashed outline',
      drawVerdicts,
      (request: unknown) => `traces/verdict-${String(request)}`,
      ['missing', 'record'],
    ],
  ] as const)
    it(`draws a kept trace solid, and a dropped one ${name}`, () => {
      const run = systemOf({ sampling: 0.5 });
      const state = play(run, 2500);
      const moment: ObservingMoment = {
        state,
        nowUs: run.nowUs,
        tall: false,
        usPerViewingMs: 50,
        name: onlyNodes(),
        text: translator('en'),
        selected: null,
        settings: { picture: 'verdicts', signals: 'traces' },
      };
      const builder = new PictureBuilder();
      draw(moment, verdicts.draw(moment, new PictureBuilder()), null, builder);
      const bodies = new Map(builder.picture().solids.map(({ id, body, role }) => [id, body ?? role]));

      // A sampled trace that is still on its way to the store is neither kept nor dropped.
      const drawn = state.finished.flatMap(({ request, traceId, sampled }, at) => {
        const body = bodies.get(idOf(request, at));
        if (!sampled) return `dropped: ${body}`;
        return state.stores.traces.has(traceId) ? `kept: ${body}` : [];
      });
      assert.deepEqual([...new Set(drawn)].sort(), [`dropped: ${looks[0]}`, `kept: ${looks[1]}`]);
    });
});
