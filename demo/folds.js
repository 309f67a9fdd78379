// Opens the folds that links and page search lead into, where the browser does not.
import { closest } from './dom.js';

/**
 * Opens the fold that hides an element. Returns the element if there was one.
 *
 * @param {Element | null | undefined} element
 */
function unfold(element) {
  const fold = element?.closest('summary') ? null : element?.closest('.folds > :not([open])');
  fold?.setAttribute('open', '');
  return fold && element;
}

/** @param {string} hash */
const targetOf = (hash) => document.getElementById(hash.slice(1));

// A click does not fire `hashchange` if the address already has that fragment.
addEventListener('click', (event) => unfold(targetOf(closest(event, 'a[href^="#"]')?.getAttribute('href') ?? '')));
addEventListener('hashchange', () => unfold(targetOf(location.hash))?.scrollIntoView());
unfold(targetOf(location.hash));

// Some searches select their match without revealing it.
document.addEventListener('selectionchange', () => {
  const selection = getSelection();
  if (selection && !selection.isCollapsed) unfold(selection.anchorNode?.parentElement)?.scrollIntoView();
});

function unfoldForSearch() {
  for (const fold of document.querySelectorAll('.folds > details')) fold.setAttribute('open', '');
}

// Browsers gained `beforematch` together with searching inside a closed `<details>`.
if (!('onbeforematch' in document.body))
  addEventListener('keydown', ({ key, ctrlKey, metaKey }) => key === 'f' && (ctrlKey || metaKey) && unfoldForSearch());
