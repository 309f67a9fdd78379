/**
 * Rendering cost of `<ds-system>`: laying out 24 parts, and one frame with 2,000 requests per second through six parts.
 */
import { drawMarks } from '../src/story/picture/picture-of.ts';
import { Simulation } from '../src/models/kernel/simulation.ts';
import { systemOf } from '../src/elements/system/description.ts';
import { contentOf } from '../src/elements/system/graph/content.ts';
import { graphLayout } from '../src/elements/system/graph/graph-layout.ts';
import { concept } from '../src/elements/system/system.concept.ts';
import type { SystemMoment } from '../src/elements/system/system.types.ts';
import { PictureBuilder } from '../src/scene/picture.ts';
import { median } from './result.ts';
import type { Result } from './result.ts';
import { onlyNodes } from '../src/story/text/names.ts';

const crowd = Array.from({ length: 22 }, (_, at) => `part ${at - (at % 4)} > part ${at + 1}`).join('; ');

function frames(): number {
  const parts = JSON.stringify([['node', { name: 'readers', rate: '2000' }]]);
  const settings = { flow: 'readers > cdn > gateway > api > redis, postgres', parts, scenario: 'none' };
  const simulation = new Simulation({ model: concept.model, config: concept.configure(settings), seed: 1 });
  while (simulation.nowUs < 5_000_000) simulation.step();
  const { state, nowUs } = simulation;
  const text = Object.assign((key: string) => key, { tag: 'en', words: 'en', comma: ', ' });
  const moment = { state, tall: false, usPerViewingMs: 1000, name: onlyNodes(), text, selected: null, settings };
  let frame = 0;
  return median(200, () => {
    frame += 1;
    drawMarks(concept, { ...moment, nowUs: nowUs + frame * 16 }, new PictureBuilder());
  });
}

export function results(): Result[] {
  const { config, source } = systemOf({ flow: `users > part 0; ${crowd}`, parts: '', scenario: 'none' });
  const moment = { state: { config }, name: onlyNodes() } as SystemMoment;
  const laidOut = (isNarrow: boolean): number =>
    median(
      20,
      () =>
        void graphLayout(contentOf({ ...moment, tall: isNarrow }, source), {
          width: isNarrow ? 360 : 760,
          height: Infinity,
        }),
    );
  return [
    { name: 'system: 24 parts laid out', value: laidOut(false), unit: 'ms', goal: 20 },
    { name: 'system: 24 parts laid out on a phone', value: laidOut(true), unit: 'ms', goal: 20 },
    { name: 'system: marks of a frame at 2,000 requests/s', value: frames(), unit: 'ms', goal: 2 },
  ];
}
