/** Checks the attributes of diagrams, and of the charts, sliders and other companions that refer to them. */
import { attachedProblem, attachedIds } from '../../story/checks/attached-for.ts';
import { reportUnknownAttributes } from '../../story/checks/attribute-advice.ts';
import { listedProblem } from '../../story/checks/listed-for.ts';
import { reportBadSettings, reportUnusedNames } from '../../story/checks/report-bad-input.ts';
import { unknownAttributes } from '../../story/checks/unknown-attributes.ts';
import { missingDiagram, unclosedValue, unknownReadout } from '../../story/checks/value.ts';
import { timelineMessages } from '../../languages/en/timeline.ts';
import { diagramOf, diagramWithId, idsIn, isDiagram, isUndefined } from '../../story/markup/find-diagram.ts';
import type { Link } from '../../story/markup/find-diagram.ts';
import { readSettings } from '../../story/settings/specs.ts';
import { defineMessages } from '../../story/text/message.ts';
import type { Phrase } from '../../story/text/strings.ts';
import { BadAttribute } from '../../story/checks/bad-attribute.ts';
import type { PosterRequest } from '../../story/plot/poster.ts';
import { drawPoster as drawChart } from '../../elements/chart/chart.poster.ts';
import { own as value } from '../../story/settings/value.settings.ts';
import { own as chart } from '../../elements/chart/chart.settings.ts';
import { mostDiagrams } from '../../elements/chart/chart.settings.ts';
import { own as presenter } from '../../elements/presenter/presenter.settings.ts';
import { drawPoster as drawSequence } from '../../elements/sequence/sequence.poster.ts';
import { own as sequence } from '../../elements/sequence/sequence.settings.ts';
import { own as slider } from '../../elements/slider/slider.settings.ts';
import { own as timeline } from '../../elements/timeline/timeline.settings.ts';
import type { SettingTable } from '../../models/kernel/settings.ts';
import { own as challenge } from '../../story/settings/challenge.settings.ts';
import { checkChallenge } from './challenge/check.ts';
import type { Settings } from '../../story/settings/settings.ts';
import { conditionsOf } from '../../story/figure/conditions.ts';
import { momentOf } from '../../story/moment.ts';
import { startRun } from '../../story/story.ts';
import { checkSlider } from './controls.ts';
import type { Diagram } from '../source/diagram.ts';
import type { Page } from '../source/page.ts';
import type { SettingSpecs } from '../../models/kernel/settings.ts';
import type { SourceElement } from '../source/elements.ts';
import { collect, problemOf, problemOnError } from '../source/diagnostics.ts';
import type { SourceProblem } from '../source/diagnostics.ts';

async function checkValue({ stories, attributes }: PosterRequest): Promise<void> {
  const story = stories[0]!;
  const measured = conditionsOf(story.concept).measure(momentOf(story, startRun(story)));
  const phrase = unknownReadout(attributes.get('name')?.trim() ?? '', measured, `ds-${story.concept.slug}`);
  if (phrase) throw new BadAttribute('name', phrase);
}

interface Companion {
  readonly table: SettingTable;
  /** The ids in `for`. An empty one stands for the enclosing diagram. */
  readonly ids: (written: string, element: SourceElement) => readonly string[];
  readonly problemOfFor: (element: SourceElement, written: string, links: readonly Link[]) => Phrase | null;
  /** Rejects with the first error. */
  readonly check?: (request: PosterRequest) => Promise<unknown>;
  /** Like `check`, for a companion that needs its children. It resolves to their problems. */
  readonly checkElement?: (element: SourceElement, diagram: Diagram) => Promise<SourceProblem[]>;
  /** Like `check`, for each of its diagrams. */
  readonly checkEach?: (settings: Settings, diagram: Diagram) => Promise<unknown>;
}

const attached = (maxDiagrams: number): Pick<Companion, 'ids' | 'problemOfFor'> => ({
  ids: attachedIds,
  problemOfFor: (element, written, links) => attachedProblem(element, written, links, maxDiagrams),
});

const listed = (ifEmpty?: Phrase): Pick<Companion, 'ids' | 'problemOfFor'> => ({
  ids: idsIn,
  problemOfFor: (_, written, links) => listedProblem(written, links, ifEmpty),
});

const companions: Readonly<Record<string, Companion>> = {
  'ds-chart': { table: chart, ...attached(mostDiagrams), check: drawChart },
  'ds-sequence': { table: sequence, ...attached(1), check: drawSequence },
  'ds-slider': { table: slider, ...attached(4), checkEach: checkSlider },
  'ds-challenge': { table: challenge, ...attached(1), checkElement: checkChallenge },
  'ds-timeline': { table: timeline, ...listed(defineMessages(timelineMessages)('timeline.error.no-diagram')) },
  'ds-presenter': { table: presenter, ...listed() },
  'ds-value': {
    table: value,
    ids: (written) => [written.trim()],
    problemOfFor: (element, written, [link]) => (link?.problem ? missingDiagram(element, written) : null),
    check: checkValue,
  },
};

const checkNames = (element: SourceElement, specs: SettingSpecs): SourceProblem[] =>
  collect(element, (problems) => {
    for (const [owner, names] of unknownAttributes(element, specs))
      reportUnknownAttributes(problems, owner, names, specs);
  });

async function checkCompanion(element: SourceElement, page: Page): Promise<SourceProblem[]> {
  const { table, ids, problemOfFor, check, checkElement, checkEach } = companions[element.localName]!;
  const attributes = new Map(element.attributes.map(({ name, value }) => [name, value]));
  const settings = readSettings(new Map(Object.entries(table)), (name) => attributes.get(name));
  const found = [
    ...checkNames(element, settings.specs),
    ...collect(element, (problems) => reportBadSettings(problems, settings)),
  ];
  for (const { attribute } of settings.bad) attributes.delete(attribute);
  const written = String(settings.get('for'));
  const links = ids(written, element).map((id) => {
    const named = id === '' ? diagramOf(element) : diagramWithId(element, id);
    const problem: Link['problem'] = !named
      ? 'missing'
      : isDiagram(named) || isUndefined(named)
        ? undefined
        : 'no-diagram';
    return {
      id,
      ...(problem && { problem }),
      diagram: [...page.diagrams.values()].find(({ figure }) => figure.element === named),
    } as const;
  });
  const phrase = problemOfFor(element, written, links);
  if (phrase) return [...found, problemOf({ element, phrase, attribute: 'for' })];
  const diagrams = links.flatMap(({ diagram }) => diagram ?? []);
  if (diagrams.length === 0 || diagrams.length < links.length) return found;
  const stories = diagrams.map(({ story }) => story);
  try {
    found.push(...((await checkElement?.(element, diagrams[0]!)) ?? []));
    for (const diagram of diagrams) await checkEach?.(settings, diagram);
    await check?.({ stories, attributes, width: 640, nowMs: diagrams[0]!.stillMs, text: stories[0]!.text });
  } catch (error) {
    found.push(problemOnError(element, error));
  }
  return found;
}

export async function checkAttributes(page: Page): Promise<SourceProblem[]> {
  const found: SourceProblem[] = [];
  for (const { figure, settings } of page.prepared) found.push(...checkNames(figure.element, settings.specs));
  for (const { figure, settings, story } of page.diagrams.values())
    found.push(
      ...collect(figure.element, (problems) =>
        reportUnusedNames(problems, settings, story, startRun(story).timeline.state),
      ),
    );
  for (const element of page.root.querySelectorAll(Object.keys(companions).join())) {
    // `checkFigure()` reports on a switch.
    if (page.figures.some(({ children }) => children.some((child) => child.element === element))) continue;
    const phrase = element.localName === 'ds-value' && unclosedValue(element);
    found.push(...(phrase ? [problemOf({ element, phrase })] : []), ...(await checkCompanion(element, page)));
  }
  return found;
}
