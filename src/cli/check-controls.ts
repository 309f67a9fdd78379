/** Tries sliders and buttons as a reader would. */
import { offerOf } from '../story/slider/offer.ts';
import { BadAttribute } from '../story/checks/bad-attribute.ts';
import { refusedValue } from '../story/checks/refused-values.ts';
import { excerpt } from '../models/kernel/grammar.ts';
import { buttonsOf, commandFault, isMistake, slidersOf } from '../story/checks/buttons.ts';
import { attribute } from '../story/checks/did-you-mean.ts';
import { refusalOf } from '../story/checks/suggestions.ts';
import { message } from '../story/text/message.ts';
import type { Action } from '../models/kernel/model.ts';
import { extremesOf } from '../story/checks/extremes.ts';
import { parseCommands, viewCommands } from '../story/markup/commands.ts';
import { dryRun } from '../story/run/dry-run.ts';
import { settingText, withValue } from '../story/run/parameters.ts';
import { unknownLooks } from '../story/checks/unknown-looks.ts';
import { startRun, startWithIds, storyLength } from '../story/story.ts';
import type { Phrase } from '../story/text/strings.ts';
import { advance, assertReachable } from './advance.ts';
import type { Story } from '../story/story.ts';
import { translator } from '../story/text/strings.ts';
import { turnOf } from '../story/markup/turn.ts';
import { sliderParameter } from '../story/run/action-parameter.ts';
import type { Settings } from '../story/settings/settings.ts';
import { remarkOf, remarkOn } from './source/diagnostics.ts';
import type { Remark } from './source/diagnostics.ts';
import type { Diagram } from './source/diagram.ts';

/**
 * What a slider varies, and the values that it offers.
 *
 * @throws `BadAttribute`
 */
export async function readSlider(get: (attribute: string) => string, { story, figure }: Diagram) {
  const named = { name: get('name'), target: get('target'), values: get('values') };
  const parameter = sliderParameter(story, await story.concept.targets?.(), named, figure.element);
  const initial = parameter.read(story.recipe.settings);
  const written = { min: get('min'), max: get('max'), step: get('step'), values: get('values'), labels: get('labels') };
  return { parameter, initial, values: offerOf(parameter, initial, written).values };
}

/** Rejects with the first error. */
export async function checkSlider(settings: Settings, diagram: Diagram): Promise<void> {
  const { parameter, values } = await readSlider((name) => String(settings.get(name)), diagram);
  const phrase =
    parameter.action && (await refusedValue(diagram.story, parameter, values, () => true, assertReachable));
  if (phrase) throw new BadAttribute('values', phrase);
}

/** The stories that a reader reaches with the diagram's sliders, one slider at a time. */
async function variationsOf(diagram: Diagram) {
  const variations = [];
  for (const element of slidersOf(diagram.figure.element)) {
    const slider = await readSlider((name) => element.getAttribute(name) ?? '', diagram).catch((error: unknown) => {
      // `checkSlider()` reports it.
      if (!(error instanceof BadAttribute)) throw error;
    });
    if (!slider) continue;
    const { parameter, initial, values } = slider;
    for (const value of extremesOf(values).filter((each) => each !== initial))
      variations.push({ element, parameter, value, story: withValue(diagram.story, parameter, value) });
  }
  return variations;
}

/** Notes a value that other settings overrule, or that takes away what one of the story's actions needs. */
export async function checkSliders(diagram: Diagram): Promise<Remark[]> {
  const { recipe } = diagram.story;
  const mistakesIn = async (story: Story) => {
    const idle = await dryRun(
      { ...story, own: [0, recipe.actions.length], endMs: diagram.endMs },
      () => true,
      assertReachable,
    );
    return idle.filter(({ at, refusal }) => refusal && isMistake(refusal, recipe.actions[at]!));
  };
  const found: Remark[] = [];
  for (const { element, parameter, value, story } of await variationsOf(diagram)) {
    if (parameter.action || parameter.name === 'scenario') continue;
    // `checkFigure()` tries the switch.
    if (diagram.figure.children.some((child) => child.element === element)) continue;
    const note = (text: string): void => {
      const choice = `${parameter.name}="${settingText(parameter, value, translator('en'))}"`;
      found.push({ ...remarkOn(element, `with ${choice}, ${text}`), isNote: true });
    };
    const [name, asked] = parameter.write(recipe.settings, value);
    const used = story.recipe.settings[name];
    if (used !== asked) note(`the other settings allow only ${used}. Narrow the slider's values`);
    const mistakes = await mistakesIn(story);
    const known = mistakes.length > 0 ? await mistakesIn(diagram.story) : [];
    const first = mistakes.find(({ at }) => !known.some((other) => other.at === at));
    if (!first) continue;
    const { action, timeMs } = recipe.actions[first.at]!;
    note(`"${action}" at ${timeMs} ms has no effect: ${first.refusal!.reason}. Narrow the slider's values`);
  }
  return found;
}

/** A camera target that matches nothing at any of several moments. */
async function neverInPicture(look: string, { story, settings, endMs }: Diagram): Promise<readonly Phrase[]> {
  const lengthMs = Math.min(endMs, storyLength(story));
  const looks = [0, 0.25, 0.5, 0.75, 1].map((share) => ({ look, attribute: 'look', timeMs: lengthMs * share }));
  const run = startRun(story);
  // This enforces the event limit.
  advance(run, lengthMs);
  const found = await unknownLooks(looks, story, { endMs, settings }, () => true);
  return looks.every((each) => found.some((other) => other.look === each)) ? [found[0]!.phrase] : [];
}

/** Why a `drop` or `delay` would wait for its message in vain, if it were a timed child at the start of the story. */
async function neverMatched(text: string, commands: readonly Action[], { story, endMs }: Diagram): Promise<Phrase[]> {
  const waiting = commands.filter(({ action }) => /^(?:drop|delay)$/.test(action));
  if (waiting.length === 0) return [];
  const from = story.recipe.actions.length;
  const actions = [...story.recipe.actions, ...waiting.map((command) => ({ ...command, timeMs: 0 }))];
  const { recipe } = startWithIds({ ...story, recipe: { ...story.recipe, actions } });
  const idle = await dryRun({ ...story, recipe, endMs, own: [from, actions.length] }, () => true, assertReachable);
  return idle.flatMap(({ at, refusal }) =>
    refusal?.id === 'refusal.no-message-of-type'
      ? message('child.no-effect', { child: attribute('command', text), why: refusalOf(refusal, actions[at]!, []) })
      : [],
  );
}

export async function checkButtons(diagram: Diagram): Promise<Remark[]> {
  const { figure, settings, story } = diagram;
  const buttons = buttonsOf(figure.element);
  const varied = buttons.length > 0 ? await variationsOf(diagram) : [];
  const found: Remark[] = [];
  for (const element of buttons) {
    const text = element.getAttribute('command')!;
    const phrase = await commandFault(text, figure.element, [story, ...varied.map((each) => each.story)]);
    if (phrase) found.push(remarkOf({ element, phrase, attribute: 'command' }));
    const parsed = parseCommands(text);
    const looks = parsed.ok ? parsed.commands.filter(({ action }) => action === 'look') : [];
    const doubts = parsed.ok && !phrase ? await neverMatched(text, parsed.commands, diagram) : [];
    for (const { target = '' } of looks) doubts.push(...(await neverInPicture(target, diagram)));
    // The reader may create the message or the subject first.
    for (const why of doubts) found.push({ ...remarkOf({ element, phrase: why, attribute: 'command' }), isNote: true });
    // A script can remove `readonly`.
    if (settings.get('readonly') && parsed.ok && parsed.commands.some(({ action }) => !viewCommands.includes(action)))
      found.push({
        ...remarkOn(element, `command="${excerpt(text)}" is refused while the diagram is readonly`),
        isNote: true,
      });
  }
  return found;
}

export const checkTurns = ({ figure }: Diagram): Remark[] =>
  buttonsOf(figure.element).flatMap((element) => {
    const phrase = turnOf(element).fault;
    return phrase ? remarkOf({ element, phrase, attribute: 'data-ds-turn' }) : [];
  });
