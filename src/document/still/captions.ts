/** The captions of a diagram, with each `<ds-value>` filled in for the moment shown. */
import { childrenOf, sharedEndOf } from '../source/diagram.ts';
import type { Diagram } from '../source/diagram.ts';
import type { Page } from '../source/page.ts';
import { readValue } from '../source/values.ts';
import { asChild } from '../../story/markup/children.ts';
import type { MarkupElement } from '../../story/markup/element.ts';
import { parseTimedChildren } from '../../story/markup/timed-children.ts';
import type { Caption } from '../../story/markup/timed-children.ts';
import { loadCaptions } from '../../story/still/captions.ts';
import type { CaptionAt } from '../../story/still/captions.ts';
import { proseOf, renderedStep } from './step-text.ts';

async function valuesIn(element: MarkupElement, diagram: Diagram, page: Page) {
  const values = new Map<MarkupElement, CaptionAt<unknown>>();
  for (const value of element.querySelectorAll('ds-value')) values.set(value, await readValue(value, diagram, page));
  return values;
}

/** @param hasScenario - Whether the scenario's captions fill the gaps. */
export async function captionsOf(diagram: Diagram, page: Page, hasScenario = true): Promise<CaptionAt<unknown>> {
  const texts = new Map<Caption, CaptionAt<unknown>>();
  for (const child of childrenOf(diagram)) {
    const [note] = child.notes;
    if (!note) continue;
    const values = await valuesIn(child.element, diagram, page);
    texts.set(
      note,
      (moment) => parseTimedChildren([asChild(child.element, (each) => values.get(each)?.(moment))]).notes[0]!.text,
    );
  }
  const notes = [...texts.keys()].sort((a, b) => a.fromMs - b.fromMs);
  return loadCaptions(diagram.story, {
    hasScenario,
    notes,
    textOf: (note, moment) => texts.get(note)!(moment),
    rehearsal: diagram.rehearsal,
    sharedEndMs: sharedEndOf(diagram, page.prepared, page.diagrams.values()),
  });
}

/**
 * The captions of an image, which has no page around it: the text of the current reading step, then the author's note.
 * A step's text ends where its playback would stop, since it may not be true after that.
 */
export async function captionsWithSteps(diagram: Diagram, page: Page): Promise<CaptionAt<unknown>> {
  const usual = await captionsOf(diagram, page);
  const own = await captionsOf(diagram, page, false);
  const steps = await Promise.all(
    diagram.figure.steps.map(async (step, at) => {
      const element = renderedStep(step.element, page);
      return { ...diagram.plan.steps[at]!, element, values: await valuesIn(element, diagram, page) };
    }),
  );
  return (moment) => {
    const nowMs = moment.nowUs / 1000;
    const begun = steps.filter(({ atMs, untilMs }) => atMs <= nowMs && nowMs <= untilMs);
    // Of steps that start together, those that stop first are read first.
    const stopMs = Math.min(...begun.map(({ untilMs }) => untilMs));
    const texts = begun
      .filter(({ untilMs }) => untilMs === stopMs)
      .map(({ element, values }) => proseOf(element, (each) => values.get(each)?.(moment)));
    return texts.join('').trim() ? [...texts, own(moment)].join(' ').replace(/\s+/g, ' ').trim() : usual(moment);
  };
}
