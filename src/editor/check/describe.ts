/** What a diagram's model knows at the start of its run. */
import { isUnreadable } from '../../cli/check-story.ts';
import { childrenOf } from '../../cli/source/diagram.ts';
import type { Diagram } from '../../cli/source/diagram.ts';
import type { SourceElement } from '../../cli/source/elements.ts';
import { attributeOf, wordsOf } from '../../models/kernel/settings.ts';
import type { SettingSpec } from '../../models/kernel/settings.ts';
import { listedActions } from '../../story/action-spec.ts';
import { isMistake } from '../../story/checks/buttons.ts';
import { loadConditions } from '../../story/figure/conditions.ts';
import { momentOf } from '../../story/moment.ts';
import { layersOf } from '../../story/picture/layers.ts';
import { startRun } from '../../story/story.ts';
import type { Story } from '../../story/story.ts';
import { valueNamed } from '../../story/text/comparisons.ts';
import type { Measured } from '../../story/text/comparisons.ts';
import type { FigureReport, LineMoment, SettingReport, Vocabulary } from './report.ts';

/** Converts a line of the checked file to one of the text. */
export type LineOf = (line: number) => number;

function momentsOf(diagram: Diagram, lineOf: LineOf): LineMoment[] {
  const at = (kind: LineMoment['kind'], { line, place }: SourceElement, ms = Infinity): LineMoment => ({
    kind,
    line: lineOf(line),
    lastLine: lineOf(place.location?.endLine ?? line),
    ms,
  });
  return [
    ...childrenOf(diagram).map(({ element, actions: [action], notes: [note] }) =>
      // An action keeps its `when` if the wait never ends.
      note ? at('caption', element, note.fromMs) : at('action', element, action?.when ? Infinity : action?.timeMs),
    ),
    ...diagram.figure.steps.map(({ element }, index) => at('step', element, diagram.plan.steps[index]?.restMs)),
  ].filter(({ ms }) => Number.isFinite(ms));
}

/** The names that an entry such as `lag.<replica>` stands for. */
function spelledOut(name: string, measured: Measured): readonly string[] {
  if (!name.includes('.<')) return [name];
  const found = valueNamed(name, measured);
  const choices = 'choices' in found ? found.choices : [];
  const open = (each: string): number => each.split('.<').length;
  return choices.filter((each) => open(each) < open(name)).flatMap((each) => spelledOut(each, measured));
}

function actionsOf({ concept, text }: Story): FigureReport['actions'] {
  return [...new Set(concept.actions.map(({ action }) => action))].map((name) => {
    const listed = listedActions(concept.actions).find(({ action }) => action === name);
    return { name, label: listed ? text(listed.label) : '', needs: listed?.needs ?? 'nothing' };
  });
}

export async function describe(diagram: Diagram, lineOf: LineOf): Promise<Omit<FigureReport, 'tag' | 'id' | 'line'>> {
  const { concept, story } = diagram;
  const moment = momentOf(story, startRun(story));
  const measured = (await loadConditions(concept)).measure(moment);
  return {
    runs: !(await isUnreadable(diagram)),
    nodes: concept.nodes(moment.state).map((id) => ({ id, name: moment.name(id) })),
    actions: actionsOf(story),
    readouts: Object.entries(measured.measures).flatMap(([entry, unit]) =>
      spelledOut(entry, measured).map((name) => ({ name, entry, unit })),
    ),
    moments: momentsOf(diagram, lineOf),
  };
}

const settingOf = (name: string, spec: SettingSpec): SettingReport => ({
  name,
  isBoolean: spec.kind === 'boolean',
  isLive: spec.change === 'live',
  words: spec.kind === 'enum' ? wordsOf(spec) : [],
});

/** Tries the action on each. If all are rejected, it lacks an argument, which says nothing about the targets. */
function targetsOf(story: Story, action: string, candidates: readonly string[]): readonly string[] {
  const run = startRun(story);
  const fitting = candidates.filter((target) => {
    const result = run.act({ action, target }, 'user');
    return result.ok || !isMistake(result, { action, target });
  });
  return fitting.length > 0 ? fitting : candidates;
}

export async function vocabularyOf({ concept, story }: Diagram): Promise<Vocabulary> {
  const parts = ((await concept.targets?.())?.(story.recipe.settings) ?? []).map(({ names, parameters }) => ({
    name: names[0]!,
    settings: parameters.map(({ name, spec }) => settingOf(name, spec)),
  }));
  const candidates = new Set([...parts.map(({ name }) => name), ...concept.nodes(startRun(story).timeline.state)]);
  return {
    conditions: (await loadConditions(concept)).names,
    layers: layersOf(concept),
    settings: Object.entries(concept.settings)
      .filter(([name]) => name !== concept.children?.setting)
      .map(([name, spec]) => settingOf(attributeOf(name, spec), spec)),
    parts,
    scenarios: new Map(
      [...concept.scenarios].map(([name, { actions }]) => [name, [...new Set(actions.map(({ action }) => action))]]),
    ),
    targets: new Map(
      actionsOf(story)
        .filter(({ needs }) => needs === 'node')
        .map(({ name }) => [name, targetsOf(story, name, [...candidates])]),
    ),
  };
}
