import type { MarkupElement } from './element.ts';

/** The steps of the `<ds-steps>` in which a diagram is one of several scenes. Empty for any other diagram. */
export function sceneSteps(diagram: Pick<MarkupElement, 'closest'>): readonly MarkupElement[] {
  const steps = [...(diagram.closest('ds-steps')?.querySelectorAll('[data-ds-for]:not([data-ds])') ?? [])];
  return new Set(steps.map((step) => step.getAttribute('data-ds-for'))).size > 1 ? steps : [];
}
