/** Narrows a sequence diagram to the branch that plays, by dropping the bands of the other branches. */
import { optionsOf, skip, takenIn } from '../../../models/script/path.ts';
import type { Block, Branch } from '../../../models/script/script.ts';
import { hasSwitch } from '../script.settings.ts';
import type { ScriptMoment } from '../script.types.ts';
import { takenText } from '../script.words.ts';
import { branchHead } from './sheet-layout.ts';
import type { Band, SheetPlan } from './sheet-layout.ts';

const contains = ({ branches: [first = 0], end }: Block, row: number): boolean => first <= row && row <= end;

/** The choices that the reader has neither answered nor played past. A switch has always answered its own. */
function openChoices({ state, settings }: ScriptMoment): Block[] {
  if (hasSwitch(settings)) return [];

  const { script, path, picks, step } = state;
  // The path names a choice by the first row of its block, and so do the picks.
  const fromNow = path.slice(Math.max(0, step - 1));
  return fromNow.flatMap((at) => {
    const row = script.rows[at];
    return row?.kind === 'branch' && !(at in picks) ? row.block : [];
  });
}

/**
 * Turns the label of a branch into the top of its frame. The band takes the place of the block's first row, because
 * that row opens the frame and is the step of the choice, whichever branch plays.
 */
function asChoice(band: Band, row: Branch, plan: SheetPlan, { state, text }: ScriptMoment): Band {
  const [first = band.at] = row.block.branches;
  const head = branchHead(takenText(state, row, text), row, plan);
  return { ...band, ...head, at: first, row: state.script.rows[first], height: head.headHeight };
}

/** The band as it shows on the branch that plays, or undefined if it does not show. */
function narrowed(band: Band, plan: SheetPlan, moment: ScriptMoment): Band | undefined {
  const { path, picks } = moment.state;
  const { row, at } = band;
  if (!row) return band;
  if (row.kind === 'message' || row.kind === 'note') return path.includes(at) ? band : undefined;

  const isReached = path.some((played) => contains(row.block, played));
  if (!isReached) return undefined;

  const isChoice = optionsOf(row.block).length > 0;
  if (row.kind === 'end' || !isChoice) return band;

  // Only a block with one branch can be skipped. It keeps that branch's band, which then says so.
  const taken = takenIn(row.block, picks);
  return taken === at || taken === skip ? asChoice(band, row, plan, moment) : undefined;
}

/** A choice that is still open keeps all its branches, because any of them may play. */
export function onBranch(plan: SheetPlan, moment: ScriptMoment): SheetPlan {
  const open = openChoices(moment);
  const isOpen = (band: Band): boolean => open.some((block) => contains(block, band.at));
  const bands = plan.bands.flatMap((band) => (isOpen(band) ? band : (narrowed(band, plan, moment) ?? [])));
  return { ...plan, bands };
}
