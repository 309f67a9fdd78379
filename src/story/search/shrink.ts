/**
 * Reduces a violating run to a story that can be read, and from which no action can be removed. It removes actions, merges
 * drops, closes pauses and rounds times. If the result is still long, it is compared with other runs that found a violation.
 */
import type { Action } from '../../models/kernel/model.ts';
import { watchingCuts } from '../run/reconnection.ts';
import { runsOf } from './batch.ts';
import type { Plan } from './plan.ts';
import { maxEventsPerRun, Trial } from './trial.ts';
import type { Hit, Outcome, Step, Work } from './trial.ts';

/** A result with more actions than this is compared with other hits. Longer results get more extra runs. */
const shortEnough = 5;
const runsPerExtraAction = 150;
const maxExtraRuns = 3000;
const maxRivals = 12;
/** A result that works with the diagram's own seed may be this much longer. */
const otherSeedCost = 2;

const isSame = (a: Outcome, b: Outcome): boolean =>
  'guarantee' in a ? 'guarantee' in b && a.guarantee === b.guarantee : 'error' in b;
const isOnMessage = ({ action }: Step): boolean => action === 'drop' || action === 'delay';
const inOrder = (steps: readonly Step[]): Step[] => [...steps].sort((a, b) => a.timeUs - b.timeUs);
const without = <Item>(items: readonly Item[], from: number, count = 1): Item[] =>
  items.filter((_, at) => at < from || at >= from + count);
const countOf = ({ args }: Step): number => Number(args?.['count'] ?? 1);

function withArguments(step: Step, changes: Step['args']): Step {
  const args = Object.entries({ ...step.args, ...changes }).filter(([, value]) => value !== undefined);
  const { args: _, ...bare } = step;
  return args.length > 0 ? { ...bare, args: Object.fromEntries(args) } : bare;
}

class Shrinker {
  readonly #plan: Plan;
  best: Hit;

  constructor(plan: Plan, hit: Hit) {
    this.#plan = plan;
    this.best = hit;
  }

  /** Keeps these steps if they still lead to the same violation. */
  *#attempt(steps: readonly Step[], seed = this.best.seed): Work<boolean> {
    const untilUs = Math.ceil(1.25 * this.best.timeUs + 4 * this.#plan.hopUs);
    const trial = new Trial(this.#plan, seed);
    const sorted = inOrder(steps);
    const { timeUs } = this.best;
    const later = sorted.filter((step) => step.timeUs > timeUs);
    const hit =
      (yield* trial.play(sorted, timeUs, maxEventsPerRun)) ?? (yield* trial.play(later, untilUs, maxEventsPerRun));
    yield;
    // A violation that only the end of a run reveals must not move later with each attempt.
    if (!hit || hit.timeUs === untilUs || !isSame(hit.outcome, this.best.outcome)) return false;
    this.best = hit;
    return true;
  }

  /** Tries the candidates for each step in turn, and keeps the first that works. */
  *#each(candidates: (step: Step, at: number, steps: readonly Step[]) => (readonly Step[])[]): Work<void> {
    for (let at = 0; at < this.best.steps.length; at++) {
      const { steps } = this.best;
      for (const candidate of candidates(steps[at]!, at, steps)) if (yield* this.#attempt(candidate)) break;
    }
  }

  /** Delta debugging: removes halves, then quarters, and so on, until no single step can go. */
  *remove(): Work<void> {
    for (let size = Math.max(1, this.best.steps.length >> 1); ; size = Math.max(1, size >> 1)) {
      const before = this.best.steps.length;
      for (let end = before; end > 0; end = Math.min(end - size, this.best.steps.length))
        yield* this.#attempt(without(this.best.steps, Math.max(0, end - size), Math.min(size, end)));
      if (size === 1 && this.best.steps.length === before) return;
    }
  }

  /** Steps that only work together, such as a crash and its recovery, can only be removed together. */
  *#removePairs(): Work<void> {
    if (this.best.steps.length > 20) return;
    yield* this.#each((_, at, steps) => steps.slice(at + 1).map((__, gap) => without(without(steps, at), at + gap)));
  }

  /** Replaces several steps on messages with one. */
  *#merge(): Work<void> {
    const { faults, links } = this.#plan.tolerance;
    yield* this.#each((step, _, steps) => {
      if (!isOnMessage(step)) return [];
      const { target, timeUs } = step;
      const replacing = (isCovered: (other: Step) => boolean, merged: (count: number) => Step): Step[][] => {
        const covered = steps.filter((other) => isOnMessage(other) && other.timeUs >= timeUs && isCovered(other));
        const count = covered.reduce((sum, other) => sum + countOf(other), 0);
        const kept = steps.flatMap((other) => (other === step ? merged(count) : covered.includes(other) ? [] : other));
        return covered.length > 1 ? [kept] : [];
      };
      const isOnLink = (other: Step): boolean => other.target === target;
      const isAlike = (other: Step): boolean => isOnLink(other) && other.args?.['type'] === step.args?.['type'];
      const isolating = (node: string): Step[][] =>
        replacing(
          (other) => other.target!.split('>').includes(node),
          () => ({ timeUs, action: 'cut', target: node }),
        );
      const canCut = faults.includes('cut');
      return [
        ...(canCut && links === Infinity ? target!.split('>').flatMap(isolating) : []),
        ...(canCut ? replacing(isOnLink, () => ({ timeUs, action: 'cut', target: target! })) : []),
        ...replacing(isAlike, (count) => withArguments(step, { count })),
        ...replacing(isOnLink, (count) => withArguments(step, { count, type: undefined })),
      ];
    });
  }

  /** Prefers a drop to a delay, and default arguments to others. Either can make other steps unnecessary. */
  *#simplify(): Work<void> {
    const canDrop = this.#plan.tolerance.faults.includes('drop');
    yield* this.#each((step, at, steps) => {
      const simpler = [
        ...(canDrop && step.action === 'delay' ? [withArguments({ ...step, action: 'drop' }, { by: undefined })] : []),
        ...Object.keys(step.args ?? {})
          .filter((name) => !/^(?:type|by|groups|factor)$/.test(name))
          .map((name) => withArguments(step, { [name]: undefined })),
      ];
      return simpler.map((other) => steps.map((each, index) => (index === at ? other : each)));
    });
  }

  *reduce(): Work<Hit> {
    yield* this.remove();
    for (let before = Infinity; this.best.steps.length < before;) {
      before = this.best.steps.length;
      if (this.best.seed !== this.#plan.recipe.seed) yield* this.#attempt(this.best.steps, this.#plan.recipe.seed);
      yield* this.#simplify();
      yield* this.#merge();
      yield* this.#removePairs();
      yield* this.remove();
    }
    return this.best;
  }

  /** Moves each drop and delay to the moment when it takes effect, where its caption belongs. */
  *#moveToMessages(): Work<void> {
    for (let at = this.best.steps.length - 1; at >= 0; at--) {
      const { steps, timeUs } = this.best;
      const step = steps[at];
      if (!step || !isOnMessage(step)) continue;
      const trial = new Trial(this.#plan, this.best.seed);
      let firstUs = Infinity;
      trial.onEvents = (events) => {
        for (const { type, data, timeUs: eventUs } of events) {
          const { from, to } = trial.network.inFlight.get(String(data['message']))?.message ?? {};
          const isOwn = type === `fault.${step.action}` && `${from}>${to}` === step.target && trial.steps.length >= at;
          if (isOwn) firstUs = Math.min(firstUs, eventUs);
        }
      };
      yield* trial.play(steps, timeUs);
      if (firstUs <= step.timeUs || firstUs === Infinity) continue;
      yield* this.#attempt([...without(steps, at), { ...withArguments(step, { nth: undefined }), timeUs: firstUs }]);
    }
  }

  /** If the mere passing of time violates the guarantee, finds the first moment on the grid at which it does. */
  *#endSooner(): Work<void> {
    const { gridUs } = this.#plan;
    for (let [low, high] = [-1, Math.ceil(this.best.timeUs / gridUs)]; high - low > 1;) {
      const middle = Math.floor((low + high) / 2);
      const hit = yield* new Trial(this.#plan, this.best.seed).play(this.best.steps, middle * gridUs);
      if (hit && isSame(hit.outcome, this.best.outcome)) {
        high = middle;
        this.best = hit;
      } else low = middle;
    }
  }

  /** Shortens idle gaps, and rounds times. */
  *tidy(): Work<Hit> {
    const { hopUs, gridUs } = this.#plan;
    yield* this.#each((step, at, steps) => {
      const gapUs = step.timeUs - (steps[at - 1]?.timeUs ?? 0);
      return [2 * hopUs, gapUs / 4, gapUs / 2]
        .map((keptUs) => Math.floor((gapUs - keptUs) / gridUs) * gridUs)
        .filter((savedUs) => savedUs >= hopUs)
        .map((savedUs) => steps.map((each, index) => (index < at ? each : { ...each, timeUs: each.timeUs - savedUs })));
    });
    yield* this.#moveToMessages();
    for (const unitUs of [gridUs * 5, gridUs, 1000])
      yield* this.#each((step, at, steps) => {
        const offUs = step.timeUs % unitUs;
        if (offUs === 0 || step.timeUs % gridUs === 0) return [];
        const timesUs = [step.timeUs - offUs, step.timeUs - offUs + unitUs];
        return timesUs.map((timeUs) => steps.map((each, index) => (index === at ? { ...each, timeUs } : each)));
      });
    yield* this.remove();
    yield* this.#endSooner();
    yield* this.remove();
    return this.best;
  }
}

/** Marks each cut that undoes an earlier one, so that the story and its captions say so. */
export function* withExplicitCuts(plan: Plan, hit: Hit): Work<Hit> {
  const replacing = new Set<Action>();
  const model = watchingCuts(plan.parameters.model, (action) => replacing.add(action));
  yield* new Trial({ ...plan, parameters: { ...plan.parameters, model } }, hit.seed).play(hit.steps, hit.timeUs);
  return { ...hit, steps: hit.steps.map((step) => (replacing.has(step) ? withArguments(step, { add: false }) : step)) };
}

export function* shrink(plan: Plan, hit: Hit): Work<Hit> {
  let best = yield* new Shrinker(plan, hit).reduce();
  let runs = 0;
  let rivals = 0;
  const costOf = ({ steps, seed }: Hit): number => steps.length + (seed === plan.recipe.seed ? 0 : otherSeedCost);
  for (const rival of runsOf(plan, 'rivals', maxExtraRuns, best.steps.length > 10 ? 0 : Infinity)) {
    const extra = costOf(best) - shortEnough;
    if (runs >= extra * runsPerExtraAction || rivals >= Math.min(maxRivals, 2 * extra)) break;
    yield;
    if (rival !== undefined) runs += 1;
    if (!rival || !isSame(rival.outcome, best.outcome)) continue;
    rivals += 1;
    const reduced = yield* new Shrinker(plan, rival).reduce();
    if (costOf(reduced) < costOf(best)) best = reduced;
  }
  return yield* withExplicitCuts(plan, yield* new Shrinker(plan, best).tidy());
}
