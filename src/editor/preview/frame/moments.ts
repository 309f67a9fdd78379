/** Carries the time, reading step and branches of diagrams through an edit, or over to the elements that replace them. */
import type { Patch } from '../../../preview/patch.ts';
import { Playheads, tagOf } from '../../../preview/playheads.ts';
import { isHiddenScene } from '../../../elements/base/page/scene.ts';
import { branchesOf, setBranches } from './branches.ts';
import type { Branches } from './branches.ts';
import { allFigures, setRestore, startedDiagram } from './figures.ts';
import { restAtStep } from './steps.ts';

interface Place {
  readonly step: number;
  /** The time that the author went to. Null if it is the step's own, which an edit may change. */
  readonly timeMs: number | null;
  readonly branches: Branches;
}

const playheads = new Playheads();
/** The places of elements that have not reached them yet. */
const pending = new WeakMap<Element, Place>();

const keyOf = (figure: Element): string => `${tagOf(figure)} ${figure.id}`;

function placeOf(figure: Element): Place | undefined {
  const diagram = startedDiagram(figure);
  const branches = branchesOf(figure);
  if (!diagram || !(diagram.engine.readingSteps.current ?? branches) || isHiddenScene(diagram)) return undefined;
  const { stepDriver, touched } = diagram.engine.session;
  return { step: stepDriver.index, timeMs: stepDriver.isInStep || touched ? null : diagram.currentTime, branches };
}

async function returnTo(figure: Element, place: Place, resumed: Promise<void>): Promise<void> {
  pending.set(figure, place);
  await resumed;
  const diagram = startedDiagram(figure);
  if (diagram) await restAtStep(diagram, place.step);
  if (diagram && place.branches) setBranches(diagram, place.branches);
  if (place.timeMs !== null) await diagram?.seek(place.timeMs);
  pending.delete(figure);
}

/** Applies a patch. */
export function keepMoments({ removed, added, edits, apply }: Patch, edited: readonly Element[]): void {
  const places = new Map(allFigures().map((each) => [keyOf(each), pending.get(each) ?? placeOf(each)]));
  playheads.save(removed);
  for (const node of added) document.adoptNode(node);
  const resumptions = playheads.restore(added, apply);
  playheads.forget();
  for (const figure of edited) {
    const resumed = resumptions.get(figure);
    const place = places.get(keyOf(figure));
    if (resumed) setRestore(figure, place ? returnTo(figure, place, resumed) : resumed);
  }
  for (const [diagram, write] of edits) setRestore(diagram, playheads.edit(diagram, write, branchesOf(diagram)));
}
