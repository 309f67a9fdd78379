/** Reports buttons that target no diagram, and duplicate ids. */
import { duplicateId, lostButton } from '../../../story/checks/references.ts';
import { idOfDiagram, watchIds } from '../page/find-diagram.ts';
import type { Problems } from './problems.ts';
import { reportInline } from './inline-message.ts';

const reported = new WeakSet<Element>();

/** A message stays beside its button until the button works. */
export function reportLostButtons(buttons: readonly HTMLElement[], verbs: readonly string[]): void {
  for (const button of buttons)
    for (const { phrase } of reported.has(button) ? [] : lostButton(button, verbs)) {
      reported.add(button);
      reportInline(button, 'command', phrase, (said) => {
        button.after(said);
        const release = watchIds(button, () => {
          if (button.isConnected && lostButton(button, verbs).length > 0) return;
          said.remove();
          release();
        });
      });
    }
}

/** Clears the message when the other element is removed, as happens after a page transition. */
export function reportDuplicateId(diagram: Element, problems: Problems): void {
  const value = idOfDiagram(diagram);
  for (const { phrase } of duplicateId(diagram)) {
    problems.report('id', {
      code: 'bad-attribute',
      topic: `id ${value}`,
      attribute: 'id',
      value,
      phrase,
    });
    const release = watchIds(diagram, () => {
      if (duplicateId(diagram).length > 0) return;
      problems.clear('id');
      release();
    });
  }
}
