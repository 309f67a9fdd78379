/** Turns a run that a search found into a story: a caption for each action, and a pace at which they can be read. */
import type { Action } from '../../models/kernel/model.ts';
import { strings } from '../../languages/en/search.ts';
import { viewCommands } from '../markup/commands.ts';
import type { Caption } from '../markup/timed-children.ts';
import { momentOf } from '../moment.ts';
import type { StagedRecipe } from '../run/recipe.ts';
import { runInSlices } from '../run/slices.ts';
import { startRun } from '../story.ts';
import type { Story, StoryRun } from '../story.ts';
import { formatTime } from '../text/format.ts';
import { addDefaults } from '../text/strings.ts';
import { guaranteeTitle } from '../text/titles.ts';
import { listedActions } from '../action-spec.ts';
import type { StringId } from '../../languages/words.ts';

addDefaults('en', strings);

/** A saved run can claim a violation at any time, so its replay is bounded. */
const maxEvents = 50_000;
/** How long a caption stays for each action, in seconds of playback. */
const secondsPerAction = 2.5;
/** The longest that a caption stays, in seconds of playback. */
const maxSeconds = 8;

/** Runs a recipe up to its violation. Resolves to null if the guarantee holds at that time. */
export async function replayViolation(story: Story): Promise<{ run: StoryRun; message: string } | null> {
  const { guarantee, timeMs } = story.recipe.violation!;
  const run = startRun(story);
  if (!(await runInSlices(run, timeMs, () => run.timeline.handled < maxEvents))) return null;
  const breach = story.concept.verdicts?.(momentOf(story, run)).find(({ verdict }) => verdict === guarantee);
  return breach ? { run, message: breach.message } : null;
}

/** Why the story's settings do not promise a guarantee, or null if they do. */
export function whyExpected({ concept, recipe, text }: Story, guarantee: string): string | null {
  const hazard = concept.unpromised?.(recipe.settings)[guarantee];
  return hazard ? text(`search.why.${hazard}`) : null;
}

export function actionSentence(
  { concept, text, nameOf }: Story,
  state: unknown,
  { action, target = '', args = {} }: Action,
): string {
  const name = (id: string): string => nameOf(id, state);
  const [, from, way, to] = /^(.+?)(>|-(?=\D))(.+)$/.exec(target) ?? [];
  const { type, count = 1, by = 0, groups, factor } = args;
  const link = { from: name(from ?? ''), to: name(to ?? '') };
  const isLink = way !== undefined && !concept.nodes(state).includes(target);
  const node = target && !isLink ? name(target) : '';
  const time = formatTime(Math.abs(Number(by)), text.tag);
  const spec = listedActions(concept.actions).find((each) => each.action === action);
  if (isLink && /^(?:drop|delay|duplicate)$/.test(action))
    return text(`search.${action}${type === undefined ? '' : '-type'}` as StringId, {
      ...link,
      type: String(type),
      count: Number(count),
      time,
    });
  if (action === 'cut' && groups !== undefined) {
    const sides = String(groups)
      .split('|')
      .map((side) => side.split(',').map(name).join(text.comma));
    return text('fault.say.cut', { sides: sides.join(' | ') });
  }
  if (action === 'cut')
    return text(`search.${isLink ? (way === '>' ? 'cut-one-way' : 'cut-link') : 'isolate'}`, { ...link, node });
  if (action === 'slow' && factor === 1) return text('search.normal-speed', { node });
  if (/^(?:crash|recover|freeze|thaw|slow|wipe|heal)$/.test(action) && (node || action === 'heal'))
    return text(`fault.say.${action}` as StringId, { node, factor: Number(factor ?? 4) });
  if (action === 'timeout' && spec?.label === 'protocol.timeout')
    return text(args['name'] === undefined ? 'search.timeout' : 'search.named-timeout', {
      node,
      name: String(args['name']),
    });
  const translated = spec && text(spec.label);
  const label = translated && !/^[\w-]+\.[\w.-]+$/.test(translated) ? translated : action;
  if (action === 'skew' && spec?.label === 'action.skew') return text('fault.say.skew', { node, by: Number(by) });
  const details = Object.entries(args)
    .map(([key, value]) => `${key}=${String(value)}`)
    .join(text.comma);
  return text(node ? 'search.operation-on' : 'search.operation', {
    node,
    action: details ? `${label} (${details})` : label,
  });
}

/** Adds captions and paces to a recipe with a `violation`, or removes the claim if it is false. */
export async function withCaptions(story: Story): Promise<StagedRecipe> {
  const { violation, ...recipe } = story.recipe;
  const replayed = await replayViolation(story);
  if (!replayed) return recipe;
  const { guarantee, timeMs } = violation!;
  const { text, concept } = story;
  const actions = recipe.actions.filter(({ action }) => !viewCommands.includes(action));
  const sentences = new Map<number, string[]>();
  const say = (ms: number, sentence: string): unknown => sentences.set(ms, [...(sentences.get(ms) ?? []), sentence]);
  for (const action of actions) {
    if (action.action === 'cut' && action.args?.['add'] === false) say(action.timeMs, text('search.replace-cut'));
    say(action.timeMs, actionSentence(story, replayed.run.timeline.state, action));
  }
  const { message } = replayed;
  say(
    timeMs,
    text('search.violated', { guarantee: guaranteeTitle(guarantee), time: formatTime(timeMs, text.tag), message }),
  );
  const why = whyExpected(story, guarantee);
  if (why) say(timeMs, text('search.expected', { why }));
  const moments = [...sentences].sort(([a], [b]) => a - b);
  const notes = moments.map(([fromMs, said], at): Caption => ({
    fromMs,
    untilMs: moments[at + 1]?.[0] ?? Infinity,
    text: said.join(' '),
  }));
  const paces = notes.map(({ fromMs, untilMs }, at) => {
    const lengthMs = untilMs - fromMs;
    const seconds = Math.max(secondsPerAction * moments[at]![1].length, Math.min(maxSeconds, lengthMs / concept.pace));
    return {
      timeMs: fromMs,
      action: 'pace',
      target: String(lengthMs === Infinity ? concept.pace : Number((lengthMs / seconds).toPrecision(2))),
    };
  });
  const changes = paces.filter(({ target }, at) => target !== (paces[at - 1]?.target ?? String(concept.pace)));
  return { ...recipe, actions: [...actions, ...changes], violation: { guarantee, timeMs, notes } };
}
