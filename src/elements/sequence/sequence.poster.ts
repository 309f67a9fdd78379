/** Records and draws a sequence diagram in one pass, without a DOM. */
import type { SettingsOf } from '../../models/kernel/settings.ts';
import { BadAttribute } from '../../story/checks/bad-attribute.ts';
import { momentOf } from '../../story/moment.ts';
import { startRun, storyLength } from '../../story/story.ts';
import type { Poster, PosterRequest } from '../../story/plot/poster.ts';
import { problemWithValue } from '../../story/settings/allowed-values.ts';
import { WrittenSettings } from '../../story/settings/settings.ts';
import { summaryOf } from './descriptions.ts';
import { figureHeight, naturalHeight } from './room.ts';
import { endOf, focusOf, readOverrides } from './overrides.ts';
import { checkForScript, sendsNoMessages } from './problems.ts';
import { Replay } from './replay.ts';
import { own } from './sequence.settings.ts';
import { Sheet } from './sheet.ts';
import { toUs } from '../../story/run/time.ts';
import { storyEnd } from '../../story/times.ts';
import { scenarioFor } from '../../models/kernel/scenario.ts';

function readValues({ attributes }: PosterRequest): SettingsOf<typeof own> {
  const settings = new WrittenSettings(new Map(Object.entries(own)));
  for (const [name, value] of attributes) settings.writeText(name, value);
  const [bad] = settings.bad;
  if (bad)
    throw new BadAttribute(bad.attribute, problemWithValue(bad, settings.specs.get(bad.name)!, String(bad.used)));
  return settings.values as SettingsOf<typeof own>;
}

/** The sheet that the attributes describe. Rejects with `BadAttribute`. */
export async function readSheet(request: PosterRequest): Promise<Sheet> {
  const { stories, width, nowMs, text, figure } = request;
  const values = readValues(request);
  const story = stories[0]!;
  const { concept, recipe } = story;
  if (!concept.notation) throw sendsNoMessages(concept.slug);
  const durationMs = storyEnd(recipe.settings, scenarioFor(concept, recipe), Infinity, recipe.timing);
  const endUs = endOf(values, Math.max(storyLength(story), nowMs), durationMs, concept.pace);
  const replay = new Replay(story, await concept.notation());
  replay.record(focusOf(values, nowMs), endUs);

  const choices = readOverrides(values, replay, figure);
  const vertical = values.direction === 'down';
  const height = figure && !vertical ? figureHeight : naturalHeight(choices.rows, width, vertical);
  const room = { width, height, vertical };
  return Sheet.of(replay, { ...choices, room, endUs, nowUs: toUs(nowMs), text, hasKey: false });
}

export async function drawPoster(request: PosterRequest): Promise<Poster> {
  const story = request.stories[0]!;
  const { scripted } = story.concept;
  if (scripted) {
    checkForScript(readValues(request));
    const run = startRun(story);
    run.seek(request.nowMs);
    const moment = momentOf(story, run);
    const { sheet } = await scripted.loadSheet();
    const layout = sheet(moment, request.width);
    const drawing = request.isTimeless ? layout.drawWhole() : layout.draw(moment, layout.height, false);
    return { drawing, summary: scripted.summary(moment) };
  }
  const sheet = await readSheet(request);
  return {
    drawing: sheet.draw(toUs(request.nowMs)),
    summary: `${request.text('sequence.title')}. ${summaryOf(sheet)}`,
  };
}
