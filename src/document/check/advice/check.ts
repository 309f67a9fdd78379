/** Notes on a tag's attributes. Only `check` and the editor load them, so readers neither see nor download them. */
import { noteOn } from '../../source/diagnostics.ts';
import type { SourceProblem } from '../../source/diagnostics.ts';
import type { Diagram } from '../../source/diagram.ts';
import { addedNodes } from './added-nodes.ts';
import type { Advice } from './advice.ts';
import { notesOnCalls } from './calls.ts';
import { idleSettings } from './idle-settings.ts';
import { ignoredAttributes, overruledAliases } from './ignored-attributes.ts';
import { unevenLists } from './list-lengths.ts';
import { misplacedNames } from './misplaced-names.ts';
import { ownNotes } from './own-rules.ts';
import { tooFewNodes } from './too-few-nodes.ts';
import { unusedMechanisms } from './unused-mechanisms.ts';
import { waitingSettings } from './waiting-settings.ts';

const advisers: readonly ((diagram: Diagram) => Advice[] | Promise<Advice[]>)[] = [
  ignoredAttributes,
  overruledAliases,
  idleSettings,
  waitingSettings,
  unusedMechanisms,
  unevenLists,
  tooFewNodes,
  ownNotes,
  misplacedNames,
  addedNodes,
  notesOnCalls,
];

export async function checkAdvice(diagram: Diagram): Promise<SourceProblem[]> {
  // A saved run brings its own settings.
  if (diagram.isRecorded) return [];

  const { label, element } = diagram.figure;
  const found: Advice[] = [];
  for (const advise of advisers) found.push(...(await advise(diagram)));

  return found.map(({ attribute, text }) => noteOn({ label, line: element.lineOf(attribute) }, text));
}
