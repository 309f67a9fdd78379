/**
 * Writes a figure or an introduction as markup that needs no scenario, for an author to edit. A page loads it only when
 * somebody asks for that.
 */
import type { Strip } from '../../models/kernel/figure.ts';
import { defaultsOf } from '../../models/kernel/scenario.ts';
import type { Scenario } from '../../models/kernel/scenario.ts';
import type { Pace, TimedAction, Wait } from '../../models/kernel/timed.ts';
import { escapeText, quoted } from '../../scene/escape.ts';
import type { Moment, SettingValues } from '../concept.ts';
import { conditionsOf } from '../figure/conditions.ts';
import { chosenReadouts } from '../figure/readouts.ts';
import { rehearse } from '../figure/rehearse.ts';
import { isFigure, namedFigure, placed, playedSpan, storySpan } from '../figure/span.ts';
import type { FigureMarkup } from '../figure/span.ts';
import type { Markup } from '../markup/script.ts';
import type { Caption } from '../markup/timed-children.ts';
import {
  attributesText,
  commandsLine,
  duration,
  noteLine,
  settingAttributes,
  waitLine,
} from '../markup/write-markup.ts';
import { momentOf } from '../moment.ts';
import { pictureOf } from '../picture/picture-of.ts';
import { runInSlices } from '../run/slices.ts';
import { toMs, toUs } from '../run/time.ts';
import { uncommented } from '../run/uncommented.ts';
import { settingsAt } from '../settings/current-settings.ts';
import { scenarioOf } from '../settings/resolved-settings.ts';
import { startRun } from '../story.ts';
import type { Story } from '../story.ts';
import { keyName, nodeNames, parseNames } from '../text/node-names.ts';
import { untilOf } from '../text/story-captions.ts';
import { titlesOf } from '../text/titles.ts';
import { withoutAbsentNodes } from './absent-nodes.ts';
import { writtenNotes } from './captions.ts';
import { writableActions } from './same-run.ts';
import { summaries } from './summaries.ts';
import { actionLines, writeSwitch } from './write-switch.ts';
import { isWritten, offClock, onClock, unsettled } from '../run/timing.ts';
import { waitsOf } from '../markup/script.ts';
import { hasWaits } from '../markup/placed-children.ts';
import { withoutIsolates } from '../text/without-isolates.ts';
import { opensAtEnd } from '../settings/time.ts';

export interface SourceOptions {
  readonly tag: string;
  /** The author's fallback text, as HTML. */
  readonly text?: string;
  /** The HTML of the notes that have live values, by their text. */
  readonly liveNotes?: ReadonlyMap<string, string>;
  /** Further children. */
  readonly lines?: readonly string[];
  /** False if the author's edit has replaced the figure's chart or sequence diagram, or defeated it. */
  readonly hasStrip?: boolean;
  /** Replaces the story's own picture. */
  readonly picture?: string | undefined;
  /** For a copy of a run, which opens where the reader is, and may go on after the story's end. */
  readonly playhead?: { readonly timeMs: number; readonly playing: boolean };
}

const longestLine = 100;

/** Actions at the same time share a line while it stays short. */
function compactLines(actions: readonly TimedAction[]): string[] {
  const groups: TimedAction[][] = [];
  for (const action of actions) {
    const last = groups.at(-1);
    const isSimultaneous = last?.[0]!.timeMs === action.timeMs && last[0]!.when === action.when;
    if (isSimultaneous && commandsLine([...last, action]).length <= longestLine) last.push(action);
    else groups.push([action]);
  }
  return groups.map((group) => commandsLine(group));
}

/** The captions come first, because few authors change a wait or a pace. */
function narrationLines(
  notes: readonly Caption[],
  paces: readonly Pace[],
  waits: readonly Wait[],
  liveNotes: SourceOptions['liveNotes'],
): string[] {
  const exact = (ms: number): number => (ms < Infinity ? toMs(toUs(ms)) : ms);
  return [
    ...[...notes]
      .sort((a, b) => a.fromMs - b.fromMs)
      .map((note) =>
        noteLine({ ...note, fromMs: exact(note.fromMs), untilMs: exact(note.untilMs) }, liveNotes?.get(note.text)),
      ),
    ...[...waits].sort((a, b) => a.timeMs - b.timeMs).map(waitLine),
    ...paces.map(({ fromMs, pace }) =>
      commandsLine([{ timeMs: exact(fromMs), action: 'pace', target: String(Number(pace.toPrecision(4))) }]),
    ),
  ];
}

/** The values that a copy need not write. It must write one that its other attributes would replace. */
export function copysDefaults({ concept, specs }: Story, scenario: Scenario | undefined, values: SettingValues) {
  const defaults = defaultsOf(scenario);
  const fixed = [...specs].flatMap((each) => (settingAttributes([each], values, defaults).length > 0 ? each[0] : []));
  const entailed = Object.entries(concept.entailed?.({ ...values }, fixed) ?? {});
  return { ...defaults, ...Object.fromEntries(entailed.filter(([name, value]) => value !== values[name])) };
}

const stripLine = ({ slug, attributes }: Strip): string => `<ds-${slug}${attributesText(attributes)}></ds-${slug}>`;

/** The `names` of the copy, with those that only the scenario gave. */
function namesOf(markup: FigureMarkup, { concept, text }: Story, copy: SettingValues, moments: Moment<unknown>[]) {
  const nameOf = nodeNames(concept, text, String(copy['names']), {
    values: copy,
    mode: isFigure(markup) ? 'figure' : 'plain',
  });
  const added = new Map<string, string>();
  for (const moment of moments) {
    // The copy keeps items such as `Europe=Dublin`, and so needs the names that they replace.
    const noting = (former: 'former' | 'formerKey', show: (id: string) => string) => (id: string) => {
      const shown = moment.name[former](id);
      if (/^[^:]+$/.test(id) && shown !== nameOf.at(moment.state)[former](id)) added.set(id, shown);
      return show(id);
    };
    const name = Object.assign(noting('former', moment.name), moment.name, {
      key: noting('formerKey', moment.name.key),
    });
    const named = parseNames(String(namedFigure(markup)?.settings['names'] ?? '')).byId.keys();
    for (const id of [...concept.nodes(moment.state), ...named]) name(id);
    for (const key of concept.keys?.(moment.state) ?? []) keyName(name, key);
    // Clients are not among the nodes.
    pictureOf(concept, { ...moment, name });
  }
  return [String(copy['names']).replace(/,$/, ''), ...[...added].map(([id, name]) => `${id}=${name}`)]
    .filter(Boolean)
    .join(', ');
}

/**
 * The waits that the copy keeps, and how long they took. It has one track for the scenario and the author's children. If
 * that would move either, or miss the playhead, this is null, and the copy gets the times on the clock.
 */
function keptWaits(markup: Markup, { recipe: { timing, actions } }: Story, playheadMs?: number) {
  const waits = waitsOf(markup);
  if (!waits || waits.fault || !actions.every(isWritten)) return null;
  const { children } = markup;
  const isMixed =
    (namedFigure(markup) || waits.actions.builtIn.length > 0) &&
    (children.actions.length + children.notes.length > 0 || hasWaits(children));
  const delays = timing ? [...timing.builtIn, ...timing.own] : [];
  const { openMs, endMs } = playedSpan(placed(markup, timing))!;
  const isMidWait = [playheadMs ?? openMs, endMs].some((ms) => onClock(offClock(ms, delays), delays) !== ms);
  return timing && (isMixed || isMidWait) ? null : { waits: [...waits.builtIn, ...waits.own], delays };
}

/**
 * @param diagram - One that has a `storySpan`.
 * @param story - Settled, with ids as targets, and the switch in the wanted position.
 */
export async function writeSource(
  diagram: Markup & FigureMarkup,
  story: Story,
  { tag, text, liveNotes, lines = [], hasStrip = true, picture, playhead }: SourceOptions,
): Promise<string> {
  const { concept, specs } = story;
  const { timing } = story.recipe;
  const markup = placed(diagram, timing);
  const kept = keptWaits(diagram, story, playhead?.timeMs);
  const asWritten = (ms: number): number => offClock(ms, kept?.delays);
  const recipe = kept ? unsettled(story.recipe) : { ...story.recipe, timing: undefined };
  const span = storySpan(markup)!;
  const played = playedSpan(markup)!;
  const figure = namedFigure(markup);
  const conditions = conditionsOf(concept);
  const autoPace = isFigure(markup);
  // The captions and the end belong to the story, which a reader's action has left.
  const leftMs = recipe.actions.find(({ by }) => by === 'user')?.timeMs ?? Infinity;
  const isAsTold = recipe.actions.every(isWritten);
  const goesOn = leftMs < Infinity || (playhead?.timeMs ?? 0) > played.endMs;
  // An introduction ends a microsecond before its last caption does, which only the copy of a run needs to keep.
  const endMs = goesOn
    ? Infinity
    : autoPace
      ? asWritten(played.endMs)
      : playhead
        ? played.endMs
        : Math.floor(played.endMs);

  const momentAt = async (ms: number): Promise<Moment<unknown>> => {
    const run = startRun(story);
    await runInSlices(run, ms, () => true);
    const moment = momentOf(story, run, { settings: markup.settings });
    await concept.growth?.load(moment);
    return moment;
  };
  const first = await momentAt(span.openMs);
  const last = await momentAt(span.endMs < Infinity ? span.endMs : 0);
  const lasting = concept.nodes(first.state).filter((id) => concept.nodes(last.state).includes(id));
  const notes = (await writtenNotes(markup, story, span, { last, lasting }))
    .map(({ look, ...note }) => ({
      ...note,
      // With `auto-pace`, a note highlights nothing by default.
      ...((look || (look === '' && !autoPace)) && { look }),
      fromMs: asWritten(note.fromMs),
      untilMs: asWritten(Math.min(endMs > (note.lastMs ?? Infinity) ? untilOf(note) : note.untilMs, leftMs)),
      stillMs: note.stillMs && asWritten(note.stillMs),
      beforeEnding: undefined,
    }))
    .filter(({ fromMs, untilMs }) => fromMs < untilMs && fromMs <= endMs);
  const pacing = figure?.pacing?.map(({ fromMs, pace }) => ({
    fromMs: asWritten(onClock(fromMs, timing?.builtIn)),
    pace,
  }));
  const paces = autoPace ? (pacing ?? []) : startRun(story).paces;
  // The switch needs its answer, which is the story's own ending.
  const control = !goesOn && isAsTold ? await writeSwitch(diagram, { ...story, recipe }) : null;

  const given = uncommented(concept, settingsAt(markup.settings, recipe.settings));
  const values: SettingValues = {
    ...given,
    ...(await concept.spellOut?.(given)),
    ...(figure && { label: titlesOf(concept, { values: given, mode: markup.settings.mode }, story.text).heading }),
    ...(playhead && { paused: !playhead.playing }),
    // The copy has the actions that a fault came to, and must ask for the picture that they need.
    ...(timing?.fault && { fault: '', picture: last.stepPicture ?? given['picture']! }),
    ...(picture && { picture }),
    scenario: 'none',
    seed: recipe.seed,
  };
  const named = { ...values, names: namesOf(markup, story, values, [first, last]) };
  const present = isAsTold
    ? {}
    : withoutAbsentNodes(story, named, [first, last, await momentAt(recipe.actions.at(-1)!.timeMs)]);
  const readouts =
    chosenReadouts(markup, story.text)?.map(({ name, label }) => (label ? `${name}: ${label}` : name)) ??
    (leftMs === Infinity ? scenarioOf(markup)?.facts : undefined);
  const own = Object.keys(concept.settings);
  const apart = ['time', 'until', 'src', 'sync', 'loading', concept.children?.setting, readouts && 'readout'];
  const order = new Set(['scenario', 'label', 'picture', ...own, ...specs.keys()]);
  const attributes = [
    ...settingAttributes(
      [...order].filter((name) => !apart.includes(name)).map((name) => [name, specs.get(name)!]),
      { ...named, ...present, ...(autoPace && { autoPace: false }) },
      copysDefaults(story, concept.scenarios.get('none'), values),
    ).map((each) =>
      /^(?:names|bodies|cargo|hide|show|mention)=/.test(each) ? each.replace(/,(?=[^ ,"])/g, ', ') : each,
    ),
    `time=${quoted(!playhead && opensAtEnd(markup.settings) ? 'end' : duration(asWritten(playhead?.timeMs ?? played.openMs)))}`,
    // A script ends by itself, and its other branches may be longer.
    ...(concept.scripted && markup.settings.textOf('until') === null ? [] : [`until=${quoted(duration(endMs))}`]),
    ...(autoPace ? ['auto-pace'] : []),
    ...(readouts ? [`readout=${quoted(readouts.join('; ') || 'none')}`] : []),
  ];

  // Summaries are not translated, and describe the story as it is built in. A caption can stand in for one.
  const summary = !playhead && /^en\b/.test(story.text.tag) && !story.text.wording && figure && summaries[figure.id];
  const lesson = async () => (autoPace ? (await rehearse(markup, story, conditions)).beats.at(-1) : notes[0])?.text;
  const fallback = text || escapeText(summary || (leftMs === Infinity && (await lesson())) || '');
  const children = [
    ...(fallback ? [fallback] : []),
    ...(concept.children?.markup(String(values[concept.children.setting])) ?? []),
    ...actionLines(
      writableActions({ recipe }).filter(({ timeMs, when }) => timeMs <= endMs && (kept || !when)),
      control,
      compactLines,
    ),
    ...lines,
    ...narrationLines(
      notes,
      paces.filter(({ fromMs }) => fromMs < Math.min(endMs, leftMs)),
      kept?.waits.filter(({ timeMs }) => timeMs <= endMs) ?? [],
      liveNotes,
    ),
    ...(control ? [control.slider] : []),
    ...(figure?.strip && hasStrip ? [stripLine(figure.strip)] : []),
  ];
  // Markdown needs the opening tag on one line, and no blank line before the closing tag.
  return withoutIsolates([`<${tag} ${attributes.join(' ')}>`, ...children].join('\n  ') + `\n</${tag}>`);
}
