/** Watches a figure to its end as a reader does, and lists what is missing, late, too fast or illegible. */
import type { Diagram } from '../../../src/document/source/diagram.ts';
import { readValue } from '../../../src/story/checks/readout-conditions.ts';
import { conditionsOf } from '../../../src/story/figure/conditions.ts';
import { chosenReadouts } from '../../../src/story/figure/readouts.ts';
import { playedSpan } from '../../../src/story/figure/span.ts';
import { momentOf } from '../../../src/story/moment.ts';
import { choosePicture } from '../../../src/story/picture/choose-picture.ts';
import { Run } from '../../../src/story/run/run.ts';
import { readoutFact } from '../../../src/story/text/step-readout.ts';
import { framesPerSecond, illegible, tooBrief } from '../ten-seconds/watch.ts';
import type { Plot } from '../ten-seconds/watch.ts';
import { disagreements } from '../truth/system/agreement.ts';

const longestSeconds = 25;

/** The time one frame later. A frame may span several paces. */
function nextFrame(run: Run<object, unknown>, endMs: number): number {
  let ms = run.nowMs;
  for (let seconds = 1 / framesPerSecond; seconds > 1e-9 && ms < endMs;) {
    const pace = run.paceAt(ms);
    const changes = run.paces.map(({ fromMs }) => fromMs).filter((fromMs) => fromMs > ms);
    const toMs = Math.min(ms + seconds * pace, endMs, ...changes);
    seconds -= (toMs - ms) / pace;
    ms = toMs;
  }
  return ms;
}

/** @param plot - For the position that the figure opens on. */
export async function watchFigure(diagram: Diagram, plot?: Plot) {
  const { concept, story, settings, rehearsal } = diagram;
  const { openMs, endMs } = playedSpan(diagram)!;
  const conditions = conditionsOf(concept);
  const faults: string[] = [];
  const run = new Run(concept, story.specs, story.recipe, ({ action }) => faults.push(`${action} is refused`));
  const now = () => momentOf(story, run, { settings });
  const readouts = chosenReadouts(diagram, story.text)!;
  run.seek(openMs);
  await concept.growth?.load(now());
  if (plot && !plot.working(now())) faults.push('it does not open on a working system, before its main event');
  const captions: string[] = [];
  const log: string[] = [];
  let [eventAt, consequenceAt] = [Infinity, Infinity];
  for (let isEnd = false; !isEnd; run.advance(nextFrame(run, endMs), () => false)) {
    const seconds = captions.length / framesPerSecond;
    const moment = now();
    isEnd = run.nowMs >= endMs || seconds > longestSeconds;
    if (seconds < eventAt && plot?.event(moment)) eventAt = seconds;
    if (eventAt <= seconds && seconds < consequenceAt && plot?.consequence(moment)) consequenceAt = seconds;
    const text = rehearsal!.captionAt(moment)?.text ?? '';
    if (text !== captions.at(-1) || isEnd) {
      const facts = readouts.map((each) => Object.values(readoutFact(each, conditions.measure(moment))).join(' '));
      log.push(`${seconds} s, ${run.nowMs} ms [${facts.join(', ')}] ${text}`);
      if (concept.slug === 'system') faults.push(...disagreements(moment as never));
      if (!text) faults.push(`there is no caption at ${run.nowMs} ms`);
    }
    captions.push(text);
    if (isEnd || [2, 5].includes(seconds))
      for (const each of illegible(concept, moment)) faults.push(`${seconds} s, ${each}`);
  }
  if (run.nowMs < endMs) faults.push(`it takes more than ${longestSeconds} s`);
  if (![choosePicture(concept, now()).name, 'auto'].includes(String(settings.get('picture'))))
    faults.push('its picture is replaced');
  if (readouts.length > 2) faults.push('it has more than two readouts');
  for (const { name } of readouts)
    if ('problem' in readValue(name, conditions.measure(now()))) faults.push(`${name} is not a readout`);
  if (plot && (eventAt === 0 || eventAt > 6)) faults.push(`the main event comes at ${eventAt} s`);
  if (plot && consequenceAt > 10) faults.push(`the consequence comes at ${consequenceAt} s`);
  faults.push(...captions.filter((each) => /[{}]|\.note\./.test(each)).map((each) => `"${each}" is unfinished`));
  return { faults: [...new Set([...faults, ...tooBrief(captions)])], log, ending: captions.at(-1)! };
}
