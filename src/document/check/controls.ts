/** Tries sliders and buttons as a reader would. */
import { listsAll, offerOf } from '../../story/slider/offer.ts';
import { BadAttribute } from '../../story/checks/bad-attribute.ts';
import { refusedValue } from '../../story/checks/refused-values.ts';
import { excerpt } from '../../models/kernel/grammar.ts';
import { buttonsOf, commandProblem, isProblem, slidersOf } from '../../story/checks/buttons.ts';
import { attribute } from '../../story/checks/did-you-mean.ts';
import { refusalOf } from '../../story/checks/suggestions.ts';
import { message } from '../../story/text/message.ts';
import type { Action } from '../../models/kernel/model.ts';
import { extremesOf } from '../../story/checks/extremes.ts';
import { parseCommands, viewCommands } from '../../story/markup/commands.ts';
import { dryRun } from '../../story/run/dry-run.ts';
import { settingText, withValue } from '../../story/run/parameters.ts';
import { unknownLooks } from '../../story/checks/unknown-looks.ts';
import { startRun, startWithIds, storyLength } from '../../story/story.ts';
import type { Phrase } from '../../story/text/strings.ts';
import { advance, assertReachable } from '../source/advance.ts';
import { withScenario } from './answers/steps.ts';
import { maxAttempts } from '../../story/challenge/attempt.ts';
import { translator } from '../../story/text/strings.ts';
import { turnOf } from '../../story/markup/turn.ts';
import { sliderParameter } from '../../story/run/slider-parameter.ts';
import type { Settings } from '../../story/settings/settings.ts';
import { asUntried, noteOn, problemOf, problemOn } from '../source/diagnostics.ts';
import type { SourceProblem } from '../source/diagnostics.ts';
import type { Diagram } from '../source/diagram.ts';
import { withWaits } from '../source/diagram.ts';

/**
 * What a slider varies, and the values that it offers.
 *
 * @throws `BadAttribute`
 */
export async function readSlider(get: (attribute: string) => string, { story, figure }: Diagram) {
  const named = { name: get('name'), target: get('target'), values: get('values') };
  const parameter = sliderParameter(story, await story.concept.forSystem?.targets?.(), named, figure.element);
  const initial = parameter.read(story.recipe.settings);
  const written = { min: get('min'), max: get('max'), step: get('step'), values: get('values'), labels: get('labels') };
  const offer = offerOf(parameter, initial, written);
  return { parameter, initial, values: offer.values, isListed: listsAll(offer) };
}

/** Rejects with the first error. */
export async function checkSlider(settings: Settings, diagram: Diagram): Promise<void> {
  const { parameter, values } = await readSlider((name) => String(settings.get(name)), diagram);
  const phrase =
    parameter.action && (await refusedValue(diagram.story, parameter, values, () => true, assertReachable));
  if (phrase) throw new BadAttribute('values', phrase);
}

async function validSliders(diagram: Diagram) {
  const sliders = [];
  for (const element of slidersOf(diagram.figure.element)) {
    const slider = await readSlider((name) => element.getAttribute(name) ?? '', diagram).catch((error: unknown) => {
      // `checkSlider()` reports it.
      if (!(error instanceof BadAttribute)) throw error;
    });
    if (slider) sliders.push({ element, ...slider });
  }
  return sliders;
}

type Slider = Awaited<ReturnType<typeof validSliders>>[number];

/** Describes each timed action that names something that does not exist, or is malformed. */
async function problemsIn({ story, endMs }: Pick<Diagram, 'story' | 'endMs'>) {
  const { actions } = story.recipe;
  const idle = await dryRun({ ...story, own: [0, actions.length], endMs }, () => true, assertReachable);
  return idle.flatMap(({ at, refusal }) => {
    const action = actions[at]!;
    if (!refusal || !isProblem(refusal, action)) return [];
    return {
      key: JSON.stringify(action),
      text: `"${action.action}" at ${action.timeMs} ms has no effect: ${refusal.reason}`,
    };
  });
}

/** One note for each kind of problem, and one if values were left out. */
async function tryValues(
  { element, parameter, initial, values, isListed }: Slider,
  diagram: Diagram,
): Promise<SourceProblem[]> {
  const { story } = diagram;
  const found: SourceProblem[] = [];
  const note = (value: typeof initial, text: string): void => {
    const choice = `${parameter.name}="${settingText(parameter, value, translator('en'))}"`;
    found.push(noteOn(element, `with ${choice}, ${text}. Narrow the slider's values`));
  };
  const onlyTried = (count: number): SourceProblem => {
    const text = `has too many values to check. ${count} were tried, across its whole range. The values between them were left out. Give it a larger step, or fewer values`;
    return asUntried(problemOn(element, text));
  };
  const unlisted = isListed ? [] : [onlyTried(values.length)];
  // `checkSlider()` tries the values of an action.
  if (parameter.action) return unlisted;
  // The ends come first, since most problems are there.
  const ordered = (some: typeof values) =>
    [...new Set([...extremesOf(values), ...some])].filter((each) => each !== initial);
  const isScenario = parameter.name === 'scenario';
  for (const value of isScenario ? [] : ordered(values)) {
    const [name, asked] = parameter.write(story.recipe.settings, value);
    const used = withValue(story, parameter, value).recipe.settings[name];
    if (used === asked) continue;
    note(value, `the other settings allow only ${used}`);
    break;
  }
  // A run can only find a problem in a timed action.
  const isWorthRunning = isScenario || (story.recipe.actions.length > 0 && parameter.spec.change !== 'view');
  if (!isWorthRunning) return [...found, ...unlisted];
  const stride = Math.ceil(values.length / maxAttempts);
  const played = ordered(values.filter((_, at) => at % stride === 0));
  let known: string[] | undefined;
  for (const value of played) {
    const problems = await problemsIn(
      isScenario
        ? await withScenario(diagram, String(value))
        : await withWaits(diagram, withValue(story, parameter, value)),
    );
    if (problems.length > 0) known ??= (await problemsIn(diagram)).map(({ key }) => key);
    const first = problems.find(({ key }) => !known!.includes(key));
    if (!first) continue;
    note(value, first.text);
    return [...found, ...unlisted];
  }
  return stride > 1 ? [...found, onlyTried(played.length)] : found;
}

/** Notes a value that other settings overrule, or that takes away what one of the story's actions needs. */
export async function checkSliders(diagram: Diagram): Promise<SourceProblem[]> {
  const found: SourceProblem[] = [];
  for (const slider of await validSliders(diagram)) {
    // `checkFigure()` tries the switch.
    if (diagram.figure.children.some(({ element }) => element === slider.element)) continue;
    found.push(...(await tryValues(slider, diagram)));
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

export async function checkButtons(diagram: Diagram): Promise<SourceProblem[]> {
  const { figure, settings, story } = diagram;
  const buttons = buttonsOf(figure.element);
  // A button needs to work in only one of these stories, so more values could not reveal a problem.
  const varied = (buttons.length > 0 ? await validSliders(diagram) : []).flatMap(({ parameter, initial, values }) =>
    extremesOf(values).flatMap((value) => (value === initial ? [] : withValue(story, parameter, value))),
  );
  const found: SourceProblem[] = [];
  for (const element of buttons) {
    const text = element.getAttribute('command')!;
    const phrase = await commandProblem(text, figure.element, [story, ...varied]);
    if (phrase) found.push(problemOf({ element, phrase, attribute: 'command' }));
    const parsed = parseCommands(text);
    const looks = parsed.ok ? parsed.commands.filter(({ action }) => action === 'look') : [];
    const suspected = parsed.ok && !phrase ? await neverMatched(text, parsed.commands, diagram) : [];
    for (const { target = '' } of looks) suspected.push(...(await neverInPicture(target, diagram)));
    // The reader may create the message or the subject first.
    for (const why of suspected)
      found.push({ ...problemOf({ element, phrase: why, attribute: 'command' }), isNote: true });
    // A script can remove `readonly`.
    if (settings.get('readonly') && parsed.ok && parsed.commands.some(({ action }) => !viewCommands.includes(action)))
      found.push(noteOn(element, `command="${excerpt(text)}" is refused while the diagram is readonly`));
  }
  return found;
}

export const checkTurns = ({ figure }: Diagram): SourceProblem[] =>
  buttonsOf(figure.element).flatMap((element) => {
    const phrase = turnOf(element).problem;
    return phrase ? problemOf({ element, phrase, attribute: 'data-ds-turn' }) : [];
  });
