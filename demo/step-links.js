// Links each step to the editor. Its links are named after it, because a screen reader lists them out of context.
import { editLink } from './edit-link.js';

for (const step of document.querySelectorAll('.steps > li')) {
  const heading = step.querySelector('h3')?.textContent;
  const replay = step.querySelector('.cue');
  replay?.setAttribute('aria-label', `${replay.textContent}: ${heading}`);
  step.append(editLink(`guide/${step.id}`, heading));
}

for (const { id, parentElement: box } of document.querySelectorAll('.folds [picture]'))
  box?.append(editLink(`guide/${id}`, box.firstElementChild?.textContent));
