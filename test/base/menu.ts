/** Drives the ⋯ menu as a reader does. */
import { until } from '../until.ts';
import { wordsOf } from '../visible-text.ts';

/** Opens the folded groups of the open menu. Resolves once the menu has seen them open. */
export async function unfold(root: ParentNode): Promise<void> {
  await until(() => root.querySelector('.fold') !== null, 'the menu');
  const toggles = [...root.querySelectorAll('.fold:not([open])')].map((fold) => {
    fold.querySelector('summary')!.click();
    return new Promise((resolve) => fold.addEventListener('toggle', resolve, { once: true }));
  });
  await Promise.all(toggles);
}

export function pick(select: HTMLSelectElement, label: string): void {
  select.selectedIndex = [...select.options].findIndex((option) => wordsOf(option) === label);
  select.dispatchEvent(new Event('change'));
}
