/** Checks the `when`, `readout` and switch that an author wrote. A page loads this only if it has one of them. */
import type { Moment } from '../concept.ts';
import { conditionsOf } from '../figure/conditions.ts';
import { chosenReadouts } from '../figure/readouts.ts';
import { placed, storySpan } from '../figure/span.ts';
import type { FigureMarkup } from '../figure/span.ts';
import { loadSwitch } from '../figure/switch.ts';
import { asChild, isSwitch, timedChildrenOf } from '../markup/children.ts';
import type { MarkupElement } from '../markup/element.ts';
import { idOfDiagram, writtenAs } from '../markup/find-diagram.ts';
import { htmlAttributes, parseEach } from '../markup/timed-children.ts';
import { momentOf } from '../moment.ts';
import { runWhenIdle } from '../run/slices.ts';
import { startRun, startWithIds, storyLength } from '../story.ts';
import type { Story } from '../story.ts';
import { alternativesIn } from '../text/comparisons.ts';
import { message } from '../text/message.ts';
import type { Phrase } from '../text/strings.ts';
import { checkMessage } from './check-message.ts';
import { conditionProblem } from './condition-grammar.ts';
import { attribute, withMeant } from './did-you-mean.ts';
import type { Finding } from './finding.ts';
import { nearest } from './nearest.ts';
import { conditionsIn, readValue } from './readout-conditions.ts';
import { momentsOf, settle } from '../figure/settle.ts';
import type { Delay } from '../run/timing.ts';
import { duration } from '../markup/write-markup.ts';
import { slidersOf } from './buttons.ts';

const switchAttributes = ['name', 'target', 'values', 'labels'];
const mostEvents = 200_000;

/** `loadSwitch` reports a wrong name, target or value. */
function switchProblems(diagram: MarkupElement, { children: { question } }: FigureMarkup): Finding[] {
  const [element, ...others] = new Set(timedChildrenOf(diagram).filter(isSwitch).map(writtenAs));
  if (!element || !question) return [];
  const tag = writtenAs(diagram).localName;
  const phrases = [...element.attributes].flatMap(({ name: written, value }) => {
    const name = written.replace(/^data-ds-/, '');
    if (switchAttributes.includes(name) || htmlAttributes.has(name) || /^(?:data|aria)-|[^a-z-]/.test(name)) return [];
    if (name === 'for' && value.trim().replace(/^#/, '') === idOfDiagram(diagram)) return [];
    return /^(?:for|min|max|step|theme|gesture)$/.test(name)
      ? checkMessage('markup.not-for-switch', { attribute: attribute(written, value), tag })
      : withMeant(
          message('attribute.unknown', { tag: 'ds-slider', attribute: written }),
          nearest(name, switchAttributes),
        );
  });
  if (!question.target && /^(?:speed|scenario)$/i.test(question.name))
    phrases.push(checkMessage('markup.not-for-switch', { attribute: attribute('name', question.name), tag }));
  return [
    ...phrases.map((phrase) => ({ element, phrase })),
    ...others.map((other) => ({ element: other, phrase: checkMessage('markup.second-switch', { tag }) })),
  ];
}

/** Explains a wait whose event did not come. */
export function missedMessage({ when, missed }: Delay): Phrase {
  const { fromMs, untilMs, condition, actual } = missed!;
  const why = actual
    ? checkMessage('markup.ends-with', { actual })
    : checkMessage('markup.ends-without', { condition });
  const from = duration(fromMs);
  const until = duration(Math.max(fromMs, Math.floor(untilMs / 100) * 100));
  return checkMessage('markup.never-comes', { attribute: attribute('when', when), from, until, why });
}

/**
 * @param written - With targets as the author wrote them.
 * @param known - The settled story in each position of the switch, opening one first, if the caller has them.
 */
export async function figureProblems(
  diagram: MarkupElement,
  markup: FigureMarkup,
  written: Story,
  known?: readonly Story[],
): Promise<Finding[]> {
  const story = { ...written, recipe: startWithIds(written).recipe };
  const conditions = conditionsOf(story.concept);
  const control = await loadSwitch(markup, written).catch(() => null);
  const stories = [story, ...(control?.values.map((_, at) => control.vary(story, at)) ?? [])];
  const settled = known ?? (await Promise.all([...new Set(stories)].map((each) => settle(each))));
  const runs = settled.map(startRun);
  const endMs = Math.min(
    storySpan(placed(markup, settled[0]!.recipe.timing))?.endMs ?? Infinity,
    storyLength(settled[0]!),
  );
  const found = switchProblems(diagram, markup);

  /** A readout may be about a node that joins later, or only in another position of the switch. */
  async function check(
    element: MarkupElement,
    name: string,
    value: string,
    problemAt: (moment: Moment<unknown>) => Phrase | null,
  ) {
    let why: Phrase | null = null;
    for (const share of value.includes('.') ? [0, 0.25, 0.5, 0.75, 1] : [0])
      for (const run of runs) {
        run.enter(share * endMs);
        await runWhenIdle(run, share * endMs, () => run.timeline.handled < mostEvents);
        why = problemAt(momentOf(story, run));
        if (!why) return;
      }
    const phrase = checkMessage('markup.invalid', { attribute: attribute(name, value), why: why! });
    found.push({ element, attribute: name, phrase });
  }

  for (const { name } of (markup.settings.get('readout') && chosenReadouts(markup, story.text)) || [])
    await check(diagram, 'readout', name, (moment) => {
      const value = readValue(name, conditions.measure(moment));
      return 'problem' in value ? value.problem : null;
    });
  const elements = timedChildrenOf(diagram).slice(0, 256);
  const parsed = parseEach(elements.map((each) => asChild(each)));
  for (const [at, { notes, actions, spare = [], waits = [] }] of parsed.entries())
    for (const condition of conditionsIn([...notes, ...actions, ...spare, ...waits][0]?.when ?? '').flatMap(
      alternativesIn,
    ))
      await check(elements[at]!, 'when', condition, (moment) =>
        conditionProblem(condition, story.concept, conditions, moment),
      );
  const moments = [...momentsOf(story.concept).keys()];
  for (const [at, { waits }] of parsed.entries()) {
    const name = waits?.[0]?.postpones;
    if (!name || moments.includes(name)) continue;
    const allowed = message('allowed.keyword', { words: moments.join(', ') });
    const why =
      moments.length > 0
        ? message('command.invalid-value', { name: 'postpones', allowed })
        : message('attribute.unknown', { tag: writtenAs(diagram).localName, attribute: name.slice(0, 40) });
    await check(elements[at]!, 'postpones', name, () => why);
  }
  // A slider outside the diagram may bring the event about.
  if (found.length > 0 || !slidersOf(diagram).every(isSwitch)) return found;
  for (const [at, { actions, waits = [] }] of parsed.entries()) {
    const [wait] = [...waits, ...actions];
    const delays = settled.map(({ recipe }) =>
      recipe.timing?.own.find(({ timeMs, when }) => timeMs === wait?.timeMs && when === wait.when),
    );
    // It may be meant for one position of the switch. Later waits may only fail because the first did.
    if (delays.every((delay) => delay?.missed))
      return [{ element: elements[at]!, attribute: 'when', phrase: missedMessage(delays[0]!) }];
  }
  return [];
}
