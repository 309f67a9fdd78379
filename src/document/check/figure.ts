/**
 * Plays a figure in each position of its switch. What an author's edit takes away from a built-in story is a note, since
 * it may be intended, and readers see nothing false.
 */
import { BadAttribute } from '../../story/checks/bad-attribute.ts';
import { figureProblems, missedMessage } from '../../story/checks/figure-markup.ts';
import { refusalOf } from '../../story/checks/suggestions.ts';
import { unfitPictures } from '../../story/checks/unfit-pictures.ts';
import { conditionsOf } from '../../story/figure/conditions.ts';
import { rehearse } from '../../story/figure/rehearse.ts';
import { captionsOf, namedFigure, storySpan } from '../../story/figure/span.ts';
import { loadSwitch, questionOf } from '../../story/figure/switch.ts';
import type { Switch } from '../../story/figure/switch.ts';
import { slidersOf } from '../../story/checks/buttons.ts';
import { isSwitch } from '../../story/markup/children.ts';
import { scenarioOf } from '../../story/settings/resolved-settings.ts';
import { commandText, duration } from '../../story/markup/write-markup.ts';
import { dryRun } from '../../story/run/dry-run.ts';
import { settingText } from '../../story/run/parameters.ts';
import type { Story } from '../../story/story.ts';
import { inEnglish } from '../../story/text/message.ts';
import { translator } from '../../story/text/strings.ts';
import { assertReachable } from '../source/advance.ts';
import { asUntried, noteOn, problemOf, problemOn, problemOnError } from '../source/diagnostics.ts';
import type { SourceProblem } from '../source/diagnostics.ts';
import { childrenOf, openTag, withWaits } from '../source/diagram.ts';
import type { Diagram } from '../source/diagram.ts';
import { drawStrip, enclosingOf } from '../source/figure-strip.ts';
import type { TimedAction } from '../../models/kernel/scenario.ts';
import { viewCommands } from '../../story/markup/commands.ts';
import { hasWaits, placedChildren } from '../../story/markup/placed-children.ts';
import { askedTime } from '../../story/settings/time.ts';

interface Position extends Diagram {
  /** Starts a sentence about it. Empty for the only one. */
  readonly prefix: string;
}

/** Whether the author has picked one moment to show, rather than a story. */
const showsMoment = (settings: Diagram['settings']): boolean =>
  settings.get('paused') === true && askedTime(settings) !== undefined;

const asWritten = ({ story, recipe }: Diagram): Story => ({
  ...story,
  recipe: { ...story.recipe, actions: recipe.actions, timing: undefined },
});

/** The switch that a reader gets, or why there is none. */
async function openSwitch(diagram: Diagram): Promise<{ control?: Switch; problem?: SourceProblem }> {
  const { figure, story } = diagram;
  const own = figure.children.find(({ element }) => isSwitch(element))?.element;
  const leftOut = `the switch "${questionOf(diagram, story.text)?.label}" is left out`;
  try {
    const control = await loadSwitch(diagram, asWritten(diagram));
    if (!control) return {};
    if (control.positionIn(story.recipe) >= 0) return { control };
    const { parameter, values } = control;
    const [value, ...offered] = [parameter.read(story.recipe.settings), ...values].map((each) =>
      each === Infinity ? 'never' : settingText(parameter, each, translator('en')),
    );
    const why = `${leftOut}, because ${parameter.name} is ${value}. Use ${offered.join(' or ')}`;
    return {
      problem: own
        ? problemOn(own, `${why}, or add it to values`)
        : noteOn(figure, `${why}, or add your own <ds-slider>`),
    };
  } catch (error) {
    if (!(error instanceof BadAttribute)) throw error;
    return { problem: own ? problemOnError(own, error) : noteOn(figure, `${leftOut}: ${error.message}`) };
  }
}

/** The one that the diagram opens on comes first. The others are settled, but have its rehearsal until `rehearsed`. */
async function settledPositions(diagram: Diagram, control: Switch | undefined): Promise<Position[]> {
  if (!control) return [{ ...diagram, prefix: '' }];
  const positions: Position[] = [];
  for (const at of control.values.keys()) {
    const prefix = `with "${control.label}" ${control.labels ? `at ${control.labels[at]}` : ['off', 'on'][at]}, `;
    const story = control.vary(diagram.story, at);
    if (story === diagram.story) positions.unshift({ ...diagram, prefix });
    else positions.push({ ...(await withWaits(diagram, story)), prefix });
  }
  return positions;
}

/** Gives each of the other positions a rehearsal of its own. */
async function rehearsed([opening, ...others]: readonly Position[]): Promise<Position[]> {
  const conditions = conditionsOf(opening!.concept);
  const positions = [opening!];
  for (const other of others)
    positions.push({ ...other, rehearsal: other.rehearsal && (await rehearse(other, other.story, conditions)) });
  return positions;
}

function checkEndings(diagram: Diagram, positions: readonly Position[]): SourceProblem[] {
  const { figure, children, settings } = diagram;
  const { endMs } = storySpan(diagram)!;
  // The author's own question needs an answer.
  const report = children.question ? problemOn : noteOn;
  if (endMs === Infinity)
    return children.question || settings.textOf('until') === null
      ? [report(figure, 'has no ending. Set until to the time at which the story has made its point')]
      : [];
  return positions.flatMap(({ prefix, rehearsal }) => {
    const last = rehearsal!.beats.at(-1);
    if (!rehearsal!.isComplete)
      return asUntried(
        problemOn(
          figure,
          `${prefix}the story has too many events to be rehearsed beyond ${duration(last?.lastMs ?? 0)}, so later captions are neither paced nor checked. Use an earlier until, or less traffic`,
        ),
      );
    return last?.text || (showsMoment(settings) && !children.question)
      ? []
      : report(
          figure,
          `${prefix}the story has no ending: no caption holds at ${duration(last?.lastMs ?? endMs)}. Add a <ds-note> for this outcome`,
        );
  });
}

/** `checkStory` has already tried the author's own actions in the opening position. */
async function checkRefusals(diagram: Diagram, positions: readonly Position[]): Promise<SourceProblem[]> {
  const builtIn = namedFigure(diagram) ? scenarioOf(diagram)!.actions.length : 0;
  const known = new Set<string>();
  const found: SourceProblem[] = [];
  for (const position of positions) {
    const { prefix, story } = position;
    const endMs = Math.min(position.endMs, storySpan(position)?.endMs ?? Infinity);
    const { actions } = story.recipe;
    for (const { at, refusal } of await dryRun(
      { ...story, endMs, own: [0, actions.length] },
      () => true,
      assertReachable,
    )) {
      const action = actions[at]!;
      const named = `"${commandText(action)}" at ${duration(action.timeMs)}`;
      if (!refusal || known.has(named)) continue;
      known.add(named);
      // The switch may well prevent the message that a `drop` waits for.
      if (story !== diagram.story && /^refusal\.(?:no-message|too-few-messages)/.test(refusal.id ?? '')) continue;
      const text = `the story's action ${named} is refused: ${inEnglish(refusalOf(refusal, action, []))}`;
      if (story !== diagram.story) found.push(noteOn(diagram.figure, prefix + text));
      else if (at < builtIn) found.push(noteOn(diagram.figure, text));
    }
  }
  return found;
}

/** The first wait of a built-in story that the author's edit has defeated. `figureProblems` reports the author's own. */
const checkWaits = (positions: readonly Position[]): SourceProblem[] =>
  positions
    .flatMap(({ figure, prefix, story }) => {
      const delay = story.recipe.timing?.builtIn.find(({ missed }) => missed);
      return delay ? noteOn(figure, `${prefix}the story's ${inEnglish(missedMessage(delay))}`) : [];
    })
    .slice(0, 1);

/** Without `until`, a story with waits ends on its last child, which may be an action. */
function checkLastAction(diagram: Diagram): SourceProblem[] {
  if (diagram.settings.textOf('until') !== null) return [];
  const isLast = ({ action, timeMs }: TimedAction) => timeMs === diagram.span!.endMs && !viewCommands.includes(action);
  const cure = 'Add a caption or a wait after it, such as <ds-note time="+3s">, or set until';
  return childrenOf(diagram)
    .filter(({ actions }) => actions.some(isLast))
    .map(({ element }) => noteOn(element, `runs as the figure ends, so what follows from it is never shown. ${cure}`));
}

function checkOwnCaptions(diagram: Diagram, positions: readonly Position[]): SourceProblem[] {
  const { figure } = diagram;
  // Another slider may lead to them.
  if (!slidersOf(figure.element).every(isSwitch) || storySpan(diagram)!.endMs === Infinity) return [];
  // So may a reader's pick in a script.
  const mayBePicked = diagram.concept.scripted && positions.length === 1;
  const captions = captionsOf(diagram);
  const shown = positions.flatMap(({ rehearsal }) =>
    rehearsal!.beats.flatMap(({ caption }) => captions[caption]?.written ?? []),
  );
  return childrenOf(diagram).flatMap((child) =>
    child.notes.flatMap(({ text, fromMs, when }) =>
      fromMs > diagram.endMs ||
      (mayBePicked && when) ||
      shown.some((each) => each.text === text && each.fromMs === fromMs)
        ? []
        : noteOn(
            child.element,
            `never appears: ${when ? `when="${when}" does not hold, or ` : ''}a later caption takes its place`,
          ),
    ),
  );
}

/** The parser only knows a note's own times, and not when its conditions hold or the next one replaces it. */
function checkStills(diagram: Diagram, positions: readonly Position[]): SourceProblem[] {
  return childrenOf(diagram).flatMap(({ element, notes: [note] }, at) => {
    if (note?.stillMs === undefined) return [];
    const shown = positions.flatMap((position) => {
      const { text, fromMs, stillMs } = childrenOf(position)[at]!.notes[0]!;
      const captions = captionsOf(position);
      return position
        .rehearsal!.beats.filter(
          ({ caption }) => captions[caption]?.text === text && captions[caption].written?.fromMs === fromMs,
        )
        .map((beat) => ({ ...beat, isKept: beat.stillMs === stillMs }));
    });
    if (shown.length === 0 || shown.some(({ isKept }) => isKept)) return [];
    const [still, from, until] = [note.stillMs, shown[0]!.fromMs, shown[0]!.lastMs].map((ms) => duration(ms));
    return noteOn(
      element,
      `its still, at ${still}, is ignored, because the caption is shown from ${from} to ${until}. Choose a time in between, or remove still`,
    );
  });
}

/** The captions, strip and picture that the plain tag has, and this one lacks. */
async function checkLosses(diagram: Diagram, positions: readonly Position[]): Promise<SourceProblem[]> {
  const { figure, concept, settings, story, children } = diagram;
  const plain = await openTag(concept, figure.element.localName, story.recipe.scenario);
  const hasSameSwitch = positions.length > 1 && !children.question;
  const control = hasSameSwitch ? (await openSwitch(plain)).control : undefined;
  const usual = await rehearsed(await settledPositions(plain, control));
  const lost = new Map(usual.flatMap(({ rehearsal }) => rehearsal!.beats.map(({ caption, text }) => [caption, text])));
  // An author's caption replaces one on purpose.
  const uncaptioned = { ...diagram, children: { ...placedChildren(children), notes: [] } };
  const conditions = conditionsOf(concept);
  for (const each of positions) {
    const { beats } = children.notes.length > 0 ? await rehearse(uncaptioned, each.story, conditions) : each.rehearsal!;
    for (const { caption } of beats) lost.delete(caption);
  }
  const texts = [...new Set(lost.values())].map((text) => `"${text}"`);
  const subject = texts.length > 1 ? 'these captions no longer hold, and are' : 'this caption no longer holds, and is';
  const cure = `To edit the story, run: ds-elements new ${concept.slug}/${story.recipe.scenario}`;
  const found = texts.length > 0 ? [noteOn(figure, `${subject} left out: ${texts.join(' ')} ${cure}`)] : [];
  const strip = await drawStrip(diagram, 640, diagram.span!.endMs);
  if (strip instanceof BadAttribute)
    found.push(
      noteOn(
        figure,
        `its <ds-${namedFigure(diagram)!.strip!.slug}> is left out: ${strip.message.replace(/\.$/, '')}. ${cure}`,
      ),
    );
  if (settings.textOf('picture') === null)
    for (const { phrase } of await unfitPictures(story, { ...diagram, ...storySpan(diagram), hasPicture: true }))
      found.push(noteOn(figure, phrase));
  return found;
}

/** A mark whose caption is never shown is reported with that caption. */
function checkMarks(diagram: Diagram): SourceProblem[] {
  const { figure, rehearsal } = diagram;
  const own = figure.element.querySelector('ds-chart,ds-sequence,[data-ds=chart],[data-ds=sequence]');
  const strip = (own ?? namedFigure(diagram)?.strip) && enclosingOf(diagram);
  return captionsOf(diagram).flatMap(({ mark, builtIn }, at) => {
    if (!mark || builtIn) return [];
    const { element } = childrenOf(diagram).find(({ notes }) => notes[0]?.mark === mark) ?? figure;
    const note = (why: string): SourceProblem => noteOn(element, `mark="${mark}" ${why}`);
    const { markMs = Infinity } = rehearsal?.beats.find(({ caption }) => caption === at) ?? {};
    if (!strip) return note('is not shown. It needs auto-pace, until, and a <ds-chart> or <ds-sequence> inside');
    if (markMs < strip.openMs)
      return note(`is not shown. Its event is at ${duration(markMs)}, so open the figure by then`);
    return [...mark].length > 32 ? note('may not fit on a phone. Use at most 32 characters') : [];
  });
}

/** @param positions - Settling them plays the story, so they are passed on if they are known. */
async function checkOwnMarkup(diagram: Diagram, positions?: readonly Position[]): Promise<SourceProblem[]> {
  const { figure, children, settings } = diagram;
  const hasMarkup =
    children.question || hasWaits(children) || settings.get('readout') || children.notes.some(({ when }) => when);
  if (!hasMarkup) return checkMarks(diagram);
  const stories = positions?.map(({ story }) => story);
  return (await figureProblems(figure.element, diagram, asWritten(diagram), stories))
    .map(problemOf)
    .concat(checkMarks(diagram));
}

export async function checkFigure(diagram: Diagram): Promise<SourceProblem[]> {
  const { figure, concept, children, settings, rehearsal } = diagram;
  const isEdited =
    figure.children.length > 0 ||
    ['seed', 'sync', 'autoPace', ...Object.keys(concept.settings)].some((name) => settings.textOf(name) !== null);
  if (diagram.isRecorded || !isEdited || !(rehearsal || children.question)) return checkOwnMarkup(diagram);
  const { control, problem } = await openSwitch(diagram);
  const settled = await settledPositions(diagram, control);
  // A switch that is left out still has positions, in which a wait may end.
  const found = problem ? [...(await checkOwnMarkup(diagram)), problem] : await checkOwnMarkup(diagram, settled);
  // Anything else might only follow from such a mistake.
  if (found.some(({ isNote }) => !isNote)) return found;
  const positions = await rehearsed(settled);
  found.push(...checkWaits(positions), ...(await checkRefusals(diagram, positions)));
  // A script's last step is its ending.
  if (rehearsal && !concept.scripted) found.push(...checkEndings(diagram, positions), ...checkLastAction(diagram));
  if (!positions.every((each) => each.rehearsal?.isComplete)) return found;
  found.push(...checkOwnCaptions(diagram, positions), ...checkStills(diagram, positions));
  return namedFigure(diagram) ? [...found, ...(await checkLosses(diagram, positions))] : found;
}
