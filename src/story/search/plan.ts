/** Validates a search's options, and measures the system's time scales. */
import { parseSeed } from '../../models/kernel/fnv.ts';
import { excerpt, parseKeyword, parseList } from '../../models/kernel/grammar.ts';
import type { Action } from '../../models/kernel/model.ts';
import { nearest } from '../checks/nearest.ts';
import type { Concept } from '../concept.ts';
import { momentOf } from '../moment.ts';
import type { Networked } from '../notation.ts';
import { roundStep } from '../plot/axis.ts';
import type { Recipe } from '../run/recipe.ts';
import { toUs } from '../run/time.ts';
import { startRun } from '../story.ts';
import type { Story } from '../story.ts';
import { faultKinds, removedRules } from './space.ts';
import type { FaultKind, SearchSpace, Tolerance } from './space.ts';
import { Trial } from './trial.ts';
import type { Step, Subject, Work } from './trial.ts';
import type { FindViolationOptions } from './types.ts';
import { onlyNodes } from '../text/names.ts';

export const defaultRuns = 10_000;
export const maxRuns = 1_000_000;

const usual: Tolerance = {
  faults: ['crash', 'cut', 'freeze', 'slow', 'drop', 'delay'],
  down: Infinity,
  links: Infinity,
  recover: true,
};

export interface Plan extends Subject {
  readonly concept: Concept<object, unknown>;
  readonly space: SearchSpace;
  /** The diagram without its actions or random loss. */
  readonly recipe: Recipe;
  readonly guarantees: readonly string[];
  /** Whether one of the guarantees is judged only after the system has settled. */
  readonly settles: boolean;
  /** Whether the check of one of the guarantees has given up. */
  isUndecided(state: unknown, nowUs: number): boolean;
  readonly tolerance: Tolerance;
  /** The nodes at the start that only send requests, and the others. */
  readonly clients: readonly string[];
  readonly peers: readonly string[];
  readonly runs: number;
  readonly seed: number;
  /** The operations in the author's story that have arguments. */
  readonly examples: readonly Action[];
  /** The operations in the author's story, and those of its faults that are allowed. */
  readonly story: readonly Step[];
  /** How long a message usually takes. */
  readonly hopUs: number;
  /** Actions are timed in multiples of this. */
  readonly gridUs: number;
  /** The lengths of the system's timers. */
  readonly timersUs: readonly number[];
  /** The event rate of the system without any actions. */
  readonly eventsPerUs: number;
}

function choose<Word extends string>(kind: string, given: unknown, words: readonly Word[]): Word {
  const word = parseKeyword(String(given), words).value ?? words.find((each) => each === given);
  if (word !== undefined) return word as Word;
  const meant = nearest(String(given), words);
  const advice = meant === undefined ? `Use one of: ${words.join(', ')}` : `Did you mean ${meant}?`;
  throw new RangeError(`"${excerpt(String(given))}" is not a ${kind} of this diagram. ${advice}`);
}

function wholeNumber(name: string, given: unknown, min: number, max: number): number {
  if (Number.isInteger(given) && Number(given) >= min && Number(given) <= max) return Number(given);
  const range = `from ${min} to ${max.toLocaleString('en')}`;
  throw new RangeError(`${name} must be a whole number ${range}, not ${excerpt(String(given))}`);
}

function toleranceOf(concept: Plan['concept'], own: Tolerance, { faults, down }: FindViolationOptions): Tolerance {
  // A protocol can tolerate `join` and `leave` without listing them as actions, which requires handlers for them.
  const known = faultKinds.filter(
    (kind) => own.faults.includes(kind) || concept.actions.some(({ action }) => action === kind),
  );
  if (faults !== undefined && !Array.isArray(faults))
    throw new RangeError('faults must be an array, such as ["crash", "drop"]');
  const chosen = faults?.map((fault) => choose('fault', fault, known)) ?? own.faults;
  return {
    ...own,
    faults: known.filter((kind) => chosen.includes(kind)),
    down: down === undefined || down === Infinity ? (down ?? own.down) : wholeNumber('down', down, 0, 1000),
  };
}

/** Runs the system without faults, and notes how long messages take and which timers are set. */
function* survey(subject: Subject, seed: string, space: SearchSpace, paceUs: number, settingsUs: readonly number[]) {
  const trial = new Trial({ ...subject, judge: () => undefined }, seed);
  const { simulation } = trial;
  const flightsUs = [] as number[];
  const waitsUs = [...settingsUs];
  for (let round = 0; round < 60; round++) {
    const groups = round % 15 === 0 ? (space.operations?.(simulation.state) ?? []) : [];
    for (const group of groups) if (group.length > 0) trial.act(group[round % group.length]!);
    for (const { message, sentUs, dueUs } of trial.network.inFlight.values())
      if (message.from !== message.to && dueUs - sentUs > 1) flightsUs.push(dueUs - sentUs);
    if (round % 3 === 0)
      for (const { timeUs } of simulation.snapshot().queue.sorted().slice(-8)) waitsUs.push(timeUs - simulation.nowUs);
    trial.advance(simulation.nowUs + paceUs);
    yield;
  }
  const hopUs = flightsUs.sort((a, b) => a - b)[flightsUs.length >> 1] ?? paceUs / 2;
  const timersUs: number[] = [];
  for (const us of waitsUs.sort((a, b) => b - a))
    if (us > 2 * hopUs && us <= Math.max(1000 * hopUs, 60 * paceUs) && us < (timersUs.at(-1) ?? Infinity) / 2)
      timersUs.push(us);

  const idle = new Trial({ ...subject, judge: () => undefined }, seed);
  yield* idle.play([], Math.max(20 * hopUs, 3 * (timersUs[0] ?? 0)), 500);
  const eventsPerUs = idle.simulation.handled / Math.max(1, idle.simulation.nowUs);
  return { hopUs, timersUs, eventsPerUs, gridUs: Math.max(1, Math.round(roundStep(hopUs / 10))) };
}

/** The story's actions that the search could have chosen itself. */
function allowedSteps(
  { actions }: Recipe,
  verbs: ReadonlySet<string>,
  plan: Pick<Plan, 'tolerance'>,
  fallible: readonly string[],
): Step[] {
  const { faults, links, recover } = plan.tolerance;
  const allows = ({ action, target = '' }: Action): boolean => {
    if (verbs.has(action) || action === 'heal') return true;
    if (/^(?:cut|drop|delay|duplicate)$/.test(action))
      return faults.includes(action as FaultKind) && links === Infinity && !/^m\d+$|^random$/.test(target);
    const isAllowed = action === 'thaw' || (action === 'recover' ? recover : faults.includes(action as FaultKind));
    return isAllowed && (action === 'join' || fallible.includes(target));
  };
  return actions
    .filter(allows)
    .map(({ timeMs, by: _, ...action }) => ({ ...action, timeUs: toUs(timeMs) }))
    .sort((a, b) => a.timeUs - b.timeUs);
}

/** The guarantees in `expect`, or else all that apply. Those that the settings promise come first. */
export function guaranteesOf(concept: Plan['concept'], settings: Recipe['settings']): readonly string[] {
  const expected = expectedIn(concept, settings);
  const unpromised = concept.unpromised?.(settings) ?? {};
  const all = expected.length > 0 ? expected : (concept.expects ?? []).filter((name) => unpromised[name] !== null);
  return [...all.filter((name) => !unpromised[name]), ...all.filter((name) => unpromised[name])];
}

const expectedIn = ({ expects = [] }: Plan['concept'], settings: Recipe['settings']): string[] =>
  (parseList(String(settings['expect'] ?? '')).value ?? []).filter((name) => expects.includes(name));

/** The guarantees in `expect`, or else those that the settings promise, or else all. */
function defaultGuarantees(concept: Plan['concept'], settings: Recipe['settings']): readonly string[] {
  const all = guaranteesOf(concept, settings);
  const promised = all.filter((name) => {
    const hazard = concept.unpromised?.(settings)[name];
    return !hazard || removedRules.includes(hazard);
  });
  return expectedIn(concept, settings).length > 0 || promised.length === 0 ? all : promised;
}

/** @throws `RangeError` for an invalid option. */
export function* planSearch(story: Story, space: SearchSpace, options: FindViolationOptions): Work<Plan> {
  const { concept, specs } = story;
  const { expects = [] } = concept;
  if (expects.length === 0)
    throw new RangeError(`this diagram has no ${space.failure ? 'invariants' : 'guarantees'} to search for`);
  const guarantees =
    options.guarantee === undefined
      ? defaultGuarantees(concept, story.recipe.settings)
      : [choose('guarantee', options.guarantee, expects)];
  const runs = wholeNumber('runs', options.runs ?? defaultRuns, 1, maxRuns);

  // Random loss and duplication become explicit actions, so that the result shows every fault.
  const chances = (['loss', 'duplicates'] as const).filter(
    (name) => specs.get(name)?.kind === 'share' && Number(story.recipe.settings[name]) > 0,
  );
  const settings = {
    ...story.recipe.settings,
    ...Object.fromEntries(chances.map((name) => [name, 0])),
    ...(specs.has('partitionAt') && { partitionAt: Infinity }),
    scenario: 'none',
  };
  const recipe: Recipe = { settings, seed: story.recipe.seed, scenario: 'none', actions: [] };
  const run = startRun({ ...story, recipe });
  const { config, state } = run.timeline;
  const own = { ...usual, ...space.tolerance?.(config) };
  const faults = [...own.faults, ...chances.map((name) => (name === 'loss' ? 'drop' : 'duplicate'))] as const;
  const tolerance = toleranceOf(concept, { ...own, faults }, options);

  // Verdicts are evaluated after every instant, so their messages are left blank for speed.
  const moment = { ...momentOf({ ...story, text: Object.assign(() => '', story.text) }, run), name: onlyNodes() };
  const subject: Subject = {
    parameters: { model: space.model ?? concept.model, config },
    allows: space.allows,
    down: tolerance.down,
    judge(current, nowUs, isEnd) {
      const error = space.failure?.(current);
      if (error !== undefined) return { error };
      const violated =
        space.violated?.(current, isEnd ? nowUs : undefined) ??
        concept.verdicts!(Object.assign(moment, { state: current, nowUs })).map(({ verdict }) => verdict);
      const guarantee = violated.find((name) => guarantees.includes(name));
      return guarantee === undefined ? undefined : { guarantee };
    },
  };
  const settingsUs = [...specs]
    .filter(([, { kind, change }]) => kind === 'duration' && change !== 'view')
    .map(([name]) => Number(recipe.settings[name]) * 1000);
  const scales = yield* survey(subject, recipe.seed, space, toUs(concept.pace), settingsUs);
  const verbs = new Set(space.verbs ?? (space.operations?.(state) ?? []).flat().map(({ action }) => action));
  const nodes = concept.nodes(state);
  const clients = space.clients?.(state) ?? nodes.filter((id) => (state as Networked).network.outside.includes(id));
  return {
    ...subject,
    ...scales,
    concept,
    space,
    recipe,
    guarantees,
    isUndecided(current, nowUs) {
      const names =
        space.undecided?.(current) ??
        concept.undecided?.({ ...moment, state: current, nowUs }, false).map(({ verdict }) => verdict);
      return guarantees.some((name) => names?.includes(name));
    },
    settles: guarantees.some((name) => space.liveness?.guarantees.includes(name)),
    tolerance,
    clients,
    peers: nodes.filter((id) => !clients.includes(id)),
    runs,
    seed: parseSeed(String(options.seed ?? 1)),
    examples: story.recipe.actions.filter(({ action, args }) => verbs.has(action) && args),
    story: allowedSteps(story.recipe, verbs, { tolerance }, space.fallible?.(state) ?? nodes),
  };
}
